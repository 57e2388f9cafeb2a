using Simulation.Experiments.Lab;
using Simulation.Histories;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Tests.Composition.Laws;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>
/// The law that a fault gives a model and its real server the same primaries at about the same times.
/// </summary>
[Collection(Collection)]
public sealed class ServerModelAgreementTests
{
    private const string Isolate = "for: 30s, inject: partition, groups: [[n1], [n2, n3]]";
    private const string LongCrash = "for: 30s, inject: crash, nodes: [n1]";

    /// <summary>
    /// Only Patroni gets this fault. When it heals, the master's first reply races with the Sentinels' votes that it is
    /// down, so Redis may or may not fail over (<c>sentinelCheckObjectivelyDown</c> in sentinel.c).
    /// </summary>
    private const string SplitAll = "for: 30s, inject: partition, groups: [[n1], [n2], [n3]]";

    /// <summary>The first primary is n1, and each node has a Sentinel or a member of the DCS.</summary>
    private static readonly string[] Faults =
    [
        LongCrash,
        "for: 2s, inject: crash, nodes: [n1]",
        "inject: crash, lose-unsynced: false, nodes: [n1]",
        "for: 2s, inject: wipe, nodes: [n1]",
        "for: 30s, inject: crash, nodes: [n2]",
        "for: 2s, inject: pause, nodes: [n1]",
        "for: 30s, inject: pause, nodes: [n1]",
        Isolate,
        $"{Isolate}, direction: from",
        $"{Isolate}, direction: to",
        "for: 30s, inject: partition, groups: [[n1], [n2]]",
        "for: 30s, inject: crash, nodes: [n2, n3]",
        "for: 30s, inject: pause, nodes: [n2, n3]",
        "for: 30s, inject: crash, nodes: [n1, n2, n3]",
        "for: 30s, inject: disk-stall, nodes: [n1]",
        "for: 30s, inject: disk-latency, add: 100ms",
        // The model's heartbeats start at the promotion, so whole seconds would heal exactly on one in every seed.
        "for: 29750ms, inject: forced-split-brain",
    ];

    public static MatrixTheoryData<string, string> Cases => new(["postgres", "redis"], Faults);

    [SlowTheory]
    [MemberData(nameof(Cases))]
    [InlineData("postgres", SplitAll)]
    public void A_model_and_its_real_server_have_the_same_primaries(string server, string fault)
    {
        (string product, string timers) =
            server == "redis"
                ? ("redis-sentinel", "down-after-milliseconds: 5000")
                : ("patroni", "ttl: 20, loop_wait: 2, retry_timeout: 3");
        Dictionary<(string Keys, int Seed), (string Change, double Seconds)[]> runs = [];
        (string Change, double Seconds)[] ChangesOf(string keys, int seed) =>
            runs[(keys, seed)] = runs.GetValueOrDefault((keys, seed))
                ??
                [
                    .. RunChanges($"{keys}, {timers}", fault, seed)
                        .Where(one => server != "redis" || !IsRedisRestart(one.Change, fault)),
                ];

        (string model, string real) = ($"product: {product}", $"{KeysOf(server)}, replicas: 3");
        string[] expected = [.. ChangesOf(real, seed: 1).Select(one => one.Change)];
        double[] TimesOf(string keys, int seed)
        {
            Assert.Equal(expected, ChangesOf(keys, seed).Select(one => one.Change));
            return [.. ChangesOf(keys, seed).Select(one => one.Seconds)];
        }

        Assert.All(TimesOf(model, seed: 1), (_, index) =>
            Assert.Null(
                SeedSpread.FindDifference(
                    expected[index],
                    seed => TimesOf(model, seed)[index],
                    seed => TimesOf(real, seed)[index]
                )
            )
        );
    }

