using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Collects and ranks the explanations of all designs.</summary>
internal static class Explanations
{
    /// <summary>The maximum number of lines on the metrics of one component in one design.</summary>
    private const int MechanismsMax = 4;

    /// <summary>The fraction of the worst chain's harm below which a chain comes last.</summary>
    private const double MinorFraction = 0.05;

    /// <summary>The number of slow requests that weigh as much as a failed one.</summary>
    private const double SlowPerFailure = 10;

    /// <summary>Returns the explanations, with the most important first.</summary>
    public static Explanation[] Of(Report report)
    {
        Explanation[] requests = [.. Chains(report)];
        double least = MinorFraction * requests.Select(one => one.Harm).DefaultIfEmpty().Max();
        ILookup<bool, Explanation> hasFailures = requests
            .Where(one => one.Harm >= least)
            .ToLookup(one => one.Chain is { Failed: > 0, IsBackground: false });
        ILookup<bool, WrongDataView> isUrgent = WrongDataView
            .Of(report)
            .ToLookup(view => view is { IsMinor: false, IsUrgent: true });
        Explanation[] first = Leading(report, isUrgent[true], hasFailures[true].Take(1));

        // Metrics matter less than wrong data in any design.
        Explanation[] metrics = [.. OfMetrics(report, first)];
        bool hasWrongData = first.Any(one => one.Chain is null);
        List<Explanation> major = [.. first, .. hasWrongData ? [] : metrics, .. hasFailures[true].Skip(1)];
        int lesser = Math.Max(1, major.Count);
        major.AddRange(hasFailures[false]);
        major.InsertRange(
            Math.Min(lesser, major.Count),
            [.. Differences(report), .. hasWrongData ? metrics : []]
        );
        Explanation[] minor = [.. WrongData(isUrgent[false]), .. requests.Where(one => one.Harm < least)];
        return
        [
            .. WithoutRepeatedMechanisms(ExplanationOrder.Of(major, minor)),
            .. BlockedControllers(report, requests),
        ];
    }

    /// <summary>Returns the <see cref="Explanation.Origin"/> of a fault's explanations.</summary>
    public static string OriginOf(FaultOutcome? fault) => "fault " + fault?.Id;

    /// <summary>Returns the explanations of wrong data, with that of the worst failures among them.</summary>
    private static Explanation[] Leading(
        Report report,
        IEnumerable<WrongDataView> views,
        IEnumerable<Explanation> failures
    )
    {
        ILookup<bool, WritesNote> isPending = WritesBlocks
            .Anomalies(report)
            .ToLookup(note => note.Explanation.Kind == "pending");
        ILookup<bool, WrongDataView> isLoss = views.ToLookup(view =>
            view.Outcome.Kind < WrongDataKind.StaleRead
        );
        Explanation[] wrong =
        [
            .. WrongData(isLoss[true]),
            .. AuditedWrites(isPending[false].Where(note => !note.IsRepeated)),
            .. LostWrites(report),
            .. WrongData(isLoss[false]),
            .. HiddenAnomalies(report),
        ];

        // A traced loss takes several lines, so the worst failures follow it before further wrong data.
        int ahead = isLoss.Contains(true) ? 1 : wrong.Length;
        return
        [
            .. FailedScriptChecks(report),
            .. AuditedWrites(isPending[false].Where(note => note.IsRepeated)),
            .. wrong.Take(ahead),
            .. failures,
            .. wrong.Skip(ahead),
            .. AuditedWrites(isPending[true]),
        ];
    }

    /// <summary>Returns the anomalies behind the failed checks of a script that the scenario expects to fail.</summary>
    private static IEnumerable<Explanation> FailedScriptChecks(Report report) =>
        from design in report.Designs
        from found in (
            from run in design.Runs
            from check in run.Expectations
            where check is { Judgement: Judgement.Held, Explanation.Anomalies.Count: > 0 }
            select (Run: run, Script: check.Explanation!)
        ).Take(1)
        let calls = found
            .Script.Steps.Where(step => step.Role == StepRole.Evidence)
            .DefaultIfEmpty(found.Script.Failure)
        let faults = found
            .Run.Faults.Where(one =>
                one.IsInForce(calls.Min(step => step.Start), calls.Max(step => step.End))
            )
            .Select(one => FaultText.KindAndTarget(found.Run, one))
            .ToArray()
        select new Explanation(
            [design],
            $"{found.Script.Anomalies[0]}",
            [
                .. found.Script.Anomalies.Skip(1).Select(one => $"{one}"),
                .. faults.Length == 0
                    ? []
                    : (string[])[$"these calls ran during {string.Join(" and ", faults)}"],
            ],
            $"script {found.Script.Mechanism} {faults.Length}",
            found.Script.Mechanism
        )
        {
            HasOwnSection = true,
        };

