using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.SpaceTime;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Experiments.Runs;

/// <summary>Executes one run and writes its event log. The log is omitted if it cannot be written.</summary>
/// <param name="getPath">Returns the path of the log, and creates its folder.</param>
/// <param name="hasIdleCore">Returns whether a core is currently idle.</param>
/// <param name="defects">Receives a bug that prevents the diagrams.</param>
internal sealed class EventLogRun(
    PlannedRun run,
    Func<string> getPath,
    Func<bool> hasIdleCore,
    ReportDefects defects
)
{
    /// <summary>The number of events that may always be repeated for diagrams, which takes a few seconds.</summary>
    private const long RepeatedEventsMax = 5_000_000;

    /// <summary>The fraction of a run that may always be repeated for diagrams.</summary>
    private const double RepeatedFractionMax = 0.1;

    /// <summary>The diagrams that <see cref="WriteScenes"/> built, or null.</summary>
    public IReadOnlyList<SpaceTimeDiagram>? Diagrams { get; private set; }

    /// <summary>The node states that <see cref="WriteScenes"/> recorded at the first failure, or null.</summary>
    public FailureStates? States { get; private set; }

    /// <summary>Whether the diagrams were omitted because they need a long repetition of the run.</summary>
    public bool HasSkippedDiagrams { get; private set; }

    /// <summary>The error that caused the log to be omitted, or null.</summary>
    public Exception? WriteFailure { get; private set; }

    /// <summary>Runs and writes every event. Returns null if the run is cancelled.</summary>
    public RunResult? WriteAll(RunWishes options)
    {
        RunResult? result = null;
        return TryWrite(OutputEstimate.EventBytes(run), sink =>
            result = run.Run(options with { Sink = sink })
        )
            ? result
            : run.Run(options);
    }

    /// <summary>Runs and writes the events of the space-time diagrams. Returns null if the run is cancelled.</summary>
    /// <param name="options">The options of the run.</param>
    /// <param name="stop">The rule whose interrupt cancels a repetition.</param>
    /// <param name="isRequested">
    /// Whether the user requested exactly these events, so that they may take any time. Otherwise the run also writes
    /// all events up to a size limit.
    /// </param>
    public RunResult? WriteScenes(RunWishes options, StopRule stop, bool isRequested)
    {
        SceneRecorder? recorder = run
            .Scenario?.Faults.Where(fault => fault.Upon is null)
            .MinBy(fault => fault.At)
            is { } first
            ? SceneRecorder.ForFaultAt(first.At)
            : null;
        options = options with { Sink = recorder };
        if ((isRequested ? run.Run(options) : WriteUpToLimit(options)) is not { } result)
        {
            return null;
        }

        SimTime? scenesEnd = null;
        if (recorder?.Covers(result) != true)
        {
            SimTime? end = SceneEvents.EndOf(result);
            scenesEnd = IfAffordable(end);
            HasSkippedDiagrams = scenesEnd != end;
            recorder = scenesEnd is null ? null : SceneRecorder.For(result);
        }

        // Repeating the run up to its anomalies is cheaper than recording every event and state that they might need.
        bool isRepeatable = result is { Offences.Count: 0, EventCount: > 0 };
        SimTime? failedAt = isRepeatable ? IfAffordable(FailureSignature.MomentOf(result)) : null;
        if (Enumerable.Max([scenesEnd, failedAt]) is { } until)
        {
            Repeat(result, scenesEnd is null ? null : recorder, failedAt, until, stop);
        }

        if (recorder is not null)
        {
            Diagrams = defects.Contain(() => recorder.Diagrams(result), []);
            TryWrite(estimatedBytes: 0, recorder.CopyTo);
        }

        return result;

        SimTime? IfAffordable(SimTime? end) =>
            end is { } time && (isRequested || !IsLongRepetition(result, time)) ? end : null;
    }

    /// <summary>Uses events instead of wall time, so that every machine writes the same files.</summary>
    private static bool IsLongRepetition(RunResult result, SimTime end)
    {
        double fraction = Math.Min(1, (end - SimTime.Zero).TotalSeconds / result.Duration.TotalSeconds);
        return fraction > RepeatedFractionMax && fraction * result.EventCount > RepeatedEventsMax;
    }

    private RunResult? WriteUpToLimit(RunWishes options)
    {
        LimitedEventLog log;
        try
        {
            log = new LimitedEventLog(Path.GetDirectoryName(getPath())!, options.Sink);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            WriteFailure = refused;
            return run.Run(options);
        }

        RunResult? result;
        using (log)
        {
            // One record past the limit shows the log that it is incomplete.
            int recordsMax = options.Sink is null ? LimitedEventLog.RecordsMax + 1 : int.MaxValue;
            result = run.Run(options with { Sink = log, SinkRecordsMax = recordsMax });
        }

        WriteFailure = log.Failure;
        return result;
    }

    /// <summary>Repeats a run to record its scenes, the node states at its first failure, or both.</summary>
    private void Repeat(
        RunResult result,
        SceneRecorder? scenes,
        SimTime? failedAt,
        SimTime until,
        StopRule stop
    )
    {
        ILookup<string, string> nodes = result
            .Nodes.SelectMany(node => node.Processes, (node, process) => (node.Name, Process: process))
            .ToLookup(one => one.Process, one => one.Name, StringComparer.Ordinal);
        List<(string Node, string Process, string State)> states = [];
        run.Run(
            new RunWishes
            {
                Sink = scenes,
                Until = until,
                IsTraceOnly = true,
                NamesProcesses = true,
                Looks = failedAt is null ? [] : [failedAt.Value],
                StateAt = (_, process, state) =>
                    states.Add((nodes[process].LastOrDefault(process), process, state)),
                IsCancelled = () =>
                    (scenes?.IsComplete == true && (failedAt is null || states.Count > 0))
                    || stop.IsInterrupted,
            }
        );
        if (failedAt is { } at && states.Count > 0)
        {
            States = new FailureStates(at, states.FindAll(one => one.State.Length > 0));
        }
    }

    /// <summary>Returns false, without calling <paramref name="write"/>, if the log cannot be created.</summary>
    private bool TryWrite(long estimatedBytes, Action<ITraceSink> write)
    {
        string path;
        BackgroundEventWriter events;
        try
        {
            path = getPath();
            DiskSpace.Require(Path.GetDirectoryName(path)!, estimatedBytes);
            events = new BackgroundEventWriter(path, hasIdleCore);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            WriteFailure = refused;
            return false;
        }

        using (events)
        {
            write(events);
        }

        if (events.Failure is not null)
        {
            File.Delete(path);
            WriteFailure = events.Failure;
        }

        return true;
    }
}
