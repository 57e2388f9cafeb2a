using System.Globalization;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>A message between the replicas of a Raft group.</summary>
/// <param name="Term">The sender's term, or the proposed term in a pre-vote.</param>
internal closed record RaftMessage(long Term) : ISized
{
    /// <summary>The approximate size on the wire.</summary>
    public virtual long PayloadBytes => 0;

    /// <summary>A candidate's request for a vote or pre-vote.</summary>
    /// <param name="Term">The election's term.</param>
    /// <param name="Last">The position of the candidate's last log entry.</param>
    /// <param name="IsPreVote">Whether this is a pre-vote.</param>
    /// <param name="IsTransfer">
    /// Whether the leader ordered the election, so that voters ignore their recent contact with it.
    /// </param>
    public sealed record RequestVote(long Term, LogPosition Last, bool IsPreVote, bool IsTransfer)
        : RaftMessage(Term)
    {
        public override string ToString() =>
            $"{(IsPreVote ? "RequestPreVote" : "RequestVote")} term {Term} last {Last}"
            + (IsTransfer ? " transfer" : "");
    }

    /// <summary>The reply to a vote or pre-vote request.</summary>
    /// <param name="Term">The voter's term, or the proposed term in a granted pre-vote.</param>
    /// <param name="IsGranted">Whether the vote was granted.</param>
    /// <param name="IsPreVote">Whether it answers a pre-vote.</param>
    public sealed record RequestVoteReply(long Term, bool IsGranted, bool IsPreVote) : RaftMessage(Term)
    {
        public override string ToString() =>
            $"{(IsPreVote ? "PreVote" : "Vote")} term {Term} {(IsGranted ? "granted" : "denied")}";
    }

    /// <summary>Log entries from the leader, or a heartbeat if there are none.</summary>
    /// <param name="Term">The leader's term.</param>
    /// <param name="Previous">The position just before the entries.</param>
    /// <param name="Entries">The entries. Receivers share this memory and must not modify it.</param>
    /// <param name="Commit">The leader's commit index.</param>
    /// <param name="Round">The leader's confirmation round, which the reply echoes.</param>
    public sealed record AppendEntries(
        long Term,
        LogPosition Previous,
        ReadOnlyMemory<LogEntry> Entries,
        long Commit,
        long Round
    ) : RaftMessage(Term), ICarriesOperations
    {
        /// <summary>A time on the leader's clock at which nothing after the commit index was committed.</summary>
        public SimTime? SafeTime { get; init; }

        /// <summary>Whether reads wait for the round, so that the follower answers before its sync too.</summary>
        public bool IsUrgent { get; init; }

        /// <summary>The index of the last entry, or the previous index if there are no entries.</summary>
        public long LastIndex => Previous.Index + Entries.Length;

        public override long PayloadBytes
        {
            get
            {
                long size = 0;
                foreach (LogEntry entry in Entries.Span)
                {
                    size += entry.SizeBytes;
                }

                return size;
            }
        }

        public override string ToString() =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"AppendEntries term {Term} after {Previous} entries {Entries.Length} "
                    + $"commit {Commit} round {Round}"
            );

        void ICarriesOperations.Count(OperationCounter counter)
        {
            long index = Previous.Index;
            foreach (LogEntry entry in Entries.Span)
            {
                counter.AddRecord(entry.Term, ++index, entry.Command);
            }
        }
    }

    /// <summary>A follower's answer to <see cref="AppendEntries"/> or <see cref="InstallSnapshot"/>.</summary>
    /// <param name="Term">The follower's term.</param>
    /// <param name="Match">The last synced index that matches the leader's log, or 0 for a rejection.</param>
    /// <param name="Round">The round that it answers.</param>
    /// <param name="Conflict">The position of the mismatch, or null on success.</param>
    /// <param name="Incarnation">How many times the follower has been started.</param>
    public sealed record AppendEntriesReply(
        long Term,
        long Match,
        long Round,
        Conflict? Conflict,
        int Incarnation = 0
    ) : RaftMessage(Term)
    {
        public override string ToString() =>
            Conflict is { } at
                ? $"Rejected term {Term} round {Round} at {at.Rejected} conflict {at.First}"
                : $"Appended term {Term} match {Match} round {Round}";
    }

    /// <summary>The leader's snapshot, for a follower that needs entries the leader no longer has.</summary>
    /// <param name="Term">The leader's term.</param>
    /// <param name="Snapshot">The whole state; it travels as one message of its full size.</param>
    /// <param name="Round">Echoed as in <see cref="AppendEntries"/>.</param>
    public sealed record InstallSnapshot(long Term, RaftSnapshot Snapshot, long Round) : RaftMessage(Term)
    {
        public override long PayloadBytes => Snapshot.SizeBytes;

        public override string ToString() =>
            $"InstallSnapshot term {Term} last {Snapshot.Last} round {Round}";
    }

    /// <summary>Reports how far the leader has synced its own log, so that a follower can commit.</summary>
    public sealed record LeaderSynced(long Term, long Index) : RaftMessage(Term)
    {
        public override string ToString() => $"LeaderSynced term {Term} index {Index}";
    }

    /// <summary>Instructs an up-to-date follower to start an election immediately.</summary>
    /// <param name="Term">The leader's term.</param>
    /// <remarks>Source: Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 3.10.</remarks>
    public sealed record TimeoutNow(long Term) : RaftMessage(Term)
    {
        public override string ToString() => $"TimeoutNow term {Term}";
    }
}

/// <summary>The details of a rejected AppendEntries, which let the leader skip back a whole term at a time.</summary>
/// <param name="Rejected">The index before the entries that were rejected.</param>
/// <param name="First">
/// The first index of the follower's conflicting term. If its log is too short, the index after its last entry,
/// with term 0.
/// </param>
/// <remarks>Source: Ongaro and Ousterhout 2014, section 5.3, last paragraphs.</remarks>
internal sealed record Conflict(long Rejected, LogPosition First);
