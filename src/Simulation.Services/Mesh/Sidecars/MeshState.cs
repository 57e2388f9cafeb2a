using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>
/// The state shared by a mesh's control plane and members, including configuration, active faults,
/// certificate expiry and metrics.
/// </summary>
internal sealed class MeshState
{
    private readonly World _world;
    private readonly IReadOnlyList<Endpoints> _endpoints;
    private readonly Dictionary<ProcessRef, SimTime> _certifiedUntil = [];
    private readonly HashSet<ProcessRef> _expiredMembers = [];
    private readonly Dictionary<ProcessRef, SidecarSlot> _sidecars = [];
    private readonly LevelSeries _expiredCount;
    private readonly long[] _rejectionShares;
    private int _joinedCount;

    /// <summary>Registers the mesh, so that its members find it when they start.</summary>
    /// <param name="name">The mesh's name.</param>
    /// <param name="options">The mesh's options.</param>
    /// <param name="members">The members in configured order.</param>
    public MeshState(World world, string name, MeshOptions options, IReadOnlyList<Component> members)
    {
        _world = world;
        Options = options;
        _endpoints = [.. members.Select(member => member.Endpoints)];
        _rejectionShares = new long[members.Count];
        Calls = world.Metrics.Counts(name, "calls");
        Attempts = world.Metrics.Counts(name, "attempts");
        Ejections = world.Metrics.Counts(name, "ejections");
        Overflows = world.Metrics.Counts(name, "overflows");
        Handshakes = world.Metrics.Counts(name, "refused-handshakes");
        RuleAges = world.Metrics.Samples(name, "rule-age");
        _expiredCount = world.Metrics.Levels(name, "expired");
        _expiredCount.Set(0);
        world.Install(PartName(name), this);
        foreach (Component member in members)
        {
            world.Install(MemberName(member.Name), this);
            foreach (ProcessRef replica in member.Replicas)
            {
                replica.IsMeshed = true;
            }
        }

        Sidecars =
            options.Sidecars == SidecarMode.Rules
                ? []
                :
                [
                    .. members
                        .SelectMany(member => member.Replicas)
                        .Select(replica => new SidecarSlot(world, replica, options.Hop)),
                ];
        foreach (SidecarSlot sidecar in Sidecars)
        {
            _sidecars.Add(sidecar.Replica, sidecar);
            _sidecars.Add(sidecar.Proxy, sidecar);
            sidecar.Proxy.IsMeshed = true;
        }
    }

    /// <summary>The mesh's options.</summary>
    public MeshOptions Options { get; }

    /// <summary>The sidecars of all replicas. Empty if callers apply the rules themselves.</summary>
    public IReadOnlyList<SidecarSlot> Sidecars { get; }

    /// <summary>The control plane processes.</summary>
    public IReadOnlyList<ProcessRef> Controllers { get; set; } = [];

    /// <summary>Calls between members.</summary>
    public CountSeries Calls { get; }

    /// <summary>Call attempts, including retries.</summary>
    public CountSeries Attempts { get; }

    /// <summary>Ejections of replicas by callers.</summary>
    public CountSeries Ejections { get; }

    /// <summary>Calls rejected by the limit on concurrent or pending requests.</summary>
    public CountSeries Overflows { get; }

    /// <summary>Connections refused because a certificate was missing or expired.</summary>
    public CountSeries Handshakes { get; }

    /// <summary>The time from a configuration change until a caller applies it.</summary>
    public SampleSeries RuleAges { get; }

    /// <summary>The number of active faults that stop configuration pushes.</summary>
    public int PushOutageCount { get; set; }

