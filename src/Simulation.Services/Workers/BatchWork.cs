using Simulation.Components.Services;
using Simulation.Components.Waits;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Workers;

/// <summary>
/// Model instances that process requests in batches. An idle instance takes a preferred batch size if it can,
/// or waits briefly for more requests. Each batch uses one timer.
/// </summary>
/// <param name="replica">The replica, whose node has the clock.</param>
/// <param name="createTimer">Creates a timer on the process.</param>
/// <param name="options">The batching options.</param>
/// <param name="queue">The queue limits.</param>
/// <param name="meters">The per-request metrics.</param>
/// <param name="sizes">Records each batch size.</param>
/// <param name="model">The replica's model versions, or null if they are not managed.</param>
/// <param name="onBegun">Called for each request when its batch starts.</param>
/// <param name="onDone">Called for each completed request, in arrival order.</param>
internal sealed class BatchWork(
    ProcessRef replica,
    TimerFactory createTimer,
    BatchOptions options,
    QueueOptions queue,
    StationMeters meters,
    SampleSeries sizes,
    ModelSlot? model,
    Action<Job> onBegun,
    Action<Job> onDone
) : IRequestWorkers
{
    private readonly List<Instance> _instances = [];
    private readonly Stack<Instance> _idleInstances = new();
    private readonly Queue<Waiting> _queue = new();
    private readonly WaitingProbes _probes = new();
    private int _busyInstances;
    private long _servedCount;
    private long _offeredCount;

    private ProcessTimer DelayTimer => field ??= createTimer("batch", StartReadyBatches);

    /// <summary>The container that accounts for and limits the work, or null to use the node directly.</summary>
    public ContainerCpu? Cpu { get; init; }

    /// <inheritdoc/>
    public int QueuedCount => _queue.Count;

    /// <inheritdoc/>
    public int BusyCount { get; private set; }

    /// <inheritdoc/>
    public int Concurrency => options.Instances;

    /// <inheritdoc/>
    public SimDuration CompletedWorkTime { get; private set; }

    /// <inheritdoc/>
    public SimDuration BusyTime
    {
        get
        {
            SimDuration all = CompletedWorkTime;
            foreach (Instance instance in _instances)
            {
                all += instance.IsBusy ? replica.Node.Clock.Monotonic - instance.BegunAt : SimDuration.Zero;
            }

            return all;
        }
    }

    /// <inheritdoc/>
    public SimDuration OccupiedTime => BusyTime;

    /// <inheritdoc/>
    public bool HasIdleWorker => _busyInstances < options.Instances;

    /// <inheritdoc/>
    public void QueueProbe(Action onServed) => _probes.Add(replica.Node.Clock.Monotonic, onServed);

    /// <inheritdoc/>
    public bool TryEnter(Job job, out bool hasShed, out Job? shed)
    {
        _offeredCount++;
        hasShed = false;
        shed = null;
        if (!HasIdleWorker && queue.Limit is { } limit && _queue.Count >= limit)
        {
            if (queue.WhenFull == WhenFull.Reject || limit == 0)
            {
                meters.TurnAway();
                return false;
            }

            hasShed = true;
            shed = _queue.Dequeue().Job;
            meters.Queue.Add(-1);
            meters.Shed();
        }

        meters.Enter();
        meters.Queue.Add(1);
        _queue.Enqueue(new Waiting(job, replica.Node.Clock.Monotonic));
        StartReadyBatches();
        return true;
    }

    /// <inheritdoc/>
    public bool Withdraw(Job job)
    {
        bool isFound = false;
        for (int count = _queue.Count; count > 0; count--)
        {
            // Rotate the whole queue once to preserve the order of the other requests.
            Waiting waiting = _queue.Dequeue();
            if (ReferenceEquals(waiting.Job, job))
            {
                isFound = true;
            }
            else
            {
                _queue.Enqueue(waiting);
            }
        }

        if (isFound)
        {
            meters.Queue.Add(-1);
            meters.Withdraw();
        }

        return isFound;
    }

    private Instance CreateInstance()
    {
        Instance instance = null!;
        return instance = new(createTimer("service", () => Finish(instance)));
    }

    private void Finish(Instance instance)
    {
        if (Cpu is null)
        {
            replica.Node.Processor?.End(instance.Timer);
        }
        else
        {
            Cpu.End(instance.Timer);
        }

        SimTime now = replica.Node.Clock.Monotonic;
        CompletedWorkTime += now - instance.BegunAt;
        meters.CpuWaits?.Record(now - instance.BegunAt - instance.UncontendedTime);
        Waiting[] done = instance.Batch;
        foreach (Waiting served in done)
        {
            meters.Leave(now - served.Since);
        }

        BusyCount -= done.Length;
        instance.Batch = [];
        if (model?.EndBatch(instance.Work) is { } shadowBatch)
        {
            RunOnInstance(instance, shadowBatch);
        }
        else
        {
            instance.IsBusy = false;
            _busyInstances--;
            _idleInstances.Push(instance);
        }

        StartReadyBatches();
        foreach (Waiting served in done)
        {
            onDone(served.Job);
        }
    }

    /// <summary>Does nothing, because an instance is never held during downstream calls.</summary>
    public void Release(Job job) { }

    /// <summary>Returns the totals from which the utilization of the instances is computed.</summary>
    public ResourceReading Read() =>
        new(BusyTime.Nanoseconds, _servedCount + _queue.Count, _queue.Count) { Offered = _offeredCount };

    private void StartReadyBatches()
    {
        while (HasIdleWorker && NextBatchSize() is > 0 and int size)
        {
            _probes.OnWorkerFree(_queue.Peek().Since);
            StartBatch(size);
        }

        if (HasIdleWorker)
        {
            _probes.OnWorkerFree(nextSince: null);
        }
    }

    /// <summary>Returns the size of the batch to start now, or 0 to keep waiting.</summary>
    private int NextBatchSize()
    {
        int waiting = _queue.Count;
        if (waiting == 0)
        {
            return 0;
        }

        int preferred = 0;
        foreach (int size in options.Preferred)
        {
            preferred = size <= waiting ? Math.Max(preferred, size) : preferred;
        }

        SimDuration left = _queue.Peek().Since + options.Delay - replica.Node.Clock.Monotonic;
        bool hasDelay = options.Delay > SimDuration.Zero;
        bool isOverdue = hasDelay && left <= SimDuration.Zero;
        if (preferred > 0 && !isOverdue)
        {
            return preferred;
        }

        if (hasDelay && !isOverdue && waiting < options.Max)
        {
            DelayTimer.Set(left);
            return 0;
        }

        return Math.Min(waiting, options.Max);
    }

    private void StartBatch(int size)
    {
        if (!_idleInstances.TryPop(out Instance? instance))
        {
            _instances.Add(instance = CreateInstance());
        }

        DelayTimer.Cancel();
        _busyInstances++;
        BusyCount += size;
        _servedCount += size;
        SimTime now = replica.Node.Clock.Monotonic;
        var batch = new Waiting[size];
        for (int index = 0; index < size; index++)
        {
            batch[index] = _queue.Dequeue();
            meters.Waits.Record(now - batch[index].Since);
            onBegun(batch[index].Job);
        }

        meters.Queue.Add(-size);
        sizes.Record(size);
        if (size > 1)
        {
            MechanismLog
                .Record(replica, "batch", Symptoms.Difference, size)
                ?.Text =
                    $"up to {size} requests shared the fixed cost of {options.Time.Base} in one batch"
                    + (
                        options.Delay > SimDuration.Zero
                            ? $", and waited up to {options.Delay} for it to fill"
                            : ""
                    );
        }

        instance.Batch = batch;
        RunOnInstance(instance, model?.BeginBatch(size) ?? new ModelBatch(0, size, BatchRole.Champion));
    }

    private void RunOnInstance(Instance instance, ModelBatch work)
    {
        instance.Work = work;
        instance.IsBusy = true;
        instance.BegunAt = replica.Node.Clock.Monotonic;
        instance.UncontendedTime = options.Time.Of(work.Size) * replica.Node.Slowness;
        if (Cpu is not null)
        {
            Cpu.Begin(instance.Timer, instance.UncontendedTime);
        }
        else if (replica.Node.Processor is { } shared)
        {
            shared.Begin(instance.Timer, instance.UncontendedTime);
        }
        else
        {
            instance.Timer.Set(instance.UncontendedTime);
        }
    }

    private readonly record struct Waiting(Job Job, SimTime Since);

    private sealed class Instance(ProcessTimer timer)
    {
        public ProcessTimer Timer => timer;

        public Waiting[] Batch { get; set; } = [];

        /// <summary>The batch being processed. A shadow batch has no waiting requests.</summary>
        public ModelBatch Work { get; set; }

        public bool IsBusy { get; set; }

        public SimTime BegunAt { get; set; }

        /// <summary>The batch's processing time on a dedicated core.</summary>
        public SimDuration UncontendedTime { get; set; }
    }
}
