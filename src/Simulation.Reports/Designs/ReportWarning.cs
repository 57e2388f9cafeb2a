using Simulation.Kernel;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>A warning of a report. Every format prints the same list of these.</summary>
/// <param name="Warning">What is said.</param>
/// <param name="Designs">The designs to which it applies.</param>
/// <param name="Text">The whole warning, which names its designs unless it applies to all.</param>
internal sealed record ReportWarning(RunWarning Warning, IReadOnlyList<Design> Designs, string Text)
{
    /// <summary>Returns the warnings of the shown runs, and those that compare designs or seeds.</summary>
    public static IReadOnlyList<ReportWarning> Of(Report report)
    {
        IEnumerable<ReportWarning> OfAll(IEnumerable<RunWarning> warnings) =>
            warnings.Select(one => new ReportWarning(one, report.Designs, one.Text));

        IEnumerable<ReportWarning> OfEach(Func<Design, IEnumerable<RunWarning>> warningsOf) =>
            from design in report.Designs
            from warning in warningsOf(design).Distinct()
            group design by warning into same
            let prefix = same.Count() == report.Designs.Count ? "" : $"For {Design.Names([.. same])}: "
            select new ReportWarning(same.Key, [.. same], prefix + same.Key.Text);

        IReadOnlyList<string> workloads = ClientView.Workloads(report);
        ReportWarning[] all =
        [
            .. OfAll(RunWarning.All("idle-fault", IdleFaults(report))),
            .. OfAll(RunWarning.All("different-faults", FaultPlan.Differences(report))),
            .. OfEach(design => RunWarning.All("few-reads", WeakPasses(design))),
            .. OfEach(UnassuredPasses.Of).Take(1),
            .. OfAll(workloads.SelectMany(workload => WorkloadNotes.Caveats(report, workload))),
            .. OfAll(workloads.SelectMany(workload => OfWorkload(report, workload))),
            .. OfEach(design => design.Runs[0].Warnings),
            .. OfAll(RunWarning.All("script-error", ScriptErrors.Of(report).Take(1))),
            .. OfEach(design =>
                RunWarning.All(
                    "unknown-writes",
                    design.Runs[0].Writes.Select(row => row.UnknownBecause).OfType<string>()
                )
            ),
            .. OfAll(RunWarning.All("assumption", AssumptionView.InShort(report))),
            .. OfAll(
                RunWarning.All(
                    "not-simulated",
                    ApplicationLogs.Warnings(report).Select(one => "Not simulated: " + one)
                )
            ),
        ];
        return [.. all.DistinctBy(one => one.Text, StringComparer.Ordinal)];
    }

    public JsonMap ToJson() =>
        new JsonMap()
            .With("designs", Designs.Select(design => design.Label))
            .With("id", Warning.Id)
            .With("reason", Warning.Reason)
            .With("remedy", Warning.Remedy);

    private static IEnumerable<RunWarning> OfWorkload(Report report, string workload)
    {
        bool hasSilence = report
            .Runs.SelectMany(run => run.Workloads)
            .Any(one => one.Name == workload && one.Windows.Any(window => window.SilentClients > 0));
        if (hasSilence && ClientView.Silence(ClientView.Of(report, workload)) is { } silence)
        {
            yield return new("silent-clients", silence);
        }

        Design[] hidden =
        [
            .. report.Designs.Where(design =>
                ClientView
                    .OutcomesOf(design, workload)
                    .Exists(one => one.WhiteBox.Any(check => check.IsHidden))
            ),
        ];
        if (hidden.Length > 0)
        {
            IEnumerable<string> models = hidden
                .SelectMany(design => ClientView.OutcomesOf(design, workload))
                .SelectMany(one => one.WhiteBox)
                .Where(check => check.IsHidden)
                .Select(check => check.Model)
                .Distinct(StringComparer.Ordinal);
            yield return new(
                "hidden-violation",
                $"The replicas reveal violations of {string.Join(", ", models)} that the clients of "
                    + $"{workload} cannot detect"
                    + (report.Designs.Count > 1 ? $" ({Design.Names(hidden)})." : ".")
            );
        }
    }

    /// <summary>Names the faults without effect, except in runs whose findings already report a missed fault.</summary>
    private static IEnumerable<string> IdleFaults(Report report) =>
        from run in report.JudgedRuns
        from fault in run.Faults
        group (Run: run, Fault: fault) by fault.Id into same
        let idle = same.Where(one =>
                one.Fault is { TouchedNothing: true, IsUnused: false }
                && !EvidenceRule.Obstacles(one.Run).Any()
            )
            .Select(one => one.Run)
            .ToList()
        where idle.Count > 0
        let place = idle.Count == same.Count() ? "" : " in " + DescribeRuns(idle)
        let isOptionalById = !idle[0].HasSwarm
            && idle[0].DrawnFaults.Contains(same.Key, StringComparer.Ordinal)
        select $"fault {same.Key} had no effect{place}, so it tested nothing"
            + (isOptionalById ? "; it is optional because its id starts with 'swarm-' and its kind" : "");

    private static string DescribeRuns(List<RunResult> runs) =>
        Design.RunLabel(runs[0])
        + (runs.Count > 1 ? $" and {Figures.Some(runs.Count - 1, "other run")}" : "");

    /// <summary>Describes the passes of a design that rest on few reads, counted over all seeds.</summary>
    private static IEnumerable<string> WeakPasses(Design design)
    {
        IEnumerable<(string Claim, int? Reads)> ClaimsOf(RunResult run) =>
            run
                .Expectations.Where(one => one.Judgement == Judgement.Held)
                .Select(one => (Claim: $"{one.That} {one.Part}".TrimEnd(), one.Reads))
                .Concat(
                    run.Models.Where(one => one.Judgement == Judgement.Held)
                        .DistinctBy(one => one.Workload, StringComparer.Ordinal)
                        .Select(one => (Claim: $"history({one.Workload}) is {one.Model}", one.Reads))
                )
                .DistinctBy(one => one.Claim, StringComparer.Ordinal);
        return from claim in design
                .Seeds.SelectMany(ClaimsOf)
                .GroupBy(one => one.Claim, StringComparer.Ordinal)
            let few = ReadCounts.DescribeFew(claim.Sum(one => one.Reads))
            where few is not null
            select $"'{claim.Key}' passed with {few}.";
    }
}
