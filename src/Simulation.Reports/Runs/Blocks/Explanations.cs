using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Lists all that a report can explain about a design.</summary>
internal sealed class Explanations(Report report)
{
    /// <summary>The maximum number of lines on the metrics of one component.</summary>
    private const int MechanismsMax = 4;

    private readonly ILookup<string, MechanismOutcome> _ofMetrics = MechanismView
        .OfMetrics(report, ResultsView.Of(report)?.Shown ?? [])
        .OrderBy(one => one.Row)
        .ToLookup(one => one.Design.Label, one => one.Mechanism, StringComparer.Ordinal);

    private readonly ILookup<string, MechanismOutcome[]> _differences = MechanismView
        .Differences(report)
        .ToLookup(one => one.Design.Label, one => one.Mechanisms, StringComparer.Ordinal);

    /// <summary>Returns the explanations of a design by <see cref="Topic"/>, with the minor ones last.</summary>
    public Explanation[] Of(Design design)
    {
        IReadOnlyList<CauseChain> chains = CausesView.ChainsOf(design);
        Explanation[] all =
        [
            .. WrongDataExplanations.Of(design),
            .. OfAbandonedMoves(design.Runs[0]),
            .. chains.Select(OfRequests),
            .. OfMetrics(design),
            .. OfDifferences(design),
            .. OfBlockedControllers(design.Runs[0], chains),
        ];
        return [.. all.OrderBy(one => (one.IsMinor, one.Topic))];
    }

    /// <summary>Explains the failed requests of a chain, or the slow ones if they matter more.</summary>
    private static Explanation OfRequests(CauseChain chain)
    {
        bool isSlow = chain.Failed == 0 || chain is { HasManyFailed: false, HasManySlow: true };
        CauseOutcome main = chain.Causes[0];
        return new(
            isSlow ? Topic.SlowRequests : Topic.FailedRequests,
            chain.Run,
            RequestSentences.Of(chain, isSlow)
        )
        {
            Lines = chain.Lines,
            Mechanisms = chain.Mechanisms,
            IsMinor = chain.IsBackground || !(chain.HasManyFailed || chain.HasManySlow),
            Chain = chain,
            At = main.Example is [var request, ..] ? request.End : main.First,
        };
    }

    /// <summary>Returns the first move of each component that was given up before the run ended.</summary>
    private static IEnumerable<Explanation> OfAbandonedMoves(RunResult run) =>
        from resharding in run.Reshardings
        let move = resharding.FirstUnfinished
        where move is { Begun: not null } && move.End < SimTime.Zero + run.Duration
        select new Explanation(
            Topic.AbandonedMove,
            run,
            [
                $"At {CausesView.Time(move.End)}, {resharding.Component} abandoned the move to {move.Change}: "
                    + $"{move.Shortfall}.",
            ]
        )
        {
            At = move.End,
        };

    /// <summary>Returns the actions that a controller could not take, unless a chain already names them.</summary>
    private static IEnumerable<Explanation> OfBlockedControllers(
        RunResult run,
        IEnumerable<CauseChain> chains
    ) =>
        from line in CausesView.Inactions(
            run.Inactions.Where(one =>
                one.IsBlocked && chains.All(chain => chain.Inaction?.Action != one.Action)
            )
        )
        select new Explanation(Topic.Difference, run, [line + "."]) { Lines = [line], IsMinor = true };

    private IEnumerable<Explanation> OfMetrics(Design design) =>
        from same in _ofMetrics[design.Label].GroupBy(one => one.Component, StringComparer.Ordinal)
        select new Explanation(Topic.ComponentMetric, design.Runs[0], MechanismView.Sentences(same.Take(2)))
        {
            Lines = [.. same.Take(MechanismsMax).Select(MechanismView.Describe)],
            Mechanisms = [.. same],
            Concerns = check =>
                design
                    .Runs[0]
                    .Headlines.Any(row =>
                        check.Claim.Metric is { } metric
                        && row.Claim.Metric == metric
                        && (row.Component == same.Key || row.Parent == same.Key)
                    ),
            At = same.First().Example.Start,
        };

    private IEnumerable<Explanation> OfDifferences(Design design) =>
        from mechanisms in _differences[design.Label]
        select new Explanation(Topic.Difference, design.Runs[0], MechanismView.Sentences(mechanisms))
        {
            IsMinor = MechanismView.IsRare(design, mechanisms[0]),
            Lines = [.. mechanisms.Select(MechanismView.Summarize)],
            Mechanisms = mechanisms,
        };
}
