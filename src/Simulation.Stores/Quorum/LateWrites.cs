using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Holds some of a replica's writes for a <see cref="ReplayDelay"/>, each by itself.</summary>
/// <remarks>A held write is not acknowledged either, so overlapping quorums keep their guarantee.</remarks>
internal sealed class LateWrites
{
    private readonly IProcessContext _context;
    private readonly ReplayDelay _delay;
    private readonly Action<int, Put> _apply;
    private readonly ProcessTimer _timer;
    private readonly PriorityQueue<(int Coordinator, Put Put), (SimTime Due, long Number)> _held = new();
    private long _heldCount;

    /// <summary>Starts with no held write.</summary>
    /// <param name="apply">Applies a write, given the index of its coordinator.</param>
    public LateWrites(IProcessContext context, Action<int, Put> apply)
    {
        (_context, _apply) = (context, apply);
        _delay = new ReplayDelay(context.Address);
        _timer = context.CreateTimer("replay", ApplyFirst);
    }

    private SimTime Now => _context.World.Loop.Now;

    /// <inheritdoc cref="ReplayDelay.OnRead"/>
    public void OnRead() => _delay.OnRead();

    /// <summary>Draws whether a write is late, and holds it if so.</summary>
    public bool TryHold(int coordinator, Put put)
    {
        if (_delay.Draw() is not { } delay)
        {
            return false;
        }

        _held.Enqueue((coordinator, put), (Now + delay, _heldCount++));
        SetTimer();
        return true;
    }

    private void ApplyFirst()
    {
        (int coordinator, Put put) = _held.Dequeue();
        SetTimer();
        _apply(coordinator, put);
    }

    private void SetTimer()
    {
        if (_held.TryPeek(out _, out (SimTime Due, long Number) first))
        {
            _timer.Set(first.Due > Now ? first.Due - Now : SimDuration.Zero);
        }
    }
}
