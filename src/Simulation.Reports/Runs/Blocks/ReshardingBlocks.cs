using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes how long resharding took, what clients noticed, and how it spread the load.</summary>
internal static class ReshardingBlocks
{
    private const int ChangesMax = 4;
    private const int MovesMax = 20;
    private const int WrapWidth = 18;

    private static readonly SimDuration QuickMax = 5.Seconds;

    /// <summary>Returns the section, or null if no run moved anything.</summary>
    public static Section? Of(Report report)
    {
        Row[] rows = RowsOf(report);
        if (rows.Length == 0)
        {
            return null;
        }

        return new Section(
            "Resharding",
            [
                Summary(rows),
                BulletList.Of(
                    from row in rows
                    let move = row.Outcome.FirstUnfinished
                    where move is not null
                    select $"{row.Label}, {move.Change}: {Describe(move)}",
                    Tone.Doubtful
                ) with
                {
                    TerminalItemsMax = 3,
                },
                new Paragraph(
                    "Only writes to the moving keys are blocked. Failed requests overlapped a move, and lost writes "
                        + "are those of the whole run; other faults can cause both. The busiest shard's share of the "
                        + "requests is measured before the first move and after the last.",
                    Tone.Quiet
                )
                {
                    In = Formats.Full,
                },
                .. rows.Select(row => new Details(
                    $"Moves and shards of {row.Label}",
                    [Moves(row.Outcome), Loads(row.Outcome)]
                )
                {
                    In = Formats.Full,
                }),
            ]
        )
        {
            Id = "resharding",
            Subtitle = report.Seeds.Count > 1 ? $"seed {report.Seed}" : "",
        };
    }

    /// <summary>Returns a paragraph for the uneventful moves of several runs, and otherwise the section.</summary>
    public static Section? Brief(Report report)
    {
        ReshardingOutcome[] all = [.. report.Runs.SelectMany(run => run.Reshardings)];
        if (all.Length < 2 || !report.Runs.All(IsUneventful))
        {
            return Of(report);
        }

        MoveOutcome[] moves = [.. all.SelectMany(one => one.Moves)];
        string[] changes =
        [
            .. moves
                .Select(move => $"{move.Change} at {CausesView.Time(move.Requested)}")
                .Distinct(StringComparer.Ordinal),
        ];
        long failed = all.Max(one => one.FailedRequests);
        (long copied, SimDuration blocked) = (
            moves.Max(move => move.CopiedBytes),
            moves.Max(move => move.LongestBlocked)
        );
        string cost =
            copied == 0 && blocked == SimDuration.Zero
                ? "The keys changed their owner at once, and no data was copied to it."
                : $"Each move copied up to {Figures.Size(copied)}, and blocked the writes to its keys for at most "
                    + $"{Figures.Length(blocked)} to change their owner. All finished, and no write was lost.";
        string text =
            string.Join("; ", changes.Take(ChangesMax))
            + (changes.Length > ChangesMax ? " and others" : "")
            + $". {cost}"
            + (failed > 0 ? $" Up to {Figures.Some(failed, "request")} failed meanwhile." : "");
        return new Section("Resharding", [new Paragraph(text)]);
    }

    /// <summary>Returns whether all moves of a run were quick and lost nothing.</summary>
    private static bool IsUneventful(RunResult run) =>
        run.Reshardings.All(one =>
            one is { FirstUnfinished: null, LostWrites: 0 } && one.Duration <= QuickMax
        );

    /// <summary>Returns the worst run for each design and component: by losses, completion, and then time.</summary>
    private static Row[] RowsOf(Report report)
    {
        bool hasSeveral = report
            .Runs.SelectMany(run => run.Reshardings)
            .DistinctBy(one => one.Component)
            .Skip(1)
            .Any();
        return
        [
            .. from design in report.Designs
            from run in design.Runs
            from outcome in run.Reshardings
            let label = report.Designs.Count == 1 ? outcome.Component
            : hasSeveral ? $"{design.RowLabel}, {outcome.Component}"
            : design.RowLabel
            group new Row(label, run, outcome) by label into seeds
            select seeds.MaxBy(row =>
                (row.Outcome.LostWrites, row.Outcome.FirstUnfinished is not null, row.Outcome.Duration)
            )!,
        ];
    }

