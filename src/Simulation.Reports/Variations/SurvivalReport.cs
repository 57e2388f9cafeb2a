using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;

namespace Simulation.Reports.Variations;

/// <summary>
/// The question of a search for layouts that survive the loss of a place, and the layouts that do not.
/// </summary>
/// <param name="Level">The level of the places, such as <c>cloud</c>.</param>
/// <param name="LatencyLabel">The name of <see cref="LayoutFigures.Latency"/>, such as <c>write p99</c>.</param>
/// <param name="WhyNot">A few smaller or similar layouts, each with another reason.</param>
internal sealed record SurvivalReport(string Level, string LatencyLabel, IReadOnlyList<RuledOutLayout> WhyNot)
{
    /// <summary>The expectations as written.</summary>
    public IReadOnlyList<string> Expectations { get; init; } = [];

    /// <summary>The limit on an outage that the search applies because a design has none, or null.</summary>
    public SimDuration? AssumedOutageMax { get; init; }

    /// <summary>Those that depend on the file's own faults and times, so that only runs with those test them.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];
}

/// <summary>A layout with the failure that rules it out.</summary>
/// <param name="Reason">A clause whose subject is the layout.</param>
internal sealed record RuledOutLayout(
    string Design,
    string Description,
    IReadOnlyList<NewValue> Changes,
    string Reason
)
{
    /// <summary>The component at which the requests failed or were slow, or null.</summary>
    public string? Component { get; init; }

    /// <summary>The command that plays the failure, or null.</summary>
    public string? Repeat { get; init; }
}

/// <summary>A component that is saturated in the largest layout that was tried.</summary>
/// <param name="Servers">The number of its servers in that layout, or null if it is in no tier.</param>
internal sealed record LimitingComponent(string Name, int? Servers, RuledOutLayout Layout);

/// <summary>The nodes of a layout in one region.</summary>
/// <param name="Cloud">The region's cloud, or an empty string.</param>
/// <param name="LeaderCount">The number of nodes on which a replica leads.</param>
internal sealed record SiteNodes(string Region, string Cloud, int Count, int LeaderCount)
{
    /// <summary>The only zone that is counted, or an empty string.</summary>
    public string Zone { get; init; } = "";
}

/// <summary>The components of a layout that share servers.</summary>
/// <param name="Zones">Its servers in each zone of its regions.</param>
internal sealed record TierFigures(
    string Name,
    IReadOnlyList<string> Components,
    IReadOnlyList<SiteNodes> Zones
)
{
    public int NodeCount => Zones.Sum(zone => zone.Count);

    /// <summary>The monthly cost of its servers. Null without prices, and for a managed product.</summary>
    public Money? Cost { get; init; }

    /// <summary>Why it cannot be smaller, or null. The description is that of the smaller tier.</summary>
    public RuledOutLayout? Smaller { get; init; }
}

/// <summary>The worst results of the trials that lose one place. Durations are in nanoseconds.</summary>
/// <param name="Level">The level of the place, such as <c>zone</c>.</param>
/// <param name="Latency">The 99th percentile of the requests that succeeded after the loss.</param>
internal sealed record LossFigures(
    string Level,
    string Place,
    double? Rto,
    double? LostWrites,
    double? Rpo,
    double? Latency
);

/// <summary>What a passing layout consists of, and what its trials measured. Durations are in nanoseconds.</summary>
/// <param name="Sites">The regions that have nodes, with the home first.</param>
/// <param name="Setting">The changed setting in words, or null.</param>
/// <param name="TrialCount">The number of runs that it passed.</param>
internal sealed record LayoutFigures(IReadOnlyList<SiteNodes> Sites, string? Setting, int TrialCount)
{
    public int NodeCount => Sites.Sum(site => site.Count);

    /// <summary>The tiers. There is one if all components share their nodes.</summary>
    public IReadOnlyList<TierFigures> Tiers { get; init; } = [];

    /// <summary>The lines of YAML that turn the design as written into this layout.</summary>
    public IReadOnlyList<string> Design { get; init; } = [];

    /// <summary>The design of the file that <see cref="Design"/> changes, or null if the file has none.</summary>
    public string? DesignName { get; init; }

    public IReadOnlyList<LossFigures> Losses { get; init; } = [];

    /// <summary>The loader's warnings about the layout.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The monthly cost of the traffic, or null without prices.</summary>
    public Money? Traffic { get; init; }

    /// <summary>The <see cref="AddedNodes"/> that a real deployment would have to pay for.</summary>
    public IReadOnlyList<string> UnbilledNodes { get; init; } = [];

    /// <summary>The trial of a caveat, if the layout's command plays that instead of the worst loss.</summary>
    public string? RepeatedCaveat { get; init; }

    /// <summary>The nodes outside the layout that the components add, such as a control plane.</summary>
    public IReadOnlyList<string> AddedNodes { get; init; } = [];

    /// <summary>The cost without a fault. Null without prices, and for a product that a provider bills.</summary>
    public CostOutcome? Cost { get; init; }

    /// <summary>A percentile of the latency without a fault, or null.</summary>
    public double? Latency { get; init; }

    /// <summary>The longest RTO after the loss of a place, or null if the workloads have none.</summary>
    public double? WorstRto { get; init; }

    /// <summary>The trial of <see cref="WorstRto"/>, such as <c>if cloud aws is lost</c>.</summary>
    public string WorstFailure { get; init; } = "";

    /// <summary>The figures for a year, or null without failure rates.</summary>
    public YearlyAvailability? Yearly { get; init; }

    /// <summary>The yearly downtime of the worst workload in seconds, or null.</summary>
    public Interval? Downtime => Yearly?.Worst.Downtime;
}
