using Simulation.Import.Manifests;
using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>Writes a database or cache, and records what it assumes.</summary>
/// <remarks>
/// Traces show neither keys nor locks, so the store is a kv-store with the product's replication and failover.
/// </remarks>
/// <param name="hasOnlyStores">Whether the model has no services or traced times.</param>
internal sealed class StoreWriter(
    ScenarioDraft draft,
    TopologyWriter topology,
    ServiceModel service,
    StoreModel store,
    bool hasOnlyStores
)
{
    private readonly YamlText _text = draft.Text;
    private readonly StoreProduct _product = store.Product.Value;
    private readonly int _replicas = service.ReplicasPerShard;
    private readonly string _path = $"components.{service.Name}";

    /// <summary>A single server needs its product's model only for the settings of its files, or for its DCS.</summary>
    private bool UsesProduct =>
        _product.HasModel
        && (
            service.Replicas.Value > 1
            || (
                _product.RunsAlone
                && (store.IsFromFiles || store.Monitors?.Store?.Product.Value.System == "etcd")
            )
        );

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
                !writes && store.StandbyReads.Contains(target) && target.Service.ReplicasPerShard > 1,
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
            .Line(4, store.Shards is null ? "kind: kv-store" : "kind: database")
            .Line(4, UsesProduct ? $"product: {_product.Name}" : "protocol: primary-backup");
        topology.WriteRunsOn(service, 4, _path);
        if (store.Shards is { } shards)
        {
            _text.Line(4, $"shards: {shards.Value}", Assumption.Undecided.OriginOf(shards));
        }

        if (UsesProduct)
        {
            WriteSettings();
        }

        bool isPrimaryBackup = !UsesProduct || _product.Replication != Replication.Majority;
        draft.WriteStorage(service, service.Name, canRestartEmpty: isPrimaryBackup);
        if (isPrimaryBackup)
        {
            _text.Line(
                4,
                $"replication: {{factor: {_replicas}}}",
                Assumption.Replicas.OriginOf(service.Replicas)
            );
            new FailoverWriter(draft, topology, service, store, UsesProduct).Write();
        }

        if (
            (!store.IsFromFiles && !hasOnlyStores)
            || service.Endpoints.Exists(one => !one.ServiceTime.IsAssumed)
        )
        {
            _text.Line(4, "disk: {fsync: 1us}", "the traced times include the disk");
        }

        new MemberAssumptions(draft, topology, service, store).RecordMembers(hasFactor: isPrimaryBackup);
        RecordAssumedSettings();
    }

    private void RecordAssumedSettings()
    {
        AssumedValue At(Assumption assumption, string key, string value) =>
            new(assumption, service.Name) { Path = $"{_path}.{key}", Value = value };

        // Workers and hit ratios describe how a store serves other services.
        if (!hasOnlyStores)
        {
            draft.Assumed.Add(new(Assumption.Stores, service.Name));
            if (service.Workers.IsAssumed)
            {
                draft.Assumed.Add(At(Assumption.Workers, "workers", "unlimited"));
            }
        }

        if (store.HasBootstrapSettings)
        {
            draft.Assumed.Add(new(Assumption.Bootstrap, service.Name));
        }

        if (store is { MayPersistLess: true, Kind: StoreKind.Database })
        {
            draft.Assumed.Add(
                At(
                    Assumption.MasterPersistence,
                    "primary-backup.persistence",
                    RedisPersistence.KindOf(store)
                ) with
                {
                    Alternative = "none",
                }
            );
        }

        if (_product.System == "cassandra" && UsesProduct)
        {
            draft.Assumed.Add(At(Assumption.Keyspace, "replication_factor", "3"));
            draft.Assumed.Add(At(Assumption.Keyspace, "consistency_level", "LOCAL_ONE"));
        }
    }

    /// <summary>Writes the settings and roles that the manifests declare, under the product's own names.</summary>
    private void WriteSettings()
    {
        foreach ((string name, Sourced<string> setting) in store.Settings)
        {
            _text.Line(4, $"{name}: {setting.Value}", setting.Origin);
        }

        (StoreMember Member, string Node)[] members = [.. store.Members.Zip(topology.PlacesOf(service))];
        IEnumerable<string> With(StoreRole role) =>
            members.Where(one => one.Member.Role == role).Select(one => one.Node);
        void WriteAll(string key, string brackets, IEnumerable<string> items)
        {
            if (string.Join(", ", items) is { Length: > 0 } list)
            {
                _text.Line(4, $"{key}: {brackets[0]}{list}{brackets[1]}", service.Replicas.Origin);
            }
        }

        WriteAll("arbiterOnly", "[]", With(StoreRole.Arbiter));
        WriteAll("hidden", "[]", With(StoreRole.Hidden));
        WriteAll("votes", "{}", With(StoreRole.NonVoting).Select(node => $"{node}: 0"));
        WriteAll(
            "priority",
            "{}",
            members
                .Where(one => one.Member is { Priority: not 1, Role: not StoreRole.Arbiter })
                .Select(one => $"{one.Node}: {one.Member.Priority}")
        );
    }
}
