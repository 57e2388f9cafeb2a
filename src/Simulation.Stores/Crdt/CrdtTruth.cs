using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Crdt;

/// <summary>
/// Reports one replica's visible state to the ground truth. A last-writer-wins register reports only the
/// winning write. Other types report every update in the state.
/// </summary>
internal sealed class CrdtTruth(CrdtType type, CrdtUpdateIndex updates, ShownWrites winners, Node node)
{
    /// <summary>The recorder of conflicts, or null for a type that merges all updates.</summary>
    private ConflictRecorder? Conflicts => type == CrdtType.LwwMap ? winners.Conflicts : null;

    /// <summary>Records the request behind the replica's next update, which changes one state into another.</summary>
    public void RecordUpdate(KvRequest request, long actor, Lattice before, Lattice after)
    {
        updates.RecordUpdate(request.Key, actor, request.Operation);
        Conflicts?.Receive(request, WinnerOf(before));
        Conflicts?.Resolve(WinnerOf(before), request.Operation, WinnerOf(after), isServing: true);
    }

    /// <summary>Records the merge of a peer's state.</summary>
    public void RecordJoin(Lattice? own, Lattice theirs, Lattice joined) =>
        Conflicts?.Resolve(WinnerOf(own), WinnerOf(theirs), WinnerOf(joined), isServing: false);

    /// <summary>Records that the replica acknowledges an update.</summary>
    public void Acknowledge(int operation) => Conflicts?.Acknowledge(operation);

    /// <summary>Reports the new state of a key.</summary>
    /// <param name="state">The new state.</param>
    /// <param name="isOwn">Whether the update originated at this replica.</param>
    public void ReportState(string key, Lattice state, bool isOwn)
    {
        if (type == CrdtType.LwwMap)
        {
            winners.Show(key, WinnerOf(state), isOwn);
        }
        else
        {
            updates.ReportState(node, key, state.Seen);
        }
    }

    /// <summary>Reports the state recovered from disk.</summary>
    public void OnStart(KeyStates states)
    {
        if (type == CrdtType.LwwMap)
        {
            winners.Replace(key => WinnerOf(states.Find(key)), states.All.Select(entry => entry.Key));
        }
        else
        {
            updates.Replace(node, key => states.Find(key)?.Seen ?? VectorClock.Empty);
        }
    }

    private static int WinnerOf(Lattice? state) =>
        (state as LwwRegister)?.Winner?.Operation ?? Applied.Nothing;
}
