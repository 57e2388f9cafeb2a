using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Storage;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>The coordinator's on-disk log of commit decisions.</summary>
/// <remarks>
/// Invariants:
/// <list type="bullet">
/// <item>Only commits are logged. A transaction that is neither logged nor open is aborted (presumed abort).</item>
/// <item>No shard or client learns of a commit record before it is synced.</item>
/// <item>An end record follows its commit record only after every prepared shard has acknowledged the decision. It is
/// not synced, because losing it only repeats the decision.</item>
/// </list>
/// </remarks>
internal sealed class DecisionJournal(Disk disk)
{
    private readonly DiskLog<LoggedDecision> _log = disk.OpenLog<LoggedDecision>(
        "decisions",
        isMirrored: true
    );

    /// <summary>Returns the commits that some shards have not acknowledged, in log order.</summary>
    public IReadOnlyList<LoggedDecision> FindUnfinished()
    {
        var ended = new HashSet<TransactionId>();
        for (long position = _log.First; position < _log.End; position++)
        {
            if (_log[position].IsEnd)
            {
                ended.Add(_log[position].Id);
            }
        }

        List<LoggedDecision> unfinished = [];
        for (long position = _log.First; position < _log.End; position++)
        {
            LoggedDecision logged = _log[position];
            if (!logged.IsEnd && !ended.Contains(logged.Id))
            {
                unfinished.Add(logged);
            }
        }

        return unfinished;
    }

    /// <summary>Logs a commit decision and returns the ticket of the disk sync.</summary>
    public long LogCommit(Session session)
    {
        _log.Append(LoggedDecision.Of(session));
        return disk.Sync();
    }

    /// <summary>Logs that all shards have acknowledged a commit.</summary>
    public void LogEnd(TransactionId id) => _log.Append(LoggedDecision.EndOf(id));

    /// <summary>Returns a transaction's commit record, or null if there is none.</summary>
    public LoggedDecision? Find(TransactionId id)
    {
        for (long position = _log.End - 1; position >= _log.First; position--)
        {
            if (_log[position] is { IsEnd: false } logged && logged.Id == id)
            {
                return logged;
            }
        }

        return null;
    }
}

/// <summary>A record in the coordinator's decision log.</summary>
/// <param name="IsEnd">Whether this is an end record, which marks that all shards have acknowledged.</param>
/// <param name="Client">The client id.</param>
/// <param name="Stamp">The commit timestamp.</param>
/// <param name="Home">The shard that stores the results.</param>
/// <param name="Shards">The prepared shards.</param>
/// <param name="Results">The results of the steps.</param>
internal sealed record LoggedDecision(
    TransactionId Id,
    bool IsEnd,
    int Client,
    long Stamp,
    int Home,
    IReadOnlyList<int> Shards,
    IReadOnlyList<Value> Results
)
{
    public static LoggedDecision Of(Session session) =>
        new(
            session.Id,
            false,
            session.Client,
            session.Timestamp,
            session.HomeShard,
            [.. session.Participants.Where(part => part.Timestamp is not null).Select(part => part.Shard)],
            [.. session.Results]
        );

    public static LoggedDecision EndOf(TransactionId id) => new(id, true, 0, 0, 0, [], []);

    /// <summary>Reconstructs the transaction's state at the time of the decision.</summary>
    public Session ToSession()
    {
        var session = new Session(new TransactionStart(Id, 0, 0, false), Client)
        {
            HomeShard = Home,
            Timestamp = Stamp,
        };
        session.Results.AddRange(Results);
        foreach (int shard in Shards)
        {
            session.GetParticipant(shard).Timestamp = Stamp;
        }

        return session;
    }
}
