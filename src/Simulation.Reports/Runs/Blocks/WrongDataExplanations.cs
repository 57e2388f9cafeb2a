using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Explains a design's failed checks, lost and duplicated writes, and stale reads.</summary>
internal static class WrongDataExplanations
{
    /// <summary>Returns a script's failed checks, then what happened to writes, and then what reads returned.</summary>
    public static Explanation[] Of(Design design)
    {
        WrongDataView[] traced = [.. WrongDataView.Of(design)];
        return
        [
            .. OfScriptChecks(design),
            .. traced.Where(one => one.Outcome.Kind < WrongDataKind.StaleRead).Select(OfTrace),
            .. OfAudit(design),
            .. OfUntracedLosses(design),
            .. OfHiddenAnomalies(design),
            .. traced.Where(one => one.Outcome.Kind >= WrongDataKind.StaleRead).Select(OfTrace),
        ];
    }

    private static IEnumerable<Explanation> OfScriptChecks(Design design) =>
        from run in design.Runs
        from check in run.Checks
        where check.Explanation is { IsOfReplicas: false } or { Anomalies.Count: > 0 }
        select new Explanation(Topic.WrongData, run, WrongDataSentences.Of(check.Explanation!, run))
        {
            Concerns = other =>
                other == check || (check.Explanation!.IsOfReplicas && other.Explanation == check.Explanation),
        };

    private static Explanation OfTrace(WrongDataView view) =>
        new(Topic.WrongData, view.Run, WrongDataSentences.Of(view))
        {
            Lines = view.IsRepeated && view.Mechanisms.Length == 0 ? [] : [view.Heading, .. view.Lines],
            Mechanisms = view.Mechanisms,
            IsMinor = view.IsMinor,
            Concerns = check => Concerns(view, check.Claim),
            At = view.Outcome.Examples.Max(one => one.Completed),
        };

    private static bool Concerns(WrongDataView view, Claim claim)
    {
        WrongDataOutcome wrong = view.Outcome;
        ModelOutcome? verdict = view.Run.Models.FirstOrDefault(claim.RestsOn);
        return (claim.Workload ?? wrong.Workload) == wrong.Workload
            && (claim.Component ?? wrong.Component) == wrong.Component
            && wrong.Kind switch
            {
                WrongDataKind.DestroyedWrite => claim
                    is { MeasuresLosses: true, Metric: not LossSplit.OverwrittenMetric },
                WrongDataKind.OverwrittenWrite => claim
                    is { MeasuresLosses: true, Metric: not LossSplit.DestroyedMetric },
                WrongDataKind.StaleRead => claim.MeasuresStaleness || verdict?.Anomaly == "stale-read",
                WrongDataKind.WrongTotal => verdict?.Anomaly == "wrong-total",
                _ => verdict?.Anomaly == wrong.Mechanism,
            };
    }

    private static IEnumerable<Explanation> OfAudit(Design design) =>
        from note in WritesBlocks.Anomalies(design)
        // An orphaned write only mirrors a loss in an earlier component.
        orderby note.Explanation.Kind == "orphaned", note.Count descending
        select new Explanation(Topic.WrongData, note.Run, WrongDataSentences.Of(note))
        {
            Mechanisms = note.Mechanisms,
            IsMinor = note.Explanation.Kind == "pending" && note.Mechanisms.Length == 0,
            Concerns = check => check.IsDueTo(note.Explanation, note.Run),
        };

    /// <summary>Describes the design's largest loss of writes, if neither an audit nor a trace explains it.</summary>
    private static IEnumerable<Explanation> OfUntracedLosses(Design design)
    {
        RunResult run = design.Runs[0];
        return from workload in run.Workloads
            where run.Writes.Count == 0 && !WrongDataView.Covers(run, workload)
            orderby workload.LostWrites.Count descending
            let line = DescribeLoss(run, workload)
            select new Explanation(Topic.WrongData, run, [Prose.Sentence(line)])
            {
                Lines = [line],
                Concerns = check => check.Claim.MeasuresLosses,
            };
    }

    /// <summary>Returns the isolation anomalies that only the ground truth shows.</summary>
    private static IEnumerable<Explanation> OfHiddenAnomalies(Design design) =>
        from run in design.Runs
        from check in run.Workloads.SelectMany(one => one.WhiteBox).Reverse()
        where check is { IsHidden: true, Anomaly: not "" }
        select new Explanation(
            Topic.WrongData,
            run,
            [
                $"The replicas' version order shows {check.Anomaly}, which violates {check.Model}.",
                "Clients cannot detect it, because another order of the writes also fits their reads.",
            ]
        );

    private static string DescribeLoss(RunResult run, WorkloadOutcome workload)
    {
        SimTime[] sent = [.. workload.LostWrites.Select(write => write.Invoked)];
        int During(FaultOutcome fault) => sent.Count(time => fault.IsInForce(time, time));
        string when =
            run.Faults.MaxBy(During) is { } worst && During(worst) is var count && 2 * count > sent.Length
                ? $"{(count == sent.Length ? "" : Figures.Count(count) + " of them ")}sent during "
                    + FaultText.KindAndTarget(run, worst)
                : $"sent {CausesView.When(sent.Min(), sent.Max())}";
        string kinds = workload.LossSplit switch
        {
            null => "",
            { Overwritten: 0 } => " (destroyed)",
            { Destroyed: 0 } => " (concurrently overwritten)",
            var both => $" ({Figures.Count(both.Destroyed)} destroyed, "
                + $"{Figures.Count(both.Overwritten)} concurrently overwritten)",
        };
        return $"workload {workload.Name} lost {Figures.Some(sent.Length, "acknowledged write")}{kinds}, {when}";
    }
}