    private static ReportTable Summary(Row[] rows)
    {
        ReshardingOutcome[] all = [.. rows.Select(row => row.Outcome)];
        return new([
            Column.Names("", rows, row => row.Label),
            Column.Numbers("moves\ndone", all, one => new Cell(
                $"{one.Moves.Count(move => move.Shortfall is null)} of {one.Moves.Count}",
                one.FirstUnfinished is null ? Tone.Plain : Tone.Doubtful
            )),
            Column.Numbers("took", all, one =>
                Figures.Length(one.FirstUnfinished is null ? one.Duration : null)
            ),
            Column.Numbers("copied", all, one => Figures.Size(one.Moves.Sum(move => move.CopiedBytes))),
            Column.Numbers("longest\nblock", all, one =>
                Figures.Length(one.Moves.Max(move => move.LongestBlocked))
            ),
            Column.Numbers("blocked\nin total", all, one =>
                Figures.Length(new SimDuration(one.Moves.Sum(move => move.Blocked.Nanoseconds)))
            ) with
            {
                In = Formats.Full,
            },
            Column.Numbers("failed\nin moves", all, one =>
                Cell.BadIf(one.FailedRequests > 0, Figures.Count(one.FailedRequests))
            ),
            Column.Numbers("lost\nwrites", all, one =>
                one.LostWrites is { } lost ? Cell.BadIf(lost > 0, Figures.Count(lost)) : Figures.Nothing
            ),
            Column.Numbers("busiest\nshard", all, one =>
                $"{BusiestShare(one.RequestsBefore)} to {BusiestShare(one.RequestsAfter)}"
            ),
        ])
        {
            Name = "Resharding",
        };
    }

    private static ReportTable Moves(ReshardingOutcome outcome)
    {
        MoveOutcome[] moves = [.. outcome.Moves.Take(MovesMax)];
        return new([
            Column.Names(
                moves.Length < outcome.Moves.Count ? $"first {MovesMax} moves" : "move",
                moves,
                move => move.Change
            ),
            Column.Numbers("requested at", moves, move => Figures.Length(move.Requested - SimTime.Zero)),
            Column.Numbers("queued for", moves, move => Figures.Length(move.Begun - move.Requested)),
            Column.Numbers("copied", moves, move =>
                move.PlannedWith is null ? Figures.Size(move.CopiedBytes) : Figures.Nothing
            ),
            Column.Numbers("blocked", moves, move =>
                Figures.Length(move.PlannedWith is null ? move.Blocked : null)
            ),
            Column.Text("outcome", moves, move => Describe(move)) with
            {
                WrapWidth = WrapWidth,
            },
        ])
        {
            Name = "Moves",
        };
    }

    private static ReportTable Loads(ReshardingOutcome outcome)
    {
        int[] shards =
        [
            .. Enumerable.Range(0, Math.Max(outcome.RequestsBefore.Count, outcome.RequestsAfter.Count)),
        ];
        Column Shares(string heading, IReadOnlyList<long> requests)
        {
            long total = requests.Sum();
            return Column.Numbers(heading, shards, shard =>
                Figures.Share(requests.ElementAtOrDefault(shard), total)
            );
        }

        return new([
            Column.Names("shard", shards, shard => Figures.Count(shard)),
            Shares("requests before", outcome.RequestsBefore),
            Shares("requests after", outcome.RequestsAfter),
        ])
        {
            Name = "Load on each shard",
        };
    }

    private static string Describe(MoveOutcome move) =>
        move.PlannedWith is { } first ? $"part of the move to {first}"
        : move.Shortfall is { } reason ? $"unfinished: {reason}"
        : $"finished in {Figures.Length(move.End - move.Begun)}";

    private static string BusiestShare(IReadOnlyList<long> requests) =>
        requests.Sum() is > 0 and long total ? $"{((100 * requests.Max()) + (total / 2)) / total}%" : "?";

    private sealed record Row(string Label, RunResult Run, ReshardingOutcome Outcome);
}
