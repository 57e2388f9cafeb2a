using Simulation.Components;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Collects the status of a candidate's peers, and copies the log of one that is ahead.</summary>
/// <param name="self">The candidate.</param>
internal sealed class PeerSurvey(GroupMember self)
{
    private readonly SortedDictionary<int, ReplicaStatus> _statuses = [];

    /// <summary>How long a candidate waits for peers that may be down.</summary>
    public static SimDuration Window { get; } = 500.Milliseconds;

    /// <summary>The peers that have answered, in index order.</summary>
    public IEnumerable<ReplicaStatus> Statuses => _statuses.Values;

    /// <summary>Asks all other replicas for their status.</summary>
    /// <param name="fence">An epoch that they must enter first, or 0 for none.</param>
    public void Ask(long fence = 0)
    {
        foreach (ProcessRef peer in self.Group.Replicas.Where(peer => peer != self.Context.Address))
        {
            self.Context.Send(peer, new StatusRequest(fence));
        }
    }

    public void Record(ReplicaStatus status) => _statuses[status.Index] = status;

    public void Clear() => _statuses.Clear();

    /// <summary>Returns whether all peers have answered, except perhaps the one with a given index.</summary>
    public bool IsCompleteWithout(int absent) =>
        Enumerable
            .Range(0, self.Group.Replicas.Count)
            .All(index => index == self.Index || index == absent || _statuses.ContainsKey(index));

    /// <summary>
    /// Requests the most advanced log of some peers. Returns false if none is ahead of the candidate.
    /// </summary>
    public bool TryCatchUp(IEnumerable<ReplicaStatus> peers)
    {
        ReplicaJournal journal = self.Journal;
        ReplicaStatus? best = peers.Where(peer => !peer.IsPrimary).MaxBy(peer => peer.Position.Order);
        if (best is null || journal.Position.Covers(best.Position))
        {
            return false;
        }

        self.Context.Send(
            self.Group.Replicas[best.Index],
            new LogRequest(journal.History.ToArray(), journal.End, journal.SnapshotPosition)
        );
        return true;
    }
}

/// <summary>Asks a replica for its <see cref="ReplicaStatus"/>.</summary>
/// <param name="Fence">An epoch that it must enter first, so that it rejects earlier primaries, or 0.</param>
internal sealed record StatusRequest(long Fence) : IControlMessage;

/// <summary>A replica's state, as reported to a candidate.</summary>
/// <param name="Index">The replica's index.</param>
/// <param name="Epoch">Its highest known epoch.</param>
/// <param name="Position">The end of its log.</param>
/// <param name="Offset">The bytes logged up to there.</param>
/// <param name="Silence">The time since it last heard a primary, or since it started.</param>
/// <param name="IsPrimary">Whether it acts as the primary.</param>
/// <param name="IsCandidate">Whether it is trying to become the primary, and knows of no obstacle.</param>
internal sealed record ReplicaStatus(
    int Index,
    long Epoch,
    LogPosition Position,
    long Offset,
    SimDuration Silence,
    bool IsPrimary,
    bool IsCandidate
) : IControlMessage
{
    /// <summary>Whether it has followed a primary, or been one, since it started.</summary>
    internal bool HasHadPrimary { get; init; }

    /// <summary>The end of the part of its log that waits for no apply worker.</summary>
    internal LogPosition Executed { get; init; } = Position;
}

/// <summary>Asks a peer for the part of its log that the sender lacks.</summary>
/// <param name="History">The epoch starts of the sender's log.</param>
/// <param name="End">The end of the sender's log.</param>
/// <param name="Floor">The position below which the sender cannot truncate.</param>
internal sealed record LogRequest(EpochStart[] History, long End, long Floor);

/// <summary>The reply to a <see cref="LogRequest"/>. It is one message, so that no half of it is adopted.</summary>
/// <param name="Image">The snapshot that the records follow, or null if they follow the common prefix.</param>
/// <param name="After">The position of the first record.</param>
/// <param name="AfterEpoch">The epoch of the preceding record, or 0 if there is none.</param>
/// <param name="Records">The records up to the end of the sender's log.</param>
/// <param name="Position">That end.</param>
internal sealed record LogTail(
    StateSnapshot? Image,
    long After,
    long AfterEpoch,
    LogRecord[] Records,
    LogPosition Position
) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => (Image?.SizeBytes ?? 0) + Payload.Sum(Records, record => record.SizeBytes);
}
