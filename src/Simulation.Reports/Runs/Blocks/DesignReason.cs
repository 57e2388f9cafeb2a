using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Why some designs got their results.</summary>
/// <param name="Sentences">One or two sentences.</param>
internal sealed record DesignReason(IReadOnlyList<Design> Designs, string[] Sentences)
{
    public string Text => string.Join(' ', Sentences);

    /// <summary>The run of the first design that the reason describes, and the time of the cause if known.</summary>
    public (RunResult Run, SimTime? At) Moment { get; init; }

    /// <summary>
    /// Returns one reason for each design, in the order of the table. It explains the design's first failed
    /// expectation if it can, or else its most serious <see cref="Topic"/>. Designs with the same reason share an
    /// entry, and one with nothing to explain has none.
    /// </summary>
    public static DesignReason[] Of(Report report)
    {
        Explanations explanations = new(report);
        Finding[] failures = FirstFailures(report);
        return
        [
            .. from design in report.Designs
            let failure = Array.Find(failures, one => one.Design == design.Title)
            let all = explanations.Of(design)
            let ofFailure = failure is null ? null : OfFailure(failure, all)
            // An unrelated outage would read as the cause of a failure, but wrong data matters in any case.
            let main = ofFailure
                ?? Array.Find(all, one =>
                    failure is null || one is { Topic: Topic.WrongData, IsMinor: false }
                )
            where main is not null
            let sentences = SentencesOf(
                main,
                all,
                main.Chain
                    ?? (failure is null ? null : CausesView.ChainBehind(failure.Run, failure.Expectation))
            )
            let moment = ofFailure is null ? (main.Run, main.At) : (failure.Run, failure.Expectation.At)
            group (design, moment, sentences) by string.Join(' ', sentences) into same
            select new DesignReason([.. same.Select(one => one.design)], same.First().sentences)
            {
                Moment = same.First().moment,
            },
        ];
    }

    /// <summary>Returns the expectation that each failing design's reason explains.</summary>
    public static Finding[] FirstFailures(Report report) =>
        [
            .. Finding
                .Of(report)
                .Where(one => one.Expectation.Judgement == Judgement.Failed && one.Run.Seed == report.Seed)
                .OrderBy(one => one.Expectation.IsWarning)
                .DistinctBy(one => one.Design, StringComparer.Ordinal),
        ];

    private static Explanation? OfFailure(Finding failure, Explanation[] explanations)
    {
        (RunResult run, ExpectationOutcome check) = (failure.Run, failure.Expectation);
        CauseChain? chain = CausesView.ChainBehind(run, check);
        return check.Delay is { } delay ? new(Topic.SlowRequests, run, RequestSentences.Of(delay, run, chain))
            : chain is { Failed: 0 } ? new(Topic.SlowRequests, run, RequestSentences.Of(chain, isSlow: true))
            : chain is not null ? new(Topic.FailedRequests, run, RequestSentences.Of(chain, isSlow: false))
            : Array.Find(explanations, one => one.Concerns(check));
    }

    /// <summary>
    /// Returns the main sentence, and then another harm, or else what brought the first one about. If the requests were
    /// already failing when its fault struck, the first cause precedes it.
    /// </summary>
    private static string[] SentencesOf(Explanation main, Explanation[] all, CauseChain? chain)
    {
        Explanation[] others = Array.FindAll(all, one => !one.IsMinor && one.Topic != main.Topic);
        Explanation? first = all.Where(one =>
                one is { Topic: Topic.FailedRequests, IsMinor: false, Chain: { Fault: { } fault } earlier }
                && fault.Start < chain?.Fault?.Start
                && earlier.Causes.Any(cause => cause.Last >= chain.Fault.Start)
            )
            .MinBy(one => one.Chain!.Fault!.Start);
        if (first is not null && Array.TrueForAll(others, one => one.Topic > Topic.FailedRequests))
        {
            return [first.Sentences[0], main.Sentences[0]];
        }

        IEnumerable<string> candidates = others
            .Where(one => one.Topic <= Topic.FailedRequests)
            .Select(one => one.Sentences[0])
            // Failures that need no fault matter once they outnumber those of the fault.
            .Concat(
                all.Where(one =>
                        one.Chain is { IsBackground: true, HasManyFailed: true } usual
                        && usual.Failed > main.Chain?.Failed
                    )
                    .Select(one => one.Sentences[0])
            )
            .Concat(main.Sentences.Skip(1).TakeLast(1))
            // How a design works normally would read as the cause of a harm.
            .Concat(
                others
                    .Where(one => one.Topic < Topic.Difference || main.Topic > Topic.FailedRequests)
                    .Select(one => one.Sentences[0])
            );
        return [.. candidates.Prepend(main.Sentences[0]).Distinct(StringComparer.Ordinal).Take(2)];
    }
}
