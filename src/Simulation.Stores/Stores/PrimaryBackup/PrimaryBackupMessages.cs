using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.PrimaryBackup;

/// <summary>One entry of the replicated log; without a function it only marks the begin of an
/// epoch.</summary>
/// <param name="Epoch">The epoch of the primary that made it.</param>
/// <param name="Origin">The place of that primary among the replicas.</param>
/// <param name="Request">The write or cas; null for the mark.</param>
internal sealed record LogRecord(long Epoch, int Origin, KvRequest? Request)
{
    /// <summary>What it takes of a message and of a disk, in bytes.</summary>
    public long SizeBytes => Payload.Mark + (Request?.PayloadBytes ?? 0);
}

/// <summary>From the primary: records that follow a position, or none as a heartbeat.</summary>
/// <param name="Epoch">The primary's epoch.</param>
/// <param name="After">How many records come before these.</param>
/// <param name="AfterEpoch">The epoch of the record before these; 0 when there is none.</param>
/// <param name="Records">The records.</param>
/// <param name="Committed">How many records are committed.</param>
/// <param name="SentAt">The primary's clock, returned with the answer.</param>
internal sealed record Ship(
    long Epoch,
    long After,
    long AfterEpoch,
    LogRecord[] Records,
    long Committed,
    SimTime SentAt
) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Records, record => record.SizeBytes);
}

/// <summary>From a backup: it has everything up to a position on its disk.</summary>
internal sealed record Shipped(long Epoch, long End, SimTime SentAt);

/// <summary>From the primary to a witness: it lives, and these have all that is committed.</summary>
/// <param name="Epoch">The primary's epoch.</param>
/// <param name="Number">Counts the changes of the view in the epoch.</param>
/// <param name="Holders">The places of the replicas in view, the primary's first; empty where the primary does not yet
/// know.</param>
/// <param name="SentAt">The primary's clock, returned with the answer.</param>
internal sealed record Vouch(long Epoch, long Number, IReadOnlyList<int> Holders, SimTime SentAt);

/// <summary>From a witness: it has a view on its disk, and elects nobody outside of it.</summary>
internal sealed record Vouched(long Epoch, long Number, SimTime SentAt);

/// <summary>From a backup: its log does not continue what was shipped.</summary>
/// <param name="Epoch">The backup's epoch; when it is the higher one, the sender is no primary any
/// more.</param>
/// <param name="History">Where the epochs of its log begin.</param>
/// <param name="End">Where its log ends.</param>
/// <param name="Floor">The position below which it cannot go back.</param>
/// <param name="SentAt">When the primary shipped, by its clock.</param>
internal sealed record Diverged(long Epoch, EpochStart[] History, long End, long Floor, SimTime SentAt)
    : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Mark * History.Length;
}

/// <summary>From the primary to a backup that shipping cannot help: everything.</summary>
internal sealed record CopyAll(long Epoch, StateImage Image, SimTime SentAt) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Image.SizeBytes;
}

/// <summary>From a backup that stands for election, or on trial asks whether it would win.</summary>
/// <param name="Epoch">The epoch stood for.</param>
/// <param name="Candidate">The candidate's place among the replicas.</param>
/// <param name="LastEpoch">The epoch of its last record.</param>
/// <param name="End">Where its log ends.</param>
/// <param name="IsTrial">Whether it only asks whether it would win.</param>
/// <param name="IsPlanned">Whether the primary itself wants to be replaced by it.</param>
internal sealed record Canvass(
    long Epoch,
    int Candidate,
    long LastEpoch,
    long End,
    bool IsTrial,
    bool IsPlanned = false
);

/// <summary>From the primary to a backup that has all its records: stand for election at once.</summary>
/// <param name="Epoch">The primary's epoch.</param>
internal sealed record HandOver(long Epoch);

/// <summary>The answer to a <see cref="Canvass"/>.</summary>
/// <param name="Epoch">The epoch stood for.</param>
/// <param name="VoterEpoch">The voter's own epoch.</param>
/// <param name="Voter">The voter's place among the replicas.</param>
/// <param name="IsGranted">Whether the vote is given.</param>
/// <param name="IsTrial">Whether it was a trial.</param>
internal sealed record Ballot(long Epoch, long VoterEpoch, int Voter, bool IsGranted, bool IsTrial)
{
    /// <summary>Whether the voter's log is empty, as after a wipe, so that it may have forgotten writes.</summary>
    internal bool IsEmpty { get; init; }
}

/// <summary>The state of a replica up to a position.</summary>
internal sealed record StateImage(
    long Position,
    EpochStart[] History,
    RegisterEntry[] Registers,
    SessionEntry[] Sessions
)
{
    /// <summary>What it takes of a message, in bytes.</summary>
    public long SizeBytes =>
        (Payload.Mark * (History.Length + Sessions.Length))
        + Payload.Sum(Registers, register => Payload.Mark + Payload.Of(register.Key, register.Value));

    public static StateImage Empty { get; } = new(0, [], [], []);
}

/// <summary>A key's value and the operation that wrote it.</summary>
internal readonly record struct RegisterEntry(string Key, Value Value, int Operation);

/// <summary>The last operation that was applied for a client, and how it ended.</summary>
internal readonly record struct SessionEntry(int Client, long Sequence, bool IsDone);
