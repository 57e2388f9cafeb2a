using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Surveys;

/// <summary>The effects of every single failure on a scenario.</summary>
/// <param name="Scenario">The scenario's name.</param>
/// <param name="Variants">One entry for each matrix cell and seed.</param>
/// <param name="Rules">The rules of <c>--fail-on</c>.</param>
/// <param name="StopReason">The reason why the survey ended early, or null if it finished.</param>
internal sealed record SurveyReport(
    string Scenario,
    IReadOnlyList<SurveyVariant> Variants,
    IReadOnlyList<SurveyRule> Rules,
    string? StopReason
)
{
    /// <summary>The rule of <c>--fail-on</c> that checks each design's yearly downtime against its target.</summary>
    public const string TargetRule = "yearly_target";

    /// <summary>Whether <see cref="TargetRule"/> applies.</summary>
    public bool ChecksTarget { get; init; }

    /// <summary>The text of each rule of <c>--fail-on</c>.</summary>
    public IReadOnlyList<string> RuleTexts =>
        [.. Rules.Select(rule => rule.Text), .. ChecksTarget ? [TargetRule] : Array.Empty<string>()];

    /// <summary>The entries of <c>assumptions:</c>, in file order.</summary>
    public IReadOnlyList<AssumptionOutcome> Assumptions { get; init; } = [];

    /// <summary>The assumptions, grouped by id.</summary>
    public IReadOnlyList<AssumptionView> AssumptionViews => AssumptionView.Of(Assumptions);

    /// <summary>The rows of all variants.</summary>
    public IEnumerable<SurveyRow> Rows => Variants.SelectMany(variant => variant.Rows);

    /// <summary>Failed if a row breaks a rule, and unknown if a row did not run or cannot be decided.</summary>
    public ExitCode Exit =>
        Count(Judgement.Failed) > 0 ? ExitCode.Failed
        : Count(Judgement.Unknown) > 0
        || StopReason is not null
        || Rows.Any(row => row.Status == RowStatus.Invalid)
            ? ExitCode.Unknown
        : ExitCode.Held;

    /// <summary>A sentence that states the result of the gate, or null if there are no rules.</summary>
    public string? GateSummary =>
        RuleTexts.Count == 0
            ? null
            : $"--fail-on {string.Join(", ", RuleTexts)}: "
                + $"{Count(Judgement.Failed)} failed, {Count(Judgement.Unknown)} undecided, "
                + $"{Count(Judgement.Held)} passed.";

    /// <summary>A sentence that states why rows are missing, or null if the survey finished.</summary>
    public string? StopSummary =>
        StopReason is null ? null
        : Rows.All(row => row.Status != RowStatus.NotRun) ? $"Incomplete: {StopReason}."
        : $"Incomplete: {StopReason}. {Figures.Some(Rows.Count(row => row.Status == RowStatus.NotRun), "row")} "
            + "did not run.";

    private int Count(Judgement judgement) =>
        Rows.Count(row => row.Verdict?.Judgement == judgement)
        + Variants.Count(variant => ChecksTarget && variant.Yearly?.Verdict == judgement);
}

/// <summary>The survey of one matrix cell.</summary>
/// <param name="Cell">The matrix values.</param>
/// <param name="Seed">The seed of all its runs.</param>
/// <param name="Start">The time at which each fault starts.</param>
/// <param name="Window">The duration of the period whose requests are measured.</param>
/// <param name="Rows">The baseline, followed by the faults in descending order of their effect.</param>
internal sealed record SurveyVariant(
    IReadOnlyList<CellValue> Cell,
    ulong Seed,
    SimDuration Start,
    SimDuration Window,
    IReadOnlyList<SurveyColumn> Workloads,
    IReadOnlyList<SurveyRow> Rows
)
{
    /// <summary>Caveats that apply to all rows, one sentence each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Whether only the dependencies are known, so that nothing was simulated.</summary>
    public bool IsSkeleton { get; init; }

    /// <summary>The figures for a year, or null if the scenario gives no failure rates.</summary>
    public YearlyAvailability? Yearly { get; init; }

    /// <summary>Whether the report has the same cell under other seeds.</summary>
    public bool ShowsSeed { get; init; }

    /// <summary>The matrix values as text, and the seed if there are several. It may be empty.</summary>
    public string Label =>
        string.Join(
            ' ',
            Cell.Select(value => $"{value.Key}={value.Value}").Concat(ShowsSeed ? [$"seed={Seed}"] : [])
        );

    /// <summary>A sentence that states what was measured.</summary>
    public string Method =>
        IsSkeleton
            ? "Nothing was simulated, because only the dependencies are known."
            : $"{Figures.Some(Rows.Count - 1, "fault")}, with seed {Seed}. Failed requests are counted from {Start} "
                + $"to {Start + Window}.";
}

/// <summary>A workload in a survey.</summary>
/// <param name="Name">The workload's name.</param>
/// <param name="Heading">The route of its endpoint, or else its name.</param>
internal sealed record SurveyColumn(string Name, string Heading);

/// <summary>The state of a row in a survey.</summary>
internal enum RowStatus
{
    /// <summary>The fault was injected and its effect was measured.</summary>
    Measured,

    /// <summary>The fault touched nothing, so the row is no evidence of resilience.</summary>
    NoEffect,

