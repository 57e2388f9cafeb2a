using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// A worker's window operator. It holds the state for a subset of the keys, processes their records from all
/// workers one buffer at a time, and sends results to the sink.
/// </summary>
internal sealed class WindowTask
{
    private readonly StreamLayout _layout;
    private readonly Node _node;
    private bool _hasEnded;
    private readonly SinkWriter _writer;
    private readonly ProcessTimer _processingTimer;
    private readonly Action<long> _takeSnapshot;
    private readonly WindowCounter _windowCounter;
    private readonly CombinedWatermark _watermark;
    private readonly CreditTracker _credits;
    private readonly BarrierAlignment _alignment;
    private readonly Connection?[] _inputs;

    /// <summary>The unprocessed messages, in arrival order.</summary>
    private readonly LinkedList<(int Input, object Message)> _inbox = [];

    /// <summary>The messages blocked by barrier alignment.</summary>
    private readonly Queue<(int Input, object Message)> _blockedMessages = new();
    private (int Input, RecordBuffer Records)? _currentBuffer;

    /// <summary>
    /// Restores <c>state</c> unless it is nil. Calls <c>snapshot</c> once a checkpoint's barriers are
    /// aligned.
    /// </summary>
    public WindowTask(
        StreamLayout layout,
        WorkerContext workerContext,
        SinkWriter writer,
        Action<long> snapshot,
        Value state
    )
    {
        StreamSetting setting = layout.Setting;
        _layout = layout;
        _node = workerContext.Self.Node;
        _writer = writer;
        _processingTimer = workerContext.CreateTimer("work", OnBufferProcessed);
        _takeSnapshot = snapshot;
        _windowCounter = new WindowCounter(setting.Window, setting.AllowedLateness);
        _watermark = new CombinedWatermark(setting.Parallelism);
        _credits = new CreditTracker(setting.Parallelism, setting.Buffers);
        _alignment = new BarrierAlignment(
            setting.Parallelism,
            setting.Checkpoint.Mode == DeliveryGuarantee.ExactlyOnce
        );
        _inputs = new Connection?[setting.Parallelism];
        if (!state.IsNil)
        {
            _windowCounter.Restore(state);
            _watermark.Restore(_windowCounter.Watermark);
        }
    }

    public long Watermark => _watermark.Watermark;

    /// <summary>Serializes the state for a snapshot.</summary>
    public Value ToValue() => _windowCounter.ToValue();

    /// <summary>Registers the connection of an input.</summary>
    public void AddInput(int input, Connection connection) => _inputs[input] = connection;

    /// <summary>Returns the input index of a connection, or -1.</summary>
    public int InputOf(Connection connection) => Array.IndexOf(_inputs, connection);

    /// <summary>Queues a message from an upstream worker.</summary>
    public void Enqueue(int input, object message)
    {
        if (message is BufferSent sent)
        {
            GrantCredit(input, _credits.OnBufferReceived(input, sent.Backlog));
        }

        _inbox.AddLast((input, message));
        ProcessInbox();
    }

    /// <summary>Processes queued messages, unless the operator is busy or the sink is behind.</summary>
    public void ProcessInbox()
    {
        while (!_hasEnded && _currentBuffer is null && !_writer.IsFull && _inbox.First is { } first)
        {
            _inbox.RemoveFirst();
            (int input, object message) = first.Value;
            if (_alignment.IsBlocked(input))
            {
                _blockedMessages.Enqueue(first.Value);
            }
            else
            {
                Handle(input, message);
            }
        }
    }

    /// <summary>Stops processing.</summary>
    public void Stop()
    {
        _hasEnded = true;
        if (_node.Processor is null)
        {
            _processingTimer.Cancel();
        }
    }

    private void OnBufferProcessed()
    {
        _node.Processor?.End(_processingTimer);
        if (_hasEnded || _currentBuffer is not { } working)
        {
            return;
        }

        _currentBuffer = null;
        FinishBuffer(working.Input, working.Records);
        ProcessInbox();
    }

    private void Handle(int input, object message)
    {
        switch (message)
        {
            case BufferSent sent:
                SimDuration work = _layout.Setting.WorkPerRecord * sent.Records.Count * _node.Slowness;
                if (work == SimDuration.Zero)
                {
                    FinishBuffer(input, sent.Records);
                    break;
                }

                _currentBuffer = (input, sent.Records);
                if (_node.Processor is { } shared)
                {
                    shared.Begin(_processingTimer, work);
                }
                else
                {
                    _processingTimer.Set(work);
                }

                break;
            case WatermarkMoved moved:
                if (_watermark.Update(input, moved.Watermark))
                {
                    _windowCounter.Advance(_watermark.Watermark);
                    _writer.Add(_windowCounter.TakeResults(), _watermark.Watermark);
                }

                break;
            case Barrier barrier:
                Align(input, barrier.Checkpoint);
                break;
        }
    }

    /// <summary>
    /// Handles a barrier. Blocked messages are released when alignment completes or a newer checkpoint
    /// begins.
    /// </summary>
    private void Align(int input, long checkpoint)
    {
        bool isLater = checkpoint > _alignment.Checkpoint;
        bool isAligned = _alignment.OnBarrier(input, checkpoint);
        if (isLater || isAligned)
        {
            UnblockMessages();
        }

        if (isAligned)
        {
            _takeSnapshot(checkpoint);
        }
    }

    private void FinishBuffer(int input, RecordBuffer records)
    {
        long late = _windowCounter.Add(records);
        _layout.Meters.LateRecords.Add(late);
        _layout.Mechanisms.RecordLate(late);
        _writer.Add(_windowCounter.TakeResults(), _watermark.Watermark);
        (int other, int credit) = _credits.OnBufferFreed(input);
        GrantCredit(other, credit);
    }

    /// <summary>Puts the blocked messages back at the front of the queue.</summary>
    private void UnblockMessages()
    {
        LinkedListNode<(int, object)>? before = _inbox.First;
        while (_blockedMessages.TryDequeue(out (int, object) held))
        {
            if (before is null)
            {
                _inbox.AddLast(held);
            }
            else
            {
                _inbox.AddBefore(before, held);
            }
        }
    }

    private void GrantCredit(int input, int credit)
    {
        if (credit > 0)
        {
            _inputs[input]!.Send(new CreditGiven(credit));
        }
    }
}