    /// <summary>The number of active faults that stop the certificate authority.</summary>
    public int AuthorityOutageCount { get; set; }

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.WorkCount("calls", "Calls between members."),
        ComponentMetric.WorkCount("attempts", "Call attempts, including retries."),
        ComponentMetric
            .Count("ejections", MetricUnit.Count, "Times that a caller ejected a replica.")
            .AsMechanism("a caller ejected a failing replica from its load balancer"),
        ComponentMetric.WorkCount(
            "overflows",
            "Calls rejected because the caller had too many in flight or waiting for a connection."
        ),
        ComponentMetric.WorkCount(
            "refused-handshakes",
            "Connections refused because a certificate was missing or expired."
        ),
        ComponentMetric.Samples(
            "rule-age",
            MetricUnit.Duration,
            "The time from a change of endpoints or rules until a caller applies it."
        ),
        ComponentMetric.Level(
            "expired",
            MetricUnit.Count,
            "The number of member processes whose certificate has expired."
        ),
    ];

    /// <summary>Returns the mesh with the given name, or null if there is none.</summary>
    public static MeshState? FindByName(World world, string name) =>
        world.Installed<MeshState>(PartName(name));

    /// <summary>Returns the mesh that a component belongs to, or null if there is none.</summary>
    public static MeshState? FindByMember(World world, string member) =>
        world.Installed<MeshState>(MemberName(member));

    /// <summary>
    /// Wraps a replica's send function so that replies to other sidecars pass through its own sidecar.
    /// </summary>
    public static CallContext Intercept(CallContext callContext, ProcessRef replica, string member)
    {
        if (FindByMember(replica.World, member) is not { } mesh || mesh.SidecarOf(replica) is not { } sidecar)
        {
            return callContext;
        }

        return callContext with
        {
            Send = Send,
        };

        void Send(ProcessRef target, object message)
        {
            if (ReferenceEquals(mesh.SidecarOf(target)?.Proxy, target))
            {
                sidecar.SendToProxy(new Inbound(target, message));
            }
            else
            {
                callContext.Send(target, message);
            }
        }
    }

    /// <summary>Returns the sidecar slot of a replica or proxy, or null for any other process.</summary>
    public SidecarSlot? SidecarOf(ProcessRef process) =>
        _sidecars.TryGetValue(process, out SidecarSlot? sidecar) ? sidecar : null;

    /// <summary>Returns the index of a member, or -1 if the component is not a member.</summary>
    public int IndexOf(string member)
    {
        for (int index = 0; index < Options.Of.Count; index++)
        {
            if (string.Equals(Options.Of[index], member, StringComparison.Ordinal))
            {
                return index;
            }
        }

        return -1;
    }

    /// <summary>Returns the current configuration.</summary>
    /// <param name="number">The push number.</param>
    /// <param name="changedAt">The time of the oldest change that it contains.</param>
    /// <param name="controller">The control plane replica.</param>
    /// <param name="known">The replica's last snapshot, whose endpoints stay during a partition.</param>
    public MeshConfig SnapshotConfig(
        int number,
        SimTime changedAt,
        ProcessRef controller,
        MeshConfig? known
    ) =>
        new(
            number,
            changedAt,
            [
                .. _endpoints.Select(
                    (endpoints, member) =>
                        known is not null && endpoints.IsCutOff(controller)
                            ? known.Endpoints[member]
                            : endpoints.Latest
                ),
            ],
            [.. _rejectionShares.Select(share => new Ratio((int)Math.Min(share, Ratio.One.Millionths)))]
        );

    /// <summary>Adjusts the fraction of calls to a member that are rejected.</summary>
    public void AdjustRejection(int member, long millionths) => _rejectionShares[member] += millionths;

    /// <summary>
    /// Returns the certificate age of the next initial member. Ages are spread evenly, as if the members had
    /// started at different times.
    /// </summary>
    public SimDuration NextInitialAge(SimDuration lifetime) => EvenSpread.OffsetOf(_joinedCount++, lifetime);

    /// <summary>Records the expiry time of a process's new certificate.</summary>
    public void Certify(ProcessRef member, SimTime until)
    {
        _certifiedUntil[member] = until;
        _expiredMembers.Remove(member);
        _expiredCount.Set(_expiredMembers.Count);
    }

    /// <summary>Records that a process's certificate has expired.</summary>
    public void ExpireCertificate(ProcessRef member)
    {
        _expiredMembers.Add(member);
        _expiredCount.Set(_expiredMembers.Count);
    }

    /// <summary>Returns whether a process has a valid certificate.</summary>
    public bool IsCertified(ProcessRef member) =>
        _certifiedUntil.TryGetValue(member, out SimTime until) && _world.Loop.Now < until;

    private static string PartName(string name) => "mesh " + name;

    private static string MemberName(string member) => "mesh of " + member;
}
