using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>A coordinator's transactions and their deadlines.</summary>
internal sealed class SessionTable
{
    private readonly IProcessContext _context;
    private readonly Action<Session> _onDeadline;
    private readonly ProcessTimer _timer;
    private readonly Dictionary<int, Session> _byClient = [];
    private readonly Dictionary<TransactionId, Session> _byId = [];

    /// <summary>Has an entry for each open transaction's deadline. Outdated entries are skipped.</summary>
    private readonly PriorityQueue<Session, SimTime> _deadlines = new();
    private readonly List<Session> _due = [];
    private long _addedCount;
    private SimTime _timerDueAt;

    /// <summary>Creates an empty table.</summary>
    /// <param name="context">The coordinator.</param>
    /// <param name="onDeadline">Called when a transaction's deadline passes.</param>
    public SessionTable(IProcessContext context, Action<Session> onDeadline)
    {
        _context = context;
        _onDeadline = onDeadline;
        _timer = context.CreateTimer("sessions", Expire);
    }

    /// <summary>A copy of the open transactions, oldest first.</summary>
    public IReadOnlyList<Session> OpenSessions => [.. _byId.Values.OrderBy(session => session.Number)];

    /// <summary>Describes the open transactions.</summary>
    public string Describe()
    {
        IEnumerable<string> open = OpenSessions.Select(session => $"{session.Id} {session.Phase}");
        return FormattableString.Invariant($"coordinating {OpenSessions.Count}: {string.Join(" ", open)}");
    }

    /// <summary>Returns a client's latest transaction, even if it has ended, or null for none.</summary>
    public Session? FindByClient(int client) => _byClient.GetValueOrDefault(client);

    /// <summary>Returns an open transaction, or null if there is none with this id.</summary>
    public Session? Find(TransactionId id) => _byId.GetValueOrDefault(id);

    /// <summary>
    /// Adds a transaction. A recovered transaction has no client and only needs to be finished.
    /// </summary>
    public void Add(Session session)
    {
        if (session.ReplyTo is not null)
        {
            _byClient[session.Client] = session;
        }

        _byId.Add(session.Id, session);
        session.Track(++_addedCount, _deadlines);
    }

    /// <summary>
    /// Moves a transaction to a new phase, with a deadline <paramref name="due"/> from now.
    /// </summary>
    public void EnterPhase(Session session, SessionPhase phase, SimDuration due)
    {
        session.Phase = phase;
        session.PhaseStartedAt = session.InProgressAt = _context.Monotonic;
        session.ResendCount = 0;
        session.Deadline = _context.Monotonic + due;
    }

    /// <summary>Ends a transaction. Its last reply stays available for client retries.</summary>
    public void Close(Session session, string? reason)
    {
        session.Phase = SessionPhase.Ended;
        session.AbortReasonText = reason;
        session.Deadline = SimTime.MaxValue;
        _byId.Remove(session.Id);
    }

    /// <summary>Records that a shard has lost a request, or that its reply was lost.</summary>
    public void OnLost(ProcessRef source, ProcessRef target, object message)
    {
        if (message is ShardReply reply)
        {
            Find(reply.Id)?.Find(reply.Shard)?.Copies.Remove(source);
        }
        else if (message is ShardRequest request && Find(request.Id) is { } session)
        {
            foreach (
                ParticipantState part in session.Participants.Where(part =>
                    ReferenceEquals(part.PendingRequest, request)
                )
            )
            {
                part.Copies.Remove(target);
            }
        }
    }

    /// <summary>Sets the timer to the earliest deadline. Must be called after every change.</summary>
    public void UpdateTimer()
    {
        SimTime due = NextDeadline();
        if (due == SimTime.MaxValue)
        {
            _timer.Cancel();
        }
        else if (due != _timerDueAt || !_timer.IsSet)
        {
            _timer.Set(due > _context.Monotonic ? due - _context.Monotonic : SimDuration.Zero);
        }

        _timerDueAt = due;
    }

    private void Expire()
    {
        SimTime now = _context.Monotonic;
        _due.Clear();
        while (NextDeadline() <= now)
        {
            _due.Add(_deadlines.Dequeue());
        }

        foreach (
            Session session in _due.Count == 1
                ? _due
                : [.. _due.Distinct().OrderBy(session => session.Number)]
        )
        {
            _onDeadline(session);
            if (session.Deadline <= now)
            {
                _deadlines.Enqueue(session, session.Deadline);
            }
        }

        UpdateTimer();
    }

    /// <summary>Removes outdated entries from the front, and returns the earliest deadline.</summary>
    private SimTime NextDeadline()
    {
        while (_deadlines.TryPeek(out Session? session, out SimTime deadline))
        {
            if (session.Deadline == deadline && ReferenceEquals(Find(session.Id), session))
            {
                return deadline;
            }

            _deadlines.Dequeue();
        }

        return SimTime.MaxValue;
    }
}
