using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>
/// The TCP connections over which one process calls others. It starts with one connection per host and grows when
/// requests overlap. A request holds its connection until the reply arrives, so an unanswered request loses it.
/// </summary>
internal sealed class ConnectionPool
{
    private readonly Dictionary<ProcessRef, int> _idleCountByTarget = [];
    private (object? Request, SimTime EndsAt) _dial;

    /// <summary>Returns whether two processes share a pooled connection, which repairs losses.</summary>
    public static bool Joins(ProcessRef one, ProcessRef other) =>
        one.CurrentProcess?.Connections?._idleCountByTarget.ContainsKey(other) == true
        || other.CurrentProcess?.Connections?._idleCountByTarget.ContainsKey(one) == true;

    /// <summary>Takes a connection for a request that is about to be sent, or dials a new one.</summary>
    /// <param name="target">The called process.</param>
    /// <param name="request">The request.</param>
    /// <param name="endsAt">When the caller stops waiting, which ends a dial.</param>
    public void Take(ProcessRef target, object request, SimTime endsAt)
    {
        ref int idle = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _idleCountByTarget,
            target,
            out bool isKnown
        );
        _dial = isKnown && idle == 0 ? (request, endsAt) : default;
        idle = Math.Max(0, idle - 1);
    }

    /// <summary>Returns a connection to the pool if a message comes from a called process.</summary>
    public void Return(ProcessRef source)
    {
        ref int idle = ref CollectionsMarshal.GetValueRefOrNullRef(_idleCountByTarget, source);
        if (!Unsafe.IsNullRef(ref idle))
        {
            idle++;
        }
    }

    /// <summary>Returns when the dial for a request ends, or null if it uses an established connection.</summary>
    public SimTime? DialEndOf(object request) =>
        ReferenceEquals(request, _dial.Request) ? _dial.EndsAt : null;
}
