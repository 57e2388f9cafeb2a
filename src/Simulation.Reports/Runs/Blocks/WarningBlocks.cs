using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes what makes the results doubtful or incomplete.</summary>
internal static class WarningBlocks
{
    private const int LogLinesShown = 6;
    private const int LogLineLengthMax = 240;

    /// <summary>Returns the terminal's warnings. The full report has most of them next to their tables.</summary>
    public static Section Of(Report report)
    {
        IReadOnlyList<string> workloads = ClientView.Workloads(report);
        IEnumerable<string> notes = workloads
            .SelectMany(workload => WorkloadNotes.Caveats(report, workload))
            .Concat(workloads.SelectMany(workload => NotesOf(report, workload)))
            .Concat(RunNotes(report))
            .Concat(ScriptBlocks.Errors(report).Take(1))
            .Concat(WritesBlocks.UnknownReasons(report))
            .Concat(AssumptionView.InShort(report))
            .Distinct(StringComparer.Ordinal);
        return new Section(
            "Warnings",
            [
                BulletList.Of(IdleFaults(report), Tone.Doubtful),
                BulletList.Of(FaultPlan.Differences(report), Tone.Doubtful),
                BulletList.Of(report.Designs.SelectMany(design => WeakPasses(report, design)), Tone.Doubtful),
                BulletList.Of(UnassuredPasses.Of(report), Tone.Doubtful),
                BulletList.Of(notes, Tone.Doubtful) with
                {
                    In = Formats.Brief,
                },
                BulletList.Of(AssumptionView.Uneven(report), Tone.Doubtful),
                BulletList.Of(
                    ApplicationLogs.Warnings(report).Select(warning => "Not simulated: " + warning),
                    Tone.Doubtful
                ),
            ]
        );
    }

    /// <summary>Returns the runs that ended early or did not finish.</summary>
    public static Section Stopped(Report report) => new("Stopped", [BulletList.Of(StoppedRuns.Of(report))]);

    /// <summary>Returns the logged errors of a failed run, or else its last log lines. Null if none failed.</summary>
    public static Section? LastLogLines(Report report)
    {
        if (ApplicationLogs.RunToShow(report.Runs) is not { } run || !ApplicationLogs.HasFailed(run))
        {
            return null;
        }

        SimTime? failedAt = ApplicationLogs.FailureTime(run);
        IReadOnlyList<string> errors = LoggedErrors.Summarize(run.Applications!.Log, LogLinesShown);
        IEnumerable<string> last = run
            .Applications.LogUntil(failedAt)
            .Where(line => !LoggedErrors.IsRoutine(line))
            .TakeLast(LogLinesShown)
            .Select(line => line.ToString());
        string selection =
            errors.Count > 0 ? "the first of each error"
            : failedAt is null ? "the last lines"
            : $"up to {failedAt}";
        IEnumerable<string> lines = (errors.Count > 0 ? errors : last).Select(text =>
            Redaction.Shorten(text, LogLineLengthMax)
        );
        return new Section("Application logs", [BulletList.Of(lines)])
        {
            Subtitle =
                $"{Design.RunLabel(run)}, {selection}"
                + (report.IsStored ? $"; all are in {ApplicationLogs.FileName}" : ""),
        };
    }

    /// <summary>Returns the notes of the runs, each with its designs unless it applies to all.</summary>
    private static IEnumerable<string> RunNotes(Report report) =>
        from design in report.Designs
        from note in design.Runs.SelectMany(run => run.Notes).Distinct(StringComparer.Ordinal)
        group design by note into same
        select same.Count() == report.Designs.Count ? same.Key : $"For {Design.Names([.. same])}: {same.Key}";

    private static IEnumerable<string> NotesOf(Report report, string workload)
    {
        bool hasSilence = report
            .Runs.SelectMany(run => run.Workloads)
            .Any(one => one.Name == workload && one.Windows.Any(window => window.SilentClients > 0));
        if (hasSilence && ClientView.Silence(ClientView.Of(report, workload)) is { } silence)
        {
            yield return silence;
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
            yield return $"The replicas reveal violations of {string.Join(", ", models)} that the clients of "
                + $"{workload} cannot detect"
                + (report.Designs.Count > 1 ? $" ({Design.Names(hidden)})." : ".");
        }
    }

    /// <summary>Names the faults without effect, except in runs whose findings already report a missed fault.</summary>
    private static IEnumerable<string> IdleFaults(Report report) =>
        from run in report.Runs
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
    private static IEnumerable<string> WeakPasses(Report report, Design design)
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
        string prefix = report.Designs.Count > 1 ? design.Title + ": " : "";
        return from claim in design
                .Runs.SelectMany(ClaimsOf)
                .GroupBy(one => one.Claim, StringComparer.Ordinal)
            let few = ReadCounts.DescribeFew(claim.Sum(one => one.Reads))
            where few is not null
            select $"{prefix}'{claim.Key}' passed with {few}.";
    }
}
