using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.GapCondition;

namespace Simulation.Stores.Products;

/// <summary>The conditions under which the reads of a real product could have returned other data.</summary>
internal static class VisibilityGaps
{
    /// <summary>The age above which an assumed lag no longer explains a stale read.</summary>
    private static readonly SimDuration LagMax = 2.Seconds;

    public static ModelGap RestartedPatroniStandby { get; } =
        ModelGap.Conditional(
            "Patroni starts no standby while it cannot reach its DCS.",
            new GapCondition(
                "Patroni starts no standby while it cannot reach its DCS. In the model, such a standby served reads.",
                "Restart the standby after the partition",
                GapClaims.GoodService,
                run =>
                    run.Met(Circumstance.WeakStandbyRead)
                        ? run.FirstTimeOf(Circumstance.StandbyRestartedWithoutArbiter)
                        : null
            )
            {
                Affects = one => one.ReadsReplicas,
            }
        );

    /// <summary>Source: the recorded readers of Patroni.</summary>
    public static ModelGap DemotedPatroniPrimary { get; } =
        ModelGap.Conditional(
            "The restart of a primary that is demoted during a partition.",
            new GapCondition(
                "A Patroni primary that is demoted during a partition restarts only when its connections to the "
                    + "standbys end, and then serves its old data for some seconds. In the model it became a "
                    + "standby at once.",
                "Read from the primary, or crash it instead",
                GapClaims.FreshReads,
                run =>
                    run.Met(Circumstance.WeakStandbyRead)
                        ? run.FirstTimeOf(Circumstance.SteppedDownCutOff)
                        : null
            )
            {
                Names = ["stale_reads", "staleness"],
                Affects = one => one.HasReads && (one.ReadsReplicas || !one.IsDirect),
            }
        );

    public static ModelGap CassandraHintThrottle { get; } =
        ModelGap.Conditional(
            "The throttle on the delivery of hints.",
            When(
                "A Cassandra node delivers at most 1 MiB of hints a second, so a returning replica stays stale for "
                    + "longer. The model delivered more at once.",
                "Shorten the outage, or write less during it",
                GapClaims.UpperBounds,
                run => run.Met(Circumstance.LargeHandoff)
            ) with
            {
                Names = ["convergence", "stale_reads", "staleness"],
                Affects = one => !one.HasReads || one.StaleAges.Any(),
            }
        );

    public static GapCondition CassandraRepair { get; } =
        When(
            "Cassandra's repair fails while a replica is down. The model repaired the others, as with --force.",
            "Start the repair after the outage",
            GapClaims.UpperBounds,
            run =>
                run.Faults.Any(fault =>
                    fault.Kind.Name == "repair"
                    && run.Outages.Any(one => one.Start <= fault.Start && !(one.End <= fault.Start))
                )
        ) with
        {
            Names = ["convergence", "resurrected_keys"],
        };

    public static GapCondition DynamoClock { get; } =
        Assumed(
            "hybrid-clock",
            "a hybrid clock orders the writes of regions",
            "How DynamoDB orders the writes of regions whose clocks differ is not published. The model's hybrid "
                + "clock is the best case.",
            "Write each key in only one region",
            run =>
                run.Product!.Choice(DynamoDb.Mode) == "EVENTUAL"
                && run.RegionCount > 1
                && run.ClockFaults.Any(one => one.OwnNodes > 0 && one.OwnNodes < run.OwnNodeCount)
                && run.Workloads.Any(one => one.HasWrites)
        );

    public static GapCondition DynamoLag { get; } =
        AssumedLag(
            "500 ms between regions",
            "AWS says usually within a second",
            "multi-leader.regional.lag",
            run =>
                run.Product!.Choice(DynamoDb.Mode) == "EVENTUAL"
                && StoreGaps.SettingsOf(run).MultiLeader.Regional?.Lag == DynamoDb.RegionLag
                && run.Workloads.SelectMany(one => one.Requests).DistinctBy(one => one.Region).Skip(1).Any()
                && HasRemoteStaleRead(run)
        );

    public static GapCondition CosmosLag { get; } =
        AssumedLag(
            "5 to 50 ms between regions, plus the network",
            "Azure bounds it only at 15 minutes",
            "primary-backup.regions.lag",
            run => IsSame(OptionsOf(run).Regions?.Lag, CosmosDb.RegionLag) && HasRemoteStaleRead(run)
        );

    public static GapCondition AuroraRegionLag { get; } =
        AssumedLag(
            "up to 0.1 to 0.7 s between regions",
            "AWS says typically under a second",
            "primary-backup.regions.lag",
            run =>
                IsSame(OptionsOf(run).Regions?.Lag, AuroraGlobal.RegionLag)
                && run.Met(Circumstance.StandbyRead)
                && HasRemoteStaleRead(run)
        );

    public static GapCondition AuroraReaderLag { get; } =
        AssumedLag("5 to 20 ms", "AWS says usually much less than 100 ms", "replication.lag", run =>
            IsSame(OptionsOf(run).Lag, AmazonDatabases.ReaderLag)
            && run.Met(Circumstance.StandbyRead)
            && StaleAgesOf(run).Any(age => age <= LagMax)
        );

    private static GapCondition AssumedLag(
        string lag,
        string source,
        string key,
        Func<ComponentRun, bool> isMet
    ) =>
        Assumed(
            "lag",
            $"a lag of {lag}",
            $"The stale reads depend on an assumed lag of {lag}. {source}.",
            $"Set '{key}' to your measured lag",
            isMet
        );

    /// <summary>Compares the means of one fixed sample, because distributions have no equality.</summary>
    private static bool IsSame(Distribution? lag, Distribution assumed) =>
        lag?.EstimateMeanSeconds().Equals(assumed.EstimateMeanSeconds()) == true;

    private static PrimaryBackupOptions OptionsOf(ComponentRun run) =>
        StoreGaps.SettingsOf(run).PrimaryBackup;

    private static IEnumerable<SimDuration> StaleAgesOf(ComponentRun run) =>
        run.Workloads.SelectMany(one => one.StaleAges);

    /// <summary>Returns whether a read was too stale for the delay within a region, but not for a lag.</summary>
    private static bool HasRemoteStaleRead(ComponentRun run) =>
        run.RegionCount > 1 && StaleAgesOf(run).Any(age => age > ReplayDelay.Max && age <= LagMax);
}
