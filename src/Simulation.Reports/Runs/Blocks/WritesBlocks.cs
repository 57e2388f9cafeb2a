using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes the fate of the clients' writes in each component.</summary>
internal static class WritesBlocks
{
    private const string Missed = "missed";
    private const string Pending = "pending";

    private const string Legend =
        "A write is acknowledged when the component reports to its caller that the write succeeded. "
        + "A lost write was acknowledged and then destroyed, or overwritten by a concurrent write. "
        + "An orphaned write is present, but an "
        + "earlier component lacks it. A missed write will never be passed on, and a pending one still may be.";

    private static readonly (string Kind, string Heading, Func<WritesOutcome, int?> Count)[] Counts =
    [
        ("duplicated", "duplicates", row => row.Duplicates),
        ("orphaned", "orphaned", row => row.Orphaned),
        (Missed, Missed, row => row.Missed),
        (Pending, Pending, row => row.Pending),
    ];

    /// <summary>Returns a table for each design and the explanations, or null if no run was audited.</summary>
    public static Section? Of(Report report)
    {
        Design[] designs = [.. report.Designs.Where(design => design.Runs.Any(run => run.Writes.Count > 0))];
        if (designs.Length == 0)
        {
            return null;
        }

        Block[] notes = [.. designs.SelectMany(Anomalies).SelectMany(note => BlocksOf(report, note))];
        return new Section(
            "Writes",
            [
                // Each design has its own table, because a design column would push the counts off a narrow screen.
                .. designs.SelectMany<Design, Block?>(design =>
                    [report.Designs.Count > 1 ? new Caption(design.Title) : null, TableOf(report, design)]
                ),
                new Paragraph(Legend, Tone.Quiet) { In = Formats.Html },
                .. notes,
                new Paragraph(
                    notes.Length > 0
                        ? null
                        : "No acknowledged write was lost or duplicated in these components."
                ),
            ]
        )
        {
            Subtitle = "client requests whose writes each component acknowledged or processed",
        };
    }

    /// <summary>Explains each anomaly of a design with the first seed that has it.</summary>
    public static IEnumerable<WritesNote> Anomalies(Design design) =>
        from run in design.Runs
        from row in run.Writes
        from explanation in row.Explanations
        group (Run: run, Row: row, Explanation: explanation) by (row.Component, explanation.Kind) into same
        let first = same.First()
        select new WritesNote(
            design,
            first.Run,
            first.Explanation,
            same.Key.Component,
            first.Run.Expectations.Any(outcome => outcome.IsDueTo(first.Explanation, first.Run))
        )
        {
            Count =
                same.Key.Kind == "lost"
                    ? first.Row.Lost
                    : Array.Find(Counts, one => one.Kind == same.Key.Kind).Count(first.Row) ?? 0,
            Mechanisms = MechanismView.Of(first.Run, same.Key.Component, same.Key.Kind),
        };

    private static Block[] BlocksOf(Report report, WritesNote note)
    {
        Formats formats = note.IsRepeated ? Formats.Files : Formats.All;
        string? replay = report.IsStored
            ? PrintedCommand.Replay(note.Run, report.Root, note.Explanation.At)
            : null;
        return
        [
            new Paragraph(PrefixOf(report, note.Design) + note.Explanation.Because) { In = formats },
            BulletList.Of(note.Mechanisms.Select(MechanismView.Describe)),
            new CodeLine("replay", replay) { In = formats },
        ];
    }

    private static IEnumerable<(string Heading, Func<WritesOutcome, int?> Count)> LossCounts(Report report) =>
        LossView
            .KindsOf(report.Runs.SelectMany(run => run.Writes).Select(row => row.LossSplit))
            .Select<LossView, (string, Func<WritesOutcome, int?>)>(kind =>
                (kind.ShortLabel, row => kind.Count(row.LossSplit!))
            )
            .DefaultIfEmpty(("lost", row => row.Lost));

    private static ReportTable TableOf(Report report, Design design)
    {
        IGrouping<string, WritesOutcome>[] components =
        [
            .. design
                .Runs.SelectMany(run => run.Writes)
                .GroupBy(row => row.Component, StringComparer.Ordinal),
        ];
        return new ReportTable([
            Column.Names("component", components, seeds => seeds.Key),
            Column.Numbers("acknowledged", components, seeds =>
                Figures.Count(seeds.Sum(row => (long)row.Acknowledged))
            ),
            .. from column in LossCounts(report).Concat(Counts.Select(one => (one.Heading, one.Count)))
            where
                report
                    .Runs.SelectMany(run => run.Writes)
                    .Any(row => column.Count(row) >= (column.Heading == Missed ? 1 : 0))
            select Column.Numbers(column.Heading, components, seeds =>
                CellOf([.. seeds], column.Heading, column.Count)
            ),
        ]);
    }

    private static Cell CellOf(WritesOutcome[] seeds, string heading, Func<WritesOutcome, int?> count)
    {
        if (Array.TrueForAll(seeds, row => count(row) is null))
        {
            return Figures.Nothing;
        }

        long total = seeds.Sum(row => (long)(count(row) ?? 0));
        bool isExact = Array.TrueForAll(seeds, row => row.UnknownBecause is null);
        return total == 0
            ? new Cell(isExact ? "0" : "?")
            : Cell.BadIf(heading != Pending, Figures.Count(total) + (isExact ? "" : "+"));
    }

    private static string PrefixOf(Report report, Design design) =>
        report.Designs.Count > 1 ? $"[{design.Title}] " : "";
}

/// <summary>The explanation of lost, duplicated or missing writes.</summary>
/// <param name="Run">The design's first run that has the anomaly.</param>
/// <param name="Explanation">The explanation in that run.</param>
/// <param name="IsRepeated">Whether a failed or unknown expectation gives the same explanation.</param>
internal sealed record WritesNote(
    Design Design,
    RunResult Run,
    WriteExplanation Explanation,
    string Component,
    bool IsRepeated
)
{
    /// <summary>The number of writes that have the anomaly in that run.</summary>
    public required int Count { get; init; }

    /// <summary>What the components did that explains the anomaly.</summary>
    public required MechanismOutcome[] Mechanisms { get; init; }
}
