using Simulation.Components;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Swarms;

/// <summary>The fault kinds, time range and targets from which a swarm can choose.</summary>
internal sealed class SwarmSpace
{
    /// <summary>The number of copies from which a majority survives the loss of one.</summary>
    public const int DisksMin = 3;

    private const string LeaderRoles = "leader primary";

    private readonly YamlMap _root;
    private readonly IReadOnlyList<string> _regions;
    private readonly IReadOnlyList<string> _workloads;
    private readonly int _nodeCount;
    private readonly SourceSpan _span;

    /// <summary>Derives the choices from a valid scenario.</summary>
    /// <param name="root">The scenario.</param>
    /// <param name="options">The options under <c>swarm:</c>.</param>
    /// <param name="kinds">The catalogue of kinds.</param>
    /// <param name="victim">The stream that picks the one node that all data-loss faults target.</param>
    /// <param name="begin">When the first fault may begin.</param>
    /// <param name="end">The time by which all faults must end.</param>
    /// <param name="targets">What faults can act on.</param>
    public SwarmSpace(
        YamlMap root,
        SwarmOptions options,
        KindCatalog kinds,
        RandomStream victim,
        SimTime begin,
        SimTime end,
        ISwarmTargets targets
    )
    {
        var names = new DeclaredNames(root, kinds);
        IReadOnlyList<string> nodes = names.Of(NameKind.Node);
        _regions = names.Of(NameKind.Region);
        _workloads = names.Workloads;
        _nodeCount = nodes.Count;
        _root = root;
        _span = root.Span;
        StartMilliseconds = ToMilliseconds(begin - SimTime.Zero);
        EndMilliseconds = ToMilliseconds(end - SimTime.Zero);
        Victim = nodes[victim.NextBelow(nodes.Count)];
        Targets = targets;
        DiskVictim =
            Targets.RedundantNodes is [_, ..] redundant && !redundant.Contains(Victim, StringComparer.Ordinal)
                ? victim.Pick(redundant)
                : Victim;
        Roles = [.. RolesOf(root).Distinct(StringComparer.Ordinal)];
        ChangesMembers = ((root["faults"] as YamlList)?.Items ?? []).Any(item =>
            (item as YamlMap)?["inject"] is YamlScalar name
            && kinds.FindFault(name.Text) is { } kind
            && FixedMembers.Excludes(kind)
        );
        Kinds =
        [
            .. SwarmCatalog
                .Of(kinds.Faults)
                .Where(kind => IsSelected(kind, options) && MissingFor(kind) is null),
        ];
    }

    /// <summary>When the first fault may begin, in milliseconds.</summary>
    public long StartMilliseconds { get; }

    /// <summary>The time by which all faults must end, in milliseconds.</summary>
    public long EndMilliseconds { get; }

    /// <summary>The length of the fault period, in milliseconds.</summary>
    public long LengthMilliseconds => EndMilliseconds - StartMilliseconds;

    /// <summary>What faults can act on.</summary>
    public ISwarmTargets Targets { get; }

    /// <summary>The node on which the faults of a trial concentrate.</summary>
    public string Victim { get; }

    /// <summary>The only node whose disk may lose or corrupt data.</summary>
    public string DiskVictim { get; }

    /// <summary>The eligible fault kinds, in catalogue order.</summary>
    public IReadOnlyList<SwarmKind> Kinds { get; }

    /// <summary>The values of <c>roles</c> that are worth targeting, each as a list separated by spaces.</summary>
    public IReadOnlyList<string> Roles { get; }

    /// <summary>Whether a component can have a leader or a primary.</summary>
    public bool HasLeaders => Roles.Contains(LeaderRoles, StringComparer.Ordinal);

    /// <summary>Whether one of the scenario's own faults replaces a member of a group.</summary>
    public bool ChangesMembers { get; }

    public bool HasWorkloads => _workloads.Count > 0;

    /// <summary>Whether the scenario heals all faults before the end of the run.</summary>
    public bool HasQuietPeriod => _root["liveness"] is not null;

