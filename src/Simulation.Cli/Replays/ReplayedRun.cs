using Simulation.Kernel.Time;
using Simulation.Reports.Files;
using Simulation.Reports.Traces;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Replays;

/// <summary>The run that <c>simlab replay</c> shows. Stored data comes first, and a repeat supplies the rest.</summary>
/// <param name="Name">The scenario's name.</param>
/// <param name="Label">The run's matrix values and seed.</param>
/// <param name="Repeat">Simulates the run, or is null if that is impossible.</param>
/// <param name="RepeatSource">How the repeat relates to the requested run.</param>
internal sealed record ReplayedRun(string Name, string Label, Replay? Repeat, DataSource RepeatSource)
{
    private const int RecordsShown = 40;
    private const int RecordsAfter = 10;
    private const int LogLinesShown = 20;

    /// <summary>The stored data, or null if everything comes from the repeat.</summary>
    public StoredReplay? Stored { get; init; }

    /// <summary>The verdict. It may be null if the user chose the time to stop at.</summary>
    public RunVerdict? Verdict { get; init; }

    /// <summary>How the repeat differs from the stored run, or null if it does not.</summary>
    public string? Warning { get; init; }

    /// <summary>The source of the trace records.</summary>
    public DataSource RecordSource =>
        Stored is { HasEvents: true } && (Stored.Gaps is null || !IsExact) ? DataSource.Stored : RepeatSource;

    /// <summary>The gaps in the trace records, or null if there are none.</summary>
    public EventGaps? Gaps => IsExact ? null : Stored?.Gaps;

    private bool IsExact => RepeatSource == DataSource.Repeat;

    /// <summary>Returns the records and node states at an instant.</summary>
    /// <param name="until">The instant, or null for the end of the run.</param>
    /// <param name="isAtFailure">Whether it is the first failure, for which later records are included.</param>
    /// <param name="focus">Keeps only records that contain one of these words. Empty keeps all.</param>
    /// <param name="key">The key whose value on each replica is included, or null.</param>
    public ReplayView ViewAt(SimTime? until, bool isAtFailure, string[] focus, string? key)
    {
        TraceWindow records = new(until, RecordsShown, isAtFailure ? RecordsAfter : 0, focus);
        bool needsOwnPass = isAtFailure || RecordSource == DataSource.Stored;
        if (needsOwnPass)
        {
            FillWindow(records);
        }

        KeyCensus? census = key is null ? null : new KeyCensus(key);
        List<NodeSnapshot> repeated = Repeat?.RunUntil(until, needsOwnPass ? null : records, census) ?? [];
        (List<NodeSnapshot> states, DataSource stateSource) = ChooseStates(until, repeated);
        IEnumerable<string>? storedLog = IsExact ? null : Stored?.LogUntil(until);
        return new ReplayView(this, until, isAtFailure, records)
        {
            States = states,
            StateSource = stateSource,
            Census = census,
            Log = (storedLog ?? Repeat?.Applications?.LogUntil(until).Select(line => line.ToString()))
                ?.Where(line => focus.Length == 0 || focus.Any(word => TraceFocus.Holds(line, word)))
                .TakeLast(LogLinesShown)
                .ToArray(),
            LogSource = storedLog is null ? RepeatSource : DataSource.Stored,
        };
    }

    /// <summary>Returns the stored node states at a time if there are any, and otherwise those of the repeat.</summary>
    public (List<NodeSnapshot> States, DataSource Source) ChooseStates(
        SimTime? time,
        List<NodeSnapshot> repeated
    ) => Stored?.StatesAt(time) is { } stored ? (stored, DataSource.Stored) : (repeated, RepeatSource);

    /// <summary>Returns the records and the repeat's node states around a point in time.</summary>
    /// <param name="moment">The simulated time.</param>
    /// <param name="count">The number of records on each side.</param>
    /// <param name="focus">Keeps only records that contain one of these words. Empty keeps all.</param>
    public ReplayRange RangeAround(SimTime moment, int count, IReadOnlyList<string> focus)
    {
        TraceWindow window = new(moment, count, count, focus);
        FillWindow(window);
        List<TraceLine> lines = [.. window.LinesBefore, .. window.LinesAfter];
        SortedDictionary<SimTime, List<NodeSnapshot>> states = [];
        foreach (TraceLine line in lines)
        {
            states.TryAdd(line.Time, []);
        }

        if (lines.Count > 0)
        {
            Repeat?.FillStates(states);
        }

        return new ReplayRange(lines, states);
    }

    private void FillWindow(TraceWindow window)
    {
        if (RecordSource == DataSource.Stored)
        {
            Stored!.FillWindow(window);
        }
        else
        {
            Repeat?.FillWindow(window);
        }
    }
}
