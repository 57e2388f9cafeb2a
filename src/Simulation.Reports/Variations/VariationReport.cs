using Simulation.Kernel.Metrics;
using Simulation.Results.Running;

namespace Simulation.Reports.Variations;

/// <summary>The changes with which each design passes, and the defaults on which its result depends.</summary>
/// <param name="StopReason">Why the command ended early, or null if it finished.</param>
internal sealed record VariationReport(
    string Scenario,
    IReadOnlyList<VariedDesign> Designs,
    string? StopReason
)
{
    /// <summary>The further results of a search with <c>--survive</c>, and otherwise null.</summary>
    public SurvivalReport? Survival { get; init; }

    /// <summary>A pass if any design passes, and a failure only if the search of each one failed.</summary>
    public ExitCode Exit =>
        Designs.Any(one => one.Exit == ExitCode.NotDeterministic) ? ExitCode.NotDeterministic
        : Designs.Any(one => IsAsWritten(one, ExitCode.Held) || one.PassesWith.Any(change => change.IsAnswer))
            ? ExitCode.Held
        : Designs.All(one =>
            one.IsSearchComplete && (Survival is not null || IsAsWritten(one, ExitCode.Failed))
        )
            ? ExitCode.Failed
        : ExitCode.Unknown;

    /// <summary>
    /// The verdict as written does not count with <c>--survive</c>, because the file need not have a fault.
    /// </summary>
    private bool IsAsWritten(VariedDesign design, ExitCode exit) => Survival is null && design.Exit == exit;
}

/// <summary>The result for one matrix cell.</summary>
/// <param name="Seed">The seed of the search, which is the first of the file's seeds that does not pass.</param>
internal sealed record VariedDesign(string Name, IReadOnlyList<CellValue> Cell, ulong Seed)
{
    /// <summary>The exit code of the design as written, or null if it did not run.</summary>
    public ExitCode? Exit { get; init; }

    /// <summary>The checks of the design as written.</summary>
    public IReadOnlyList<CheckResult> Checks { get; init; } = [];

    /// <summary>The other seeds with which the design as written has another verdict.</summary>
    public IReadOnlyList<ulong> DissentingSeeds { get; init; } = [];

    /// <summary>The number of changes of settings that the search ran.</summary>
    public int Tried { get; init; }

    /// <summary>The number of layouts that the search ran.</summary>
    public int LayoutsTried { get; init; }

    /// <summary>Whether the search tried all single changes, and at least the default number of pairs.</summary>
    public bool IsSearchComplete { get; init; }

    /// <summary>Whether the limit on runs left some changes untried.</summary>
    public bool ReachedRunLimit { get; init; }

    /// <summary>The passing changes, in the order of <see cref="PassingChange.BestFirst"/>.</summary>
    public IReadOnlyList<PassingChange> PassesWith { get; init; } = [];

    /// <summary>The expectations that conflict. Empty if a change is an answer, or if no conflict was found.</summary>
    public IReadOnlyList<NearMiss> PassesWithout { get; init; } = [];

    /// <summary>The layouts that meet all expectations but one, on which they lack a verdict.</summary>
    public IReadOnlyList<NearMiss> Undecided { get; init; } = [];

    /// <summary>The component that keeps every layout from carrying the load, or null.</summary>
    public LimitingComponent? Limit { get; init; }

    public IReadOnlyList<DroppedChange> Dropped { get; init; } = [];

    /// <summary>The settings that matter, with the largest effect first.</summary>
    public IReadOnlyList<Dependency> DependsOn { get; init; } = [];

    /// <summary>The number of settings that were halved and doubled, or replaced by their alternative.</summary>
    public int DefaultsTried { get; init; }

    /// <summary>Whether all defaults were tried.</summary>
    public bool AreDefaultsComplete { get; init; }
}

/// <summary>The verdict of one check.</summary>
/// <param name="Name">The check as written, with its window.</param>
/// <param name="Was">The measured value, or why the verdict is unknown. It may be empty.</param>
internal sealed record CheckResult(string Name, Judgement Judgement, string Was)
{
    /// <summary>The expectation of the design, or null for a check that simlab adds.</summary>
    public ExpectationId? Id { get; init; }

    public Claim Claim { get; init; } = new();

    /// <summary>The number in <see cref="Was"/>, or null.</summary>
    public ObservedValue? Observed { get; init; }

