using Simulation.Components.Calls;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// A task manager. On the master's commands, it restores its snapshot, processes records and takes snapshots.
/// </summary>
internal sealed class StreamWorker(int number, StreamLayout layout) : Process
{
    private static readonly SimDuration HelloInterval = 1.Seconds;

    /// <summary>
    /// The interval for periodic watermark work when the watermark advances with each record.
    /// </summary>
    private static readonly SimDuration WatermarkInterval = 200.Milliseconds;

    private StoreClient? _store;
    private WorkerContext _context = null!;
    private ProcessTimer _helloTimer = null!;
    private ProcessTimer _readTimer = null!;
    private ProcessTimer _watermarkTimer = null!;
    private WorkerExecution? _execution;
    private long _loadingAttempt;
    private CheckpointId _retainedCheckpoint;

    /// <inheritdoc/>
    public override string Describe() =>
        _execution is { } execution
            ? $"life {execution.Attempt}, {(execution.IsRunning ? "running" : "ready")}"
            : "waiting";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("worker");
        if (layout.Store is { } store)
        {
            var callContext = new CallContext(
                (target, message) => Send(target, message),
                CreateTimer,
                Address
            );
            _store = new StoreClient(layout, store, Address, callContext);
        }

        _context = new WorkerContext(Address, target => Connect(target), CreateTimer, _store, SendReport);
        _helloTimer = CreateTimer("hello", SendHello);
        _readTimer = CreateTimer("read", Read);
        _watermarkTimer = CreateTimer("watermark", AdvanceWatermarks);
        SendHello();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is JobCommand orders)
        {
            OnCommand(orders);
        }
        else
        {
            _store?.TryHandle(source, message);
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message) =>
        _execution?.OnMessage(connection, message);

    /// <inheritdoc/>
    protected override void OnReset(Connection connection)
    {
        if (_execution is { FailureReason: null } execution)
        {
            execution.OnReset(connection);
            if (execution.FailureReason is not null)
            {
                SendReport();
            }
        }
    }

    /// <summary>Reports to the master periodically until the first command arrives.</summary>
    private void SendHello()
    {
        SendReport();
        _helloTimer.Set(HelloInterval);
    }

    private void OnCommand(JobCommand orders)
    {
        _helloTimer.Cancel();
        if (orders.Attempt > Math.Max(_loadingAttempt, _execution?.Attempt ?? 0))
        {
            if (orders.IsRunning)
            {
                // The attempt began under an earlier incarnation, whose state is lost. The master must find
                // out.
                SendReport();
                return;
            }

            StartAttempt(orders);
        }

        if (_execution is not { } execution || execution.Attempt != orders.Attempt)
        {
            return;
        }

        if (orders.IsRunning && !execution.IsRunning)
        {
            execution.Start();
            AdvanceWatermarks();
            Read();
        }

        if (execution.IsRunning)
        {
            execution.UpdateCheckpoints(orders.Checkpoint, orders.Complete.Number);
            DeleteOldSnapshot(orders.Complete);
        }

        SendReport();
    }

    /// <summary>Cancels the current attempt and restores this worker's snapshot.</summary>
    private void StartAttempt(JobCommand orders)
    {
        _execution?.Stop();
        _execution = null;
        _loadingAttempt = orders.Attempt;
        if (orders.From.Number == 0)
        {
            StartAttempt(orders, Value.Nil);
        }
        else
        {
            _retainedCheckpoint = orders.From;
            LoadSnapshot(orders);
        }
    }

    private void LoadSnapshot(JobCommand orders) =>
        _store!.Load(layout.KeyOf(orders.From, number), snapshot =>
        {
            if (_loadingAttempt != orders.Attempt || _execution is not null)
            {
                return;
            }

            if (snapshot.IsNil)
            {
                // A lagging replica does not have the snapshot yet.
                LoadSnapshot(orders);
                return;
            }

            StartAttempt(orders, snapshot);
            SendReport();
        });

    private void StartAttempt(JobCommand orders, Value snapshot) =>
        _execution = new WorkerExecution(layout, number, orders, _context, snapshot);

    /// <summary>Deletes the previous snapshot once a newer checkpoint is complete.</summary>
    private void DeleteOldSnapshot(CheckpointId complete)
    {
        if (complete.Number > _retainedCheckpoint.Number)
        {
            if (_retainedCheckpoint.Number > 0)
            {
                _store!.Save(layout.KeyOf(_retainedCheckpoint, number), Value.Nil);
            }

            _retainedCheckpoint = complete;
        }
    }

    private void Read()
    {
        if (_execution is { IsRunning: true } execution)
        {
            execution.Read();
            if (execution.PollInterval is { } interval)
            {
                _readTimer.Set(interval);
            }
        }
    }

    private void AdvanceWatermarks()
    {
        if (_execution is { IsRunning: true } execution)
        {
            execution.AdvanceWatermarks();
            SimDuration interval = layout.Setting.Watermark.Every;
            _watermarkTimer.Set(interval > SimDuration.Zero ? interval : WatermarkInterval);
        }
    }

    private void SendReport() =>
        Send(
            layout.Master,
            _execution is { } execution
                ? new StreamReport(
                    number,
                    Address.Incarnation,
                    execution.Attempt,
                    IsReady: true,
                    execution.IsRunning,
                    execution.FailureReason,
                    execution.StoredCheckpoint,
                    execution.VisibleCheckpoint
                )
                : new StreamReport(
                    number,
                    Address.Incarnation,
                    _loadingAttempt,
                    IsReady: false,
                    IsRunning: false,
                    FailureReason: null,
                    0,
                    0
                )
        );
}
