using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Quorum;

namespace Simulation.Stores;

/// <summary>Describes the replica group of a store, or of each of its shards, for the setup of reports.</summary>
internal static class StoreFacts
{
    /// <summary>MongoDB's default read level. It has no value, because only a workload or step can change it.</summary>
    private static readonly SetupFact LocalReads = new(
        FactTopic.Replication,
        KeyRules.DefaultReadLevelKey,
        null,
        new("read level ", "local", "")
    );

    /// <summary>Returns the group's size and how it replicates.</summary>
    /// <param name="product">The component's product, or null.</param>
    /// <param name="protocolKey">The component's key for the protocol.</param>
    /// <param name="hasTransactions">Whether single reads run as transactions, which have no read level.</param>
    public static IEnumerable<SetupFact> Of(
        StorePlan plan,
        ChosenProduct? product,
        string protocolKey,
        bool hasTransactions = false
    )
    {
        KvStoreOptions store = plan.Settings;
        bool isRing = RingPlan.IsRing(plan);
        yield return SetupFact.Instances("replica", SizeKeyOf(plan)) with
        {
            CopiesOfKey =
                !isRing ? null
                : store.Quorum.IsRegional ? 0
                : store.Quorum.Copies,
        };

        // A product's name says more than that of the protocol that models it.
        if (product is null)
        {
            yield return SetupFact.Text(
                FactTopic.Replication,
                protocolKey,
                plan.Protocol.Name,
                after: plan.Protocol.Gloss
            ) with
            {
                SetBy = ["consistency", "replication.consistency", "replication.mode", "conflict", "primary"],
            };
        }

        if (store.PrimaryBackup.Witnesses is [_, ..] witnesses)
        {
            string places = string.Join(" and ", witnesses);
            yield return SetupFact.Text(
                FactTopic.Size,
                "primary-backup.witnesses",
                places,
                "no data on "
            ) with
            {
                Value = null,
                SetBy = ["promote.quorum"],
            };
        }

        IEnumerable<SetupFact> ofProtocol =
            isRing ? OfQuorum(store.Quorum, store.Placement.Rule, product)
            : plan.Protocol.Name == PrimaryBackupStore.Name ? OfStandbys(store.PrimaryBackup, hasTransactions)
            : [];
        foreach (SetupFact fact in ofProtocol)
        {
            yield return fact;
        }

        // Users who run a product themselves can have another version, with other rules and bugs.
        if (product?.Model is { Provider: null, Version: var version })
        {
            yield return new(FactTopic.Replication, "version", null, new("version ", version, ""));
        }
    }

    /// <summary>Returns the key for the number of nodes. The factor does not apply to a layout.</summary>
    private static string SizeKeyOf(StorePlan plan) =>
        plan.Settings.Raft.Layout is not null
        || plan.HasRegionalLogs
        || (RingPlan.IsRing(plan) && plan.Settings.Quorum.IsRegional)
        || plan.Settings.PrimaryBackup.Regions is not null
            ? SetupFact.RunsOn
            : "replication.factor";

    private static IEnumerable<SetupFact> OfStandbys(PrimaryBackupOptions options, bool hasTransactions)
    {
        // With shared storage or two tiers, the mode only says how readers follow, and not what a commit waits for.
        yield return options switch
        {
            { Regions: { } tier } => SetupFact.Text(
                FactTopic.Replication,
                "primary-backup.regions.consistency",
                KebabCase.Of(tier.Consistency.ToString()),
                after: " consistency across regions"
            ),
            { SharedStorage: true } => new(
                FactTopic.Replication,
                "primary-backup.shared-storage",
                "true",
                new("", "shared", " storage")
            ),
            _ => SetupFact.Text(
                FactTopic.Replication,
                "primary-backup.mode",
                KebabCase.Of(options.Mode.ToString()),
                after: " replication"
            ) with
            {
                SetBy = ["replication.mode"],
            },
        };
        if (options.Arbiter.FullCoverage)
        {
            yield return new(
                FactTopic.Replication,
                "primary-backup.arbiter.full-coverage",
                "true",
                new("", "a lost shard stops all", "")
            );
        }

        if (options.Reads == ReadSource.Any)
        {
            yield return SetupFact.Text(
                FactTopic.Replication,
                "primary-backup.reads",
                "any",
                "reads from ",
                " replica"
            );
        }

        if (!hasTransactions && options.ReadLevelOf(requested: null) == LevelKind.Count)
        {
            yield return LocalReads;
        }

        if (options.Order?.Width is { } width)
        {
            yield return SetupFact.Count(FactTopic.Limit, width.Setting, width.Workers, "apply worker") with
            {
                IsDetail = true,
            };
        }
    }

    private static IEnumerable<SetupFact> OfQuorum(
        QuorumOptions options,
        PlacementRule placement,
        ChosenProduct? product
    )
    {
        yield return options switch
        {
            { Regions.Count: > 0 } => Copies(
                "quorum.regions",
                options.Regions.Sum(one => one.Value),
                options.CopiesPerRegion is null ? "" : " in the listed regions"
            ) with
            {
                Value = null,
            },
            { CopiesPerRegion: { } copies } => Copies("quorum.copies-per-region", copies, "") with
            {
                IsPerRegion = true,
            },
            _ => Copies("quorum.copies", options.Copies, ""),
        };
        if (options is { IsRegional: false, Copies: > 1 })
        {
            string where = placement == PlacementRule.InOrder ? "in ring order" : "spread over regions";
            yield return new(
                FactTopic.Replication,
                "placement",
                KebabCase.Of(placement.ToString()),
                new("placement ", where, "")
            )
            {
                PlacedCopies = options.Copies,
            };
        }

        (OperationLevel read, OperationLevel write) = (options.DefaultReadLevel, options.DefaultWriteLevel);
        string readName = NameOf(options.Rules.SerialReadLevel is null ? read : null, product);
        string writeName = NameOf(write, product);
        yield return new(
            FactTopic.Replication,
            options.ReadLevel is null ? "quorum.read-quorum" : "quorum.read-level",
            options.ReadLevel is { } level ? KebabCase.Of(level.ToString()) : read.ToString(),
            options is { ReadLevel: null, WriteLevel: null } ? new("", $"R={read} W={write}", "")
                : readName == writeName ? new("level ", readName, "")
                : new("level ", $"{readName} for reads and {writeName} for writes", "")
        )
        {
            SetBy = ["quorum.write-level", "quorum.write-quorum"],
        };
    }

    private static SetupFact Copies(string path, int count, string scope) =>
        SetupFact.Count(
            FactTopic.Replication,
            path,
            count,
            "copy of a key" + scope,
            "copies of a key" + scope
        );

    /// <summary>Returns the vendor's name for a level, if it has one. Null is a read that runs through Paxos.</summary>
    private static string NameOf(OperationLevel? level, ChosenProduct? product) =>
        level is null
            ? "SERIAL"
            : product
                ?.Model?.Settings.SelectMany(one => one.Choices)
                .FirstOrDefault(name => OperationLevel.Parse(name) == level)
                ?? level.Value.ToString();
}
