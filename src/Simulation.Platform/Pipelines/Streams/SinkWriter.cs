using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// Sends a worker's results to the sink. With a transactional sink, it prepares them before a checkpoint and
/// commits them after it. Otherwise it sends them immediately.
/// </summary>
/// <remarks>
/// Source: Apache Flink, "An Overview of End-to-End Exactly-Once Processing", 2018: two-phase commit between
/// the checkpoints and the sink.
/// </remarks>
internal sealed class SinkWriter
{
    /// <summary>The number of unacknowledged requests at which the worker blocks.</summary>
    private const int InFlightMax = 16;

    private static readonly SimDuration ReconnectPause = 1.Seconds;

    private readonly StreamLayout _layout;
    private readonly int _workerIndex;
    private readonly long _attempt;
    private readonly WorkerContext _context;
    private readonly ProcessTimer _reconnectTimer;
    private readonly SortedDictionary<long, SinkRequest> _inFlight = [];
    private readonly List<WindowResult> _bufferedResults = [];
    private readonly List<SinkTransaction> _preparedTransactions = [];
    private readonly Queue<(long Number, SimTime? ExpiresAt, Action Done)> _pendingFlushes = new();
    private readonly SortedDictionary<long, long> _pendingCommits = [];
    private Connection _connection;
    private long _lastRequestId;
    private long _watermark = WatermarkGenerator.Unknown;
    private long _lastCommitRequested;

    /// <summary>The true time at which the open transaction expires, or null while it has no results.</summary>
    private SimTime? _expiresAt;

    /// <summary>
    /// Creates the writer and recovers the transactions in <c>prepared</c>, which is nil if there are none.
    /// </summary>
    public SinkWriter(
        StreamLayout layout,
        int worker,
        long attempt,
        WorkerContext workerContext,
        Value prepared
    )
    {
        _layout = layout;
        _workerIndex = worker;
        _attempt = attempt;
        _context = workerContext;
        _reconnectTimer = workerContext.CreateTimer("sink-again", Reconnect);
        _connection = workerContext.Connect(layout.Sink);
        if (IsTransactional)
        {
            Send(
                new SinkRequest.Recover(
                    ++_lastRequestId,
                    worker,
                    attempt,
                    [.. prepared.AsList?.Select(SinkTransaction.FromValue) ?? []]
                )
            );
        }
    }

    /// <summary>Whether the sink is so far behind that processing must pause.</summary>
    public bool IsFull => _inFlight.Count >= InFlightMax;

    /// <summary>The last checkpoint whose results are all visible in the sink.</summary>
    public long VisibleCheckpoint { get; private set; }

    /// <summary>Whether a transaction timed out before it was prepared, so that no checkpoint may complete.</summary>
    public bool HasLostTransaction { get; private set; }

    private bool IsTransactional => _layout.Setting.Sink == SinkRule.Transactional;

    /// <summary>Serializes the transactions up to a checkpoint that are not known to be committed.</summary>
    public Value ToValue(long checkpoint) =>
        Value.Of([
            .. _preparedTransactions.Where(one => one.Checkpoint <= checkpoint).Select(one => one.ToValue()),
        ]);

    /// <summary>Adds results, with the watermark at which they were produced.</summary>
    public void Add(WindowResult[] results, long watermark)
    {
        bool hasMoved = LastWindowBoundary(watermark) > LastWindowBoundary(_watermark);
        _watermark = watermark;
        if (results.Length == 0 && !hasMoved)
        {
            return;
        }

        if (IsTransactional)
        {
            _bufferedResults.AddRange(results);
            _expiresAt ??=
                results.Length > 0 ? _layout.World.Loop.Now + _layout.Setting.TransactionTimeout : null;
        }
        else
        {
            Send(new SinkRequest.Publish(++_lastRequestId, _workerIndex, results, watermark));
        }
    }