    /// <summary>Returns the source of the options that are specific to a fault kind.</summary>
    public SwarmDraw DrawFor(SwarmKind kind, RandomStream random) =>
        new(random, kind.Share.LosesData ? DiskVictim : Victim, _regions, _workloads, ComponentsOf(kind));

    /// <summary>Returns what the scenario lacks for a swarm to draw a fault kind, or null.</summary>
    public string? MissingFor(SwarmKind kind) =>
        _regions.Count < kind.Share.RegionsMin ? $"{kind.Share.RegionsMin} regions"
        : kind.Share.NeedsWorkload && !HasWorkloads ? "a workload"
        : kind.Share.LosesData && _nodeCount < DisksMin ? $"{DisksMin} nodes"
        : MissingIn(Targets, kind) is { } missing ? missing
        : kind.Fault.ComponentKind is { } wanted && ComponentsOf(kind).Count == 0
            ? $"a component of kind '{wanted}'"
                + (FixedMembers.Excludes(kind.Fault) ? $" without '{FixedMembers.Section}'" : "")
                + " that supports it"
        : null;

    /// <summary>Returns keys and values as a YAML map.</summary>
    public YamlMap ToMap(IEnumerable<KeyValuePair<string, string>> keys) =>
        new(_span, [.. keys.Select(ToEntry)]);

    public YamlScalar Scalar(string text) => new(_span, text, IsPlain: true);

    private string? MissingIn(ISwarmTargets targets, SwarmKind kind) =>
        kind.Share.LosesData && targets.RedundantNodes.Count == 0
            ? $"a node that stores only data with at least {DisksMin} copies"
        : (kind.Fault.Class == FaultClass.Disk || kind.Fault == CompactionStall.Kind) && !targets.HasDisks
            ? "a component with a simulated disk"
        : kind.Fault == LeaderKill.Kind && !HasLeaders ? "a component with a leader"
        : kind.Fault == ReplicationLag.Kind && (_nodeCount == 1 || !targets.HasSimulatedRecords)
            ? "a replicated store"
        : kind.Fault.ComponentKind is null && !targets.Supporting(kind.Fault).Any()
            ? "a component that supports it"
        : null;

    /// <summary>Returns the scenario's roles. A kind with a leader gives only that, as its other roles vary.</summary>
    private IEnumerable<string> RolesOf(YamlMap root)
    {
        bool hasLocks = ((root["workload"] as YamlList)?.Items ?? []).Any(item =>
            (item as YamlMap)?["kind"] is YamlScalar { Text: LockWorkload.Name }
        );
        return Targets
            .RolesByComponent.SelectMany(roles =>
                roles.Any(role => role is "leader" or "primary") ? [LeaderRoles] : roles
            )
            .Concat(hasLocks ? [LockWorkload.HolderRole] : []);
    }

    private IReadOnlyList<string> ComponentsOf(SwarmKind kind) =>
        kind.Fault.ComponentKind is not { } wanted
            ? []
            :
            [
                .. ((_root["components"] as YamlMap)?.Entries ?? [])
                    .Where(entry => ((entry.Value as YamlMap)?["kind"] as YamlScalar)?.Text == wanted)
                    .Where(entry =>
                        !FixedMembers.Excludes(kind.Fault)
                        || ((YamlMap)entry.Value).At(FixedMembers.Section) is not YamlMap
                    )
                    .Select(entry => entry.Key.Text)
                    .Where(name => Targets.Supporting(kind.Fault).Contains(name, StringComparer.Ordinal)),
            ];

    private YamlEntry ToEntry(KeyValuePair<string, string> pair) =>
        new(
            Scalar(pair.Key),
            pair.Key is "nodes" or "roles"
                ? new YamlList(_span, [.. pair.Value.Split(' ').Select(Scalar)])
                : Scalar(pair.Value)
        );

    private static bool IsSelected(SwarmKind kind, SwarmOptions options) =>
        (
            options.Faults.Count == 0
                ? !kind.Share.IsAmnesia
                : options.Faults.Contains(kind.Name, StringComparer.Ordinal)
        ) && !options.Without.Contains(kind.Name, StringComparer.Ordinal);

    private static long ToMilliseconds(SimDuration length) => length.Nanoseconds / 1_000_000;
}