    /// <summary>Returns what each component did that explains its metrics, unless other explanations have it.</summary>
    private static IEnumerable<Explanation> OfMetrics(Report report, Explanation[] others)
    {
        HashSet<(Design, string)> shown =
        [
            .. others.SelectMany(one => one.Mechanisms, (_, one) => (one.Design, one.Mechanism.Name)),
        ];
        (Design Design, MechanismOutcome Mechanism, int Row)[] all =
        [
            .. MechanismView.OfMetrics(report, ResultsView.Of(report)?.Shown ?? []),
        ];
        ILookup<string, int> rows = all.ToLookup(
            one => one.Mechanism.Name,
            one => one.Row,
            StringComparer.Ordinal
        );
        return from one in all
            where !shown.Contains((one.Design, one.Mechanism.Name))
            group one by (one.Design, one.Mechanism.Component) into own
            let mechanisms = own.Select(one => one.Mechanism).ToArray()
            let lines = mechanisms.Take(MechanismsMax).Select(MechanismView.Describe).ToArray()
            group (own.Key.Design, Lines: lines, Mechanisms: mechanisms) by string.Join('\n', lines) into same
            let first = same.First()
            orderby rows[first.Mechanisms[0].Name].Min(), Math.Round(
                Math.Log2(1 + first.Mechanisms.Max(one => one.Weight))
            ) descending, Math.Round(Math.Log2(1 + first.Mechanisms.Sum(one => one.Count))) descending
            select new Explanation(
                [.. same.Select(one => one.Design)],
                first.Lines[0],
                first.Lines[1..],
                nameof(Symptom.Metrics),
                PatternOf(first.Mechanisms.Select(one => one.Text))
            )
            {
                Summary = MechanismView.Summarize(first.Mechanisms[0]),
                Reasons = [.. first.Mechanisms.Skip(1).Select(MechanismView.Summarize)],
                Mechanisms =
                [
                    .. same.SelectMany(one => one.Mechanisms, (one, mechanism) => (one.Design, mechanism)),
                ],
            };
    }

    /// <summary>Returns what sets each design apart. Designs that did the same share a line without counts.</summary>
    private static IEnumerable<Explanation> Differences(Report report) =>
        from own in MechanismView.Differences(report)
        group own by string.Join('\n', own.Mechanisms.Select(one => one.Text)) into same
        orderby same.First().Mechanisms[0].Weight descending, same.Count() > 2, MechanismView.IsRare(
            same.First().Design,
            same.First().Mechanisms[0]
        )
        let lines = same.First()
            .Mechanisms.Select(one => same.Count() == 1 ? MechanismView.Summarize(one) : one.Text)
            .ToArray()
        select new Explanation(
            [.. same.Select(one => one.Design)],
            lines[0],
            lines[1..],
            nameof(Symptom.Difference),
            PatternOf([same.Key])
        );

    /// <summary>Returns the isolation anomalies that only the ground truth shows.</summary>
    private static IEnumerable<Explanation> HiddenAnomalies(Report report) =>
        from design in report.Designs
        from check in design
            .Runs.SelectMany(run => run.Workloads)
            .SelectMany(one => one.WhiteBox)
            .Where(one => one is { IsHidden: true, Anomaly: not "" })
            .TakeLast(1)
        select new Explanation(
            [design],
            $"the replicas' version order shows {check.Anomaly}, which violates {check.Model}; "
                + "clients cannot detect it, because another order of the writes also fits their reads",
            [],
            "hidden",
            check.Anomaly
        )
        {
            HasOwnSection = true,
        };

    /// <summary>Removes a mechanism that an earlier explanation of its design has, except from a chain.</summary>
    private static IEnumerable<Explanation> WithoutRepeatedMechanisms(IEnumerable<Explanation> explanations)
    {
        HashSet<(Design, MechanismOutcome)> seen = [];
        foreach (
            Explanation one in explanations.Where(one =>
                one.Origin != nameof(Symptom.Metrics) || !one.Mechanisms.All(seen.Contains)
            )
        )
        {
            IEnumerable<string> known = one
                .Mechanisms.Where(same => one.Chain is null && seen.Contains(same))
                .Select(same => MechanismView.Describe(same.Mechanism));
            yield return one with
            {
                Details = [.. one.Details.Except(known, StringComparer.Ordinal)],
            };
            seen.UnionWith(one.Mechanisms);
        }
    }

    /// <summary>Returns the chains of all designs, the most harmful first. Equal chains are merged.</summary>
    private static IEnumerable<Explanation> Chains(Report report) =>
        from design in report.Designs
        from chain in CausesView.ChainsOf(design)
        orderby chain.Failed > 0 descending, HarmOf(chain) descending
        group (Design: design, Chain: chain) by string.Join('\n', chain.Lines) into same
        let first = same.First().Chain
        select new Explanation(
            [.. same.Select(one => one.Design)],
            first.Lines[0],
            [.. first.Lines.Skip(1)],
            OriginOf(first.Fault),
            PatternOf([$"{first.Causes[0].Cause}", .. first.Reasons])
        )
        {
            Summary = first.Summary,
            Reasons = first.Reasons,
            Chain = first,
            Mechanisms =
            [
                .. same.SelectMany(one => one.Chain.Mechanisms, (one, mechanism) => (one.Design, mechanism)),
            ],
            Harm = HarmOf(first),
        };

