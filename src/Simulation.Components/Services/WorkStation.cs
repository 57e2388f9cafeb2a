using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Services;

/// <summary>
/// A pool of workers with a FIFO queue.
/// Service takes longer on a slow node or when too many jobs share its cores.
/// </summary>
/// <typeparam name="TJob">The type of a job.</typeparam>
/// <param name="node">The node whose processor does the work.</param>
/// <param name="createTimer">Creates a timer of the owning process.</param>
/// <param name="options">The number of workers, the service time and the queue limit.</param>
/// <param name="random">The random stream for service times, which are drawn when service starts.</param>
/// <param name="onDone">Receives each finished job, and the timer that identifies its worker.</param>
/// <param name="meters">The metrics to record, or null for none.</param>
/// <param name="onBegun">Called when a job's service starts. May be null.</param>
internal sealed class WorkStation<TJob>(
    Node node,
    TimerFactory createTimer,
    StationOptions options,
    RandomStream random,
    Action<TJob, ProcessTimer> onDone,
    StationMeters? meters = null,
    Action<TJob>? onBegun = null
)
{
    private readonly Dictionary<ProcessTimer, Worker> _workersByTimer = [];
    private readonly Stack<Worker> _idleWorkers = new();
    private readonly Queue<Waiting> _queue = new();
    private SimDuration _releasedTime;
    private long _servedCount;
    private long _offeredCount;
    private WaitingProbes? _probes;

    /// <summary>The container that accounts for and limits the work, or null to use the node directly.</summary>
    internal ContainerCpu? Cpu { get; init; }

    /// <summary>Draws a job's service time in nanoseconds, or null to use that of the options.</summary>
    internal Func<TJob, long>? DrawServiceTime { get; init; }

    /// <summary>The number of queued jobs.</summary>
    public int QueuedCount => _queue.Count;

    /// <summary>The number of busy workers.</summary>
    public int BusyCount { get; private set; }

    /// <summary>The total time that workers have spent on finished jobs.</summary>
    public SimDuration Worked { get; private set; }

    /// <summary>The total time that workers have spent on jobs, including those still in service.</summary>
    public SimDuration BusyTime
    {
        get
        {
            if (BusyCount == 0)
            {
                return Worked;
            }

            SimDuration all = Worked;
            foreach (Worker worker in _workersByTimer.Values)
            {
                all += worker.IsWorking ? node.Clock.Monotonic - worker.BegunAt : SimDuration.Zero;
            }

            return all;
        }
    }

    /// <summary>The total time that workers have been in service or held, including the current jobs.</summary>
    internal SimDuration OccupiedTime
    {
        get
        {
            SimDuration all = _releasedTime;
            foreach (Worker worker in _workersByTimer.Values)
            {
                all += worker.IsOccupied ? node.Clock.Monotonic - worker.BegunAt : SimDuration.Zero;
            }

            return all;
        }
    }

    /// <summary>Returns the totals from which the pool's utilization is computed.</summary>
    internal ResourceReading Read() =>
        new(OccupiedTime.Nanoseconds, _servedCount + _queue.Count, _queue.Count)
        {
            BlockedNanoseconds = (OccupiedTime - BusyTime).Nanoseconds,
            Offered = _offeredCount,
        };

    /// <summary>Queues a probe while all workers are busy.</summary>
    internal void QueueProbe(Action onServed) => (_probes ??= new()).Add(node.Clock.Monotonic, onServed);

    /// <summary>Submits a job.</summary>
    /// <param name="hasShed">Whether a queued job was dropped to make space.</param>
    /// <param name="shed">The dropped job, which was the oldest in the queue.</param>
    /// <returns>False if the job was rejected because the queue is full.</returns>
    public bool TryEnter(TJob job, out bool hasShed, out TJob? shed)
    {
        _offeredCount++;
        hasShed = false;
        shed = default;
        var waiting = new Waiting(job, node.Clock.Monotonic);
        if (BusyCount < options.Workers)
        {
            meters?.Enter();
            Serve(waiting);
            return true;
        }

        if (options.Queue.Limit is { } limit && _queue.Count >= limit)
        {
            if (options.Queue.WhenFull == WhenFull.Reject || limit == 0)
            {
                meters?.TurnAway();
                return false;
            }

            hasShed = true;
            shed = _queue.Dequeue().Job;
            meters?.Queue.Add(-1);
            meters?.Shed();
        }

        meters?.Enter();
        _queue.Enqueue(waiting);
        meters?.Queue.Add(1);
        return true;
    }

    /// <summary>Submits a job to a pool that never sheds. Returns false if the queue is full.</summary>
    public bool TryEnter(TJob job)
    {
        bool isIn = TryEnter(job, out bool hasShed, out _);
        Invariant.That(!hasShed);
        return isIn;
    }

    /// <summary>Removes a cancelled job from the queue. Returns false if it is not queued.</summary>
    public bool Withdraw(TJob job)
    {
        bool isFound = false;
        for (int count = _queue.Count; count > 0; count--)
        {
            // Rotate the whole queue once, so that the other jobs keep their order.
            Waiting waiting = _queue.Dequeue();
            if (!isFound && EqualityComparer<TJob>.Default.Equals(waiting.Job, job))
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
            meters?.Queue.Add(-1);
            meters?.Withdraw();
        }

        return isFound;
    }

    private Worker CreateWorker()
    {
        Worker worker = null!;
        return worker = new(createTimer("service", () => Finish(worker)));
    }

    private void Finish(Worker worker)
    {
        if (Cpu is null)
        {
            node.EndWork(worker.Timer);
        }
        else
        {
            Cpu.End(worker.Timer);
        }

        TJob job = worker.Serving.Job;
        worker.IsWorking = false;
        Worked += node.Clock.Monotonic - worker.BegunAt;
        meters?.CpuWaits?.Record(node.Clock.Monotonic - worker.BegunAt - worker.UncontendedTime);
        if (!options.HoldsWorkers)
        {
            ReleaseWorker(worker);
        }

        onDone(job, worker.Timer);
    }

    /// <summary>Releases a held worker, identified by the timer that finished its job.</summary>
    public void Release(ProcessTimer timer) => ReleaseWorker(_workersByTimer[timer]);

    private void ReleaseWorker(Worker worker)
    {
        meters?.Leave(node.Clock.Monotonic - worker.Serving.Since);
        worker.Serving = default;
        worker.IsOccupied = false;
        _releasedTime += node.Clock.Monotonic - worker.BegunAt;
        BusyCount--;
        _idleWorkers.Push(worker);
        _probes?.OnWorkerFree(_queue.Count > 0 ? _queue.Peek().Since : null);
        if (_queue.TryDequeue(out Waiting next))
        {
            meters?.Queue.Add(-1);
            Serve(next);
        }
    }

    private void Serve(Waiting waiting)
    {
        if (!_idleWorkers.TryPop(out Worker? worker))
        {
            worker = CreateWorker();
            _workersByTimer.Add(worker.Timer, worker);
        }

        BusyCount++;
        _servedCount++;
        worker.Serving = waiting;
        meters?.Waits.Record(node.Clock.Monotonic - waiting.Since);
        onBegun?.Invoke(waiting.Job);
        worker.IsWorking = true;
        worker.IsOccupied = true;
        worker.BegunAt = node.Clock.Monotonic;
        long serviceTime = DrawServiceTime?.Invoke(waiting.Job) ?? options.ServiceTime.Draw(random);
        worker.UncontendedTime = new SimDuration(serviceTime) * node.Slowness;
        if (Cpu is not null)
        {
            Cpu.Begin(worker.Timer, worker.UncontendedTime);
        }
        else
        {
            node.BeginWork(worker.Timer, worker.UncontendedTime);
        }
    }

    private readonly record struct Waiting(TJob Job, SimTime Since);

    private sealed class Worker(ProcessTimer timer)
    {
        public ProcessTimer Timer => timer;

        public Waiting Serving { get; set; }

        /// <summary>Whether the worker is serving its job, as opposed to being held afterwards.</summary>
        public bool IsWorking { get; set; }

        /// <summary>Whether the worker is serving its job or being held.</summary>
        public bool IsOccupied { get; set; }

        public SimTime BegunAt { get; set; }

        /// <summary>The job's service time without CPU contention.</summary>
        public SimDuration UncontendedTime { get; set; }
    }
}
