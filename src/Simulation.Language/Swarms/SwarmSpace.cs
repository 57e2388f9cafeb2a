using Simulation.Components;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Format;
using Simulation.Scenarios.Names;
using Simulation.Scenarios.Problems;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Swarms;

/// <summary>The fault kinds, time range and targets from which a swarm can choose.</summary>
internal sealed class SwarmSpace
{
    private const int DisksMin = 3;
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
    public SwarmSpace(
        YamlMap root,
        SwarmOptions options,
        KindCatalog kinds,
        RandomStream victim,
        SimTime begin,
        SimTime end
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
        Roles = [.. RolesOf(root, kinds).Distinct(StringComparer.Ordinal)];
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

    /// <summary>The only node whose disk may lose or corrupt data.</summary>
    public string Victim { get; }

    /// <summary>The eligible fault kinds, in generation order.</summary>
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
        new(random, Victim, _regions, _workloads, ComponentsOf(kind));

    /// <summary>Returns what the scenario lacks for a swarm to draw a fault kind, or null.</summary>
    public string? MissingFor(SwarmKind kind) =>
        _regions.Count < kind.Share.RegionsMin ? $"{kind.Share.RegionsMin} regions"
        : kind.Share.NeedsWorkload && !HasWorkloads ? "a workload"
        : kind.Share.LosesData && _nodeCount < DisksMin ? $"{DisksMin} nodes"
        : kind.Fault.ComponentKind is { } wanted && ComponentsOf(kind).Count == 0
            ? $"a component of kind '{wanted}'"
                + (FixedMembers.Excludes(kind.Fault) ? $" without '{FixedMembers.Section}'" : "")
        : null;

    /// <summary>Returns keys and values as a YAML map.</summary>
    public YamlMap ToMap(IEnumerable<KeyValuePair<string, string>> keys) =>
        new(_span, [.. keys.Select(ToEntry)]);

    public YamlScalar Scalar(string text) => new(_span, text, IsPlain: true);

    /// <summary>Returns the scenario's roles. A kind with a leader gives only that, as its other roles vary.</summary>
    private static IEnumerable<string> RolesOf(YamlMap root, KindCatalog kinds)
    {
        bool hasLocks = ((root["workload"] as YamlList)?.Items ?? []).Any(item =>
            (item as YamlMap)?["kind"] is YamlScalar { Text: LockWorkload.Name }
        );
        return ((root["components"] as YamlMap)?.Entries ?? [])
            .Select(entry => (entry.Value as YamlMap)?.KindIn(kinds))
            .OfType<ComponentKind>()
            .SelectMany(kind => kind.HasLeaders ? [LeaderRoles] : kind.Roles)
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
                    .Select(entry => entry.Key.Text),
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
