using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Expires requests that share one timeout, using a single timer.</summary>
internal sealed class TimeoutQueue
{
    private readonly IProcessContext _context;
    private readonly SimDuration _timeout;
    private readonly Func<long, QuorumRequest?> _findRequest;
    private readonly Action<QuorumRequest> _onTimeout;
    private readonly Queue<(SimTime Due, long Id)> _queue = new();
    private readonly ProcessTimer _timer;

    /// <summary>Creates an empty queue.</summary>
    /// <param name="context">The process that owns the timer.</param>
    /// <param name="name">The timer's name.</param>
    /// <param name="find">Returns the request with an ID, or null if it has ended.</param>
    /// <param name="onTimeout">Called for each request that times out.</param>
    public TimeoutQueue(
        IProcessContext context,
        string name,
        SimDuration timeout,
        Func<long, QuorumRequest?> find,
        Action<QuorumRequest> onTimeout
    )
    {
        _context = context;
        _timeout = timeout;
        _findRequest = find;
        _onTimeout = onTimeout;
        _timer = context.CreateTimer(name, ExpireDue);
    }

    /// <summary>Starts the timeout of a request.</summary>
    public void Add(long id)
    {
        _queue.Enqueue((_context.Monotonic + _timeout, id));
        if (!_timer.IsSet)
        {
            _timer.Set(_timeout);
        }
    }

    private void ExpireDue()
    {
        while (_queue.TryPeek(out (SimTime Due, long Id) first))
        {
            QuorumRequest? open = _findRequest(first.Id);
            if (open is not null && first.Due > _context.Monotonic)
            {
                _timer.Set(first.Due - _context.Monotonic);
                return;
            }

            _queue.Dequeue();
            if (open is not null)
            {
                _onTimeout(open);
            }
        }
    }
}