    [SlowTheory]
    [InlineData(null, "disk-stall, nodes: [n1]")]
    [InlineData(null, "disk-stall, nodes: [n2]")]
    [InlineData(null, "crash, nodes: [n1, n2, n3]")]
    [InlineData(null, "forced-split-brain")]
    [InlineData("always", "disk-stall, nodes: [n1]")]
    [InlineData("everysec", "disk-stall, nodes: [n1]")]
    [InlineData("always", "crash, nodes: [n1, n2, n3]")]
    [InlineData("everysec", "crash, nodes: [n1, n2, n3]")]
    [InlineData("no", "crash, nodes: [n1, n2, n3]")]
    [InlineData("no", "crash, lose-unsynced: false, nodes: [n1, n2, n3]")]
    [InlineData("always", "forced-split-brain")]
    public void A_model_and_its_real_server_block_and_lose_writes_alike(string? appendfsync, string fault)
    {
        string settings = $"appendonly: yes, appendfsync: {appendfsync}";
        (string model, string real) = appendfsync is null
            ? ("product: patroni", KeysOf("postgres"))
            : ($"product: redis-sentinel, {settings}", $"{KeysOf("redis")}, settings: {{{settings}}}");
        string app =
            $"app: {{kind: dotnet, app: {ApplicationScenarios.App}, runs-on: [web], args: [orders, '{{db}}'], "
            + "write: {post: '/{value}'}}";

        Assert.Equal(RunWrites(real, app, fault), RunWrites(model, app: null, fault));
    }

    /// <summary>Returns whether writes succeed during a fault, and the verdict on acknowledged writes.</summary>
    private static (bool AcceptsWrites, Judgement KeepsWrites) RunWrites(
        string keys,
        string? app,
        string fault
    )
    {
        RunResult run = Load(
            $$"""
            scenario: v1
            name: agreement
            seed: 2
            duration: 25s
            topology: {regions: {dc: {nodes: [n1, n2, n3, web]} } }
            components:
              db: { {{keys}}, runs-on: [n1, n2, n3]}
              {{app}}
            workload: [{name: users, target: {{(
                app is null ? "db" : "app"
            )}}, rate: 10/s, starts: 1s, mix: {write: 100%} }]
            faults: [{id: f, at: 4900ms, for: 2s, inject: {{fault}} }]
            expect: [{that: rolled_back_writes == 0}]
            """
        )
            .Runs[0]
            .Run(new RunWishes { SkipsRepeat = true })!;
        return (
            run.Workloads[0]
                .History.Operations.Any(one =>
                    one
                        is {
                            Outcome: Outcome.Succeeded,
                            Invoked.TotalSeconds: > 5,
                            Completed.TotalSeconds: < 6.9
                        }
                ),
            run.Expectations.Single(one => one.That == "rolled_back_writes == 0").Judgement
        );
    }

    /// <summary>
    /// Returns whether a change only describes a restart. Real Redis starts as a master without an event. If it has
    /// been replaced, Sentinel demotes it later, whereas the model starts it as a replica. No client uses it
    /// meanwhile, because clients ask a Sentinel whenever they reconnect (Redis documentation, "Sentinel client
    /// spec").
    /// </summary>
    private static bool IsRedisRestart(string change, string fault) =>
        change == "n1 primary-resumed" || (change == "n1 stepped-down" && fault == LongCrash);

    /// <summary>Returns the role changes, timed from the fault to the millisecond.
    /// The seed also varies the fault's phase among the timers.</summary>
    private static IEnumerable<(string Change, double Seconds)> RunChanges(
        string keys,
        string fault,
        int seed
    )
    {
        // A Sentinel keeps a connection that is younger than 15 s, and the model has a running system.
        int startMilliseconds = 18_000 + (seed * 1_237 % 2_000);
        RunResult run = Load(
            $$"""
            scenario: v1
            name: agreement
            seed: {{seed}}
                duration: 75s
                topology: {regions: {dc: {nodes: [n1, n2, n3]} } }
                components: {db: { {{keys}}, runs-on: [n1, n2, n3]} }
                workload: []
            faults: [{id: f, at: {{startMilliseconds}}ms, {{fault}} }]
            """
        )
            .Runs[0]
            .Run(new RunWishes { SkipsRepeat = true })!;
        return from one in run.Happened
            where one.Name is "failover" or "stepped-down" or "primary-resumed"
            select (
                $"{(one.Node == "n1" ? "n1" : "standby")} {one.Name}",
                Math.Round(one.Time.TotalSeconds - (startMilliseconds / 1_000.0), 3)
            );
    }
}
