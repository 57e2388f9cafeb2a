using Simulation.Components;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Chain;

/// <summary>Forwards a replica's durable updates to its successor.</summary>
/// <param name="context">The replica.</param>
/// <param name="options">The chain options.</param>
/// <param name="replicas">All replicas in index order.</param>
/// <param name="membership">Identifies the successor.</param>
/// <param name="log">The updates to forward.</param>
internal sealed class SuccessorLink(
    IProcessContext context,
    ChainOptions options,
    IReadOnlyList<ProcessRef> replicas,
    ChainMembership membership,
    ChainLog log
)
{
    private const int BatchMax = 256;
    private const int StaleAcksMax = 8;

    private bool _isConnected;
    private long _sentSequence;
    private long _ackedSequence;
    private long _ackedAtLastTick;
    private int _staleAckCount;
    private int _stalledTicks;
    private int _stalledTicksMax;

    /// <summary>Marks the successor's position as unknown after a configuration change.</summary>
    public void Reset() => _isConnected = false;

    /// <summary>
    /// Requests the position of a new successor, or resends updates that were not acknowledged in time.
    /// </summary>
    public void ConnectOrResend()
    {
        if (membership.Successor is not { } successor)
        {
            return;
        }

        if (!_isConnected)
        {
            if (log.HasState)
            {
                context.Send(replicas[successor], new ChainMessage.Connect(membership.Chain.Epoch));
            }

            return;
        }

        if (context.IsCongested(replicas[successor]))
        {
            return;
        }

        bool isStalled = _ackedSequence < _sentSequence && _ackedSequence == _ackedAtLastTick;
        _stalledTicks = isStalled ? _stalledTicks + 1 : 0;
        if (_stalledTicks > _stalledTicksMax)
        {
            _stalledTicks = 0;
            _sentSequence = _ackedSequence;
            ForwardUpdates();
        }

        _ackedAtLastTick = _ackedSequence;
    }

    /// <summary>Handles the successor's position by sending it the missing updates or a snapshot.</summary>
    public void OnConnected(ChainMessage.Connected connected)
    {
        if (_isConnected || !log.HasState)
        {
            return;
        }

        ProcessRef successor = replicas[membership.Successor!.Value];
        _isConnected = true;
        _stalledTicks = 0;
        _stalledTicksMax = ResendTimeoutTicks(successor);
        if (connected.Last is { } last && log.DurableEntriesAfter(last, 0) is not null)
        {
            Invariant.That(last <= log.LastSequence);
            _sentSequence = last;
        }
        else
        {
            RaftSnapshot snapshot = log.TakeSnapshot();
            context.Send(
                successor,
                new ChainMessage.Install(membership.Chain.Epoch, snapshot, log.CommitUpperBound)
            );
            _sentSequence = snapshot.Last.Index;
        }

        _ackedSequence = _sentSequence;
        _ackedAtLastTick = _sentSequence;
        _staleAckCount = 0;
        ForwardUpdates();
    }

    /// <summary>
    /// Records the successor's durable position. Returns false if the link is not connected.
    /// </summary>
    public bool OnAcknowledged(long durable)
    {
        if (!_isConnected)
        {
            return false;
        }

        bool isBehind =
            durable < _ackedSequence && !context.IsCongested(replicas[membership.Successor!.Value]);
        _staleAckCount = isBehind ? _staleAckCount + 1 : 0;
        if (_staleAckCount > StaleAcksMax)
        {
            // The snapshot was lost.
            _isConnected = false;
            return false;
        }

        _ackedSequence = Math.Max(_ackedSequence, durable);
        return true;
    }

    /// <summary>Sends all durable updates that have not been sent yet.</summary>
    public void ForwardUpdates()
    {
        if (!_isConnected || membership.Successor is not { } successor)
        {
            return;
        }

        while (_sentSequence < log.DurableSequence)
        {
            ChainEntry[] entries = log.DurableEntriesAfter(_sentSequence, BatchMax)!;
            context.Send(replicas[successor], new ChainMessage.Forward(membership.Chain.Epoch, entries));
            _sentSequence += entries.Length;
        }
    }

    /// <summary>
    /// Returns the number of ticks to wait for an acknowledgement before resending. It covers the round-trip
    /// time, so that a distant successor is not sent duplicates.
    /// </summary>
    private int ResendTimeoutTicks(ProcessRef successor)
    {
        long tick = options.HeartbeatInterval.Nanoseconds;
        long roundTrip = 2 * context.World.Topology.TypicalLatency(context.Address, successor).Nanoseconds;
        return roundTrip < tick ? 0 : 2 + (int)(roundTrip / tick);
    }
}
