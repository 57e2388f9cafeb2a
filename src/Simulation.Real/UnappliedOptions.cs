using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Messaging;
using Simulation.Messaging.Consumers;
using Simulation.Real.Adapters;
using Simulation.Scenarios.Loading;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Real;

/// <summary>Finds the options in a scenario that have no effect on its real run.</summary>
/// <remarks>
/// The lists name the options that are applied, so a new component or workload option is reported until it is added.
/// </remarks>
internal static class UnappliedOptions
{
    private static readonly string[] AppliedQueueKeys =
    [
        "mode",
        "replicas",
        "delivery-limit",
        "dead-letter",
        "dead-letter-strategy",
        "length",
        "overflow",
        "message-ttl",
    ];

    private static readonly string[] AppliedConsumerKeys =
    [
        "of",
        "members",
        "placement",
        "work",
        "prefetch",
        "settle",
        "poison",
        "on-poison",
    ];

    private static readonly string[] AppliedStandbyKeys =
    [
        "replication.mode",
        "primary-backup.mode",
        "primary-backup.sync-backups",
    ];

    private static readonly string[] AppliedWorkloadKeys = (
        "name kind target clients rate stages arrival starts lasts drain only stream think mix op value "
        + "keys.count keys.pick keys.prefix "
        + "min-txn-length max-txn-length max-writes-per-key common-keys total group-size read-after timeout "
        + "retry producer.timeout producer.attempt-timeout"
    ).Split(' ');

    /// <summary>The first RabbitMQ version that reads <c>x-consumer-timeout</c> (documentation, "Consumers").</summary>
    private static readonly Version QueueTimeoutVersion = new(3, 12);

    /// <summary>Returns the report's note about unapplied options, or nothing if all options were applied.</summary>
    /// <inheritdoc cref="Find" path="/param"/>
    public static IEnumerable<string> Notes(ScenarioCell cell, Func<string, string> productOf) =>
        Find(cell, productOf) is [_, ..] paths
            ? [$"These options have no effect on the real run: {string.Join(", ", paths)}."]
            : [];

    /// <summary>Returns the paths of the unapplied options, such as <c>workload.users.roam</c>.</summary>
    /// <param name="productOf">Returns the product and version that replaces a component.</param>
    public static string[] Find(ScenarioCell cell, Func<string, string> productOf)
    {
        YamlMap? root = cell.Written;
        return
        [
            .. UnappliedPaths(root?["topology"], ["regions"], "topology."),
            .. UnappliedPaths(root?["drivers"], [], "drivers."),
            .. cell.Components.SelectMany(component =>
                KeysAppliedTo(component, cell, productOf) is { } applied
                    ? UnappliedPaths(
                        (root?["components"] as YamlMap)?[component.Name],
                        ["kind", "runs-on", .. applied],
                        $"components.{component.Name}."
                    )
                    : [$"components.{component.Name}"]
            ),
            .. cell
                .Workloads.Zip(Items(root?["workload"]))
                .SelectMany(pair =>
                    UnappliedPaths(pair.Second, KeysAppliedTo(pair.First), $"workload.{pair.First.Name}.")
                ),
            .. cell
                .Faults.Where(fault => fault.Options is LimitedBandwidthOptions { QueueLimit: not null })
                .Select(fault => $"faults.{fault.Id}.queue-limit"),
            .. cell.Stops.Take(1).Select(_ => "stop"),
            .. cell.Options.Real.SelectMany(system =>
                UnusedKeys(system.Value)
                    .Where(((root?["real"] as YamlMap)?[system.Key] as YamlMap)!.Keys.Contains)
                    .Concat(UnusedReadyPaths(system.Value))
                    .Select(key => $"real.{system.Key}.{key}")
            ),
        ];
    }

    /// <summary>Returns the applied keys of a component, or null if the real run does not have the component.</summary>
    private static IEnumerable<string>? KeysAppliedTo(
        PlannedComponent component,
        ScenarioCell cell,
        Func<string, string> productOf
    )
    {
        if (cell.Options.Real.FirstOrDefault(system => system.Key == component.Name).Value is { } real)
        {
            return real.Speaks == RealLanguage.Rabbitmq
                ? QueueKeys(productOf(component.Name))
                : StoreKeys(component, real, cell);
        }

        string[] replaced = [.. cell.Options.Real.Select(system => system.Key)];
        if (component.Options is ConsumersOptions consumers)
        {
            return !replaced.Contains(consumers.Of) ? null
                : consumers.OnPoison == PoisonRule.Crash ? AppliedConsumerKeys.Except(["on-poison"])
                : AppliedConsumerKeys;
        }

        PlannedComponent? source = cell.Components.FirstOrDefault(other =>
            replaced.Contains(other.Name)
            && (other.Options as MessageBrokerOptions)?.DeadLetter == component.Name
        );
        return source is null
            ? null
            : QueueKeys(productOf(source.Name)).Except(["dead-letter", "dead-letter-strategy"]);
    }

