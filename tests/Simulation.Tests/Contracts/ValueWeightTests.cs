using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Checks that every message accounts for the size of the values it carries.</summary>
public sealed class ValueWeightTests
{
    private const string Frame = """
        scenario: v1
        name: weights
        seed: 5
        duration: 16s
        topology:
          regions:
            a: {nodes: [n1, n2]}
            b: {nodes: [n3]}
          links:
            - {between: [a, b], latency: 3ms, loss: 0.5%}
        workload:
          - name: clients
            kind: KIND
            clients: {a: 3, b: 2}
            target: it
            rate: 80/s
            value: 5KB
            keys: {count: 40}
            timeout: 2s
        faults:
          - {id: cut, at: 3s, for: 3s, inject: partition, groups: [[a], [b]]}
          - {id: replaced, at: 8s, for: 2s, inject: wipe, nodes: [n3]}
        """;

    /// <summary>Workloads and components that together send every message type that can carry a value.</summary>
    private static readonly (string Name, string Kind, string Components)[] Designs =
    [
        .. StoreProtocol.All.Select(protocol =>
            (
                protocol.Name,
                "register",
                $$"""
                it:
                  kind: kv-store
                  protocol: {{protocol.Name}}
                  raft: {snapshot-after: 50, snapshot-keep: 5}
                  chain: {snapshot-after: 50}
                  primary-backup: {log-kept: 20}
                """
            )
        ),
        ("forwarded", "register", "it: {kind: kv-store, protocol: raft, raft: {forward: true}}"),
        ("set-crdt", "set", "it: {kind: kv-store, protocol: crdt, crdt: {type: or-set}}"),
        (
            "queue",
            "queue",
            "it: {kind: kv-store, protocol: raft, raft: {snapshot-after: 50, snapshot-keep: 5}}"
        ),
        ("broadcast", "set", "it: {kind: broadcast}"),
        ("rumors", "set", "it: {kind: broadcast, spread: rumor}"),
        (
            "transactions",
            "rw-register",
            "it: {kind: database, shards: 2, isolation: serializable, raft: {snapshot-after: 50, snapshot-keep: 5}}"
        ),
        ("lists", "list-append", "it: {kind: database, shards: 2, isolation: snapshot-isolation}"),
        (
            "records",
            "records",
            "it: {kind: database, shards: 2, routing: client, index: {kind: global}, partition: {slots: 16}}"
        ),
        (
            "cache",
            "register",
            """
            it: {kind: cache, of: db, near: {}}
            db: {kind: database, shards: 2}
            """
        ),
        (
            "outbox",
            "register",
            """
            it: {kind: derived-store, source: db, sink: search, by: outbox}
            db: {kind: database, isolation: serializable}
            search: {kind: kv-store, protocol: raft}
            """
        ),
        (
            "change-data-capture",
            "register",
            """
            it: {kind: derived-store, source: db, sink: search, by: change-data-capture}
            db: {kind: database, isolation: serializable, change-log: 100, raft: {snapshot-after: 50, snapshot-keep: 5}}
            search: {kind: kv-store, protocol: raft}
            """
        ),
        (
            "service",
            "register",
            """
            it: {kind: service, calls: [db]}
            db: {kind: kv-store, protocol: raft}
            """
        ),
    ];

    public static TheoryData<string> Names => [.. Designs.Select(design => design.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void No_message_is_smaller_than_the_values_it_carries(string name)
    {
        CarriedValues carried = Run(Designs.First(design => design.Name == name));

        Assert.Empty(carried.Undersized);
        Assert.NotEmpty(carried.Seen);
    }

    [Fact]
    public void Every_message_type_that_can_carry_a_value_is_covered()
    {
        HashSet<Type> seen = [.. Designs.SelectMany(design => Run(design).Seen)];

        Assert.Empty(CarriedValues.Carriers().Except(seen).Select(type => type.ToString()));
    }

    private static CarriedValues Run((string Name, string Kind, string Components) design)
    {
        string text =
            Frame.Replace("KIND", design.Kind, StringComparison.Ordinal)
            + "\ncomponents:\n  "
            + design.Components.ReplaceLineEndings("\n  ");
        var options = new RunOptions();
        using var live = new LiveRun(TestScenario.Load(text)[0], options);
        var carried = new CarriedValues();
        live.World.Network.AddRule(carried);
        live.Run(options);
        return carried;
    }
}
