using Simulation.Kernel.Networking;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// A former primary's request to resume in a new epoch with whatever data it kept. It succeeds unless another
/// primary has been elected.
/// </summary>
/// <param name="Epoch">The proposed epoch.</param>
/// <param name="Candidate">The former primary's index.</param>
/// <param name="LedEpoch">The epoch in which it was the primary.</param>
internal sealed record ResumeRequest(long Epoch, int Candidate, long LedEpoch) : IControlMessage
{
    /// <summary>Returns a replica's request to resume, or null if it was not the primary.</summary>
    /// <param name="index">The replica's index.</param>
    /// <param name="journal">The replica's log, whose last record identifies the last primary.</param>
    /// <param name="vote">The replica's latest epoch and vote.</param>
    public static ResumeRequest? Of(int index, ReplicaJournal journal, Vote vote)
    {
        bool hasLed = journal.End > journal.FirstPosition && journal[journal.End - 1].Origin == index;
        long ledEpoch = hasLed ? journal[journal.End - 1].Epoch : 0;
        return hasLed && (ledEpoch == vote.Epoch || vote.VotedFor == index)
            ? new ResumeRequest(vote.Epoch + 1, index, ledEpoch)
            : null;
    }

    /// <summary>
    /// Returns whether a voter agrees, which requires that it knows of no later epoch except those that this
    /// candidate proposed. The candidate's log is not compared, because backups adopt whatever the primary
    /// has.
    /// </summary>
    public bool IsGrantedBy(Vote own) =>
        Epoch >= own.Epoch && (own.Epoch <= LedEpoch || own.VotedFor == Candidate);
}
