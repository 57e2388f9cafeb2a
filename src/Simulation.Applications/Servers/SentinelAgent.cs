using Simulation.Applications.Servers.Native;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers;

/// <summary>Manages a Redis replica by the rules of <c>product: redis-sentinel</c>.</summary>
internal sealed class SentinelAgent(
    ServerComponent cluster,
    ServerReplica replica,
    ServerProcess process,
    RedisOptions options
) : ReplicaAgent(cluster, replica, process)
{
    /// <summary>The time that the Sentinels take to demote a replaced primary once they reach it.</summary>
    private static readonly SimDuration DemotedAfter = 10.Seconds;

    private SimDuration _disconnectedFor;
    private SimDuration _replacedFor;

    /// <summary>Whether the server has loaded data of which the ledger does not know the extent.</summary>
    private bool _hasUnknownData;

    /// <summary>
    /// Sentinel skips a replica that had been disconnected for more than ten times <c>down-after</c> when it found the
    /// primary down.
    /// </summary>
    /// <remarks>Source: <c>sentinelSelectSlave</c> in Redis.</remarks>
    protected override bool IsEligible =>
        !Replica.Role.IsPrimary && _disconnectedFor <= options.DownAfter * 10;

    protected override bool IsPrimaryGone => HasMajority(FindsPrimaryDown);

    protected override (SimDuration Min, SimDuration Max) DecisionTime =>
        (200.Milliseconds, 1_200.Milliseconds);

    /// <summary>A new replica has nothing until its first synchronization.</summary>
    protected override Term FirstTerm =>
        Cluster.Replicas[0] == Replica
            ? base.FirstTerm
            : Cluster.Ledger.Restart(kept: null, isPrimary: false);

    /// <summary>A restarted server resumes its configured role, even if it is empty.</summary>
    protected override void Restart()
    {
        bool hasLog =
            options.Setting("appendonly")?.Equals("yes", StringComparison.OrdinalIgnoreCase) == true;
        bool hasSnapshot = Replica.Folder.Has($"{ServerFolder.Data}/dump.rdb");
        bool hasSaved = Replica.HasStoppedCleanly && options.Setting("save") is not "";
        if (Cluster.Primary == Replica && hasSnapshot && !hasLog && !hasSaved)
        {
            Cluster.Ledger.IncompleteBecause ??=
                $"{Replica.Address.Name} restarted from a snapshot at {Now}.";
        }

        _hasUnknownData = Replica.Term is not null && (hasLog || hasSnapshot);
        RestartInRole(Replica.Role, keepsCommits: hasLog || hasSnapshot);
    }

    protected override void OnStatusRead()
    {
        bool isConnected = Replica.Role.IsPrimary || Status is { IsStreaming: true };
        if (isConnected || CountVotes(FindsPrimaryDown) == 0)
        {
            _disconnectedFor = isConnected ? SimDuration.Zero : _disconnectedFor + Cluster.HeartbeatInterval;
        }

        if (Status is { IsPrimary: false } && Cluster.Ledger.Find(Process.Server!.History!) is { } followed)
        {
            (Replica.Term, _hasUnknownData) = (followed, false);
        }
    }

    protected override void OnPromoted()
    {
        _replacedFor = SimDuration.Zero;
        if (_hasUnknownData)
        {
            Cluster.Ledger.IncompleteBecause ??=
                $"{Replica.Address.Name} was promoted with data from its files.";
        }
    }

    protected override void Follow()
    {
        var role = new ServerRole(IsPrimary: false, Cluster.Primary.IpAddress);
        bool wasPrimary = Replica.Role.IsPrimary;
        _replacedFor = wasPrimary ? _replacedFor + Cluster.HeartbeatInterval : SimDuration.Zero;
        if (
            Replica.Role != role
            && (!wasPrimary || _replacedFor >= DemotedAfter)
            && Process.Assume(role)
            && wasPrimary
        )
        {
            Process.Report(ServerComponent.SteppedDown);
        }
    }

    private bool FindsPrimaryDown(Vote vote) => vote.FailedTerm == Cluster.Ledger.Current.Number;
}
