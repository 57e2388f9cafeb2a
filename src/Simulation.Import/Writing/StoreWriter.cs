using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>Writes a database or cache, and records what it assumes.</summary>
/// <remarks>
/// Traces show neither keys nor locks, so the store is a kv-store with the product's replication and failover.
/// </remarks>
internal sealed class StoreWriter(
    ScenarioDraft draft,
    TopologyWriter topology,
    ServiceModel service,
    StoreModel store
)
{
    // CloudNativePG fails over once the primary's pod is not ready: at once if the pod is deleted, after three probes
    // at intervals of 10 s if it hangs, and after Kubernetes' node-monitor-grace-period if its node is lost.
    private const int FastestDetectionSeconds = 2;
    private const int ProbeSeconds = 30;
    private const int NodeGraceSeconds = 50;

    private readonly YamlText _text = draft.Text;
    private readonly StoreProduct _product = store.Product.Value;
    private readonly int _replicas = service.Replicas.Value;
    private readonly string _path = $"components.{service.Name}";

    private bool UsesProduct => _product.HasModel && _replicas > 1;

    /// <summary>Returns the keys of a step that select the operation of a call.</summary>
    public static IEnumerable<(string Text, string? Comment)> OperationOf(CallStep call, ScenarioDraft draft)
    {
        EndpointModel target = call.Dependency.Target;
        if (target.Service.Store is not { } store)
        {
            return [($"endpoint: {target.Name}", null)];
        }

        bool isBroker = store.Kind == StoreKind.MessageBroker;
        long[] times = isBroker ? BrokerWriter.PublishTimeOf(target) : target.ServiceTime.Value;
        bool isLookup = call.OnMiss.Count > 0;
        bool changesData = store.StandbyReads.Contains(target) ? target.Writes : target.MayWrite;
        bool writes = isBroker || (changesData && store.Kind == StoreKind.Database && !isLookup);
        if (writes && target.IsProcedure)
        {
            draft.Assumed.Add(new(Assumption.Procedures, target.Service.Name));
        }

        // The drivers of MongoDB and of majority-based stores wait for an election.
        bool waits =
            isBroker || store.Product.Value is { System: "mongodb" } or { Replication: Replication.Majority };
        (bool Applies, string Text, string? Comment)[] keys =
        [
            (!isLookup, writes ? "write: true" : "forward: false", target.Route),
            (
                !writes && store.StandbyReads.Contains(target) && target.Service.Replicas.Value > 1,
                "reads: {from: replica}",
                null
            ),
            (!waits, "fail-fast: true", null),
            (
                true,
                $"store-time: {draft.Distribution(times, ScenarioDraft.TableOf(target))}",
                target.ServiceTime.Origin
            ),
            (target.ErrorRatio > 0, $"store-errors: {Numbers.Percent(target.ErrorRatio)}", "observed"),
        ];
        return keys.Where(key => key.Applies).Select(key => (key.Text, key.Comment));
    }

    public void Write()
    {
        _text
            .Line(2, $"{service.Name}:", $"{_product.Name}, {store.Product.Origin}")
            .Line(4, "kind: kv-store")
            .Line(4, UsesProduct ? $"product: {_product.Name}" : "protocol: primary-backup");
        topology.WriteRunsOn(service, 4, _path);
        if (!UsesProduct || _product.Replication != Replication.Majority)
        {
            _text.Line(
                4,
                $"replication: {{factor: {_replicas}}}",
                Assumption.Replicas.OriginOf(service.Replicas)
            );
            WritePrimaryBackup();
        }

        _text.Line(4, "disk: {fsync: 1us}", "the traced times include the disk");
        draft.Assumed.Add(new(Assumption.Stores, service.Name));
        if (service.Replicas.IsAssumed)
        {
            draft.Assumed.Add(new(Assumption.Replicas, service.Name));
        }

        if (service.Workers.IsAssumed)
        {
            draft.Assumed.Add(
                new(Assumption.Workers, service.Name) { Path = $"{_path}.workers", Value = "unlimited" }
            );
        }
    }

    private void WritePrimaryBackup()
    {
        _text.Line(4, "primary-backup:");
        if (!UsesProduct)
        {
            _text.Line(6, "resumes-after: 0s");
        }

        if (_product.System == StoreProduct.Sentinel.System && store.Kind == StoreKind.Database)
        {
            Assume(Assumption.Durability, "persistence", "log", worse: "none");
        }

        if (_replicas == 1)
        {
            return;
        }

        string primary = topology.PlacesOf(service)[0];
        if (service.Locations is { Source: not Source.Stated } && topology.HasPlaces)
        {
            Assume(Assumption.Primary, "primary", primary);
        }
        else
        {
            _text.Line(6, $"primary: {primary}");
        }

        if (_product.Replication == Replication.Standbys)
        {
            WriteReplication();
            WriteFailover();
        }
    }

    private void WriteReplication()
    {
        if (store.SyncStandbys is { Value: > 0 } standbys)
        {
            _text
                .Line(6, "mode: semi-sync", standbys.Origin)
                .Line(6, $"sync-backups: {Math.Min(standbys.Value, _replicas - 1)}");
            if (store.PrefersAvailability || UsesProduct)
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

    private void WriteFailover()
    {
        if (!UsesProduct)
        {
            _text
                .Line(6, $"arbiter: {{by: monitors, runs-on: {topology.ArbiterNodes}}}")
                .Line(6, "election-spread: 1%");
        }

        if (store.IsolationSeconds is { } seconds)
        {
            _text.Line(6, $"step-down-after: {seconds}s", store.Product.Origin);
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
        else if (!UsesProduct)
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
