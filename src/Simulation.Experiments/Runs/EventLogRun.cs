using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.SpaceTime;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Experiments.Runs;

/// <summary>Executes one run and writes its event log. The log is omitted if it cannot be written.</summary>
/// <param name="getFolder">Creates the folder of the log, and returns its path.</param>
/// <param name="hasIdleCore">Returns whether a core is currently idle.</param>
/// <param name="defects">Receives a bug that prevents the diagrams.</param>
internal sealed class EventLogRun(
    PlannedRun run,
    Func<string> getFolder,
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

    /// <summary>Whether the log ended at its size limit.</summary>
    public bool IsCut { get; private set; }

    /// <summary>The error that caused the log to be omitted, or null.</summary>
    public Exception? WriteFailure { get; private set; }

    /// <summary>Runs and writes every event. Returns null if the run is cancelled.</summary>
    public RunResult? WriteAll(RunWishes options)
    {
        RunResult? result = null;
        return
            TryWrite(StorageManifest.EventsFile, long.MaxValue, OutputEstimate.EventBytes(run), sink =>
                result = run.Run(options with { Sink = sink })
            )
                is null
            ? run.Run(options)
            : result;
    }

    /// <summary>Runs and writes the events of the space-time diagrams. Returns null if the run is cancelled.</summary>
    /// <param name="options">The options of the run.</param>
    /// <param name="stop">The rule whose interrupt cancels a repetition.</param>
    /// <param name="storage">
    /// If it requests exactly these events, they may take any time. Otherwise the run also writes all events up to its
    /// size limit.
    /// </param>
    public RunResult? WriteScenes(RunWishes options, StopRule stop, StorageChoice storage)
    {
        long? bytesMax = storage.EventBytesMax(run);
        SceneRecorder? recorder = run
            .Scenario?.Faults.Where(fault => fault.Upon is null)
            .MinBy(fault => fault.At)
            is { } first
            ? SceneRecorder.ForFaultAt(first.At)
            : null;
        options = options with { Sink = recorder };
        if ((bytesMax is null ? run.Run(options) : WriteUpToLimit(options, bytesMax.Value)) is not { } result)
        {
            return null;
        }

        // A complete log has the events of any other diagram.
        if (bytesMax is not null && !IsCut && !storage.IsLean(run))
        {
            Diagrams =
                recorder?.Covers(result) == true
                    ? defects.Contain(() => recorder.Diagrams(result), [])
                    : null;
            return result;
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
            TryWrite(SceneEvents.FileName, long.MaxValue, estimatedBytes: 0, recorder.CopyTo);
        }

        return result;

        SimTime? IfAffordable(SimTime? end) =>
            end is { } time && (bytesMax is null || !IsLongRepetition(result, time)) ? end : null;
    }

    /// <summary>Uses events instead of wall time, so that every machine writes the same files.</summary>
    private static bool IsLongRepetition(RunResult result, SimTime end)
    {
        double fraction = Math.Min(1, (end - SimTime.Zero).TotalSeconds / result.Duration.TotalSeconds);
        return fraction > RepeatedFractionMax && fraction * result.EventCount > RepeatedEventsMax;
    }

    /// <summary>Runs and writes the start of the log, which gets the name of a complete log if it is one.</summary>
    private RunResult? WriteUpToLimit(RunWishes options, long bytesMax)
    {
        RunResult? result = null;
        BackgroundEventWriter? written = TryWrite(StoredEvents.StartFile, bytesMax, estimatedBytes: 0, log =>
            result = run.Run(
                options.Sink is { } scenes
                    ? options with
                    {
                        Sink = new SinkPair(log, scenes),
                    }
                    // One record past the limit shows the log that it is incomplete.
                    : options with
                    {
                        Sink = log,
                        SinkRecordsMax = (int)log.RecordsMax + 1,
                    }
            )
        );
        if (written is null)
        {
            return run.Run(options);
        }

        IsCut = written.IsCut;
        if (written.IsEmpty)
        {
            File.Delete(PathOf(StoredEvents.StartFile));
        }
        else if (!IsCut && result is not null && WriteFailure is null)
        {
            File.Move(PathOf(StoredEvents.StartFile), PathOf(StorageManifest.EventsFile));
        }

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

    private string PathOf(string file) => Path.Combine(getFolder(), file);

    /// <summary>Returns the closed log, or null without any writing if it cannot be created.</summary>
    private BackgroundEventWriter? TryWrite(
        string file,
        long bytesMax,
        long estimatedBytes,
        Action<BackgroundEventWriter> write
    )
    {
        BackgroundEventWriter events;
        try
        {
            DiskSpace.Require(getFolder(), estimatedBytes);
            events = new BackgroundEventWriter(PathOf(file), hasIdleCore) { BytesMax = bytesMax };
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            WriteFailure = refused;
            return null;
        }

        using (events)
        {
            write(events);
        }

        if (events.Failure is not null)
        {
            File.Delete(PathOf(file));
            WriteFailure = events.Failure;
        }

        return events;
    }
}
