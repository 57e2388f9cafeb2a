using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.DataTier.Sharding;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>Queues transaction steps at a shard leader with limited processing capacity.</summary>
internal sealed class StepQueue
{
    private readonly ShardContext _context;
    private readonly Action<ProcessRef, ShardRequest.Execute> _onProcessed;
    private readonly Action<ProcessRef, TransactionId> _onRejected;
    private readonly HashSet<(TransactionId Id, int Index)> _queuedSteps = [];
    private readonly ShardStation<QueuedStep>? _station;
    private readonly ReplicaCpu? _cpu;
    private readonly Queue<(QueuedStep Step, bool IsRefused)> _leftCpu = new();

    /// <summary>Creates an empty queue.</summary>
    /// <param name="self">The replica's context.</param>
    /// <param name="truth">Keeps the queue length gauge across crashes.</param>
    /// <param name="onProcessed">Called with each step that is ready to execute.</param>
    /// <param name="onRejected">Called for each step that a full queue rejects.</param>
    public StepQueue(
        ShardContext self,
        ShardTruth truth,
        Action<ProcessRef, ShardRequest.Execute> onProcessed,
        Action<ProcessRef, TransactionId> onRejected
    )
    {
        _context = self;
        _onProcessed = onProcessed;
        _onRejected = onRejected;
        _cpu = self.Context.Address.Cpu as ReplicaCpu;
        ProcessingLimits plan = self.Options.Limits;
        if (!plan.IsUnlimited && self.Shard != self.Layout.DecisionShard)
        {
            _station = new ShardStation<QueuedStep>(
                plan,
                self.Context.Address.Node.Clock,
                self.Context.CreateTimer,
                self.Context.Random,
                truth.Gauge ??= self.Layout.MetricsOf(self.Shard).NewGauge(),
                step =>
                    StorageAccess.Of(step.Request.Step, step.Request.Id.Operation, step.Request.Start.Waits),
                Execute
            );
            _station.Register(self.Context.Address, self.Shard, self.Context.Address);
        }
    }

    private ShardMetrics Metrics => _context.Layout.MetricsOf(_context.Shard);

    private ProcessTimer CpuTimer => field ??= _context.Context.CreateTimer("executed", ContinueAfterCpu);

    /// <summary>Enqueues a step, unless it is a retry of one that is already queued.</summary>
    public void Enqueue(ProcessRef source, ShardRequest.Execute request)
    {
        if (_station is null && _cpu is null)
        {
            Process(source, request);
            return;
        }

        if (!_queuedSteps.Add((request.Id, request.Index)))
        {
            return;
        }

        var step = new QueuedStep(source, request, _context.Context.World.Loop.Now);
        if (_station is null)
        {
            Execute(step);
            return;
        }

        QueuedStep? rejected = _station.Enqueue(step);
        request.Start.Waits.BeginQueue(_context.Context.Address, _station.Backlog);
        if (rejected is { } refused)
        {
            Reject(refused);
        }
    }

    /// <summary>Spends a step's CPU time. Open transactions go first, because they hold locks.</summary>
    private void Execute(QueuedStep step)
    {
        if (_cpu is null)
        {
            Complete(step);
            return;
        }

        var demand = new CpuDemand(
            step.Request.Step.IsWrite ? _cpu.Store.Plan.Write : _cpu.Store.Plan.Read,
            step.Request.IsOpening ? CpuPriority.Request : CpuPriority.Admitted,
            MayRefuse: true
        );
        _cpu.Unmodelled.OnOperation(step.Arrived, step.Request.Step.Key, step.Request.Step.IsWrite);
        _cpu.SubmitRequest(new StepJob(this, step, demand), step.Request.Start.Waits);
    }

    private void ContinueAfterCpu()
    {
        while (_leftCpu.TryDequeue(out (QueuedStep Step, bool IsRefused) next))
        {
            if (next.IsRefused)
            {
                _cpu!.Store.OnRefused();
                Reject(next.Step);
            }
            else
            {
                Complete(next.Step);
            }
        }
    }

    private void Reject(QueuedStep refused)
    {
        _queuedSteps.Remove((refused.Request.Id, refused.Request.Index));
        Metrics.Rejected.Add();
        _onRejected(refused.Source, refused.Request.Id);
    }

    private void Complete(QueuedStep done)
    {
        _queuedSteps.Remove((done.Request.Id, done.Request.Index));
        Metrics.Latency.Record(_context.Context.World.Loop.Now - done.Arrived);
        Process(done.Source, done.Request);
    }

    private void Process(ProcessRef source, ShardRequest.Execute request)
    {
        (request.Step.IsWrite ? Metrics.Writes : Metrics.Reads).Add();
        _onProcessed(source, request);
    }

    private sealed class StepJob(StepQueue queue, QueuedStep step, CpuDemand demand)
        : CpuJob(queue._cpu!, demand)
    {
        public override void OnEnded(bool isRefused)
        {
            queue._leftCpu.Enqueue((step, isRefused));
            queue.CpuTimer.Set(SimDuration.Zero);
        }
    }

    private readonly record struct QueuedStep(
        ProcessRef Source,
        ShardRequest.Execute Request,
        SimTime Arrived
    );
}
