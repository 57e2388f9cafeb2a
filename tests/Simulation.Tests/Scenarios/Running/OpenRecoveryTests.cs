using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>Compares the RTO of a run that ends during an outage with that of a longer run.</summary>
public sealed class OpenRecoveryTests
{
    private const string Standbys = "kind: kv-store, protocol: primary-backup, primary-backup: ";
    private const string Leader = "at: 15s, inject: crash, roles: [leader]";
    private const string Router =
        "api: {kind: service, runs-on: [a, b], replicas: 6}, edge: {kind: traffic-router, target: api, order: [a, b]";
    private const string Log =
        "q: {kind: message-broker, runs-on: [a], masters-on: [b], partitions: 1, replicas: ";
    private const string Messages = "target: q, kind: messages, producer: {timeout: 2s, attempt-timeout: 1s}";
    private const string Pod = "c: {kind: cluster, runs-on: [a], deployments: {web: {replicas: 1}}}";
    private const string Scaled =
        "api: {kind: service, runs-on: [a], autoscale: {min: 1, max: 3, target: {cpu: 60%}}}";

    [Theory]
    [InlineData("product: patroni", Leader, true)]
    [InlineData("product: mongodb", "at: 25s, inject: crash, roles: [leader]", true)]
    [InlineData(Standbys + "{promotion: {operator: true, decision: 30s} }", Leader, true)]
    [InlineData("product: redis-sentinel", Leader, true)]
    [InlineData("product: etcd", "at: 25s, inject: crash, nodes: [db-1, db-2]", false)]
    [InlineData("product: etcd", "at: 29500ms, inject: crash, roles: [leader]", true)]
    [InlineData("product: etcd", "at: 15s, inject: crash, service: db, restart-after: 30s", true)]
    [InlineData("product: etcd", "at: 15s, inject: restart, nodes: [db-1, db-2], takes: 30s", true)]
    [InlineData("product: mongodb", "at: 25s, inject: crash, nodes: [db-1, db-2]", false)]
    [InlineData("product: patroni", "at: 15s, inject: crash, service: db", false)]
    [InlineData(Standbys + "{promotion: {by-hand: true} }", Leader, false)]
    public void The_RTO_is_never_only_if_a_longer_run_does_not_recover(
        string store,
        string fault,
        bool recovers
    ) =>
        Check(
            $$"""
            components: {db: { {{store}} } }
            workload: [{name: w, target: db, rate: 10/s, mix: {write: 100%} }]
            faults: [{id: f, {{fault}} }]
            """,
            [30],
            limit: 60,
            recovers
        );

    [SlowTheory, Landing]
    [InlineData(Router + "}", "target: edge", "regions: [a]", new[] { 16, 35, 45 }, true)]
    [InlineData(Router + ", mode: anycast}", "target: edge", "regions: [a]", new[] { 16, 35, 40 }, true)]
    [InlineData(Router + ", ignore-ttl: 100%}", "target: edge", "regions: [a]", new[] { 90 }, false)]
    [InlineData(Router + "}", "target: edge", "regions: [a, b]", new[] { 16 }, false)]
    [InlineData(Log + "3}", Messages, "nodes: [a-1]", new[] { 14, 16, 18, 20 }, true)]
    [InlineData(Log + "1}", Messages, "nodes: [a-1]", new[] { 16 }, false)]
    [InlineData(Pod, "target: c.web", "nodes: [a-1]", new[] { 20, 70, 355, 360, 363 }, true)]
    [InlineData(Pod, "target: c.web", "nodes: [a-1], service: c.web", new[] { 20 }, false)]
    [InlineData(Pod, "target: c.web", "nodes: [a-1, a-2, a-3]", new[] { 20 }, false)]
    [InlineData(Scaled, "target: api", "nodes: [a-1]", new[] { 16, 45, 65, 71 }, true)]
    public void The_same_holds_for_routers_brokers_pods_and_autoscalers(
        string components,
        string load,
        string lost,
        int[] ends,
        bool recovers
    ) =>
        Check(
            $$"""
            topology: {regions: {a: {nodes: 3}, b: {nodes: 3}, users: {} } }
            components: { {{components}} }
            workload: [{name: w, clients: {users: 4}, rate: 10/s, {{load}} }]
            faults: [{id: f, at: 10s, inject: crash, {{lost}} }]
            """,
            ends,
            limit: 380,
            recovers
        );

    /// <summary>
    /// The failover takes about 30 s, in which about 290 requests queue. At 70 ms each, they drain at 14.3 - 10 a
    /// second, until about 110 s. At 110 ms the load is 110%, and the queue never drains.
    /// </summary>
    [Theory]
    [InlineData("70ms", "constant", "", new[] { 46, 70, 100 }, true)]
    [InlineData("70ms", "poisson", "", new[] { 55, 80 }, true)]
    [InlineData("110ms", "constant", "", new[] { 50, 70 }, false)]
    [InlineData("110ms", "poisson", ", queue: {limit: 50}", new[] { 70, 100 }, false)]
    public void The_same_holds_for_a_backlog(
        string serviceTime,
        string arrival,
        string queue,
        int[] ends,
        bool recovers
    ) =>
        Check(
            $$"""
            topology: {regions: {a: {nodes: 3} } }
            components:
              db: {product: patroni}
              api: {kind: service, runs-on: [a-3], service-time: {{serviceTime}}, while-waiting: held, calls: [db], call-timeout: 2s{{queue}} }
            workload: [{name: w, target: api, rate: 10/s, arrival: {{arrival}}, mix: {write: 100%} }]
            faults: [{id: f, at: 10s, inject: crash, roles: [leader]}]
            """,
            ends,
            limit: 200,
            recovers
        );

