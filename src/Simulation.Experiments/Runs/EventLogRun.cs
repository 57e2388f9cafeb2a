using Simulation.Cli.Lab;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Files;
using Simulation.Reports.SpaceTime;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Runs;

/// <summary>Executes one run and writes its event log. The log is omitted if it cannot be written.</summary>
/// <param name="getPath">Returns the path of the log, and creates its folder.</param>
/// <param name="hasIdleCore">Returns whether a core is currently idle.</param>
internal sealed class EventLogRun(PlannedRun run, Func<string> getPath, Func<bool> hasIdleCore)
{
    /// <summary>The number of events that may always be repeated for diagrams, which takes a few seconds.</summary>
    private const long RepeatedEventsMax = 5_000_000;

    /// <summary>The fraction of a run that may always be repeated for diagrams.</summary>
    private const double RepeatedFractionMax = 0.1;

    /// <summary>The diagrams that <see cref="WriteScenes"/> built, or null.</summary>
    public IReadOnlyList<SpaceTimeDiagram>? Diagrams { get; private set; }

    /// <summary>Whether the diagrams were omitted because they need a long repetition of the run.</summary>
    public bool HasSkippedDiagrams { get; private set; }

    /// <summary>The error that caused the log to be omitted, or null.</summary>
    public Exception? WriteFailure { get; private set; }

    /// <summary>Runs and writes every event. Returns null if the run is cancelled.</summary>
    public RunResult? WriteAll(RunWishes options)
    {
        RunResult? result = null;
        return TryWrite(
            OutputEstimate.EventBytes(run),
            sink => result = run.Run(options with { Sink = sink })
        )
            ? result
            : run.Run(options);
    }

    /// <summary>Runs and writes the events of the space-time diagrams. Returns null if the run is cancelled.</summary>
    /// <param name="options">The options of the run.</param>
    /// <param name="stop">The rule whose interrupt cancels a repetition.</param>
    /// <param name="isRequested">Whether the user requested the diagrams, so that they may take any time.</param>
    public RunResult? WriteScenes(RunWishes options, StopRule stop, bool isRequested)
    {
        SceneRecorder? recorder = run
            .Scenario?.Faults.Where(fault => fault.Upon is null)
            .MinBy(fault => fault.At)
            is { } first
            ? SceneRecorder.ForFaultAt(first.At)
            : null;
        RunResult? result = run.Run(options with { Sink = recorder });
        if (result is null || SceneEvents.EndOf(result) is not { } end)
        {
            return result;
        }

        if (recorder?.Covers(result) != true)
        {
            HasSkippedDiagrams = !isRequested && IsLongRepetition(result, end);
            if (HasSkippedDiagrams)
            {
                return result;
            }

            // Repeating the run up to its anomalies is cheaper than recording every event that they might need.
            recorder = SceneRecorder.For(result);
            Repeat(recorder, end, stop);
        }

        Diagrams = recorder.Diagrams(result);
        TryWrite(estimatedBytes: 0, recorder.CopyTo);
        return result;
    }

    /// <summary>Uses events instead of wall time, so that every machine writes the same files.</summary>
    private static bool IsLongRepetition(RunResult result, SimTime end)
    {
        double fraction = Math.Min(1, (end - SimTime.Zero).TotalSeconds / result.Duration.TotalSeconds);
        return fraction > RepeatedFractionMax && fraction * result.EventCount > RepeatedEventsMax;
    }

    private void Repeat(SceneRecorder scenes, SimTime end, StopRule stop) =>
        run.Run(
            new RunWishes
            {
                Sink = scenes,
                Until = end,
                IsTraceOnly = true,
                IsCancelled = () => scenes.IsComplete || stop.IsInterrupted,
            }
        );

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