    /// <summary>
    /// Ends the current batch at a checkpoint. Calls <c>done</c> once the sink has all earlier results.
    /// </summary>
    public void FlushForCheckpoint(long checkpoint, Action done)
    {
        if (IsTransactional)
        {
            var transaction = new SinkTransaction(_attempt, _workerIndex, checkpoint);
            _preparedTransactions.Add(transaction);
            Send(
                new SinkRequest.Prepare(
                    ++_lastRequestId,
                    _workerIndex,
                    transaction,
                    [.. _bufferedResults],
                    _watermark,
                    _expiresAt
                )
            );
            _bufferedResults.Clear();
            if (_layout.Setting.PlantedBug == PlantedStreamBug.CommitBeforeCheckpoint)
            {
                Send(new SinkRequest.Commit(++_lastRequestId, _workerIndex, [transaction]));
            }
        }

        _pendingFlushes.Enqueue((_lastRequestId, _expiresAt, done));
        _expiresAt = null;
        CompleteFlushes();
    }

    /// <summary>Commits the transactions of a completed checkpoint.</summary>
    public void OnCheckpointComplete(long checkpoint)
    {
        if (checkpoint <= _lastCommitRequested)
        {
            return;
        }

        _lastCommitRequested = checkpoint;
        SinkTransaction[] due = [.. _preparedTransactions.Where(one => one.Checkpoint <= checkpoint)];
        if (due.Length > 0)
        {
            Send(new SinkRequest.Commit(++_lastRequestId, _workerIndex, due));
        }

        _pendingCommits[_lastRequestId] = checkpoint;
        CompleteFlushes();
    }

    /// <summary>Handles an acknowledgement. Returns false if this is not the sink connection.</summary>
    public bool TryHandle(Connection connection, object message)
    {
        if (!ReferenceEquals(connection, _connection))
        {
            return false;
        }

        _inFlight.Remove(((SinkAck)message).Number);
        CompleteFlushes();
        return true;
    }

    /// <summary>Handles a closed connection. Returns false if it is not the sink connection.</summary>
    public bool TryReset(Connection connection)
    {
        if (!ReferenceEquals(connection, _connection))
        {
            return false;
        }

        _reconnectTimer.Set(ReconnectPause);
        return true;
    }

    /// <summary>Closes the connection. Requests in flight may still be applied.</summary>
    public void Close()
    {
        _reconnectTimer.Cancel();
        _connection.Close();
    }

    /// <summary>Reconnects and resends unacknowledged requests.</summary>
    private void Reconnect()
    {
        _connection = _context.Connect(_layout.Sink);
        foreach (SinkRequest request in _inFlight.Values)
        {
            _connection.Send(request);
        }
    }

    private void Send(SinkRequest request)
    {
        _inFlight.Add(request.Number, request);
        _connection.Send(request);
    }

    private void CompleteFlushes()
    {
        long done = _inFlight.Count == 0 ? long.MaxValue : _inFlight.Keys.First() - 1;
        while (_pendingFlushes.TryPeek(out var flush) && flush.Number <= done)
        {
            _pendingFlushes.Dequeue();
            HasLostTransaction |= _layout.World.Loop.Now > flush.ExpiresAt;
            flush.Done();
        }

        while (
            _pendingCommits.Count > 0 && _pendingCommits.First() is var (number, checkpoint) && number <= done
        )
        {
            _pendingCommits.Remove(number);
            _preparedTransactions.RemoveAll(one => one.Checkpoint <= checkpoint);
            VisibleCheckpoint = checkpoint;
        }
    }

    /// <summary>
    /// Returns the last window boundary before a watermark, so that the sink also learns of empty windows.
    /// </summary>
    private long LastWindowBoundary(long watermark) =>
        _layout.Setting.Window is { } window && watermark != WatermarkGenerator.Unknown
            ? WindowCounter.WindowStartOf(watermark, window.Nanoseconds)
            : long.MinValue;
}
