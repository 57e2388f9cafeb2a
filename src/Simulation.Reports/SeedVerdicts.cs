using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports;

/// <summary>
/// The only rule that combines verdicts over seeds. A check must hold in every seed of a design, unless it only demands
/// that something is seen. A fault or check needs evidence in one seed, as in a sweep.
/// </summary>
internal static class SeedVerdicts
{
    /// <summary>Returns the runs in the same order, each with the verdicts that count beside the other seeds.</summary>
    public static IReadOnlyList<RunResult> Combine(IReadOnlyList<RunResult> runs) =>
        [
            .. from one in runs.Index()
                .GroupBy(one => (one.Item.Scenario, one.Item.World, string.Join('\n', one.Item.Cell)))
                .SelectMany(seeds => seeds.Zip(CombineDesign([.. seeds.Select(one => one.Item)])))
            orderby one.First.Index
            select one.Second,
        ];

    /// <summary>Returns the first seed that causes the verdict of some runs, or else the first seed.</summary>
    public static ulong ChooseShown(IReadOnlyList<RunResult> runs)
    {
        ExitCode exit = Verdicts.Exit(runs);
        IGrouping<ulong, RunResult>[] seeds =
        [
            .. (exit == ExitCode.Held ? runs : Combine(runs)).GroupBy(run => run.Seed),
        ];
        return (Array.Find(seeds, seed => Verdicts.Exit([.. seed]) == exit) ?? seeds[0]).Key;
    }

    /// <summary>Returns a run's exit code if other seeds show all that it lacks.</summary>
    public static ExitCode BestExit(RunResult run) =>
        Verdicts.Exit([
            EvidenceRule
                .WithEvidenceAssumed(run)
                .WithChecks(one => one.Claim.NeedsOneSeed ? one with { Judgement = Judgement.Held } : one),
        ]);

    private static IEnumerable<RunResult> CombineDesign(RunResult[] seeds)
    {
        if (seeds.Length == 1)
        {
            return seeds;
        }

        ExpectationOutcome[] seen =
        [
            .. seeds
                .SelectMany(run => run.Expectations)
                .Where(one =>
                    one is { Claim.NeedsOneSeed: true, Judgement: Judgement.Held, LacksEvidence: false }
                ),
        ];
        RunResult WithSeen(RunResult run) =>
            run with
            {
                Expectations =
                [
                    .. run.Expectations.Select(one =>
                        one.Judgement == Judgement.Held ? one : Array.Find(seen, one.IsSameCheckAs) ?? one
                    ),
                ],
            };

        // A fault that the scenario leaves to chance need not take place in any seed.
        Dictionary<string, string> UntestedIn(RunResult run) =>
            EvidenceRule.UntestedIn(run with { UnmetPreconditions = [.. EvidenceRule.Obstacles(run)] });

        RunResult[] combined = Array.ConvertAll(seeds, WithSeen);
        return EvidenceRule.FindNeverTested(Array.ConvertAll(combined, UntestedIn)) is null
            ? combined.Select(EvidenceRule.WithEvidenceAssumed)
            : combined;
    }
}
