using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Dependencies;

/// <summary>One replica's connections to one store. Requests wait for a connection in arrival order.</summary>
internal sealed class ConnectionPool
{
    /// <summary>The reason with which a request fails if it gets no connection.</summary>
    public const string Exhausted = "no connection was free in time";

    private readonly PoolOptions _options;
    private readonly ProcessRef _self;
    private readonly string _store;
    private readonly string _connectionsName;
    private readonly BacklogTracker _backlog;
    private readonly World _world;
    private readonly PoolMeters _meters;
    private readonly TimerPool<PoolWait> _timers;
    private readonly LinkedList<PoolWait> _waits = new();
    private int _inUseCount;
    private long _acquiredCount;
    private long _grantedCount;
    private double _busyNanoseconds;
    private SimTime _changedAt;
    private bool _isGranting;

    /// <summary>Creates the pool for one incarnation of a replica.</summary>
    /// <param name="replica">The replica's context.</param>
    /// <param name="name">The pool's key in <c>pools</c>.</param>
    /// <param name="store">The component that the connections lead to. It differs behind a key router.</param>
    /// <param name="options">The size and timeout.</param>
    /// <param name="components">The service's dependencies.</param>
    public ConnectionPool(
        ReplicaContext replica,
        string name,
        string store,
        PoolOptions options,
        IReadOnlyList<Component> components
    )
    {
        _options = options;
        _store = store;
        _world = replica.World;
        _meters = new PoolMeters(_world.Metrics, replica.ServiceName, store, replica.Self.Name);
        _timers = new TimerPool<PoolWait>(replica.Line, "pool", TimeOut);
        _backlog = new BacklogTracker(replica.Self, options.Size);
        _self = replica.Self;
        _connectionsName = $"connections to {store}";
        Open = new OpenCallCounts(components);
        _world.Resources?.Add(
            new Resource($"connection pool for {store}", $"pools.{name}.size", Read)
            {
                Process = replica.Self,
                Component = replica.ServiceName,
                Size = options.Size,
                DelaysWorkers = true,
            }
        );
    }

    /// <summary>Returns the reply to a request of a service that got no connection.</summary>
    public static KvReply RefusalOf(KvRequest request, string service) =>
        KvReply.Refused(request.Operation, Exhausted) with
        {
            FailedIn = service,
        };

    /// <summary>The calls in flight of the requests that have a connection, for reports.</summary>
    public OpenCallCounts Open { get; }

    /// <summary>Takes a connection, which the caller must release if it gets one.</summary>
    /// <param name="job">The request that waits, or null if no request can cancel the wait.</param>
    /// <param name="waits">Records the wait for reports.</param>
    /// <param name="onEnded">Called once, possibly before this method returns. True means success.</param>
    public PoolWait Acquire(Job? job, RequestWaits waits, Action<bool> onEnded)
    {
        var wait = new PoolWait(job, onEnded, _world.Loop.Now);
        _acquiredCount++;
        if (_inUseCount < _options.Size && _waits.Count == 0)
        {
            Grant(wait);
            return wait;
        }

        QueueBacklog backlog = _backlog.OnArrival(_waits.Count, isServed: false)!;
        wait.Record = waits.BeginQueue(
            _self,
            Open.WithBlocker(backlog with { WorkersName = _connectionsName, PooledStore = _store })
        );
        wait.Entry = _waits.AddLast(wait);
        wait.Timer = _timers.Start(wait, _options.Timeout);
        _meters.Waiting.Set(_waits.Count);
        return wait;
    }

    /// <summary>Takes a connection for an attempt of a Polly pipeline. The result is false if it gets none.</summary>
    public async Task<bool> Acquire(RequestWaits waits, CancellationToken token)
    {
        var result = new TaskCompletionSource<bool>();
        PoolWait wait = Acquire(job: null, waits, result.SetResult);
        using CancellationTokenRegistration registration = token.Register(() => Cancel(wait));
        return await result.Task.ConfigureAwait(false);
    }

    /// <summary>Uses an acquired connection for one attempt of a call. Returns the action that releases it.</summary>
    public Action UseFor(Call call)
    {
        Open.Begin(call);
        return () =>
        {
            Open.End(call);
            Release();
        };
    }

    /// <summary>Returns a connection, and passes it to the oldest waiting request.</summary>
    public void Release()
    {
        AddInUse(-1);
        if (_isGranting)
        {
            return;
        }

        // A request may release its connection at once, so a loop keeps the stack flat.
        _isGranting = true;
        while (_inUseCount < _options.Size && _waits.First?.Value is { } next)
        {
            _timers.Stop(next.Timer!);
            Dequeue(next);
            Grant(next);
        }

        _isGranting = false;
    }

    /// <summary>Ends a wait without a connection. Does nothing if it has already ended.</summary>
    public void Cancel(PoolWait wait)
    {
        if (wait.Entry is not null)
        {
            _timers.Stop(wait.Timer!);
            Dequeue(wait);
            wait.OnEnded(false);
        }
    }

    /// <summary>Ends all waits of an abandoned request.</summary>
    public void Cancel(Job job) => _waits.Where(wait => wait.Job == job).ToList().ForEach(Cancel);

    private void TimeOut(PoolWait wait)
    {
        Dequeue(wait);
        _meters.Timeouts.Add();
        wait.OnEnded(false);
    }

    private void Grant(PoolWait wait)
    {
        _grantedCount++;
        AddInUse(1);
        _meters.Waits.Record(_world.Loop.Now - wait.Since);
        wait.OnEnded(true);
    }

    private void Dequeue(PoolWait wait)
    {
        _waits.Remove(wait.Entry!);
        wait.Entry = null;
        wait.Record.End();
        _meters.Waiting.Set(_waits.Count);
    }

    private void AddInUse(int change)
    {
        _busyNanoseconds = Read().BusyNanoseconds;
        _changedAt = _world.Loop.Now;
        _inUseCount += change;
        _meters.InUse.Set(_inUseCount);
    }

    /// <summary>All of a connection's time is spent waiting for other components.</summary>
    private ResourceReading Read()
    {
        double busy = _busyNanoseconds + ((double)_inUseCount * (_world.Loop.Now - _changedAt).Nanoseconds);
        return new ResourceReading(busy, _acquiredCount, _waits.Count)
        {
            BlockedNanoseconds = busy,
            Started = _grantedCount,
        };
    }
}

/// <summary>A request's wait for a connection.</summary>
/// <param name="job">The request, or null if no request can cancel the wait.</param>
/// <param name="onEnded">Receives whether the request got a connection.</param>
/// <param name="since">The simulation time at which the wait began.</param>
internal sealed class PoolWait(Job? job, Action<bool> onEnded, SimTime since)
{
    public Job? Job => job;

    public Action<bool> OnEnded => onEnded;

    public SimTime Since => since;

    /// <summary>The position in the pool's queue, or null once the wait has ended.</summary>
    public LinkedListNode<PoolWait>? Entry { get; set; }

    public ProcessTimer? Timer { get; set; }

    /// <summary>The entry in the request's timeline.</summary>
    public OpenWait Record { get; set; }
}
