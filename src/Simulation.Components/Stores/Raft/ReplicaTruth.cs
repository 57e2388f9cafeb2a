using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.Raft;

/// <summary>
/// Reports a replica's visible values to the ground truth. It is not part of the simulated node, so it survives
/// crashes.
/// </summary>
internal sealed class ReplicaTruth(GroundTruth truth, World world, Node node, KeyOwnership? ownership = null)
{
    private KvStateMachine? _reportedState;
    private readonly List<ulong> _acceptedClientOps = [];
    private readonly List<ulong> _acceptedComponentOps = [];
    private long _lastPosition;

    /// <summary>
    /// Switches to another state machine, such as one restored from a snapshot, and reports the differences.
    /// </summary>
    public void SwitchTo(KvStateMachine state)
    {
        if (_reportedState is null)
        {
            ownership?.Subscribe(OnTransfer);
        }

        IReadOnlyList<Register> before = _reportedState?.Registers ?? [];
        _reportedState = state;
        OnReplaced(before, state);
    }

    /// <summary>Reports every key that differs between the old and the new state.</summary>
    public void OnReplaced(IReadOnlyList<Register> before, KvStateMachine state)
    {
        var shown = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (Register register in before)
        {
            shown.Add(register.Key, register.Write);
            if (state.LastWriteOf(register.Key) is not { } write)
            {
                Report(register.Key, Applied.Nothing, register.Write, isAcceptance: false);
            }
            else if (write != register.Write)
            {
                Report(register.Key, write, register.Write, isAcceptance: false);
            }
        }

        foreach (Register register in state.Registers)
        {
            if (!shown.ContainsKey(register.Key))
            {
                Report(register.Key, register.Write, Applied.Nothing, isAcceptance: false);
            }
        }
    }

    /// <summary>
    /// Reports a committed write. A replay after a crash does not count as accepting the write again, but a mesh's
    /// retry does.
    /// </summary>
    /// <param name="request">The write.</param>
    /// <param name="replaced">The write that it overwrote.</param>
    /// <param name="position">Its position in the log, to separate a repeat from a replay; 0 if unknown.</param>
    public void OnApplied(KvRequest request, int replaced, long position = 0)
    {
        bool isAcceptance =
            IsFirstTime(request.MeshRetryId == 0 ? request.Operation : request.MeshRetryId)
            || position > _lastPosition;
        _lastPosition = Math.Max(_lastPosition, position);
        Report(request.Key, request.Operation, replaced, isAcceptance);
    }

    /// <summary>Reports a write that another group has accepted.</summary>
    public void OnReplicated(in Register register, int replaced) =>
        Report(register.Key, register.Write, replaced, isAcceptance: false);

    /// <summary>Reports the rows that a move has replaced, given their earlier state.</summary>
    public void OnMoved(IEnumerable<Register> before)
    {
        foreach (Register row in before)
        {
            int write = _reportedState!.LastWriteOf(row.Key) ?? Applied.Nothing;
            if (write != row.Write)
            {
                Report(row.Key, write, row.Write, isAcceptance: false);
            }
        }
    }

    private void OnTransfer(KeySelector keys, bool isGained)
    {
        foreach (
            Register row in _reportedState!.RowsOf(
                keys(_reportedState.Registers.Select(one => one.Key).Where(key => !Records.IsTerm(key)))
            )
        )
        {
            (int write, int replaced) = isGained
                ? (row.Write, Applied.Nothing)
                : (Applied.Nothing, row.Write);
            truth.Apply(world.Loop.Now, node.Index, row.Key, write, replaced, isAcceptance: false);
        }
    }

    /// <summary>
    /// Marks an operation as applied and returns whether it was new. Bitsets suffice because ids are dense,
    /// counting up for clients and down for components.
    /// </summary>
    private bool IsFirstTime(int operation)
    {
        List<ulong> accepted = operation < 0 ? _acceptedComponentOps : _acceptedClientOps;
        int number = operation < 0 ? ~operation : operation;
        int word = number / 64;
        while (accepted.Count <= word)
        {
            accepted.Add(0);
        }

        ulong bit = 1UL << (number % 64);
        bool isFirst = (accepted[word] & bit) == 0;
        accepted[word] |= bit;
        return isFirst;
    }

    /// <summary>Reports a change, except for index keys, which no client writes.</summary>
    private void Report(string key, int write, int replaced, bool isAcceptance)
    {
        if (!Records.IsTerm(key) && ownership?.Owns(key) != false)
        {
            truth.Apply(world.Loop.Now, node.Index, key, write, replaced, isAcceptance);
        }
    }
}
