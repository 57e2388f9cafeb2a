using Simulation.Components;
using Simulation.Kernel.Storage;
using Simulation.Stores.AntiEntropy;

namespace Simulation.Stores.Quorum;

/// <summary>A replica's Paxos state, which is synced together with its data.</summary>
/// <remarks>Source: Cassandra's PaxosState and its table system.paxos.</remarks>
internal sealed class PaxosAcceptor
{
    private readonly OrderedDictionary<string, PaxosState> _stateByKey = new(StringComparer.Ordinal);
    private readonly StateLog<PaxosState> _log;

    /// <summary>Opens or creates the file, and applies the commits whose data a crash has lost.</summary>
    public PaxosAcceptor(Disk disk, VersionStore store)
    {
        _log = new StateLog<PaxosState>(disk, "paxos", state => state.SizeBytes);
        foreach (PaxosState state in _log.ReadUndamaged())
        {
            _stateByKey[state.Key] = state;
        }

        foreach (PaxosState state in States)
        {
            store.Restore(state.Key, state.Committed.Version);
        }
    }

    public IEnumerable<PaxosState> States => _stateByKey.Values;

    public PaxosVote Prepare(PaxosPrepare prepare)
    {
        PaxosState state = StateOf(prepare.Key);
        bool isGranted = prepare.Ballot.IsAfter(state.Promised);
        if (isGranted)
        {
            Save(state with { Promised = prepare.Ballot });
        }

        return new PaxosVote(prepare.Id, isGranted, state, state.SizeBytes);
    }

    public PaxosVote Propose(PaxosPropose propose)
    {
        PaxosState state = StateOf(propose.Key);
        bool isGranted = !state.Promised.IsAfter(propose.Proposal.Ballot);
        if (isGranted)
        {
            state = state with { Promised = propose.Proposal.Ballot, Accepted = propose.Proposal };
            Save(state);
        }

        return new PaxosVote(propose.Id, isGranted, state, Payload.Mark);
    }

    /// <summary>Records a chosen proposal, whose version the caller has stored.</summary>
    public void Commit(string key, PaxosProposal chosen) =>
        Merge(new PaxosState(key, chosen.Ballot, PaxosProposal.None, chosen));

    /// <summary>Adopts the later ballots of another state, whose committed version the caller has stored.</summary>
    public void Merge(PaxosState other) => Save(StateOf(other.Key).Merge(other));

    public PaxosState? Find(string key) => _stateByKey.GetValueOrDefault(key);

    private PaxosState StateOf(string key) => Find(key) ?? PaxosState.Initial(key);

    private void Save(PaxosState state)
    {
        _stateByKey[state.Key] = state;
        _log.Append(state);
        _log.Compact(_stateByKey.Count, States);
    }
}
