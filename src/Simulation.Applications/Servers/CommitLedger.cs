using Simulation.Applications.Sockets;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers;

/// <summary>A transaction or command that a primary has committed for an application.</summary>
/// <param name="writes">The number of writes that it counts as.</param>
/// <param name="time">The true simulated time.</param>
internal sealed class Commit(int writes, SimTime time)
{
    public int Writes => writes;

    /// <summary>The client and its statements, or null if they are not recorded.</summary>
    public SqlTransaction? Transaction { get; init; }

    /// <summary>The time of the commit, or of the later failover or restart that discarded it.</summary>
    public SimTime Time { get; set; } = time;

    /// <summary>The connection that carries the acknowledgement, and its end there. Null until it is sent.</summary>
    public (TcpStream Stream, long End)? Acknowledgement { get; set; }

    /// <summary>Whether the application has read the acknowledgement.</summary>
    public bool IsAcknowledged => Acknowledgement is var (stream, end) && stream.BytesReadByPeer >= end;
}

/// <summary>The log of one primary, including the commits that it inherited.</summary>
/// <param name="number">The term's number, which is higher for later terms.</param>
/// <param name="parent">The term whose log it continues, or null.</param>
/// <param name="start">The position in the parent's log at which it continues.</param>
internal sealed class Term(int number, Term? parent, long start)
{
    public int Number => number;

    /// <summary>The commits, each with its end in the log.</summary>
    public List<(long Position, Commit Commit)> Commits { get; } = [];

    /// <summary>Returns whether a log that ends at a position of a term is a prefix of this one.</summary>
    public bool Continues(Term other, long position) =>
        other == this || (other == parent && position <= start);
}

/// <summary>Records which acknowledged commits of a cluster survive its failovers and restarts.</summary>
internal sealed class CommitLedger
{
    private readonly List<Commit> _commits = [];
    private readonly Dictionary<string, Term> _termByHistory = new(StringComparer.Ordinal);
    private int _termCount = 1;

    /// <summary>The term of the cluster's primary.</summary>
    public Term Current { get; private set; } = new(0, null, 0);

    /// <summary>Why more commits may have been discarded than the ledger knows, or null.</summary>
    public string? IncompleteBecause { get; set; }

    /// <summary>Whether an application has read the acknowledgement of any commit.</summary>
    public bool HasAcknowledgedCommit => _commits.Exists(one => one.IsAcknowledged);

    public void Add(Term term, long position, Commit commit)
    {
        term.Commits.Add((position, commit));
        _commits.Add(commit);
    }

    /// <summary>Records a primary's own name for the history of its data.</summary>
    public void Name(Term term, string history) => _termByHistory[history] = term;

    /// <summary>Returns the term with a name, or null if no primary has reported it.</summary>
    public Term? Find(string history) => _termByHistory.GetValueOrDefault(history);

    /// <summary>Starts the term of a standby that has a log up to a position, or nothing if that is null.</summary>
    public Term Branch(Term? parent, long position)
    {
        var term = new Term(_termCount++, parent, position);
        term.Commits.AddRange(parent?.Commits.Where(one => one.Position <= position) ?? []);
        return term;
    }

    /// <summary>Starts the term of a restarted server, whose positions start again.</summary>
    /// <param name="kept">The term whose commits the server has kept, or null if it is empty.</param>
    /// <param name="isPrimary">Whether it is the cluster's primary. Otherwise the term does not rank higher.</param>
    public Term Restart(Term? kept, bool isPrimary)
    {
        var term = new Term(isPrimary ? _termCount++ : kept?.Number ?? -1, null, 0);
        term.Commits.AddRange(kept?.Commits.Select(one => (0L, one.Commit)) ?? []);
        return term;
    }

    /// <summary>Makes a term the current one, which discards the commits that it lacks.</summary>
    public void SwitchTo(Term term, SimTime now)
    {
        foreach (Commit discarded in CommitsOf(Current).Except(CommitsOf(term)))
        {
            discarded.Time = now;
        }

        Current = term;
    }

    /// <summary>Returns the acknowledged commits that the current term lacks.</summary>
    public IEnumerable<Commit> RolledBack() =>
        _commits.Except(CommitsOf(Current)).Where(one => one.IsAcknowledged);

    private static IEnumerable<Commit> CommitsOf(Term term) => term.Commits.Select(one => one.Commit);
}
