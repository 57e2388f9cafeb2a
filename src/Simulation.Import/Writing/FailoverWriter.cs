using Simulation.Import.Manifests;
using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>Writes the <c>primary-backup</c> section of a store: its replication, arbiter and failover.</summary>
/// <param name="usesProduct">Whether a product's model provides the defaults.</param>
internal sealed class FailoverWriter(
    ScenarioDraft draft,
    TopologyWriter topology,
    ServiceModel service,
    StoreModel store,
    bool usesProduct
)
{
    // CloudNativePG fails over once the primary's pod is not ready: at once if the pod is deleted, after three probes
    // at intervals of 10 s if it hangs, and after Kubernetes' node-monitor-grace-period if its node is lost.
    private const int FastestDetectionSeconds = 2;
    private const int ProbeSeconds = 30;
    private const int NodeGraceSeconds = 50;

    /// <summary>The assumed limit on what probes and a promotion add to twice a configured detection time.</summary>
    private const long PromotionNanosecondsMax = 10_000_000_000;

    private readonly YamlText _text = draft.Text;
    private readonly StoreProduct _product = store.Product.Value;
    private readonly int _replicas = service.ReplicasPerShard;
    private readonly string _path = $"components.{service.Name}";

    /// <summary>Whether the product's own settings make commits wait for a standby.</summary>
    private bool IsSynchronousProduct =>
        _product == StoreProduct.Citus
        || store.Settings.ContainsKey("synchronous_mode")
        || store.Settings.ContainsKey("durability-policy");

    public void Write()
    {
        bool hasStandbys = _replicas > 1 && _product.Replication == Replication.Standbys;
        bool keepsDefaults =
            IsSynchronousProduct && store is { Monitors: null, UsesControlPlane: false, Failover: null };
        if (store.Shards is not null && (!hasStandbys || keepsDefaults))
        {
            return;
        }

        if (usesProduct && _replicas == 1 && store is { Shards: null, Monitors: null })
        {
            return;
        }

        _text.Line(4, "primary-backup:");
        if (!usesProduct && (_replicas == 1 || hasStandbys))
        {
            _text.Line(6, "resumes-after: 0s");
        }

        if (
            !usesProduct
            && _product.System == StoreProduct.Sentinel.System
            && store.Kind == StoreKind.Database
        )
        {
            WriteRedisPersistence();
        }
        else if (!usesProduct && _replicas == 1 && store.Kind == StoreKind.Database)
        {
            WriteSync(store.Sync);
        }

        if (_replicas > 1 && store.Shards is null)
        {
            WritePrimary();
        }

        if (hasStandbys)
        {
            WriteReplication();
            WriteArbiter();
            WriteFailover();
        }
        else if (_replicas > 1 && _product.Replication == Replication.Group)
        {
            WriteGroup();
        }
        else if (usesProduct && store.Monitors is not null)
        {
            // Patroni demotes even a single server if it cannot reach its DCS.
            WriteArbiter();
        }
    }

    /// <summary>Writes the settings of redis.conf for servers that do not use the product's model.</summary>
    private void WriteRedisPersistence()
    {
        string kind = RedisPersistence.KindOf(store);
        Sourced<string>? sync = store.Settings.GetValueOrDefault("appendfsync");
        Sourced<string>? saves = store.Settings.GetValueOrDefault("save");
        const string Default = "Redis's default";
        _text.Line(
            6,
            $"persistence: {kind}",
            (saves ?? store.Settings.GetValueOrDefault("appendonly"))?.Origin ?? Default
        );
        if (kind == "log" && sync?.Value != "always")
        {
            _text.Line(
                6,
                $"sync-interval: {(sync?.Value == "no" ? DeployedStore.WritebackSeconds : 1)}s",
                sync?.Origin ?? Default
            );
        }
        else if (kind == "snapshots")
        {
            IEnumerable<string> points = (saves?.Value.Trim('"') ?? RedisPersistence.DefaultSaves)
                .Split(' ')
                .Chunk(2)
                .Select(pair => $"{{after: {pair[0]}s, writes: {pair[1]}}}");
            _text.Line(6, $"save-points: [{string.Join(", ", points)}]", saves?.Origin ?? Default);
        }
    }

    /// <summary>Gives a single server the durability of its product, whose model it does not use.</summary>
    private void WriteSync(LogSync sync)
    {
        if (sync.Interval is not { } interval)
        {
            return;
        }

        if (sync.IsWorstCase)
        {
            draft.Assumed.Add(
                new(Assumption.SyncedWrites, service.Name)
                {
                    Path = $"{_path}.primary-backup.sync-interval",
                    Value = "each write",
                    Alternative = Numbers.Timeout(interval),
                }
            );
        }
        else
        {
            _text.Line(6, $"sync-interval: {Numbers.Timeout(interval)}", sync.Origin);
        }
    }

    private void WritePrimary()
    {
        int preferred =
            store.Members.Count == 0 ? 0 : store.Members.Index().MaxBy(one => one.Item.Priority).Index;
        string primary = topology.PlacesOf(service)[preferred];
        if (service.Locations is { Source: not Source.Stated } && topology.HasPlaces)
        {
            Assume(Assumption.Primary, "primary", primary);
        }
        else
        {
            _text.Line(6, $"primary: {primary}");
        }
    }

    /// <summary>Writes members that commit together, and that continue only with a majority.</summary>
    private void WriteGroup()
    {
        bool isGalera = _product == StoreProduct.Galera;
        Sourced<long> detection = store.Failover is { Value: { } stated } fact
            ? new(stated, fact.Source, fact.Evidence)
            : store.Detection ?? new(isGalera ? 5_000_000_000 : 10_000_000_000);
        string timeout = Numbers.Timeout(detection.Value);
        _text
            .Line(6, isGalera ? "mode: sync" : "mode: majority")
            .Line(6, "election-spread: 10%")
            .Line(6, $"step-down-after: {timeout}", detection.Origin);
        if (isGalera)
        {
            _text.Line(6, $"view-timeout: {timeout}", detection.Origin);
        }

        string[] witnesses =
        [
            .. topology
                .PlacesOf(service)
                .Zip(store.Members)
                .Where(one => one.Second.Role == StoreRole.Arbiter)
                .Select(one => one.First),
        ];
        if (witnesses.Length > 0)
        {
            _text.Line(6, $"witnesses: [{string.Join(", ", witnesses)}]", service.Replicas.Origin);
        }

        if (detection.Source == Source.Stated)
        {
            _text.Line(6, $"election-timeout: {timeout}", detection.Origin);
        }
        else
        {
            WriteDetection(detection.Value);
        }
    }

    private void WriteDetection(long nanoseconds) =>
        Assume(
            Assumption.Promotion,
            "election-timeout",
            Numbers.Timeout(nanoseconds),
            worse: Numbers.Timeout((2 * nanoseconds) + PromotionNanosecondsMax)
        );

    private void WriteReplication()
    {
        if (
            !usesProduct
            && store.Settings.GetValueOrDefault("min-replicas-to-write") is { Value: not "0" } needed
            && (store.Settings.GetValueOrDefault("min-replicas-max-lag")?.Value ?? "10")
                is not "0"
                    and var seconds
        )
        {
            _text.Line(6, $"min-replicas: {{count: {needed.Value}, max-lag: {seconds}s}}", needed.Origin);
        }

        if (IsSynchronousProduct)
        {
            return;
        }

        if (store.SyncStandbys is { Value: > 0 } standbys)
        {
            _text
                .Line(6, "mode: semi-sync", standbys.Origin)
                .Line(6, $"sync-backups: {Math.Min(standbys.Value, _replicas - 1)}");
            if (store.SyncTimeout is { } timeout)
            {
                _text.Line(6, $"go-alone-after: {Numbers.Timeout(timeout)}");
            }
            else if (store.PrefersAvailability || (usesProduct && standbys.Source == Source.Stated))
            {
                _text.Line(6, $"go-alone-after: {ProbeSeconds}s");
            }
        }
        else if (store.Lag is { } lag)
        {
            _text.Line(6, $"shipping-delay: {Numbers.Timeout(lag.Value)}", lag.Origin);
        }
        else
        {
            // Only a failover loses writes, so the long lag must also be tried with the fastest one.
            Assume(Assumption.Lag, "shipping-delay", "100ms", better: "2s", worse: "2s");
        }
    }

    private void WriteArbiter()
    {
        if (!usesProduct)
        {
            _text
                .Line(6, $"arbiter: {{by: monitors, runs-on: {topology.ArbiterNodes}}}")
                .Line(6, "election-spread: 1%");
        }
        else if (store.Monitors is { } monitors)
        {
            _text.Line(6, "arbiter:", $"{monitors.Label}, {monitors.Replicas.Origin}");
            topology.WriteRunsOn(monitors, 8, $"{_path}.primary-backup.arbiter");
        }
        else if (store.Arbiters.Count is { } count)
        {
            string nodes = string.Join(", ", topology.ArbiterNodesOf(service, count.Value));
            _text.Line(6, $"arbiter: {{runs-on: [{nodes}]}}", Assumption.Arbiters.OriginOf(count));
        }
        else if (store.UsesControlPlane)
        {
            _text.Line(6, $"arbiter: {{runs-on: {topology.ArbiterNodes}}}", "the Kubernetes API");
        }
        else if (
            store.Product is { Source: Source.Declared }
            && _product == StoreProduct.Sentinel
            && _replicas is < 3 or > 5
        )
        {
            // The product's model would add or leave out Sentinels.
            _text.Line(
                6,
                $"arbiter: {{runs-on: [{string.Join(", ", topology.PlacesOf(service))}]}}",
                "one Sentinel in each pod"
            );
        }

        new MemberAssumptions(draft, topology, service, store).RecordArbiters();
    }

    private void WriteFailover()
    {
        if (store.IsolationSeconds is { } seconds)
        {
            _text.Line(6, $"step-down-after: {seconds}s", store.Product.Origin);
        }

        if (
            _product == StoreProduct.CloudNativePg
            && store is { PromotesByQuorum: true, SyncStandbys.Value: > 0, Failover: not { Value: null } }
        )
        {
            _text.Line(6, "promotion: {from: quorum}", $"failoverQuorum, {store.Product.Origin}");
        }

        if (store.Failover is { } stated)
        {
            _text.Line(
                6,
                stated.Value is null
                    ? "promotion: {by-hand: true}"
                    : $"election-timeout: {Numbers.Timeout(stated.Value)}",
                stated.Origin
            );
            if (stated.IsAssumed)
            {
                draft.Assumed.Add(
                    new(Assumption.NoFailover, service.Name)
                    {
                        Path = $"{_path}.primary-backup.promotion.by-hand",
                        Value = "true",
                    }
                );
            }
        }
        else if (store.Detection is { } configured)
        {
            WriteDetection(configured.Value);
        }
        else if (_product == StoreProduct.CloudNativePg)
        {
            string After(int detection) => $"{detection + store.FailoverDelaySeconds}s";
            Assume(
                Assumption.Detection,
                "election-timeout",
                After(ProbeSeconds),
                After(FastestDetectionSeconds),
                After(NodeGraceSeconds)
            );
        }
        else if (!usesProduct)
        {
            _text.Line(6, "promotion:");
            Assume(Assumption.NoFailover, "promotion.by-hand", "true", better: "false");
        }
    }

    private void Assume(
        Assumption assumption,
        string key,
        string value,
        string? better = null,
        string? worse = null
    ) =>
        draft.WriteAssumed(
            new(assumption, service.Name) { Path = $"{_path}.primary-backup.{key}", Value = value },
            better,
            worse
        );
}