    private static double HarmOf(CauseChain chain) => chain.Failed + (chain.Slow / SlowPerFailure);

    private static IEnumerable<Explanation> WrongData(IEnumerable<WrongDataView> views) =>
        from view in views
        group view by string.Join('\n', [view.Heading, .. view.Lines]) into same
        let first = same.First()
        select new Explanation(
            [.. same.Select(view => view.Design).Distinct()],
            first.Heading,
            first.Lines,
            first.Outcome.Kind == WrongDataKind.FailedCheck
                ? $"check {first.Outcome.Mechanism}"
                : $"{first.Outcome.Kind}",
            $"{first.Outcome.Kind} {first.Outcome.Mechanism} {PatternOf(first.Mechanisms.Select(one => one.Text))}"
        )
        {
            Summary = first.ShortHeading,
            Reasons = first.Reasons,
            Views = [.. same],
            Mechanisms =
            [
                .. same.SelectMany(view => view.Mechanisms, (view, mechanism) => (view.Design, mechanism)),
            ],
        };

    private static bool IsTraced(WritesNote note) =>
        note.Run.Writes.Any(row =>
            note.Topic == $"{row.Component} lost"
            && WrongDataView.Covers(note.Run, row.Lost, one => one.Component == row.Component)
        );

    private static IEnumerable<Explanation> AuditedWrites(IEnumerable<WritesNote> notes) =>
        from note in notes
        where (!note.IsRepeated || note.Mechanisms.Length > 0) && !IsTraced(note)
        // An orphaned write only mirrors a loss in an earlier component.
        orderby note.Explanation.Kind == "orphaned", note.Count descending
        group note by note.Explanation.Because into same
        let mechanisms = same.First().Mechanisms
        select new Explanation(
            [.. same.Select(note => note.Design).Distinct()],
            same.Key,
            [.. mechanisms.Select(MechanismView.Describe)],
            same.First().Explanation.Kind,
            same.First().Topic + PatternOf(mechanisms.Take(1).Select(one => one.Text))
        )
        {
            Reasons = [.. mechanisms.Select(one => one.Text)],
            HasOwnSection = true,
            Mechanisms =
            [
                .. same.SelectMany(note => note.Mechanisms, (note, mechanism) => (note.Design, mechanism)),
            ],
        };

    /// <summary>Describes each design's largest loss of writes, if neither an audit nor a trace explains it.</summary>
    private static IEnumerable<Explanation> LostWrites(Report report) =>
        from design in report.Designs
        let run = design.Runs.MaxBy(one => one.Workloads.Sum(workload => workload.LostWrites.Count))!
        where run.Writes.Count == 0
        from workload in run.Workloads
        where !WrongDataView.Covers(run, workload.LostWrites.Count, one => one.Workload == workload.Name)
        orderby workload.LostWrites.Count descending
        group design by DescribeLoss(run, workload) into same
        select new Explanation([.. same], same.Key, [], "lost", "");

    private static string DescribeLoss(RunResult run, WorkloadOutcome workload)
    {
        SimTime[] sent = [.. workload.LostWrites.Select(write => write.Invoked)];
        int During(FaultOutcome fault) => sent.Count(time => fault.IsInForce(time, time));
        string when =
            run.Faults.MaxBy(During) is { } worst && During(worst) is var count && 2 * count > sent.Length
                ? $"{(count == sent.Length ? "" : Figures.Count(count) + " of them ")}sent during "
                    + FaultText.KindAndTarget(run, worst)
                : $"sent from {CausesView.Time(sent.Min())} to {CausesView.Time(sent.Max())}";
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

    /// <summary>Returns the actions that a controller could not take, unless a chain already names them.</summary>
    private static IEnumerable<Explanation> BlockedControllers(Report report, Explanation[] chains) =>
        from design in report.Designs
        let blocked = design
            .Runs[0]
            .Inactions.Where(one =>
                one.IsBlocked
                && !chains.Any(chain =>
                    chain.Details.Any(line => line.Contains(one.Action, StringComparison.Ordinal))
                )
            )
        from line in CausesView.Inactions(blocked)
        group design by line into same
        select new Explanation([.. same], same.Key, [], "controller", "") { Novelty = Novelty.None };

    /// <summary>Returns some lines without their numbers, which is the same for one mechanism in all designs.</summary>
    private static string PatternOf(IEnumerable<string> lines) =>
        string.Join(
            ' ',
            lines.SelectMany(line => line.Split(' ')).Where(word => !word.Any(char.IsAsciiDigit))
        );
}
