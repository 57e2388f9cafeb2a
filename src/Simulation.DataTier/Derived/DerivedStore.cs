using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.DataTier.Transactions;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Stores;

namespace Simulation.DataTier.Derived;

/// <summary>
/// The <c>derived-store</c> component: a store kept in sync with a database by dual writes, a transactional
/// outbox or change data capture.
/// </summary>
internal static class DerivedStore
{
    /// <summary>The catalogue entry for this component.</summary>
    public static ComponentKind Kind { get; } = new DerivedStoreDefinition();
}

/// <summary>Defines <c>kind: derived-store</c>.</summary>
internal sealed class DerivedStoreDefinition : ModelDefinition<DerivedStoreOptions>
{
    public override string Name => "derived-store";

    public override string Summary =>
        "A store or topic kept in sync with a database by dual writes, a transactional outbox or "
        + "change data capture.";

    public override IReadOnlyList<string> Roles => ["application", "relay"];

    public override IReadOnlyList<ComponentMetric> Metrics => DerivedMetrics.All;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("divergent keys", "divergent_keys").AsAnomaly(),
            Headline.Total("writes never delivered", "missed_writes").AsAnomaly(),
            Headline.Total("orphaned writes", "orphaned_writes").AsAnomaly(),
            Headline.Max("max backlog", "backlog").Leading().Charted("undelivered events"),
            Headline.P99("p99 propagation delay", "propagation").Leading(),
            Headline.Total("redeliveries", "redeliveries"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [DerivedReport.CreateTable];

    public override bool Supports(
        DerivedStoreOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) =>
        function is KvFunction.Read or KvFunction.Write
        || (function == KvFunction.Delete && dependencySupports(options.Sink, function));

    public override IReadOnlyList<string> Dependencies(DerivedStoreOptions options) =>
        [options.Source, options.Sink];

    public override ClientLanguage RequiredApi(DerivedStoreOptions options, string dependency) =>
        dependency == options.Source ? ClientLanguage.Transactions : ClientLanguage.Keys;

    public override IReadOnlyList<ClientLanguage> AlternativeApis(
        DerivedStoreOptions options,
        string dependency
    ) => options.By == DerivationRule.ChangeDataCapture ? [ClientLanguage.Keys] : [];

    public override bool UsesClient(DerivedStoreOptions options, string dependency) =>
        dependency == options.Sink;

    public override string? FaultScope(DerivedStoreOptions options) =>
        options.By == DerivationRule.DualWrites ? "application" : "relay";

    public override ConnectionProblem? CheckConnection(DerivedStoreOptions options, CalledComponent target)
    {
        if (target.Name != options.Sink)
        {
            return null;
        }

        if (!target.ServesEveryKey(KvFunction.Write))
        {
            return new(
                "sink",
                $"'{target.Name}' does not accept writes",
                "name a key-value store, database, cache, service, topic, queue or event store"
            );
        }

        if (target.ServesEveryKey(KvFunction.Read))
        {
            return null;
        }

        return options.Reads == DerivedReads.Sink
                ? new(
                    "reads",
                    $"reads go to the sink, but '{target.Name}' accepts only writes",
                    "set 'reads: source'"
                )
            : options.RebuildPlan is { Beside: true }
                ? new(
                    "rebuild",
                    $"'{target.Name}' accepts only writes, so it has no second copy to switch reads to",
                    "remove 'beside' to publish all events again"
                )
            : null;
    }

    public override string? CheckDependency(
        DerivedStoreOptions options,
        string dependency,
        object dependencyOptions
    ) =>
        dependency != options.Source
            ? null
            : (options.By, dependencyOptions) switch
            {
                (DerivationRule.ChangeDataCapture, DatabaseOptions database)
                    when DatabaseFeatures.ExplainNoCapture(database) is { } reason =>
                    $"the changes of '{dependency}' cannot be captured, because {reason}: use another source",
                (DerivationRule.ChangeDataCapture, KvStoreOptions) =>
                    $"'{dependency}' is a kv-store, which has no change log: set 'kind: database' and 'change-log'",
                (DerivationRule.ChangeDataCapture, DatabaseOptions { ChangeLog: null }) =>
                    $"change-data-capture requires a change log, but '{dependency}' has none: set its 'change-log'",
                (DerivationRule.Events, DatabaseOptions) =>
                    $"'{dependency}' is a database, not an event-store: use 'by: change-data-capture'",
                (DerivationRule.ChangeDataCapture or DerivationRule.Outbox, not DatabaseOptions) =>
                    $"'{dependency}' is not a database: use 'by: events' to follow an event-store",
                (DerivationRule.Events, IVersionedChanges { HasNewVersion: false })
                    when options.UpgradeAt is not null =>
                    $"the events of '{dependency}' have only one version: set its 'schema', or remove 'upgrade-at'",
                _ => null,
            };

    public override IReadOnlyList<WriteFlow> WriteFlows(DerivedStoreOptions options, string name)
    {
        WriteFlow relay = WriteFlow.Relay(options.Source, options.Sink) with
        {
            IsOwnWritesOnly = options.By is DerivationRule.DualWrites or DerivationRule.Outbox,
            IsRebuildable = true,
        };
        return options.By == DerivationRule.DualWrites
            ? [WriteFlow.Forward(options.Source), WriteFlow.Forward(options.Sink), relay]
            : [WriteFlow.Forward(options.Source), relay];
    }

    /// <summary>Returns the writes that are still to be relayed. A change log's are unknown.</summary>
    private static IEnumerable<int>? BacklogOf(DerivationRule rule, GroundTruth source) =>
        rule switch
        {
            DerivationRule.DualWrites => [],
            DerivationRule.Outbox => source
                .Log.ShownAfter(source.Log.Count)
                .Where(row => row.Key.StartsWith(SourceEvent.RowPrefix, StringComparison.Ordinal))
                .Select(row => row.Write),
            _ => null,
        };

    public override Component Deploy(ComponentDeployment deployment, DerivedStoreOptions options)
    {
        World world = deployment.World;
        Node[] nodes = world.Topology.ServersIn(options.RunsOn);
        Component source = deployment.Find(options.Source);
        Component sink = deployment.Find(options.Sink);
        var metrics = new DerivedMetrics(world.Metrics, deployment.Name, options);
        var layout = new DerivedLayout(world, options, metrics, source, sink)
        {
            Name = deployment.Name,
            Number = deployment.Others.Count,
            CanReadSink = deployment.Serves(options.Sink, KvFunction.Read),
        };
        ProcessRef[] applications =
        [
            .. nodes.Select(node =>
                world.Deploy(node, $"{deployment.Name}@{node.Name}", () => new DerivedApplication(layout))
            ),
        ];
        source.WatchLogEnd?.Invoke(metrics.RecordSourceEnd);
        string rule = $"{options.By} from {options.Source} to {options.Sink}";
        if (options.By != DerivationRule.DualWrites)
        {
            Node relayNode = options.RelayOn is { } place
                ? world.Topology.Nodes.First(node => !node.IsClient && node.IsIn(place))
                : nodes[0];
            layout.Relay = world.Deploy(relayNode, $"{deployment.Name}.relay@{relayNode.Name}", () =>
                new DerivedRelay(layout)
            );
            if (options.RebuildPlan is { Beside: true })
            {
                layout.Rebuilder = world.Deploy(
                    relayNode,
                    $"{deployment.Name}.rebuilder@{relayNode.Name}",
                    () => new Rebuilder(layout)
                );
            }

            rule += $", relay on {relayNode.Name}";
        }

        // A topic or queue holds messages instead of a copy, so it is not compared with the source.
        Component store = layout.CanReadSink ? sink : source;
        return new Component(deployment.Name, rule, applications, store.Truth)
        {
            Applications = options.By == DerivationRule.DualWrites ? [] : applications,
            Holders = store.Holders,
            IsDataStore = true,
            ServesHttp = true,
            FollowsCallerTimeout = true,
            Backlog = () => BacklogOf(options.By, source.Truth),
            Origin = layout.CanReadSink ? source.Truth : null,
        };
    }
}
