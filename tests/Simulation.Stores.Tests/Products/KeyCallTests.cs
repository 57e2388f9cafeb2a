using Simulation.Checkers.Durability;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Stores.Products;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Plays the calls whose answers real Redis and etcd confirm on every product, kind and shape.</summary>
public sealed class KeyCallTests
{
    private const string GlobalIndex = "index: {kind: global, update: transactional}";
    private const string Cockroach = "product: cockroachdb, kind: database, shards: 2";
    private const string Mongo = "product: mongodb";
    private const string Redis = "product: redis-sentinel";

    private static readonly string[] ProductsWithTtl =
    [
        "redis",
        "mongodb",
        "etcd",
        "cockroachdb",
        "spanner",
        "dynamodb",
        "cosmos",
        "cassandra",
    ];

    private static readonly string[] Stores =
    [
        .. from model in StoreModels.All()
        from kind in model.Kinds
        select $"product: {model.Name}, kind: {kind}{SettingsOf(model.Name)}",
        "product: patroni, isolation: none",
        "product: patroni, shards: 2",
        "product: patroni, isolation: serializable",
        Mongo + ", kind: database, shards: 2",
        Mongo + ", kind: database, isolation: snapshot-isolation",
        Cockroach + ", isolation: none",
        Cockroach + ", " + GlobalIndex,
        "product: dynamodb-global-tables, MultiRegionConsistency: STRONG, ConsistentRead: true",
        "kind: kv-store, protocol: raft",
        "kind: kv-store, protocol: chain",
        "kind: kv-store, protocol: primary-backup",
        "kind: database, shards: 2",
        "kind: database, shards: 2, isolation: read-committed, " + GlobalIndex,
    ];

    public static TheoryData<string> All => [.. Stores];

    public static TheoryData<string> WithTtl => [.. Stores.Where(HasTtl)];

    public static TheoryData<string> WithoutTtl => [.. Stores.Where(store => !HasTtl(store))];

    [ScaledTheory]
    [MemberData(nameof(All))]
    public void Calls_get_the_answers_of_real_servers_before_and_after_a_restart(string keys)
    {
        using CalledStore store = new(keys);
        KeyCall[] basic =
        [
            .. KeyCall.Basic.Select(call =>
                IsCassandra(keys) && call is { Verb: "add", Key: "n" }
                    ? call with
                    {
                        Answer = KeyCall.Nil,
                    }
                    : call
            ),
        ];
        KeyCall[][] random =
        [
            .. TestScale
                .Seeds(10)
                .Select(seed => KeyCall.Generate(seed, 60, hasAdds: !IsCassandra(keys)).ToArray()),
        ];
        store.Play([.. basic, .. random.SelectMany(calls => calls[..30])]);
        int write = store.Call(KvFunction.Write, "named", Value.Of(1)).Operation;

        store.Restart();

        store.Play(new("get", "a", "3"), new("get", "n", "-2"));
        store.Play([
            .. basic.Select(call => call with { Key = call.Key + "2" }),
            .. random.SelectMany(calls => calls[30..]),
        ]);
        Assert.Equal(write, store.Call(KvFunction.Read, "named").Write);
        Assert.Null(store.Call(KvFunction.Read, "unwritten").Write);
    }

    [Theory]
    [MemberData(nameof(All))]
    public void A_preloaded_key_is_present_until_it_is_deleted(string keys)
    {
        using CalledStore store = new(keys);
        string key = store.PreloadedKey;

        store.Play(
            new("get", key, "preloaded"),
            new("cas", key, "mismatch", "1"),
            new("delete", key, "ok"),
            new("get", key, KeyCall.Nil),
            new("cas", key, "ok", "1")
        );
    }

    [Theory]
    [MemberData(nameof(All))]
    public void A_lock_has_one_owner_until_its_renewed_lease_ends(string keys)
    {
        using CalledStore store = new(keys);
        KvReply Call(KvFunction function, string owner) =>
            store.Call(function, "lock", Value.Of(owner), Value.Of(3.Seconds.Nanoseconds));

        Assert.Equal(Value.Of(1), Call(KvFunction.Acquire, "a").Result);
        store.Wait(2.Seconds);
        Assert.Equal(KvStatus.Done, Call(KvFunction.Renew, "a").Status);
        store.Wait(2.Seconds);
        Assert.Equal(KvStatus.Mismatch, Call(KvFunction.Acquire, "b").Status);
        store.Wait(2.Seconds);
        Assert.Equal(Value.Of(2), Call(KvFunction.Acquire, "b").Result);
        Assert.Equal(KvStatus.Mismatch, Call(KvFunction.Release, "a").Status);
        Assert.Equal(KvStatus.Done, Call(KvFunction.Release, "b").Status);
        Assert.Equal(Value.Of(3), Call(KvFunction.Acquire, "c").Result);
    }

