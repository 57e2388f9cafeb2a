using Simulation.Reports;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Blame;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Variations;

/// <summary>A check's verdict, with the size of its failure.</summary>
/// <param name="Shortfall">0 for a pass. Otherwise 1, plus up to 1 for the distance from the bound.</param>
internal sealed record ScoredCheck(CheckResult Result, double Shortfall)
{
    public Claim Claim => Result.Claim;
}

/// <summary>The part of a run's result that a search keeps. It holds no history.</summary>
internal sealed class RunSummary(RunResult run)
{
    public ulong Seed { get; } = run.Seed;

    public ExitCode Exit { get; } = Verdicts.Exit([run]);

    public ulong Fingerprint { get; } = run.Fingerprint;

    public long EventCount { get; } = run.EventCount;

    /// <summary>The checks that decide <see cref="Exit"/>, with failures first.</summary>
    public IReadOnlyList<ScoredCheck> Checks { get; } = ChecksOf(run);

    /// <summary>The ids of the written faults that took place.</summary>
    private IReadOnlyList<string> AppliedFaults { get; } =
    [
        .. run
            .Faults.Where(one => one.Status != FaultStatus.NotApplied && !one.IsAutomation)
            .Select(one => one.Id)
            .Except(run.DrawnFaults, StringComparer.Ordinal),
    ];

    private Dictionary<MetricRequest, double?> Values { get; } =
        run
            .RequestedMetrics.DistinctBy(one => one.Request)
            .ToDictionary(one => one.Request, one => one.Value.Value ?? one.Value.AtLeast);

    /// <summary>The headline metrics. Empty unless the run was measured for a price.</summary>
    public IReadOnlyList<HeadlineOutcome> Headlines { get; } = run.Headlines;

    /// <summary>The isolation anomalies of all workloads.</summary>
    public IReadOnlyList<string> Anomalies { get; } = [.. run.Workloads.SelectMany(one => one.Anomalies)];

    /// <summary>Returns the value of a requested metric or its lower bound, or null if it has neither.</summary>
    public double? ValueOf(MetricRequest metric) => Values.GetValueOrDefault(metric);

    /// <summary>Returns how far the run is from passing. A check that passes as written counts half.</summary>
    public double ShortfallFrom(RunSummary written) =>
        Checks.Sum(check => check.Shortfall / (written.Passes(check.Result) ? 2 : 1));

    /// <summary>Returns whether the run has a check of another run, and passes it.</summary>
    public bool Passes(CheckResult check) =>
        Checks.FirstOrDefault(one => one.Result.IsSameCheckAs(check)) is { Result.Judgement: Judgement.Held };

    /// <summary>Describes a fault that took place only in the run as written, or returns null.</summary>
    public string? FindMissingFault(RunSummary written) =>
        written
            .AppliedFaults.Except(AppliedFaults, StringComparer.Ordinal)
            .Select(id => $"the fault '{id}' does not take place")
            .FirstOrDefault();

    private static ScoredCheck[] ChecksOf(RunResult run)
    {
        var amounts = RepeatOutcome.Of(run);
        return
        [
            .. from check in Verdicts.ChecksOf([run]).Single()
            where !check.IsWarning
            orderby check.Judgement != Judgement.Failed, check.Judgement == Judgement.Held || check.IsWithheld
            select new ScoredCheck(
                CheckResult.Of(check),
                check.Judgement == Judgement.Held
                    ? 0
                    : 1 + DistanceOf(amounts.VerdictOn(check).Amount, check.Claim.Limit ?? 0)
            ),
        ];
    }

    private static double DistanceOf(NoisyValue? amount, double limit) =>
        amount is null
            ? 1
            : 1 - (1 / (1 + double.LogP1(Math.Abs(amount.Value - limit) / (limit > 0 ? limit : 1))));
}