    /// <summary>The survey ended before the row's runs finished.</summary>
    NotRun,

    /// <summary>The scenario is invalid with the fault.</summary>
    Invalid,

    /// <summary>The scenario is a skeleton, so the row lists only the workloads that may be affected.</summary>
    Skeleton,

    /// <summary>No request used the failed dependency of an application, so its failure may still matter.</summary>
    NotExercised,
}

/// <summary>The part of a system that a fault hits, in the order of a survey's sections.</summary>
internal enum FaultScale
{
    None,

    /// <summary>One replica or place fails, which the rest should survive.</summary>
    Part,

    /// <summary>A place is cut off, and keeps running.</summary>
    CutOff,

    /// <summary>All replicas of a component or of an arbiter fail.</summary>
    Whole,
}

/// <summary>The failure of all replicas.</summary>
/// <param name="Mode"><c>down</c>, <c>hung</c> or <c>slow</c>.</param>
internal sealed record WholeFailure(string Subject, string Mode, bool IsArbiter = false);

/// <summary>The node, zone, region or cloud that fails.</summary>
/// <param name="IsLost">Whether its servers never return.</param>
internal sealed record FailedPlace(string Level, string Name, bool IsLost)
{
    /// <summary>The levels, from the narrowest to the widest.</summary>
    public static string[] Levels { get; } = ["node", "zone", "region", "cloud"];
}

/// <summary>The effect of one fault on all workloads.</summary>
/// <param name="Fault">The fault's id, such as <c>store:slow</c>.</param>
/// <param name="Description">The fault in words.</param>
/// <param name="Command">The command that repeats the run.</param>
/// <param name="Status">The state of the row.</param>
/// <param name="Cells">One cell for each workload.</param>
internal sealed record SurveyRow(
    string Fault,
    string Description,
    string Command,
    RowStatus Status,
    IReadOnlyList<SurveyCell> Cells
)
{
    public FaultScale Scale { get; init; }

    /// <summary>What fails with all its replicas, or null.</summary>
    public WholeFailure? Whole { get; init; }

    /// <summary>The place that fails, or null.</summary>
    public FailedPlace? Place { get; init; }

    /// <summary>The command that repeats the longest run.</summary>
    public string OutageCommand { get; init; } = Command;

    /// <summary>The command that repeats the run with the largest RPO.</summary>
    public string LossCommand { get; init; } = Command;

    /// <summary>The worst outage of any workload in the scenario as written, or null if none is known.</summary>
    public SettledTime? Outage =>
        Scale == FaultScale.None
            ? null
            : SettledTime.Worst(Cells.SelectMany(cell => cell.Effects.Take(1), (_, one) => one.Outage));

    /// <summary>The time from the fault until all backlogs have drained, or null without backlogs.</summary>
    public SettledTime? CaughtUp { get; init; }

    /// <summary>The longest period whose writes were lost, or null if it is not known.</summary>
    public SettledTime? Rpo { get; init; }

    /// <summary>Whether the lost work is known, and no more than without a fault.</summary>
    public bool HasUsualLostWork { get; init; }

    /// <summary>The RPO with each set of alternatives.</summary>
    public IReadOnlyList<SettledTime> AlternativeRpos { get; init; } = [];

    /// <summary>The time without a write before the lost ones, or null if the fault can lose none.</summary>
    public SimDuration? SilenceBeforeLoss { get; init; }

    /// <summary>Whether one replica or place stops requests or background work, or has the only copy of data.</summary>
    public bool IsSinglePoint =>
        Scale == FaultScale.Part
        && (
            SettledTime.Worst([Outage, CaughtUp]) is { IsLasting: true } || Rpo?.State == Settlement.Permanent
        );

    /// <summary>Observations that the numbers in the cells do not show.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The checks of components, such as an application's invariants, that failed in any run.</summary>
    public IReadOnlyList<string> BrokenChecks { get; init; } = [];

    /// <summary>Why no rule can pass, such as a job that never started, or null.</summary>
    public string? Obstacle { get; init; }

    /// <inheritdoc cref="RunResult.MetricDoubts"/>
    public IReadOnlyList<MetricDoubt> MetricDoubts { get; init; } = [];

    /// <summary>The lost background work as written and with each alternative. Empty without such work.</summary>
    public IReadOnlyList<LostWork> LostWork { get; init; } = [];

    /// <summary>The metrics that rules add. The baseline omits those that need a fault, such as <c>rto</c>.</summary>
    public IReadOnlyList<SurveyMetricValues> Metrics { get; init; } = [];

    /// <summary>The lost background work as text, or an empty string if none was lost.</summary>
    public string LostWorkText =>
        SurveyCell.FormatLosses([.. LostWork.Select(one => (one.Count, one.IsComplete))]);

    /// <summary>The rate at which requests fail or are not sent, compared with the baseline.</summary>
    public double FailedPerSecond { get; init; }

    /// <summary>Whether any result is noticeably worse than in the baseline.</summary>
    public bool IsHarmful { get; init; }

    /// <summary>The verdict of the gate, or null if there are no rules.</summary>
    public GateVerdict? Verdict { get; init; }

    /// <summary>Returns the values of an added metric, or null if the row has none.</summary>
    public SurveyMetricValues? MetricNamed(string name) =>
        Metrics.FirstOrDefault(one => one.Measure.Name == name);
}
