using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>The process services that a worker provides to its tasks.</summary>
/// <param name="Self">The worker.</param>
/// <param name="Connect">Opens a connection.</param>
/// <param name="CreateTimer">Creates a timer. Without a callback, its expiry goes to the worker's timer
/// handler.</param>
/// <param name="Store">The snapshot store, or null if checkpoints are off.</param>
/// <param name="Changed">Called when there is a status change to report.</param>
internal sealed record WorkerContext(
    ProcessRef Self,
    Func<ProcessRef, Connection> Connect,
    TimerFactory CreateTimer,
    StoreClient? Store,
    Action Changed
);

/// <summary>
/// A worker's source, window operator and sink writer for one job attempt. A failure ends it, and the next
/// attempt starts from a checkpoint.
/// </summary>
internal sealed class WorkerExecution
{
    private readonly StreamLayout _layout;
    private readonly int _workerIndex;
    private readonly WorkerContext _context;
    private readonly Value _restoredSnapshot;
    private readonly SinkWriter _writer;
    private readonly WindowTask _windowTask;
    private readonly List<ProcessTimer> _timers = [];
    private readonly SortedDictionary<long, Value> _sourcePositions = [];
    private OutputChannel[] _outputs = [];
    private ISourceFeed? _feed;
    private SourceTask? _source;
    private long _lastBarrier;
    private long _reportedCheckpoint;

    /// <summary>Restores the worker's snapshot, which is nil for the initial state.</summary>
    public WorkerExecution(
        StreamLayout layout,
        int worker,
        JobCommand orders,
        WorkerContext workerContext,
        Value snapshot
    )
    {
        _layout = layout;
        _workerIndex = worker;
        Attempt = orders.Attempt;
        _lastBarrier = orders.Checkpoint;
        _context = workerContext;
        _restoredSnapshot = snapshot;
        _writer = new SinkWriter(layout, worker, Attempt, workerContext, SnapshotPart(2));
        _windowTask = new WindowTask(layout, workerContext, _writer, TakeSnapshot, SnapshotPart(1));
    }

    /// <summary>The job attempt.</summary>
    public long Attempt { get; }

    /// <summary>Whether records are being processed.</summary>
    public bool IsRunning => _source is not null;

    /// <summary>Why the tasks have failed, or null if they have not.</summary>
    public string? FailureReason { get; private set; }

    /// <summary>The last checkpoint for which this worker's snapshot is stored.</summary>
    public long StoredCheckpoint { get; private set; }

    /// <summary>The last checkpoint whose results are all visible in the sink.</summary>
    public long VisibleCheckpoint => _writer.VisibleCheckpoint;

    private NodeClock Clock => _context.Self.Node.Clock;

    /// <summary>Connects to all workers and starts reading.</summary>
    public void Start()
    {
        _outputs =
        [
            .. _layout.Workers.Select(worker => new OutputChannel(
                _context.Connect(worker),
                _layout.Setting.Buffers.PerChannel
            )),
        ];
        foreach (OutputChannel output in _outputs)
        {
            output.SendControl(new ChannelOpened(Attempt, _workerIndex));
        }

        _feed = _layout.Broker is { } log
            ? new BrokerFeed(
                _layout,
                log,
                _workerIndex,
                StreamHistory.IsRecorded(_layout),
                _context.Connect,
                CreateTimer,
                _context.Self.Node.Clock
            )
            : new GeneratedFeed(_layout);
        _source = new SourceTask(_layout, _workerIndex, _feed, _outputs, SnapshotPart(0), Clock);
        Read();
    }

    /// <summary>Reads the available records.</summary>
    public void Read()
    {
        _source?.Read();
        (_feed as BrokerFeed)?.Fetch();
    }

    /// <summary>Advances the source watermarks and records the watermark lag.</summary>
    public void AdvanceWatermarks()
    {
        _source?.AdvanceWatermarks();
        if (_windowTask.Watermark != WatermarkGenerator.Unknown)
        {
            _layout.Meters.WatermarkLag.Record(
                new SimDuration(Math.Max(0, Clock.Now.Nanoseconds - _windowTask.Watermark))
            );
        }
    }

