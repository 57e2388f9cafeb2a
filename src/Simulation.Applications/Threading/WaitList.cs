using Simulation.Kernel.Time;

namespace Simulation.Applications.Threading;

/// <summary>The threads of a world that wait for an object, oldest first.</summary>
/// <remarks>This is a list because hashing an application's object would assign its identity hash code.</remarks>
internal sealed class WaitList
{
    private readonly List<Waiter> _waiters = [];

    /// <summary>The object on which all threads wait that need a wait handle.</summary>
    public static object AnyHandle { get; } = new();

    /// <summary>Blocks the current thread until it is woken through an object. Returns false on timeout.</summary>
    /// <param name="signal">The object, which is compared by reference.</param>
    /// <param name="deadline">The timeout on the process's monotonic clock, or null for none.</param>
    /// <param name="condition">Called by the waking thread. The thread keeps waiting if it returns false.</param>
    public bool Wait(object signal, SimTime? deadline, Func<bool>? condition = null)
    {
        var waiter = new Waiter(SimThread.Current, signal, condition);
        _waiters.Add(waiter);
        try
        {
            return waiter.Thread.Block(deadline);
        }
        finally
        {
            _waiters.RemoveAt(_waiters.LastIndexOf(waiter));
        }
    }

    public void WakeOne(object signal) => Wake(signal, count: 1);

    public void WakeAll(object signal) => Wake(signal, int.MaxValue);

    /// <summary>Returns the object that a thread is waiting for, or null if it is not in the list.</summary>
    public object? SignalOf(SimThread thread) => _waiters.Find(waiter => waiter.Thread == thread)?.Signal;

    private void Wake(object signal, int count)
    {
        for (int index = 0; index < _waiters.Count && count > 0; index++)
        {
            Waiter waiter = _waiters[index];
            if (
                ReferenceEquals(waiter.Signal, signal)
                && waiter.Thread is { IsWaiting: true, Process.HasEnded: false }
                && waiter.Condition?.Invoke() != false
            )
            {
                waiter.Thread.Wake();
                count--;
            }
        }
    }

    private sealed class Waiter(SimThread thread, object signal, Func<bool>? condition)
    {
        public SimThread Thread => thread;

        public object Signal => signal;

        public Func<bool>? Condition => condition;
    }
}