    /// <summary>Patroni's lock expires 20 to 30 s after the crash, long after these loads have ended.</summary>
    [Theory]
    [InlineData("lasts: 15s", "rto > 40s")]
    [InlineData("lasts: 15s", "rto < 35s")]
    [InlineData("stages: [{for: 14s, to: 20/s}, {for: 1s, to: 0/s}]", "rto > 40s")]
    public void The_RTO_is_a_lower_bound_if_the_load_ends_during_the_outage(string end, string limit)
    {
        string scenario = $$"""
            scenario: v1
            name: it
            duration: 70s
            components: {db: {product: patroni} }
            workload: [{name: w, target: db, rate: 20/s, {{end}} }]
            faults: [{at: 10s, inject: crash, roles: [leader]}]
            expect: [{that: {{limit}} }]
            """;

        var outcome = Assert.Single(TestScenario.Run(TestScenario.Load(scenario)[0]).Expectations);

        Assert.Equal(Judgement.Unknown, outcome.Judgement);
    }

    /// <summary>
    /// From 30 s on, one worker needs over 60 ms for each of 20 requests a second. The wait grows by 0.2 s a second,
    /// and reaches the timeout of 5 s at 55 s. With 30 ms the load is about 60%, and the queue is stable.
    /// </summary>
    [Theory]
    [InlineData("60ms", "constant", 33, Judgement.Unknown)]
    [InlineData("60ms", "constant", 50, Judgement.Unknown)]
    [InlineData("70ms", "poisson", 38, Judgement.Unknown)]
    [InlineData("60ms", "constant, lasts: 45s", 100, Judgement.Held)]
    [InlineData("60ms", "constant", 100, Judgement.Failed)]
    [InlineData("30ms", "constant", 33, Judgement.Held)]
    [InlineData("30ms", "poisson", 36, Judgement.Held)]
    [InlineData("30ms", "poisson", 100, Judgement.Held)]
    public void The_RTO_is_a_lower_bound_if_the_run_ends_while_a_queue_grows(
        string delay,
        string arrival,
        int seconds,
        Judgement verdict
    )
    {
        string scenario = $$"""
            scenario: v1
            name: it
            duration: {{seconds}}s
            components:
              db: {product: patroni}
              api: {kind: service, replicas: 1, workers: 1, while-waiting: held, calls: [db]}
            workload: [{name: w, target: api, rate: 20/s, arrival: {{arrival}}, timeout: 5s}]
            faults: [{at: 30s, inject: slow-service, service: db, add: {{delay}} }]
            expect: [{that: rto < 20s}]
            """;

        var outcome = Assert.Single(TestScenario.Run(TestScenario.Load(scenario)[0]).Expectations);

        Assert.Equal(verdict, outcome.Judgement);
    }

    /// <summary>Only the 60 s after the fault are observed, so a recovery after 61 s cannot be ruled out.</summary>
    [Theory]
    [InlineData(59, false)]
    [InlineData(61, true)]
    public void Never_comes_with_a_warning_if_the_run_ended_before_the_limit(int limit, bool warns)
    {
        string scenario = $$"""
            scenario: v1
            name: it
            duration: 100s
            topology: {regions: {a: {nodes: 1} } }
            components: {api: {kind: service} }
            workload: [{name: w, target: api, rate: 10/s}]
            faults: [{at: 40s, inject: crash, nodes: [a-1]}]
            expect: [{that: rto < {{limit}}s}]
            """;

        var outcome = Assert.Single(TestScenario.Run(TestScenario.Load(scenario)[0]).Expectations);

        Assert.Equal((Judgement.Failed, "never"), (outcome.Judgement, outcome.Was));
        Assert.Equal(warns, outcome.Because.Contains("a longer run may meet it", StringComparison.Ordinal));
    }

    /// <summary>Runs a system until each end, and until after a limit of the RTO. Times are in seconds.</summary>
    private static void Check(string system, int[] ends, int limit, bool recovers)
    {
        Judgement VerdictAfter(int seconds) =>
            TestScenario
                .Run(
                    TestScenario.Load(
                        $"scenario: v1\nname: it\nduration: {seconds}s\n{system}\nexpect: [{{that: rto < {limit}s}}]"
                    )[0]
                )
                .Expectations[0]
                .Judgement;

        Assert.Equal(recovers ? Judgement.Held : Judgement.Failed, VerdictAfter(limit + 30));
        Assert.All(ends, end =>
            Assert.Equal(recovers ? Judgement.Unknown : Judgement.Failed, VerdictAfter(end))
        );
    }
}
