namespace Simulation.Tests.Composition;

/// <summary>A lock service and its workload, added to a generated architecture.</summary>
/// <param name="Workload">The entry of <c>workload:</c>.</param>
/// <param name="IsDurable">Whether tokens and guarded writes survive a failover, so that fencing must hold.</param>
internal sealed record LockPart(string Workload, bool IsDurable)
{
    public const string Fenced = "history(jobs) is fenced";

    private static readonly string[] DurableStores = ["raft", "chain", "sharded-kv", "sql", "sharded-sql"];
    private static readonly string[] LossyStores = ["primary-backup", "sql-patroni"];

    /// <summary>Adds a lock that guards one of the graph's own stores, or a new store if none can be guarded.</summary>
    public static LockPart AddTo(ArchitectureBuilder graph)
    {
        string guarded = graph.Names.FirstOrDefault(name => IsOneOf([.. DurableStores, .. LossyStores], name))
            ?? graph.Add("raft", "kind: kv-store, protocol: raft");
        graph.AddOption(guarded, "fencing: true");
        string product = graph.Pick("etcd", "etcd", "redis-sentinel");
        string locks = graph.Add("locks", $"product: {product}");
        return new LockPart(
            $"{{name: jobs, kind: lock, target: {locks}, guards: {guarded}, lease: 2s, clients: {{lab: 3}}, "
                + $"hold: {graph.Pick("100ms", "2500ms")}, {graph.Pick("think: 100ms", "rate: 10/s")}, "
                + "keys: {count: 2}, starts: 1s, lasts: 18s}",
            product == "etcd" && IsOneOf(DurableStores, guarded)
        );
    }

    private static bool IsOneOf(string[] parts, string name) =>
        parts.Contains(name.TrimEnd([.. "0123456789"]));
}
