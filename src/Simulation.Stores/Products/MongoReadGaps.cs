using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Products;

/// <summary>
/// The conditions under which MongoDB's default read concern, local, would have returned other data. Transactional
/// shards and Raft groups have no view of their uncommitted writes, so their single reads cannot use it.
/// </summary>
internal static class MongoReadGaps
{
    private const string Cause = "With 'isolation' or 'protocol: raft', the model's";
    private const string Remedy = "To test single reads, write 'product: mongodb' without 'isolation'";
    private const string LateSecondaries =
        $"By default, a MongoDB secondary returns a write as soon as it has it. {Cause} secondaries waited for "
        + "its commit, so more reads were stale.";

    private static readonly string[] Staleness = ["stale_reads", "staleness"];

    public static ModelGap CommittedReads { get; } =
        ModelGap.Conditional(
            "The level local with 'isolation', or with 'protocol: raft'. Their reads return only "
                + "committed writes.",
            new GapCondition(
                $"By default, a MongoDB primary returns writes that are rolled back if it is replaced. {Cause} "
                    + "reads returned only committed writes.",
                Remedy,
                GapClaims.MonotonicReads,
                FirstReadableRollback
            )
            {
                Affects = HasDefaultReads,
            },
            new GapCondition(
                "By default, a MongoDB secondary returns what it has, which can be stale. With 'protocol: raft', "
                    + "the model's secondaries first caught up with the primary.",
                "Write 'product: mongodb', or set 'reads.level: local'",
                GapClaims.FreshReads,
                run => HasCurrentSecondaries(run) ? SimTime.Zero : null
            )
            {
                Affects = ReadsSecondaries,
                Names = Staleness,
            },
            GapCondition.When(LateSecondaries, Remedy, GapClaims.LowerBounds, HasLateSecondaries) with
            {
                Affects = HasDefaultReads,
                Names = Staleness,
            }
        );

    private static bool IsOnRaft(ComponentRun run) =>
        StoreGaps.SettingsOf(run).Protocol != PrimaryBackupStore.Name;

    private static bool HasTransactions(ComponentRun run) =>
        run.Options is IKeyStoreOptions { Isolation: not null };

    private static bool HasDefaultReads(WorkloadRun workload) =>
        workload.ReadLevel is null && workload.Requests.Any(IsSingleRead);

    private static bool IsSingleRead(ClientRequest request) => request is { IsRead: true, Key: not null };

    /// <summary>With a bound on staleness, Raft's followers already serve local reads.</summary>
    private static bool ReadsSecondaries(WorkloadRun workload) =>
        workload is { ReadsReplicas: true, MaxStaleness: null } && HasDefaultReads(workload);

    private static bool HasCurrentSecondaries(ComponentRun run) =>
        IsOnRaft(run)
        && !HasTransactions(run)
        && StoreGaps.SettingsOf(run).Raft.Reads != RaftReads.Local
        && run.Workloads.Any(ReadsSecondaries)
        && run.Workloads.Any(one => one.HasWrites);

    /// <summary>With w: 1, a write is committed at once, so secondaries have nothing to wait for.</summary>
    private static bool HasLateSecondaries(ComponentRun run) =>
        HasTransactions(run)
        && !StoreGaps.HasWriteConcernOne(run)
        && run.Met(Circumstance.StandbyRead)
        && run.Workloads.Any(one => one.StaleAges.Any() && HasDefaultReads(one));

    /// <summary>Returns the first write that a replaced primary could have shown without having committed it.</summary>
    private static SimTime? FirstReadableRollback(ComponentRun run)
    {
        if (!(IsOnRaft(run) || HasTransactions(run)) || !EndedTerms(run).Any())
        {
            return null;
        }

        ClientRequest[] reads =
        [
            .. run.Workloads.Where(HasDefaultReads).SelectMany(one => one.Requests).Where(IsSingleRead),
        ];
        ILookup<string?, ClientRequest> readsByKey = reads.ToLookup(one => one.Key, StringComparer.Ordinal);
        return (
            from term in EndedTerms(run)
            let lastServed = LastServedRead(run, reads, term.End)
            from write in UncommittedWrites(run, term)
            where write.Start < lastServed
            where readsByKey[write.Key].Any(read => write.Start < read.Start && read.Start < term.End)
            select (SimTime?)write.Start
        ).Min();
    }

    /// <summary>Returns until when clients reached a primary. An unreachable one shows them nothing.</summary>
    private static SimTime? LastServedRead(ComponentRun run, ClientRequest[] reads, SimTime end)
    {
        // A Raft leader without a majority answers no read, so only the leader itself knows that it received them.
        if (IsOnRaft(run))
        {
            return run.TimesOf(Circumstance.CommitStalled) is { } stall && stall.First <= end
                ? stall.Last
                : null;
        }

        return reads.Where(read => read.SucceededAt <= end).Max(read => (SimTime?)read.Start);
    }

    /// <summary>Returns the writes of a term that were in doubt at its end.</summary>
    /// <remarks>The log commits in order, so a successful write settles the earlier ones of its key.</remarks>
    private static IEnumerable<ClientRequest> UncommittedWrites(
        ComponentRun run,
        (SimTime Start, SimTime End) term
    ) =>
        run
            .Workloads.SelectMany(one => one.Requests)
            .Where(one => one is { IsRead: false, IsRefused: false, Key: not null })
            .Where(one => term.Start <= one.Start && one.Start < term.End)
            .GroupBy(one => one.Key, StringComparer.Ordinal)
            .SelectMany(writes =>
                writes.OrderByDescending(one => one.Start).TakeWhile(one => !(one.SucceededAt <= term.End))
            );

    /// <summary>Returns the periods until a primary crashed, stepped down or had a successor.</summary>
    private static IEnumerable<(SimTime Start, SimTime End)> EndedTerms(ComponentRun run)
    {
        Dictionary<string, LeaderChange> gainByGroup = new(StringComparer.Ordinal);
        foreach (LeaderChange change in run.LeaderChanges)
        {
            string group = change.Process.GroupName;
            if (
                gainByGroup.TryGetValue(group, out LeaderChange gain)
                && (change.Leads || ReferenceEquals(change.Process, gain.Process))
            )
            {
                gainByGroup.Remove(group);
                yield return (gain.Time, change.Time);
            }

            if (change.Leads)
            {
                gainByGroup[group] = change;
            }
        }
    }
}
