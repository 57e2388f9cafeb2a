using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Derived;

/// <summary>The reads that wait for a projection to reach a position.</summary>
/// <param name="callContext">Sends the projection's replies.</param>
internal sealed class ProgressWaiters(CallContext callContext)
{
    private readonly List<(ProcessRef Reader, ProgressRequest Request)> _waiters = [];
    private long _minAwaitedPosition = long.MaxValue;

    public void Add(ProcessRef reader, ProgressRequest request)
    {
        _waiters.Add((reader, request));
        _minAwaitedPosition = Math.Min(_minAwaitedPosition, request.Position);
    }

    /// <summary>
    /// Replies, in arrival order, to the readers that wait for a change before <paramref name="position"/>.
    /// </summary>
    public void NotifyUpTo(long position)
    {
        if (position <= _minAwaitedPosition)
        {
            return;
        }

        int kept = 0;
        _minAwaitedPosition = long.MaxValue;
        for (int index = 0; index < _waiters.Count; index++)
        {
            (ProcessRef reader, ProgressRequest request) = _waiters[index];
            if (request.Position < position)
            {
                callContext.Send(reader, new Progressed(request.Operation, position));
            }
            else
            {
                _waiters[kept++] = (reader, request);
                _minAwaitedPosition = Math.Min(_minAwaitedPosition, request.Position);
            }
        }

        _waiters.RemoveRange(kept, _waiters.Count - kept);
    }
}
