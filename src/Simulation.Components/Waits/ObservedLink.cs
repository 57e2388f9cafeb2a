using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Waits;

/// <summary>The recent state of all connections from an application to another process.</summary>
internal sealed class ObservedLink(ProcessRef caller, ProcessRef target)
{
    private const int WaitsMax = 64;

    private readonly Queue<(SimTime Start, SimTime End)> _waits = new();
    private int _waitingCount;
    private SimTime _waitingSince;

    public ProcessRef Caller => caller;

    public ProcessRef Target => target;

    /// <summary>The last time at which the caller connected or sent data.</summary>
    public SimTime UsedAt { get; set; }

    /// <summary>The last time at which the caller received data.</summary>
    public SimTime AnsweredAt { get; private set; }

    /// <summary>The last period from the loss of a connection to the next received data, or null.</summary>
    public (SimTime Start, SimTime End)? Interruption { get; private set; }

    /// <summary>The time at which a connection of that interruption had last worked.</summary>
    public SimTime WorkedAt { get; private set; }

    /// <summary>The number of times that the caller sent or received data, by second of the run.</summary>
    public Dictionary<int, int> Transfers { get; } = [];

    public SimTime Now => caller.World.Loop.Now;

    /// <summary>Returns for how much of an interval at least one connection awaited a reply.</summary>
    public SimDuration WaitIn(SimTime from, SimTime to)
    {
        SimDuration total = SimDuration.Zero;
        foreach (
            (SimTime start, SimTime end) in _waitingCount > 0 ? _waits.Append((_waitingSince, Now)) : _waits
        )
        {
            if (start < to && end > from)
            {
                total += (end < to ? end : to) - (start > from ? start : from);
            }
        }

        return total;
    }

    public void CountTransfer() =>
        Transfers[(int)Now.TotalSeconds] = Transfers.GetValueOrDefault((int)Now.TotalSeconds) + 1;

    public void BeginWait() => _waitingSince = _waitingCount++ == 0 ? Now : _waitingSince;

    public void EndWait()
    {
        if (--_waitingCount > 0)
        {
            return;
        }

        _waits.Enqueue((_waitingSince, Now));
        if (_waits.Count > WaitsMax)
        {
            _waits.Dequeue();
        }
    }

    public void OnAnswered()
    {
        AnsweredAt = Now;
        if (Interruption is var (start, end) && end == SimTime.MaxValue)
        {
            Interruption = (start, Now);
        }
    }

    public void OnLost(SimTime workedAt)
    {
        if (Interruption?.End != SimTime.MaxValue)
        {
            (Interruption, WorkedAt) = ((Now, SimTime.MaxValue), workedAt);
        }
    }
}
