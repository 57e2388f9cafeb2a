using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>Records a stream's effects and settled offsets in the broker's history.</summary>
internal sealed class StreamHistory
{
    private readonly DataHistory _history;
    private readonly World _world;
    private readonly Value _group;
    private readonly int _processId;

    private StreamHistory(DataHistory history, StreamLayout layout, ProcessRef self)
    {
        _history = history;
        _world = layout.World;
        _group = Value.Of(layout.Name);
        _processId = history.Processes.Begin(self);
    }

    /// <summary>Returns the recorder for a process, or null if no history is recorded.</summary>
    public static StreamHistory? CreateIfRecorded(StreamLayout layout, ProcessRef self) =>
        layout.Broker is { } broker && DataHistory.OfMessages(layout.World, broker.Component) is { } history
            ? new StreamHistory(history, layout, self)
            : null;

    /// <summary>Returns whether a history is recorded.</summary>
    public static bool IsRecorded(StreamLayout layout) =>
        layout.Broker is { } broker && DataHistory.OfMessages(layout.World, broker.Component) is not null;

    /// <summary>Returns a record's id, which consists of its partition and value.</summary>
    public static Value RecordIdOf(Value partition, Value value) => Value.Of(partition, value);

    /// <summary>Records that a record's effect is visible in the sink.</summary>
    public void RecordEffect(Value name) => Record(Functions.Effect, name.Items[0].AsText!, name.Items[1]);

    /// <summary>Records that the stream will never replay records before an offset.</summary>
    public void RecordSettled(string partition, long offset) =>
        Record(Functions.Settle, partition, Value.Of(offset));

    private void Record(string function, string partition, Value argument)
    {
        int operation = _history.Recorder.Invoke(_processId, function, partition, argument, _world.Loop.Now);
        _history.Recorder.Complete(operation, Outcome.Succeeded, _group, _world.Loop.Now);
    }
}
