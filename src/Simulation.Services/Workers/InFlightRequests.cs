using Simulation.Kernel.Metrics;
using Simulation.Services.Options;

namespace Simulation.Services.Workers;

/// <summary>The result of allocating memory for a request.</summary>
internal enum AllocationResult
{
    /// <summary>The request was accepted.</summary>
    Taken,

    /// <summary>The request was rejected for lack of memory.</summary>
    TurnedAway,

    /// <summary>The request exhausted the memory, so the replica crashes.</summary>
    Fatal,

    /// <summary>The request arrived while the replica was crashing.</summary>
    InVain,
}

/// <summary>Tracks a replica's in-flight requests and their memory use.</summary>
/// <param name="memory">The memory settings, or null for no limit.</param>
/// <param name="model">The loaded models, which also use memory, or null if they are not managed.</param>
/// <param name="metrics">The registry for the out-of-memory counter.</param>
/// <param name="name">The service's name.</param>
internal sealed class InFlightRequests(
    MemoryOptions? memory,
    ModelSlot? model,
    MetricRegistry metrics,
    string name
)
{
    private readonly CountSeries? _outOfMemoryCount = memory is null
        ? null
        : metrics.Counts(name, "out-of-memory");
    private long _leakedBytes;
    private bool _isDying;
    private Action? _onEmpty;

    /// <summary>The number of in-flight requests.</summary>
    public int Count { get; private set; }

    /// <summary>The number of requests that have asked for memory, including those that were then rejected.</summary>
    public long TotalCount { get; private set; }

    /// <summary>The memory in use, as far as the scenario describes it.</summary>
    public long UsedBytes =>
        (model?.Bytes ?? 0)
        + _leakedBytes
        + (memory is null ? 0 : memory.Base.Bytes + Count * memory.Request.Bytes);

    /// <summary>Whether the replica has run out of memory and is crashing.</summary>
    public bool IsDying => _isDying;

    /// <summary>Tries to allocate memory for one more request.</summary>
    public AllocationResult Allocate()
    {
        Count++;
        TotalCount++;
        if (memory?.Holds(Count, (model?.Bytes ?? 0) + _leakedBytes) != false)
        {
            _leakedBytes += memory?.Leak.Bytes ?? 0;
            return AllocationResult.Taken;
        }

        if (memory.WhenFull == WhenMemoryFull.Refuse)
        {
            Count--;
            _outOfMemoryCount!.Add();
            return AllocationResult.TurnedAway;
        }

        if (_isDying)
        {
            return AllocationResult.InVain;
        }

        _isDying = true;
        _outOfMemoryCount!.Add();
        return AllocationResult.Fatal;
    }

    /// <summary>Releases the memory of a completed or abandoned request.</summary>
    public void Release()
    {
        if (--Count == 0)
        {
            _onEmpty?.Invoke();
        }
    }

    /// <summary>Runs an action when no request is in flight, immediately if none is.</summary>
    public void WhenEmpty(Action onEmpty)
    {
        _onEmpty = onEmpty;
        if (Count == 0)
        {
            onEmpty();
        }
    }
}
