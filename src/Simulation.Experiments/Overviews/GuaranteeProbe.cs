using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Surveys;
using Simulation.Language.Yaml;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Overviews;

/// <summary>
/// Derives the scenario that separates consistency levels. A user's own load rarely does, because the levels differ
/// only if clients move between replicas that are cut off from each other.
/// </summary>
/// <param name="Index">The index of the workload whose requests the probe copies.</param>
/// <param name="Covered">The names of all workloads that make such requests.</param>
internal sealed record GuaranteeProbe(ScenarioCell Cell, int Index, string[] Covered)
{
    public const int CutCount = 3;

    /// <summary>Says what the probe does.</summary>
    public const string Description =
        "Guarantees are tested with other clients than the file's. About six share eight keys, write 40% of the time "
        + "and move between replicas, while three partitions of 8 s cut off a part of the store in turn. "
        + "No node crashes. A violation in the runs as written counts too.";

    private const int Clients = 6;
    private const double RateMin = 20;
    private const double RateMax = 60;

    /// <summary>The keys that decide what a request asks for, and how long its client tries.</summary>
    private static readonly string[] KeptKeys =
    [
        "name",
        "target",
        "endpoint",
        "reads",
        "writes",
        "timeout",
        "retry",
        "fail-fast",
        "transport",
    ];

    public WorkloadOptions Workload => Cell.Workloads[Index];

    /// <summary>The id with which <c>simlab run --fault</c> repeats the probe.</summary>
    public string Id => $"probe:{Workload.Name}";

    /// <summary>Returns a probe for each register workload that asks a store for something else.</summary>
    public static GuaranteeProbe[] AllOf(ScenarioCell cell) =>
        [
            .. cell
                .Workloads.Index()
                .Where(one =>
                    !cell.HasPrograms
                    && one.Item is { Kind: "register", Run: null }
                    && WorkloadReach.ReadsFromStores(cell, one.Item)
                )
                .GroupBy(one =>
                    (
                        one.Item.Target,
                        one.Item.Endpoint,
                        one.Item.Reads,
                        one.Item.Writes,
                        Roam: RoamOf(one.Item)
                    )
                )
                .Select(same => new GuaranteeProbe(
                    cell,
                    same.First().Index,
                    [.. same.Select(one => one.Item.Name)]
                )),
        ];

    public static string CutId(int index) => $"cut-{index + 1}";

    /// <summary>Returns the scenario for one seed of the design.</summary>
    public ScenarioDocument ScenarioOf(PlannedRun design, TopologyOutcome? topology)
    {
        ScenarioDocument written = ScenarioDocument.Parse(design.Resolved);
        var own = (YamlMap)written.Find($"workload.{Index}")!;
        YamlMap kept = own with { Entries = [.. own.Entries.Where(one => KeptKeys.Contains(one.Key.Text))] };
        int start = Cell.HasSetup ? (int)Math.Ceiling(Workload.Starts.TotalSeconds) : 0;
        int rate = (int)Math.Clamp(SurveySchedule.RateOf(Cell, Workload), RateMin, RateMax);
        return written
            .WithoutFaults()
            .Without(
                "expect",
                "slo",
                "stop",
                "reached",
                "liveness",
                "report",
                "availability",
                Assumptions.Key
            )
            .With("warmup", $"{start + 5}s")
            .With("duration", $"{start + 45}s")
            .With("workload", new YamlList(own.Span, [kept]))
            .With("workload.0.starts", $"{start}s")
            .With("workload.0.clients", ClientPlaces())
            .With("workload.0.rate", $"{rate}/s")
            .With("workload.0.roam", RoamOf(Workload))
            .With("workload.0.keys", "{count: 8}")
            .With("workload.0.mix", "{read: 60%, write: 40%}")
            .With(
                "check",
                $"[{{history: {ScenarioDocument.Quote(Workload.Name)}, severity: warn, "
                    + $"models: [{string.Join(", ", Guarantee.Usual.Keys)}]}}]"
            )
            .WithMoreFaults([
                .. Parts(topology)
                    .Select(
                        (part, index) =>
                            ScenarioDocument.ParseValue(
                                $"{{id: {CutId(index)}, at: {start + 8 + (12 * index)}s, for: 8s, inject: partition, "
                                    + $"{part}, clients: spared, optional: true}}"
                            )
                    ),
            ]);
    }

    /// <summary>Returns the replicas of the stores that the workload reaches.</summary>
    public TopologyUnit[] ReplicasIn(TopologyOutcome? topology)
    {
        HashSet<string> stores =
        [
            .. WorkloadReach
                .Of(Cell, Workload)
                .Select(one => one.Component)
                .Where(name => ComponentGraph.Find(Cell.Components, name)!.Kind.Part == ComponentPart.Store),
        ];
        return
        [
            .. from unit in topology?.Units ?? []
            let member = topology!.Members[unit.Member]
            where member.Role != MemberRole.Clients && stores.Contains(member.Name)
            select unit,
        ];
    }

    private static string RoamOf(WorkloadOptions workload) => workload.HasRoam ? $"{workload.Roam}" : "100%";

    private string ClientPlaces()
    {
        string[] places =
        [
            .. Workload.Clients.Count > 0
                ? Workload.Clients.Select(one => one.Key)
                : Cell.Options.Topology.Regions.Select(one => one.Key),
        ];
        int count = Math.Max(2, Clients / places.Length);
        return $"{{{string.Join(", ", places.Select(place => $"{ScenarioDocument.Quote(place)}: {count}"))}}}";
    }

    /// <summary>Returns the selector of each partition: a region of the stores, or else every third node.</summary>
    private IEnumerable<string> Parts(TopologyOutcome? topology)
    {
        HashSet<string> named = [.. TopologyBuilder.NodesOf(Cell.Options.Topology).Select(node => node.Name)];
        TopologyNode[] nodes =
        [
            .. ReplicasIn(topology)
                .Select(unit => unit.Node)
                .Distinct()
                .Order()
                .Select(index => topology!.Nodes[index])
                .Where(node => named.Contains(node.Name)),
        ];
        string[] regions = [.. nodes.Select(node => node.Place!.Region).Distinct(StringComparer.Ordinal)];
        string[] parts =
            regions.Length > 1
                ? Array.ConvertAll(regions, region => FailingPlace.OfWide("region", region).Selector)
                :
                [
                    .. nodes
                        .Index()
                        .GroupBy(one => one.Index % CutCount, one => ScenarioDocument.Quote(one.Item.Name))
                        .Select(names => $"nodes: [{string.Join(", ", names)}]"),
                ];
        return parts.Length < 2
            ? []
            : Enumerable.Range(0, CutCount).Select(index => parts[index % parts.Length]);
    }
}
