using System.Globalization;
using Simulation.Components.Products;
using Simulation.Components.Waits;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores;

namespace Simulation.DataTier.Sharding;

/// <summary>The processing limits of a shard's replica.</summary>
/// <param name="Capacity">The maximum rate at which requests start, or null for no limit.</param>
/// <param name="ServiceTime">The processing time per request, or null for none.</param>
/// <param name="Workers">The maximum number of concurrent requests, or null for no limit.</param>
/// <param name="Queue">The queue limit and overflow policy.</param>
internal sealed record ProcessingLimits(
    Rate? Capacity,
    Distribution? ServiceTime,
    int? Workers,
    ShardQueueOptions Queue
)
{
    /// <summary>Whether a request also holds its worker while it waits for the storage engine.</summary>
    public bool HasStorage { get; init; }

    /// <summary>Whether requests are processed immediately, without queueing.</summary>
    public bool IsUnlimited => Capacity is null && ServiceTime is null && !HasStorage;

    /// <summary>Returns the limits of a server's queue, without the storage that replicas charge themselves.</summary>
    public ProcessingLimits AtServer(StoreProtocol protocol) =>
        protocol.ReplaysLeaderLog ? this : this with { HasStorage = false };
}

/// <summary>
/// The FIFO queue and workers of a shard's replica. Requests start at an even rate. The owning process must
/// pass it its timers.
/// </summary>
/// <param name="plan">The processing limits.</param>
/// <param name="clock">The node's clock.</param>
/// <param name="createTimer">Creates a timer in the owning process.</param>
/// <param name="random">The random stream for service times.</param>
/// <param name="gauge">Receives the queue length.</param>
/// <param name="accessOf">Describes a request to the storage engine, or returns null if it needs none.</param>
/// <param name="onDone">Receives each request whose work has ended.</param>
internal sealed class ShardStation<TRequest>(
    ProcessingLimits plan,
    NodeClock clock,
    TimerFactory createTimer,
    RandomStream random,
    QueueGauge gauge,
    Func<TRequest, StorageAccess?> accessOf,
    Action<TRequest> onDone
)
    where TRequest : struct
{
    private readonly Queue<TRequest> _queue = new();
    private readonly Dictionary<ProcessTimer, TRequest> _inService = [];
    private readonly Stack<ProcessTimer> _idleTimers = new();
    private readonly Dictionary<ProcessTimer, StorageJob> _storageJobs = [];
    private readonly OrderedDictionary<string, int> _workersByStorageWait = new(StringComparer.Ordinal);
    private Func<StorageAccess, StorageJob>? _startStorageJob;
    private SimTime _nextStartAt = SimTime.Zero;
    private WorkTotal _startedWork;
    private double _pacedNanoseconds;
    private long _offeredCount;
    private BacklogTracker? _backlogs;
    private ProcessRef _process = null!;

    private ProcessTimer RateTimer => field ??= createTimer("pace", StartQueued);

    /// <summary>Whether requests run on the node's cores. Waits for the rate limit and for storage do not.</summary>
    private bool UsesCores => plan.ServiceTime is not null;

    /// <summary>Returns whether a request came from <see cref="EnqueueAdmitted"/>, and so cannot be dropped.</summary>
    public Predicate<TRequest>? IsAdmitted { get; init; }

    /// <summary>Called with each request when a worker starts it, or null.</summary>
    public Action<TRequest>? OnStarted { get; init; }

    /// <summary>The backlog that the last request met, or null if it started immediately.</summary>
    public QueueBacklog? Backlog
    {
        get;
        private set => field = value is null || !plan.HasStorage ? value : WithStorageWait(value);
    }

    /// <summary>Connects the station to its replica, and registers its limits if the run measures resources.</summary>
    /// <param name="process">The process that owns the station.</param>
    /// <param name="shard">The shard's number.</param>
    /// <param name="replica">The replica whose requests the station serves.</param>
    public void Register(ProcessRef process, int shard, ProcessRef replica)
    {
        _process = process;
        _backlogs = new BacklogTracker(replica, plan.Capacity is null ? plan.Workers ?? 0 : 0);
        if (plan.HasStorage)
        {
            DatabaseStorage storage = DatabaseStorage.Of(replica);
            _startStorageJob = access => new StorageJob(
                storage.Run(replica, shard, access).GetEnumerator(),
                access.Waits,
                process
            );
        }

        void Add(string setting, int size, Func<double> busyNanoseconds) =>
            process.World.Resources?.Add(
                new Resource(setting, setting, () =>
                    new(busyNanoseconds(), _startedWork.Jobs + _queue.Count, _queue.Count)
                    {
                        Offered = _offeredCount,
                    }
                )
                {
                    Process = process,
                    Location = string.Create(
                        CultureInfo.InvariantCulture,
                        $"{process.Node.Name}, shard {shard}"
                    ),
                    Size = size,
                    OwningShard = shard,
                }
            );
        if (plan.Capacity is not null)
        {
            Add("capacity", 1, () => _pacedNanoseconds);
        }

        if (plan.Workers is { } workers)
        {
            Add("workers", workers, () => _startedWork.Nanoseconds);
        }
    }

    /// <summary>
    /// Enqueues a request. If the queue is full, returns the rejected request, which is this one or the
    /// oldest.
    /// </summary>
    public TRequest? Enqueue(in TRequest request)
    {
        _offeredCount++;
        TRequest? refused = null;
        int queued = _queue.Count;
        if (queued >= Math.Min(plan.Queue.Limit ?? int.MaxValue, CircumstanceLog.LongQueue))
        {
            CircumstanceLog.Record(_process, Circumstance.Overloaded);
        }

        if (_queue.Count >= (plan.Queue.Limit ?? int.MaxValue))
        {
            if (
                plan.Queue.WhenFull == FullQueueRule.Reject
                || (queued > 0 && IsAdmitted?.Invoke(_queue.Peek()) == true)
            )
            {
                Backlog = _backlogs?.OnArrival(queued, isServed: false);
                return request;
            }

            refused = _queue.Dequeue();
        }

        _queue.Enqueue(request);
        StartQueued();
        Backlog = _backlogs?.OnArrival(queued, isServed: _queue.Count == 0);
        return refused;
    }

    /// <summary>Enqueues work that another replica has already admitted, even if the queue is full.</summary>
    public void EnqueueAdmitted(in TRequest request)
    {
        _offeredCount++;
        _queue.Enqueue(request);
        StartQueued();
    }

    private ProcessTimer CreateWorkTimer()
    {
        ProcessTimer timer = null!;
        return timer = createTimer("work", () => End(timer));
    }

    private void End(ProcessTimer timer)
    {
        if (!_inService.TryGetValue(timer, out TRequest done))
        {
            return;
        }

        if (UsesCores && !_storageJobs.ContainsKey(timer))
        {
            _process.Node.EndWork(timer);
        }

        if (!plan.HasStorage || !AwaitsStorage(timer, done))
        {
            _inService.Remove(timer);
            _idleTimers.Push(timer);
            StartQueued();
            onDone(done);
        }
    }

    /// <summary>Starts the next storage wait of a request whose service time is over, if one is left.</summary>
    private bool AwaitsStorage(ProcessTimer timer, TRequest request)
    {
        if (_storageJobs.Remove(timer, out StorageJob? job))
        {
            _workersByStorageWait[job.Reason!]--;
        }

        job ??= accessOf(request) is { } access ? _startStorageJob!(access) : null;
        if (job?.Advance() is not { } wait)
        {
            return false;
        }

        _storageJobs.Add(timer, job);
        _workersByStorageWait[job.Reason!] = _workersByStorageWait.GetValueOrDefault(job.Reason!) + 1;
        _startedWork = _startedWork with { Nanoseconds = _startedWork.Nanoseconds + wait.Nanoseconds };
        timer.Set(wait);
        return true;
    }

    private QueueBacklog WithStorageWait(QueueBacklog backlog)
    {
        foreach ((string reason, int workers) in _workersByStorageWait)
        {
            if (2 * workers >= plan.Workers)
            {
                return backlog with
                {
                    Workers = plan.Workers.Value,
                    BlockingResource = reason,
                    BlockedWorkers = workers,
                };
            }
        }

        return backlog;
    }

    private void StartQueued()
    {
        while (_queue.Count > 0 && _inService.Count < (plan.Workers ?? int.MaxValue))
        {
            SimTime now = clock.Monotonic;
            if (plan.Capacity is { } capacity)
            {
                if (now < _nextStartAt)
                {
                    RateTimer.Set(_nextStartAt - now);
                    break;
                }

                SimDuration interval = capacity.Interval * _process.Node.Slowness;
                _nextStartAt = now + interval;
                _pacedNanoseconds += interval.Nanoseconds;
            }

            ProcessTimer timer = _idleTimers.TryPop(out ProcessTimer? idle) ? idle : CreateWorkTimer();
            TRequest started = _queue.Dequeue();
            _inService.Add(timer, started);
            OnStarted?.Invoke(started);
            var work = new SimDuration(plan.ServiceTime?.Draw(random) ?? 0) * _process.Node.Slowness;
            _startedWork = _startedWork.Plus(work);
            if (UsesCores)
            {
                _process.Node.BeginWork(timer, work);
            }
            else
            {
                timer.Set(work);
            }
        }

        gauge.Set(_queue.Count);
    }
}
