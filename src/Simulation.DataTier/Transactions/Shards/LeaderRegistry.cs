using Simulation.Components.Transactions;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>What the shard leaders of a product exchange in the background. Those messages are not simulated.</summary>
internal sealed class LeaderRegistry
{
    private readonly SortedList<int, (ProcessRef Address, int Incarnation, StepScheduler Steps)> _leaders =
    [];
    private readonly List<long> _oldestSnapshots = [];

    /// <summary>
    /// A bound on the timestamps that are ahead of all clocks because a new leader skipped to the
    /// <see cref="SnapshotCeiling"/>. They are uncertain however good the clocks are.
    /// </summary>
    public long ClockJump { get; private set; }

    /// <summary>Returns the registry of a database.</summary>
    public static LeaderRegistry Of(DatabaseLayout layout)
    {
        ProcessRef first = layout.Shards[0][0];
        string name = $"leaders beside {first.Name}";
        if (first.World.Installed<LeaderRegistry>(name) is not { } leaders)
        {
            first.World.Install(name, leaders = new LeaderRegistry());
            first.World.Metrics.Ending += leaders.RecordOpenDoubts;
        }

        return leaders;
    }

    /// <summary>Records a shard's new leader.</summary>
    public void Register(ShardContext leader, StepScheduler steps)
    {
        ProcessRef address = leader.Context.Address;
        _leaders[leader.Shard] = (address, address.Incarnation, steps);

        // A clock that is ahead advances by one nanosecond per transaction.
        ClockJump = Math.Max(ClockJump, leader.Clock.LatestTimestamp + 1.Milliseconds.Nanoseconds);
    }

    /// <summary>Records a shard's oldest open snapshot, and returns the oldest on any shard.</summary>
    public long ExchangeOldestSnapshot(int shard, long timestamp)
    {
        while (_oldestSnapshots.Count <= shard)
        {
            _oldestSnapshots.Add(long.MaxValue);
        }

        _oldestSnapshots[shard] = timestamp;
        return _oldestSnapshots.Min();
    }

    /// <summary>Returns whether a transaction is the youngest of a wait-for cycle on the reachable shards.</summary>
    /// <remarks>Source: Citus, src/backend/distributed/README.md.</remarks>
    public bool IsDeadlockVictim(ProcessRef self, ActiveTransaction transaction)
    {
        if (transaction.WaitsFor is [var only] && !IsWaitingOnAnyShard(only.Id))
        {
            return false;
        }

        HashSet<TransactionId> seen = [];
        Stack<ActiveTransaction> holders = new(transaction.WaitsFor);
        while (holders.TryPop(out ActiveTransaction? holder))
        {
            if (holder.Id == transaction.Id)
            {
                return true;
            }

            if (holder.Start.IsOlderThan(transaction.Start) && seen.Add(holder.Id))
            {
                foreach (StepScheduler steps in ReachableFrom(self))
                {
                    steps.Find(holder.Id)?.WaitsFor.ForEach(holders.Push);
                }
            }
        }

        return false;
    }

    /// <summary>Records how long the transactions that still have no decision have been in doubt.</summary>
    private void RecordOpenDoubts()
    {
        foreach ((ProcessRef address, int incarnation, StepScheduler steps) in _leaders.Values)
        {
            if (!address.IsAlive || address.Incarnation != incarnation)
            {
                continue;
            }

            var metrics = new DatabaseMetrics(address.World.Metrics);
            foreach (ActiveTransaction transaction in steps.ActiveTransactions.Where(one => one.IsInDoubt))
            {
                metrics.InDoubtTime.Record(address.Node.Clock.Monotonic - transaction.LastActivityAt);
            }
        }
    }

    private bool IsWaitingOnAnyShard(TransactionId id)
    {
        for (int index = 0; index < _leaders.Count; index++)
        {
            if (_leaders.GetValueAtIndex(index).Steps.Find(id) is { WaitsFor.Count: > 0 })
            {
                return true;
            }
        }

        return false;
    }

    private IEnumerable<StepScheduler> ReachableFrom(ProcessRef self)
    {
        foreach ((ProcessRef, int, StepScheduler) leader in _leaders.Values)
        {
            if (
                leader is ({ IsUp: true } address, var incarnation, var steps)
                && address.Incarnation == incarnation
                && self.World.Network.Connects(self, address)
            )
            {
                yield return steps;
            }
        }
    }
}
