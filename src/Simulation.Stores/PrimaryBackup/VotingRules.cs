namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// A replica's durable election state, which is its highest known epoch and its vote in that epoch.
/// </summary>
/// <param name="Epoch">The epoch, starting at 1. The first replica leads epoch 1 without an election.</param>
/// <param name="VotedFor">The index of the candidate voted for, or -1.</param>
internal sealed record Vote(long Epoch, int VotedFor);

/// <summary>The rules for granting votes and winning an election.</summary>
/// <remarks>
/// A candidate needs a majority, and no replica votes for a log that is behind its own, so a record on a
/// majority of disks is never lost. Source: Oki and Liskov, "Viewstamped Replication", PODC 1988, section 4.
/// The log comparison and pre-vote are from Ongaro and Ousterhout, "In Search of an Understandable Consensus
/// Algorithm", 2014, section 5.4.1, and Ongaro's thesis, section 9.6.
/// </remarks>
internal static class VotingRules
{
    /// <summary>Returns whether a replica grants a vote or pre-vote.</summary>
    /// <param name="request">The candidate's request.</param>
    /// <param name="own">The voter's epoch and vote.</param>
    /// <param name="ownLastEpoch">The epoch of the voter's last record.</param>
    /// <param name="ownEnd">The end of the voter's log.</param>
    /// <param name="hasPrimary">Whether the voter is the primary or has had a recent heartbeat.</param>
    public static bool ShouldGrantVote(
        VoteRequest request,
        Vote own,
        long ownLastEpoch,
        long ownEnd,
        bool hasPrimary
    )
    {
        bool isUpToDate =
            request.LastEpoch != ownLastEpoch ? request.LastEpoch > ownLastEpoch : request.End >= ownEnd;
        bool canVote =
            request.Epoch > own.Epoch
            || (request.Epoch == own.Epoch && (own.VotedFor == -1 || own.VotedFor == request.Candidate));
        return !hasPrimary && isUpToDate && canVote;
    }

    public static bool IsMajority(int votes, int replicas) => votes > replicas / 2;
}
