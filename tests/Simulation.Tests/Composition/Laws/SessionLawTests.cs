using Simulation.Catalogue;
using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Histories.Writing;
using Simulation.Kernel.Randomness;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Composition.Laws;

/// <summary>
/// A client without concurrent requests is one session, whatever times out. With unique values, it violates monotonic
/// reads if it reads A, B and A again, or nothing after a value.
/// </summary>
/// <remarks>Source: Terry et al., "Session guarantees for weakly consistent replicated data", PDIS 1994.</remarks>
[Landing]
public sealed class SessionLawTests
{
    private const string Replica = "{from: replica}";
    private const string Nearest = "{from: nearest}";

    /// <summary>Each store with its weakest reads, and then the levels that promise the session guarantees.</summary>
    private static readonly Store[] Stores =
    [
        new("product: patroni", Replica),
        new("product: citus, isolation: read-committed", Replica, Nodes: 6),
        new("product: rds-multi-az"),
        new("product: rds-multi-az-cluster", Replica),
        new("product: kubernetes-eviction"),
        new("product: aurora", Replica),
        new("product: aurora-global", Nearest),
        new("product: mysql-orchestrator", Replica),
        new("product: vitess", Replica, Nodes: 6),
        new("product: redis-sentinel", Replica),
        new("product: redis-cluster", Replica, Nodes: 6),
        new("product: mongodb, w: 1", Replica),
        new("product: etcd", "{level: serializable}"),
        new("product: cassandra, consistency_level: ONE"),
        new("product: dynamodb-global-tables"),
        new("product: cosmos-db, defaultConsistencyLevel: Eventual"),
        new("product: cockroachdb", "{from: nearest, max-staleness: 5s}"),
        new("product: spanner", "{from: nearest, max-staleness: 15s}"),
        new("kind: kv-store, protocol: primary-backup", Replica),
        new("kind: kv-store, protocol: quorum, quorum: {read-quorum: 1, write-quorum: 1}"),
        new("kind: kv-store, protocol: multi-leader"),
        new("kind: kv-store, protocol: follower-read"),
        new("kind: kv-store, protocol: prefix-read"),
        new("product: mongodb", "{from: replica, level: session}", HasSessions: true),
        new(
            "product: mongodb, kind: database, shards: 2",
            "{from: nearest, level: session}",
            6,
            HasSessions: true
        ),
        new("product: cosmos-db, defaultConsistencyLevel: Session", HasSessions: true),
        new("kind: kv-store, protocol: raft", "{level: session}", HasSessions: true),
        new("kind: kv-store, protocol: chain", HasSessions: true),
        new("kind: kv-store, protocol: craq", HasSessions: true),
        new("kind: kv-store, protocol: fast-read", HasSessions: true),
        new("kind: kv-store, protocol: lazy-replication", HasSessions: true),
        new("kind: kv-store, protocol: bayou", HasSessions: true),
    ];

    [Fact]
    public void Every_product_is_generated() =>
        Assert.All(LabCatalog.Kinds.Models.Where(model => model.Kinds.Contains("database")), model =>
            Assert.Contains(Stores, store => store.Keys.Split(',')[0] == $"product: {model.Name}")
        );

    [SlowFact]
    [Generator]
    public void A_read_that_goes_back_violates_monotonic_reads()
    {
        int afterTimeout = 0;
        Law.AssertHolds(
            seed =>
            {
                Store store = Stores[seed % Stores.Length];
                string text = Generate(store, seed);
                RunResult run = ArchitectureRunner.Run(text);
                (Operation Earlier, Operation Later)[] back = [.. ReadsThatGoBack(run.Workloads[0])];
                afterTimeout +=
                    back.Length > 0 && back.All(two => two.Earlier.Process != two.Later.Process) ? 1 : 0;
                return new LawCase(FindViolation(store, run, back.Length > 0), text);
            },
            landingCount: Stores.Length
        );

        Assert.True(
            afterTimeout > 0,
            "no run went back only across a timeout, so the law has tested nothing"
        );
    }

    private static string? FindViolation(Store store, RunResult run, bool goesBack)
    {
        ExpectationOutcome monotonic = run.Expectations[0];
        History exported = HistoryReader.Read("users", HistoryJsonl.ToText(run.Workloads[0].Told)).Histories[
            0
        ];
        bool isViolated = Judge.Check(exported, "monotonic-reads", JudgeOptions.Default) is Verdict.Violated;
        if (goesBack && monotonic.Judgement != Judgement.Failed)
        {
            return $"a read went back, but the verdict is {monotonic.Judgement}";
        }

        if (isViolated != (monotonic.Judgement == Judgement.Failed))
        {
            return "the exported history has another verdict";
        }

        return store.HasSessions && run.Expectations[1] is { Judgement: Judgement.Failed } broken
            ? broken.Because
            : null;
    }

    /// <summary>
    /// Returns each read of a value that its client had left behind, with that client's previous read.
    /// </summary>
    private static IEnumerable<(Operation Earlier, Operation Later)> ReadsThatGoBack(WorkloadOutcome users) =>
        from read in users.History.Operations
        where read is { Function: Functions.Read, Outcome: Outcome.Succeeded }
        group read by (users.ClientOf(read)!.Value.Node, read.Key) into own
        let reads = own.ToArray()
        from index in Enumerable.Range(1, reads.Length - 1)
        let value = reads[index].Result
        where
            value != reads[index - 1].Result
            && (value.IsNil || reads.Take(index).Any(one => one.Result == value))
        select (reads[index - 1], reads[index]);

    /// <summary>
    /// Makes one zone fall behind, and then drives the clients of another zone away from their replica.
    /// </summary>
    private static string Generate(Store store, int seed)
    {
        RandomStream random = new RandomStream((ulong)seed).Split("sessions");
        int lagging = 1 + random.NextBelow(3);
        int stopped = 1 + ((lagging + random.NextBelow(2)) % 3);
        string[] nodes = [.. Enumerable.Range(1, store.Nodes).Select(number => $"n{number}")];
        string NodesOf(Func<int, bool> isIn) =>
            string.Join(", ", nodes.Where((_, index) => isIn(1 + (index % 3))));
        return $$$"""
            scenario: v1
            name: sessions-{{{seed}}}
            seed: {{{seed}}}
            duration: 24s
            topology: {regions: {lab: {zones: [z1, z2, z3], nodes: [{{{NodesOf(_ => true)}}}]}} }
            components: {db: { {{{store.Keys}}} }}
            workload:
              - {name: users, target: db, clients: {z1: 1, z2: 1, z3: 1}, starts: 5s, think: 100ms, timeout: 500ms,
                 keys: {count: 2}, mix: {read: 80%, write: 20%}{{{(
                store.Reads is null ? "" : $", reads: {store.Reads}"
            )}}} }
            faults:
              - {id: lag, at: 8s, for: 12s, inject: partition, optional: true,
                 groups: [[{{{NodesOf(zone => zone == lagging)}}}], [{{{NodesOf(zone => zone != lagging)}}}]]}
              - {id: stop, at: {{{11 + random.NextBelow(4)}}}s, for: {{{2
                + random.NextBelow(6)}}}s, optional: true,
                 inject: {{{(random.NextBelow(2) == 0 ? "crash" : "pause")}}}, nodes: [{{{NodesOf(zone =>
                zone == stopped
            )}}}]}
            expect: [{that: history(users) is monotonic-reads}, {that: history(users) is session}]
            """;
    }

    private sealed record Store(string Keys, string? Reads = null, int Nodes = 3, bool HasSessions = false);
}