    private static string[] QueueKeys(string product) =>
        Version.TryParse(product.Split(' ')[^1], out Version? version) && version < QueueTimeoutVersion
            ? AppliedQueueKeys
            : [.. AppliedQueueKeys, "ack-timeout"];

    private static IEnumerable<string> StoreKeys(
        PlannedComponent component,
        RealOptions real,
        ScenarioCell cell
    )
    {
        List<string> keys = [];
        if (cell.Workloads.Any(workload => workload.Value is not null))
        {
            // The loader copies a workload's 'value' to this key.
            keys.Add("record-size");
        }

        if (
            real.Speaks == RealLanguage.Postgres
            && PostgresTransactions.LevelOf(component.Promise) is not null
        )
        {
            keys.Add("isolation");
        }

        bool isStartedCluster =
            real.Route != RealRoute.Any && real.Nodes is [{ Value.Start.Count: > 0 }, _, ..];
        if (isStartedCluster && component.Options is IPrimaryBackupSettings store)
        {
            keys.AddRange(real.Speaks == RealLanguage.Postgres ? AppliedStandbyKeys : []);
            keys.AddRange(
                store.EffectivePrimaryBackup().Primary == real.Nodes[0].Key
                    ? ["primary", "primary-backup.primary"]
                    : []
            );
        }

        return keys;
    }

    /// <summary>
    /// Returns a workload's applied keys. Real clients always use TCP and send transactions step by step.
    /// </summary>
    private static IEnumerable<string> KeysAppliedTo(WorkloadOptions workload) =>
        AppliedWorkloadKeys
            .Concat(workload.Transport == Transport.Tcp ? ["transport"] : [])
            .Concat(workload.StepByStep ? ["step-by-step"] : []);

    /// <summary>Returns the keys of an entry of <c>real:</c> that its protocol or its nodes do not use.</summary>
    private static IEnumerable<string> UnusedKeys(RealOptions real)
    {
        string[] credentials = [nameof(real.User), nameof(real.PasswordFrom), nameof(real.Database)];
        string[] unused = real.Speaks switch
        {
            RealLanguage.Redis when real.PasswordFrom is null => [nameof(real.User)],
            RealLanguage.Etcd => credentials,
            RealLanguage.Rabbitmq => [nameof(real.Database), nameof(real.Connections)],
            RealLanguage.Http => [.. credentials, nameof(real.Settings)],
            RealLanguage.Custom => [nameof(real.Connections), nameof(real.Settings)],
            _ => [],
        };
        bool startsServers = real.Nodes.Any(node => node.Value.Start.Count > 0);
        return unused.Union(startsServers ? [] : [nameof(real.Settings)]).Select(name => KebabCase.Of(name));
    }

    /// <summary>
    /// Returns the unused <c>ready</c> keys. Only the first node's path is used, to wait for an HTTP service
    /// to start.
    /// </summary>
    private static IEnumerable<string> UnusedReadyPaths(RealOptions real) =>
        from node in real.Nodes
        where node.Value.Ready is not null
        where
            real.Speaks != RealLanguage.Http
            || node.Value.At is not null
            || node.Value.Ready != real.Nodes[0].Value.Ready
        select $"nodes.{node.Key}.ready";

    private static IReadOnlyList<YamlNode> Items(YamlNode? list) => (list as YamlList)?.Items ?? [];

    /// <summary>Returns the paths of all values in a map, except those at or below an applied path.</summary>
    private static IEnumerable<string> UnappliedPaths(
        YamlNode? map,
        IEnumerable<string> applied,
        string prefix
    )
    {
        HashSet<string> skipped = [.. applied.Select(path => prefix + path)];
        SourceSpan? product = (map as YamlMap)?["product"]?.Span;
        IEnumerable<string> Visit(YamlNode? node, string parent) =>
            from entry in (node as YamlMap)?.Entries ?? []
            let path = parent + entry.Key.Text
            // The keys that a product adds all have the position of its name.
            where !skipped.Contains(path) && entry.Key.Span != product
            from found in entry.Value is YamlMap ? Visit(entry.Value, path + ".") : [path]
            select found;

        return Visit(map, prefix);
    }
}