    public static CheckResult Of(ExpectationOutcome check) =>
        new(
            $"{check.That} {check.Part}".TrimEnd(),
            check.Judgement,
            check.Judgement == Judgement.Unknown ? check.Because : check.Was
        )
        {
            Id = check.Id,
            Claim = check.Claim,
            Observed = check.Observed,
        };

    /// <summary>
    /// Returns whether two runs made the same check. A survey checks histories and scripts without an expectation.
    /// </summary>
    public bool IsSameCheckAs(CheckResult other) =>
        Id is not null && other.Id is not null ? Id == other.Id
        : Claim.Kind is ClaimKind.History or ClaimKind.Metric
            ? (Claim.Metric, Claim.Workload, Claim.Model)
                == (other.Claim.Metric, other.Claim.Workload, other.Claim.Model)
        : Name == other.Name;

    public override string ToString() =>
        Was.Length == 0 ? Name
        : Judgement == Judgement.Unknown ? $"{Name}: {Was}"
        : $"{Name}, was {Observed?.ShortText ?? Was}";
}

/// <summary>A new value for one setting.</summary>
internal sealed record NewValue(string Path, string Value)
{
    public override string ToString() => $"{Path}: {Value}";
}

/// <summary>A change that meets all expectations but one.</summary>
/// <param name="Changes">The new values. Empty for the design as written.</param>
/// <param name="Failed">The expectation that it does not meet.</param>
internal sealed record NearMiss(IReadOnlyList<NewValue> Changes, CheckResult Failed)
{
    /// <inheritdoc cref="PassingChange.Description"/>
    public string? Description { get; init; }

    /// <summary>The change and the expectation that it fails, in words.</summary>
    public string Sentence => $"{Subject} fails only {Failed}";

    /// <summary>The failure as a clause that names its trial, or null if the scenario as written shows it.</summary>
    public string? Reason { get; init; }

    private string Subject =>
        Changes.Count == 0 ? "the design as written" : Description ?? string.Join(" and ", Changes);
}

/// <summary>Why a change is not listed.</summary>
internal enum DropKind
{
    /// <summary>It does not load, adds a warning, or removes a fault or a check.</summary>
    Invalid,
    Failed,
    Unknown,

    /// <summary>Its run exceeded the budget of events, or ended with an error.</summary>
    NotJudged,

    /// <summary>It passes, but a smaller change is listed or the search ended first.</summary>
    NotChallenged,
}

/// <summary>A change that is not listed.</summary>
internal sealed record DroppedChange(IReadOnlyList<NewValue> Changes, DropKind Kind, string Reason)
{
    /// <inheritdoc cref="PassingChange.Description"/>
    public string? Description { get; init; }
}

/// <summary>A setting whose other values change the verdict, or move a metric more than the seeds do.</summary>
/// <param name="Points">
/// The half, the value in force, and the double or the alternative. One that has no result is null.
/// </param>
internal sealed record Dependency(
    string Path,
    IReadOnlyList<DependencyPoint?> Points,
    bool ChangesVerdict,
    IReadOnlyList<MovedMetric> Metrics
)
{
    /// <summary>Whether the default is a choice or is off, so that it has an alternative and no half.</summary>
    public bool HasAlternative { get; init; }
}

/// <summary>A value of a setting, and the exit code with it.</summary>
internal sealed record DependencyPoint(string Value, ExitCode Exit);

/// <summary>The effect of a setting on a metric.</summary>
/// <param name="Values">The value at each point. It is infinite for a duration that never ended.</param>
/// <param name="Low">The lowest value of the design as written over the seeds.</param>
/// <param name="High">The highest such value.</param>
internal sealed record MovedMetric(
    string Name,
    MetricUnit Unit,
    IReadOnlyList<double?> Values,
    double Low,
    double High
)
{
    /// <summary>The distance between the lowest and the highest of the values.</summary>
    public double Swing => Values.Max() - Values.Min() ?? 0;

    public string SeedRange => Format(Low) == Format(High) ? Format(Low) : $"{Format(Low)} to {Format(High)}";

    public string Format(double? value) =>
        value switch
        {
            null => Figures.Nothing,
            double.PositiveInfinity => "never",
            _ => Designs.HeadlineRow.Format(value.Value, Unit),
        };
}
