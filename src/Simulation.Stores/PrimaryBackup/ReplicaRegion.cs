using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The replicas in one region, and how far they are behind according to the primary's reports.</summary>
/// <param name="name">The region's name.</param>
/// <param name="servers">The indexes of the replicas that serve clients.</param>
/// <param name="voters">The indexes of the copies on shared storage, or of the servers if there are none.</param>
internal sealed class ReplicaRegion(string name, int[] servers, int[] voters)
{
    /// <summary>The most by which <see cref="LagAt"/> overestimates, which keeps a long backlog small.</summary>
    private static readonly SimDuration LagResolution = 20.Milliseconds;

    private readonly Queue<(long Position, SimTime CommittedAt)> _backlog = new();
    private SimTime? _behindSince;
    private SimTime _sampledAt;

    public string Name => name;

    public int[] Servers => servers;

    /// <summary>The replicas of which a majority must have a record before the region has it.</summary>
    public int[] Voters => voters;

    public int Majority => voters.Length / 2 + 1;

    /// <summary>The end of the log that the region has.</summary>
    public LogPosition Synced { get; private set; }

    /// <summary>Whether strong and bounded-staleness writes wait for it, so that it may serve such reads.</summary>
    public bool IsOnline { get; set; } = true;

    /// <summary>The end of the committed log when the region last came online.</summary>
    public LogPosition OnlineFrom { get; set; }

    /// <summary>Returns the age of the oldest committed record that the region lacks, at a true time.</summary>
    public SimDuration LagAt(SimTime now) => now - (_behindSince ?? now);

    /// <summary>Records that the primary has committed the records from a position on.</summary>
    public void OnCommitted(long position, SimTime now)
    {
        _behindSince ??= now;
        if (now - _sampledAt >= LagResolution)
        {
            _backlog.Enqueue((position, _sampledAt = now));
        }
    }

    public void OnSynced(LogPosition synced, LogPosition committed)
    {
        Synced = synced;
        while (_backlog.Count > 0 && _backlog.Peek().Position <= synced.End)
        {
            _behindSince = _backlog.Dequeue().CommittedAt;
        }

        if (synced.Covers(committed))
        {
            ClearBacklog();
        }
    }

    public void ClearBacklog()
    {
        _backlog.Clear();
        _behindSince = null;
    }
}
