using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Traces;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.SpaceTime;

/// <summary>
/// Collects the records that a run's diagrams need, from the running simulation or from its event log. The number of
/// records that it keeps does not grow with the message rate.
/// </summary>
internal sealed class SceneRecorder : ITraceSink
{
    /// <summary>
    /// The number of messages, operations or component events that a scene keeps for each rank. It is well above what
    /// a diagram shows, because most messages of a large system are between nodes that get no column.
    /// </summary>
    internal const int RecordsPerRankMax = 4_000;

    /// <summary>The number of records before a fault that are considered. Earlier ones are never formatted.</summary>
    private const int BacklogMax = 40_000;

    private readonly SceneLog[] _logs;

    /// <summary>The latest records before <see cref="_backlogEnd"/>, which the logs have not seen yet.</summary>
    private readonly Queue<TraceEntry> _backlog = new();
    private readonly SimTime _backlogEnd;

    private SceneRecorder(IEnumerable<Focus> scenes)
    {
        _logs = [.. scenes.Select(focus => new SceneLog(focus, RecordsPerRankMax))];
        _backlogEnd = _logs is [{ Scene: { Operations.Count: 0 } fault }] ? fault.Centre : SimTime.Zero;
    }

    /// <summary>Whether the run has passed the end of every scene, so that it can stop.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>Creates a recorder for the scenes of a finished run, whose operations and keys are known.</summary>
    public static SceneRecorder For(RunResult run) =>
        new(Scene.Of(run).Select(scene => new Focus(run, scene)));

    /// <summary>
    /// Creates a recorder for a run's first planned fault. A run without anomalies has only that scene, so it need
    /// not be repeated to draw it.
    /// </summary>
    public static SceneRecorder ForFaultAt(SimTime start) =>
        new([new Focus(Scene.AroundFault("", "", start), [])]);

    /// <summary>Returns whether the finished run's only scene is the fault that was recorded.</summary>
    public bool Covers(RunResult run) =>
        Scene.Of(run) is [{ Operations.Count: 0 } scene] && scene.Centre == _logs[0].Scene.Centre;

    /// <inheritdoc/>
    public bool Accepts(SimTime time, TraceKind kind)
    {
        IsComplete = true;
        foreach (SceneLog log in _logs)
        {
            IsComplete &= time > log.End;
            if (log.Accepts(time, kind))
            {
                return true;
            }
        }

        return false;
    }

    /// <inheritdoc/>
    public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail)
    {
        if (Accepts(time, kind))
        {
            Add(new TraceEntry(time, kind, source, target, detail, null));
        }
    }

    /// <inheritdoc/>
    public void WriteOperation(SimTime time, string client, int operation, string detail)
    {
        if (Accepts(time, TraceKind.Operation))
        {
            Add(TraceEntry.OfOperation(time, client, operation, detail));
        }
    }

    /// <inheritdoc/>
    public void WriteMessage(
        SimTime time,
        TraceKind kind,
        string source,
        string target,
        object message,
        string? reason
    )
    {
        if (Accepts(time, kind))
        {
            Add(new TraceEntry(time, kind, source, target, message, reason));
        }
    }

    /// <summary>Collects the records from an event log.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void Read(string eventsPath)
    {
        if (_logs.Length > 0)
        {
            EventsReader.Read(
                eventsPath,
                _logs.Min(log => log.Start),
                () => _logs.Max(log => log.End),
                line => line.WriteTo(this)
            );
        }
    }

    /// <summary>Builds the diagrams of the run's scenes, except those without messages.</summary>
    public IReadOnlyList<SpaceTimeDiagram> Diagrams(RunResult run)
    {
        TakeBacklog();
        return
        [
            .. _logs
                .Zip(Scene.Of(run), (log, scene) => DiagramComposer.Compose(run, log) with { Scene = scene })
                .Where(diagram => diagram.Arrows.Any()),
        ];
    }

    /// <summary>Writes the kept records to a sink, in their original order.</summary>
    public void CopyTo(ITraceSink sink)
    {
        TakeBacklog();
        foreach (
            (_, TraceLine line) in _logs
                .SelectMany(log => log.Records)
                .DistinctBy(record => record.Position)
                .OrderBy(record => record.Position)
        )
        {
            line.WriteTo(sink);
        }
    }

    private void Add(in TraceEntry entry)
    {
        if (entry.Time >= _backlogEnd)
        {
            TakeBacklog();
            Take(entry);
            return;
        }

        if (_backlog.Count == BacklogMax && _backlog.Dequeue() is { Kind: TraceKind.NodeChanged } lasting)
        {
            Take(lasting);
        }

        _backlog.Enqueue(entry);
    }

    private void TakeBacklog()
    {
        while (_backlog.TryDequeue(out TraceEntry entry))
        {
            Take(entry);
        }
    }

    /// <summary>Passes a record to every log, so that all of them give it the same position.</summary>
    private void Take(in TraceEntry entry)
    {
        string detail = entry is { Content: string text, Reason: null }
            ? text
            : MessageText.Of(entry.Content, entry.Reason);
        TraceLine line = new(entry.Time, entry.Kind, entry.Source, entry.Target, detail)
        {
            Operation = entry.Operation,
        };
        foreach (SceneLog log in _logs)
        {
            log.Take(line);
        }
    }
}
