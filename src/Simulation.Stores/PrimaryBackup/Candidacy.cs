namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// An attempt to become primary. It starts with a pre-vote, so that a replica that cannot win does not
/// disrupt the group.
/// </summary>
/// <param name="epoch">The proposed epoch.</param>
/// <param name="replicas">The number of voters.</param>
/// <param name="self">The candidate's index.</param>
/// <param name="origin">Why the replica is a candidate.</param>
/// <param name="claim">The candidate's claim as the former primary, or null if it was not the
/// primary.</param>
internal sealed class Candidacy(
    long epoch,
    int replicas,
    int self,
    TermOrigin origin,
    ResumeRequest? claim = null
)
{
    private readonly SortedSet<int> _votes = [self];
    private readonly SortedSet<int> _answered = [self];
    private readonly SortedSet<int> _votersWithEmptyLog = [];

    public long Epoch => epoch;

    public TermOrigin Origin => origin;

    /// <summary>Whether the primary requested this handover.</summary>
    public bool IsPlanned => origin is TermOrigin.Handover or TermOrigin.FailBack;

    public ResumeRequest? ResumeRequest => claim;

    public bool IsPreVote { get; private set; } = true;

    public bool IsWon => VotingRules.IsMajority(_votes.Count, replicas);

    /// <summary>Whether a majority has answered, with or without a vote.</summary>
    public bool HasReachedMajority => VotingRules.IsMajority(_answered.Count, replicas);

    /// <summary>Whether a witness that is in no later epoch has refused its vote.</summary>
    public bool IsRefusedByWitness { get; private set; }

    /// <summary>Counts a granted vote for the current round and ignores any other.</summary>
    public void RecordVote(VoteReply ballot, bool isWitness)
    {
        _answered.Add(ballot.Voter);
        IsRefusedByWitness |= isWitness && !ballot.IsGranted && ballot.VoterEpoch < epoch;
        if (ballot.IsGranted && ballot.Epoch == epoch && ballot.IsPreVote == IsPreVote)
        {
            _votes.Add(ballot.Voter);
            if (ballot.IsEmpty)
            {
                _votersWithEmptyLog.Add(ballot.Voter);
            }
        }
    }

    public bool HasVoteOf(int member) => _votes.Contains(member);

    /// <summary>Returns whether a member that granted its vote has an empty log.</summary>
    public bool HasEmptyLog(int member) => _votersWithEmptyLog.Contains(member);

    /// <summary>Ends a successful pre-vote and starts the real vote.</summary>
    public void StartRealVote()
    {
        IsPreVote = false;
        _votes.Clear();
        _votersWithEmptyLog.Clear();
        _votes.Add(self);
    }
}