    [Theory]
    [MemberData(nameof(WithTtl))]
    public void Rows_expire_with_and_without_a_restart_and_are_not_lost(string keys)
    {
        // Cassandra's counters have no time to live.
        KeyCall[] calls = [.. KeyCall.Expiring.Where(call => !IsCassandra(keys) || call.Key != "counter")];
        int wait = Array.FindIndex(calls, call => call.Verb == "wait");
        foreach (bool restarts in (bool[])[false, true])
        {
            using CalledStore store = new(keys);
            int write = store
                .Call(KvFunction.Write, store.PreloadedKey, Value.Of(1), ttlSeconds: 4)
                .Operation;
            store.Play(calls[..wait]);
            if (restarts)
            {
                store.Restart();
            }

            AwaitExpiry(store);

            store.Play([.. calls[(wait + 1)..], new("get", store.PreloadedKey, KeyCall.Nil)]);
            Assert.True(new WriteFates(0, store.Component.Truth, null, null).Survives(write));
        }
    }

    [Theory]
    [MemberData(nameof(WithoutTtl))]
    public void A_product_without_ttl_refuses_it_by_name(string keys)
    {
        using CalledStore store = new(keys);
        string name = keys.Split(' ', ',') is ["product:", var product, ..] ? product : "the store";

        Assert.Matches(
            $"^{name} (with .* )?has no ttl$",
            store.Call(KvFunction.Write, "a", Value.Of(1), ttlSeconds: 1).Reason
        );
        store.Play(new KeyCall("get", "a", KeyCall.Nil));
    }

    /// <summary>The row gets a time to live of 4 s at 2 s, and an increment at 4 s.</summary>
    [Theory]
    [InlineData(Redis, "", 5.9, 6.1)]
    [InlineData("product: cosmos-db", "", 7.9, 8.1)]
    [InlineData("product: etcd", "", 5.9, 6.6)]
    [InlineData("product: etcd", "{id: f, at: 5s, inject: move-leaders, component: db}", 9.9, 10.6)]
    [InlineData("product: etcd", "{id: f, at: 5s, inject: clock-jump, by: 500ms}", 5.9, 6.6)]
    [InlineData(Mongo, "", 59.9, 62.1)]
    [InlineData(Mongo, "{id: f, at: 9s, for: 20s, inject: crash, roles: [primary]}", 59, 62.1)]
    [InlineData(
        Mongo,
        "{id: f, at: 9s, for: 30s, inject: partition, direction: to, roles: [primary]}",
        59,
        62.1
    )]
    public void A_row_ends_when_its_product_says(string keys, string fault, double present, double absent)
    {
        using CalledStore store = new(keys, fault);
        store.Play(new KeyCall("put", "a", "ok", "1", TtlSeconds: 4));
        store.Wait(1980.Milliseconds);
        store.Play(new KeyCall("add", "a", "2", "1"));

        store.Wait(SimDuration.From(TimeSpan.FromSeconds(present - 4)));
        store.Play(new("get", "a", "2"), new("cas", "a", "mismatch", "1"));
        store.Wait(SimDuration.From(TimeSpan.FromSeconds(absent - present)));
        store.Play(new KeyCall("get", "a", KeyCall.Nil));
    }

    [Theory]
    [InlineData(Cockroach + ", " + GlobalIndex)]
    [InlineData(Cockroach + ", isolation: none, index: {kind: local}")]
    public void An_expired_record_stays_in_the_index_until_the_job_deletes_it(string keys)
    {
        using CalledStore store = new(keys);
        store.Call(KvFunction.Write, "a", Records.Of(7, 1), ttlSeconds: 1);
        store.Wait(3.Seconds);
        Assert.Equal("""[["a",[7,1]]]""", store.Call(KvFunction.Query, "", Value.Of(7)).Result.ToString());

        AwaitExpiry(store);

        Assert.Equal("[]", store.Call(KvFunction.Query, "", Value.Of(7)).Result.ToString());
    }

    /// <summary>Passes the slowest background job, and the leases and elections that follow the clock jump.</summary>
    private static void AwaitExpiry(CalledStore store)
    {
        store.SkipTime(60.Minutes * 48 - 50.Seconds);
        store.Wait(50.Seconds);
    }

    private static bool IsCassandra(string keys) => keys.Contains("cassandra", StringComparison.Ordinal);

    private static bool HasTtl(string keys) =>
        ProductsWithTtl.Any(name => keys.Contains(name, StringComparison.Ordinal))
        && !keys.Contains("STRONG", StringComparison.Ordinal);

    /// <summary>Returns the settings with which a product reads its latest write and keeps it in a restart.</summary>
    private static string SettingsOf(string product) =>
        product switch
        {
            "redis-sentinel" or "redis-cluster" => ", appendonly: yes",
            "cassandra" => ", consistency_level: QUORUM, commitlog_sync: batch",
            "dynamodb-global-tables" => ", ConsistentRead: true",
            "cosmos-db" => ", defaultConsistencyLevel: Strong",
            "vitess" or "citus" => ", shards: 2",
            _ => "",
        };
}
