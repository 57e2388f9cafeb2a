using Simulation.Scenarios.Running;

namespace Simulation.Results.Running;

/// <summary>
/// The rule for evidence that all commands share. A run passes only if its faults took place and its checks saw
/// something. In a sweep, each fault and check needs that in one trial of each design.
/// </summary>
internal static class EvidenceRule
{
    /// <summary>The end of a written fault's key in <see cref="UntestedIn"/>. Stored sweeps have these keys.</summary>
    public const string TakesPlace = " takes place";

    /// <summary>Returns the unmet preconditions that keep a single run from passing.</summary>
    public static IEnumerable<ExpectationOutcome> Obstacles(RunResult run) =>
        run.UnmetPreconditions.Where(one => !one.IsWarning);

    /// <summary>Returns why a failure that a command injects as one or more faults did not occur, or null.</summary>
    public static string? WhyNoFaultWasApplied(RunResult run) =>
        run.Faults.Where(fault => !fault.IsAutomation).ToArray() is [var first, ..] injected
        && injected.All(fault => fault.Status is FaultStatus.NotApplied or FaultStatus.Unfinished)
            ? first.Reason
            : null;

    /// <summary>Returns the number of faults without effect, apart from the actions of a script.</summary>
    public static int CountIdleFaults(RunResult run) =>
        run.Faults.Count(one => one is { TouchedNothing: true, IsAutomation: false });

    /// <summary>Turns the passes of a run into unknown verdicts if it has an obstacle.</summary>
    public static RunResult WithholdPasses(RunResult run) =>
        Obstacles(run).FirstOrDefault() is not { Because: var because }
            ? run
            : run.WithChecks(one =>
                one is { Judgement: Judgement.Held, IsWarning: false }
                    ? one with
                    {
                        Objection = Objection.Precondition,
                        Because = because,
                    }
                    : one
            );

    /// <summary>Returns a trial as it counts if other trials provide the evidence that it lacks.</summary>
    public static RunResult WithEvidenceAssumed(RunResult run) =>
        run.WithChecks(one => one.WithEvidenceAssumed()) with
        {
            UnmetPreconditions = [],
        };

    /// <summary>Returns the faults and checks for which a trial has no evidence, each with the reason.</summary>
    public static Dictionary<string, string> UntestedIn(RunResult run) =>
        run
            .UnmetPreconditions.Concat(
                run.Checks.Where(one => one is { LacksEvidence: true, IsWarning: false, IsWithheld: false })
            )
            .GroupBy(one => $"{one.That} {one.Part}".TrimEnd(), StringComparer.Ordinal)
            .ToDictionary(same => same.Key, same => same.First().Because, StringComparer.Ordinal);

    /// <summary>Returns a fault or check that no trial of a design tested, or null if there is none.</summary>
    /// <param name="trials">The result of <see cref="UntestedIn"/> for each trial. Null counts as empty.</param>
    public static (string Claim, string Because)? FindNeverTested(
        IReadOnlyList<Dictionary<string, string>?> trials
    )
    {
        KeyValuePair<string, string>[] claims =
        [
            .. trials
                .SelectMany(trial => trial ?? [])
                .DistinctBy(one => one.Key, StringComparer.Ordinal)
                .OrderBy(one => one.Key, StringComparer.Ordinal),
        ];
        bool IsFault(string claim) => claim.EndsWith(TakesPlace, StringComparison.Ordinal);
        bool NoTrialTests(params string[] together) =>
            trials.All(trial => trial is not null && together.Any(trial.ContainsKey));

        // A check must also be decided under each fault, but two faults need not occur together.
        IEnumerable<(string, string)?> missed =
        [
            .. claims.Where(one => NoTrialTests(one.Key)).Select(one => (one.Key, one.Value)),
            .. from check in claims
            from fault in claims
            where !IsFault(check.Key) && IsFault(fault.Key) && NoTrialTests(check.Key, fault.Key)
            select ($"{check.Key} when {fault.Key}", check.Value),
        ];
        return missed.FirstOrDefault();
    }
}
