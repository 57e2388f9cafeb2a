using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.AntiEntropy;

/// <summary>
/// Base class for replicas that serve requests locally and broadcast each update immediately. To recover lost
/// messages, each replica periodically sends a state summary to one peer, in round-robin order. Updates from
/// peers are synced to disk in the background.
/// </summary>
/// <remarks>
/// Source: Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987, section 1.3.
/// </remarks>
internal abstract class AntiEntropyReplica(
    int index,
    IReadOnlyList<ProcessRef> peers,
    SimDuration antiEntropyInterval,
    SimDuration syncInterval
) : TableReplica
{
    private ProcessTimer _antiEntropyTimer = null!;
    private ProcessTimer _syncTimer = null!;
    private Counter _repairCounter = null!;
    private int _peerIndex;

    /// <summary>The zero-based index of this replica.</summary>
    protected int ReplicaIndex => index;

    /// <summary>All replicas, including this one, in index order.</summary>
    protected IReadOnlyList<ProcessRef> Peers => peers;

    /// <summary>Restores the state from disk.</summary>
    protected abstract void Recover();

    /// <summary>Handles a client's request, after its row access has been charged.</summary>
    protected abstract void Serve(ProcessRef client, KvRequest request);

    /// <summary>Handles a message from another replica.</summary>
    protected abstract void OnPeerMessage(ProcessRef source, object message);

    /// <summary>Returns a summary of the local state, which a peer uses to find differences.</summary>
    protected abstract object CreateSummary();

    /// <summary>Syncs the data that was not already synced with a client write.</summary>
    protected abstract void SyncInBackground();

    /// <inheritdoc/>
    protected sealed override void OnStart()
    {
        TakeRole("replica");
        _peerIndex = index;
        _repairCounter = World.Metrics.Counter("store.anti-entropy-repairs");
        Recover();
        _antiEntropyTimer = CreateTimer("anti-entropy", SendSummary);
        _syncTimer = CreateTimer("sync", OnSyncDue);
        _syncTimer.Set(syncInterval);
        if (peers.Count > 1)
        {
            // Stagger the timers so that the replicas do not all send at the same instant.
            _antiEntropyTimer.Set(antiEntropyInterval.Scale(index + 1, peers.Count));
        }
    }

    /// <inheritdoc/>
    protected sealed override void OnMessage(ProcessRef source, object message)
    {
        if (message is not KvRequest request)
        {
            OnPeerMessage(source, message);
        }
        else if (KeyRules.Generic.RefusalOf(request) is { } refusal)
        {
            Send(source, KvReply.Refused(request.Operation, refusal));
        }
        else if (Table is { } table)
        {
            table.Serve(source, request, Serve);
        }
        else
        {
            Serve(source, request);
        }
    }

    /// <summary>Returns whether a request is a compare-and-set that does not expect the stored value.</summary>
    protected bool IsMismatch(KvRequest request, Value stored) =>
        request.Function == KvFunction.Cas
        && !KvFunctions.Apply(stored, KeyRules.Generic.Stamp(request, Address, Now)).IsChange;

    private void OnSyncDue()
    {
        SyncInBackground();
        _syncTimer.Set(syncInterval);
    }

    private void SendSummary()
    {
        _peerIndex = (_peerIndex + 1) % peers.Count;
        _peerIndex = _peerIndex == index ? (_peerIndex + 1) % peers.Count : _peerIndex;
        Send(peers[_peerIndex], CreateSummary());
        _antiEntropyTimer.Set(antiEntropyInterval);
    }

    /// <summary>Sends a message to all other replicas.</summary>
    protected void SendToPeers(object message)
    {
        foreach (ProcessRef peer in peers)
        {
            if (!ReferenceEquals(peer, Address))
            {
                Send(peer, message);
            }
        }
    }

    /// <summary>Counts the entries that anti-entropy repaired and emits an event.</summary>
    protected void RecordRepair(string eventName, int count, string detail)
    {
        _repairCounter.Add(count);
        Announce(eventName, detail);
    }
}