    /// <summary>The source's poll interval, or null if it signals new records itself.</summary>
    public SimDuration? PollInterval => _feed?.PollInterval;

    /// <summary>
    /// Starts a checkpoint if it is new, and commits the results of the last completed one.
    /// </summary>
    public void UpdateCheckpoints(long checkpoint, long complete)
    {
        if (checkpoint > _lastBarrier && _source is not null)
        {
            _lastBarrier = checkpoint;
            _sourcePositions[checkpoint] = _source.ToValue();
            _source.SendBarrier(checkpoint);
        }

        _writer.OnCheckpointComplete(complete);
    }

    /// <summary>Handles a message, ignoring connections from other attempts.</summary>
    public void OnMessage(Connection connection, object message)
    {
        if (message is ChannelOpened begun)
        {
            if (begun.Attempt == Attempt)
            {
                _windowTask.AddInput(begun.Source, connection);
            }
        }
        else if (_windowTask.InputOf(connection) is var input and >= 0)
        {
            _windowTask.Enqueue(input, message);
        }
        else if (_writer.TryHandle(connection, message))
        {
            _windowTask.ProcessInbox();
            if (_layout.SettledTracker is not null && _reportedCheckpoint < VisibleCheckpoint)
            {
                _reportedCheckpoint = VisibleCheckpoint;
                _context.Changed();
            }
        }
        else if ((_feed as BrokerFeed)?.TryHandle(connection, message) == true)
        {
            Read();
        }
        else if (message is CreditGiven given)
        {
            Array.Find(_outputs, output => output.Connection == connection)?.AddCredit(given);
            if (_source!.IsBlocked)
            {
                Read();
            }
        }
    }

    /// <summary>Handles a closed connection.</summary>
    public void OnReset(Connection connection)
    {
        if (!_writer.TryReset(connection) && (_feed as BrokerFeed)?.TryReset(connection) != true)
        {
            bool isPeer =
                _windowTask.InputOf(connection) >= 0
                || Array.Exists(_outputs, output => output.Connection == connection);
            FailureReason ??= isPeer ? "a worker has lost another" : null;
        }
    }

    /// <summary>Stops all tasks and closes their connections.</summary>
    public void Stop()
    {
        _windowTask.Stop();
        _writer.Close();
        _source?.Stop();
        (_feed as BrokerFeed)?.Close();
        foreach (OutputChannel output in _outputs)
        {
            output.Connection.Close();
        }

        _timers.ForEach(timer => timer.Cancel());
    }

    /// <summary>Creates a timer of the feed, after which more records may be available.</summary>
    private ProcessTimer CreateTimer(string name, Action due)
    {
        ProcessTimer timer = _context.CreateTimer(name, () =>
        {
            due();
            Read();
        });
        _timers.Add(timer);
        return timer;
    }

    private Value SnapshotPart(int index) =>
        _restoredSnapshot.IsNil ? Value.Nil : _restoredSnapshot.Items[index];

    /// <summary>
    /// Stores the worker's snapshot after alignment, once the sink has all earlier results.
    /// </summary>
    private void TakeSnapshot(long checkpoint)
    {
        Value windows = _windowTask.ToValue();
        _sourcePositions.Remove(checkpoint, out Value positions);
        _layout.SettledTracker?.OnSnapshot(checkpoint, positions, _windowTask.Watermark);
        _writer.FlushForCheckpoint(checkpoint, () => StoreSnapshot(checkpoint, positions, windows));
    }

    private void StoreSnapshot(long checkpoint, Value positions, Value windows)
    {
        if (_writer.HasLostTransaction)
        {
            FailureReason ??= "a sink transaction timed out";
            _context.Changed();
            return;
        }

        _context.Store!.Save(
            _layout.KeyOf(new CheckpointId(Attempt, checkpoint), _workerIndex),
            Value.Of(positions, windows, _writer.ToValue(checkpoint)),
            () =>
            {
                StoredCheckpoint = Math.Max(StoredCheckpoint, checkpoint);
                _context.Changed();
            }
        );
    }
}
