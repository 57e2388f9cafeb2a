using Simulation.Cli.Invocation;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Results.Problems;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Replays;

/// <summary>Formats the records and node states at one instant of a run.</summary>
/// <param name="Run">The run.</param>
/// <param name="Until">The instant, or null for the end of the run.</param>
/// <param name="IsAtFailure">Whether the instant is that of the first failure.</param>
/// <param name="Records">The records around the instant.</param>
internal sealed record ReplayView(ReplayedRun Run, SimTime? Until, bool IsAtFailure, TraceWindow Records)
{
    public required List<NodeSnapshot> States { get; init; }

    public required DataSource StateSource { get; init; }

    /// <summary>The values of one key in the repeat, or null if there is no key to show.</summary>
    public required KeyCensus? Census { get; init; }

    /// <summary>The applications' last log lines, or null if the run has no applications.</summary>
    public required string[]? Log { get; init; }

    public required DataSource LogSource { get; init; }

    /// <summary>Returns the output of <c>-o json</c>.</summary>
    public string ToJson()
    {
        JsonMap json = new JsonMap()
            .With("after", Records.LinesAfter.Select(line => (object?)line.Line))
            .With("format", "simlab-replay-1")
            .With(
                "nodes",
                States.Select(one =>
                    new JsonMap().With("name", one.Node).With("process", one.Process).With("state", one.State)
                )
            )
            .With("records", Records.LinesBefore.Select(line => (object?)line.Line))
            .With("run", Run.Label)
            .With("scenario", Run.Name)
            .With(
                "sources",
                new JsonMap()
                    .With("nodes", StateSource.Name)
                    .With("records", Run.RecordSource.Name)
                    .WithOnly(Census is not null, "key_copies", Run.RepeatSource.Name)
                    .WithOnly(Log is not null, "logs", LogSource.Name)
            )
            .With("until_ns", Until?.Nanoseconds)
            .WithOnly(Census is not null, "key", Census?.Key)
            .WithOnly(
                Census is not null,
                "key_copies",
                Census?.Copies.Select(one =>
                    new JsonMap().With("replica", one.Replica).With("value", one.Value)
                )
            )
            .WithOnly(Log is not null, "logs", Log)
            .WithOnly(Run.Warning is not null, "warning", Run.Warning);
        return JsonText.Write(Run.Gaps?.AddTo(json) ?? json);
    }

    /// <summary>Prints the view. A key without values is mentioned only if the user requested it.</summary>
    public void Print(Shell shell, bool isKeyRequested)
    {
        string stop = Until is { } time
            ? $"stopped {(IsAtFailure ? "at the first failure, " : "")}at {time}"
            : "run to the end";
        shell.Print($"{Run.Name}, {Run.Label}, {stop}\n");
        if (Run.Gaps is { } gaps)
        {
            shell.Print(gaps.Describe() + "\n");
        }

        PrintSection(
            shell,
            $"The last {Figures.Some(Records.LinesBefore.Count, "record")} of {Figures.Count(Records.MatchCount)}",
            Run.RecordSource,
            Records.LinesBefore.Select(line => line.Line)
        );
        if (Records.LinesAfter is [_, ..] later)
        {
            PrintSection(
                shell,
                $"The next {Figures.Some(later.Count, "record")}",
                Run.RecordSource,
                later.Select(line => line.Line)
            );
        }

        if (Log is [_, ..])
        {
            PrintSection(shell, $"The last {Figures.Some(Log.Length, "log line")}", LogSource, Log);
        }

        foreach (string warning in Run.Repeat?.Applications?.Warnings() ?? [])
        {
            shell.Print($"\n{warning}{Run.RepeatSource.Label}\n");
        }

        if (States.Count > 0)
        {
            PrintSection(
                shell,
                IsAtFailure ? $"Nodes at {Until}" : "Nodes",
                StateSource,
                Align([.. States.Select(one => (one.Process, one.State))])
            );
        }

        PrintKey(shell, isKeyRequested);
    }

    private void PrintKey(Shell shell, bool isRequested)
    {
        if (Census is { Copies.Count: > 0 })
        {
            PrintSection(shell, $"Key {Census.Key} on each replica", Run.RepeatSource, Align(Census.Copies));
        }
        else if (isRequested)
        {
            shell.Print(
                Run.Repeat is null
                    ? $"\nThe values of the key {Census!.Key} are not stored.\n"
                    : $"\nNo store has recorded a write of the key {Census!.Key}{Run.RepeatSource.Label}.\n"
            );
        }
    }

    private static IEnumerable<string> Align(IReadOnlyList<(string Name, string Value)> rows)
    {
        int width = rows.Max(row => row.Name.Length);
        return rows.Select(row => $"{row.Name.PadRight(width)}  {row.Value}");
    }

    private static void PrintSection(
        Shell shell,
        string heading,
        DataSource source,
        IEnumerable<string> lines
    )
    {
        shell.Print($"\n{heading}{source.Label}\n");
        foreach (string line in lines)
        {
            shell.Print($"  {VisibleText.OneLine(line)}\n");
        }
    }
}
