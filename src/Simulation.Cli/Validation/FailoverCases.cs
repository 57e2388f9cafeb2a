using Simulation.Experiments.Lab;
using Simulation.Real.Failovers;
using static Simulation.Cli.Validation.FailoverMeasure;
using Settings = System.Collections.Generic.Dictionary<string, string>;

namespace Simulation.Cli.Validation;

/// <summary>
/// The failover experiments of <c>validate-real</c>. Both sides get the same settings, under the product's own names.
/// Most timers are shorter than the defaults, so that an experiment takes about a minute at most.
/// </summary>
internal static class FailoverCases
{
    private const int At = FailoverCase.FaultSeconds;
    private const string CrashName = "the primary's machine crashes";
    private const string StopName = "the primary stops gracefully";
    private const string IsolationName = "the primary is isolated";
    private const string Arbiter = "primary-backup: {primary: p, arbiter: {runs-on: [a1, a2, a3]}}";

    private static readonly FailoverStep[] Crash = [new(At, FailoverAction.Crash, "p")];
    private static readonly FailoverStep[] Stop = [new(At, FailoverAction.Stop, "p")];
    private static readonly FailoverStep[] Isolate = [new(At, FailoverAction.Isolate, "p")];
    private static readonly SoftwareControl CrashInstead = new(
        "the primary crashes",
        FailoverCase.StopFault,
        "inject: crash"
    );

    /// <summary>Returns one check for each product.</summary>
    public static FailoverCheck[] CreateChecks(ILaboratory laboratory) =>
        [
            new(laboratory, "real-patroni", "Patroni", Patroni()),
            new(laboratory, "real-mongodb", "MongoDB", MongoDb()),
            new(laboratory, "real-redis-cluster", "Redis Cluster", RedisCluster()),
            new(laboratory, "real-redis-sentinel-failover", "Redis Sentinel", RedisSentinel()),
            new(
                laboratory,
                "real-postgres-promotion",
                "PostgreSQL",
                Promotion(
                    () => new PlainPostgresDeployment(),
                    "protocol: primary-backup",
                    "resumes-after: 0s, "
                )
            ),
            new(
                laboratory,
                "real-redis-promotion",
                "Redis",
                Promotion(() => new PlainRedisDeployment(), "product: redis-sentinel", "")
            ),
        ];

    private static FailoverCase[] Promotion(Func<Deployment> deploy, string store, string settings)
    {
        string component =
            $"kind: kv-store, {store}, primary-backup: {{{settings}promotion: {{by-hand: true}}}}";
        FailoverStep kill = new(At, FailoverAction.Kill, "p");
        FailoverStep promote = new(4, FailoverAction.Promote, "s");
        SoftwareControl switchover = new(
            "a switchover is requested",
            "inject: promote, nodes: [s]",
            "inject: move-leaders, component: db"
        );
        SoftwareControl slow = new("the promotion takes 5 s", "by-hand: true", "by-hand: true, takes: 5s");
        SoftwareControl rejoins = new(
            "the old primary rejoins after 1 s",
            "inject: promote",
            "for: 1s, inject: promote"
        );
        return
        [
            new(
                "the primary is dead, and later restarts",
                deploy,
                component,
                16,
                [kill, promote, new(8, FailoverAction.Restart, "p")],
                (Takeover, switchover),
                (Survival, rejoins)
            ),
            new(
                "the primary is alive, and later rejoins",
                deploy,
                component,
                16,
                [promote, new(12, FailoverAction.Rejoin, "p")],
                (Takeover, slow),
                (Survival, switchover),
                (Loss, switchover)
            ),
        ];
    }

    private static FailoverCase[] Patroni()
    {
        Settings timers = new()
        {
            ["ttl"] = "20",
            ["loop_wait"] = "3",
            ["retry_timeout"] = "5",
        };
        Settings synchronous = new(timers) { ["synchronous_mode"] = "true" };
        SoftwareControl slow = new(
            "all timers are three times as long",
            Format(timers),
            "ttl: 60, loop_wait: 9, retry_timeout: 15"
        );
        string Component(Settings settings) =>
            $"product: patroni, kind: kv-store, {Format(settings)}, runs-on: [p, s], {Arbiter}";
        Deployment Deploy() => new PatroniDeployment(timers);
        return
        [
            new(CrashName, Deploy, Component(timers), 40, Crash, (Outage, slow)),
            new(StopName, Deploy, Component(timers), 30, Stop, (Outage, CrashInstead)),
            new(IsolationName, Deploy, Component(timers), 40, Isolate, (Outage, slow), (Survival, slow)),
            new(
                "etcd loses its majority",
                Deploy,
                Component(timers),
                30,
                [new(At, FailoverAction.Crash, "a1", "a2")],
                (Survival, slow)
            ),
            new(
                "synchronous_mode, the primary crashes after it has dropped the standby",
                () => new PatroniDeployment(synchronous),
                Component(synchronous),
                66,
                [
                    new(At, FailoverAction.Isolate, "s"),
                    new(30, FailoverAction.Crash, "p"),
                    new(31, FailoverAction.Heal, "s"),
                ],
                (Outage, new("synchronous_mode is off", "synchronous_mode: true", "synchronous_mode: false"))
            ),
        ];
    }

    private static FailoverCase[] MongoDb()
    {
        Settings majority = new() { ["electionTimeoutMillis"] = "10000", ["w"] = "majority" };
        Settings one = new(majority) { ["w"] = "1" };
        SoftwareControl slow = new("electionTimeoutMillis is 40000", ": 10000", ": 40000");
        string Component(Settings settings) => $"product: mongodb, {Format(settings)}";
        Deployment Deploy() => new MongoDeployment(majority, hasArbiter: false);
        return
        [
            new(CrashName, Deploy, Component(majority), 40, Crash, (Outage, slow)),
            new(
                "the primary's process is killed",
                Deploy,
                Component(majority),
                40,
                [new(At, FailoverAction.Kill, "p")],
                (Outage, slow)
            ),
            new(StopName, Deploy, Component(majority), 20, Stop, (Outage, CrashInstead)),
            new(
                "w: 1, " + IsolationName,
                () => new MongoDeployment(one, hasArbiter: false),
                Component(one),
                40,
                Isolate,
                (Outage, slow),
                (Survival, slow)
            ),
            new(
                "w: 1, the arbiter and the only secondary crash",
                () => new MongoDeployment(one, hasArbiter: true),
                Component(one) + ", arbiterOnly: [a1]",
                30,
                [new(At, FailoverAction.Crash, "s", "a1")],
                (Survival, slow)
            ),
        ];
    }

    private static FailoverCase[] RedisCluster()
    {
        Settings timers = new() { ["cluster-node-timeout"] = "5000" };
        SoftwareControl slow = new("cluster-node-timeout is 15000", ": 5000", ": 15000");

        // With ranges, the only key belongs to the first shard.
        string component = $"product: redis-cluster, {Format(timers)}, partition: {{by: range}}";
        Deployment Deploy() => new RedisClusterDeployment(timers);
        return
        [
            new(CrashName, Deploy, component, 20, Crash, (Outage, slow)),
            new(StopName, Deploy, component, 20, Stop, (Outage, slow)),
            new(IsolationName, Deploy, component, 20, Isolate, (Outage, slow), (Survival, slow)),
            new(
                "the other two masters crash",
                Deploy,
                component,
                20,
                [new(At, FailoverAction.Crash, "p2", "p3")],
                (Survival, slow)
            ),
        ];
    }

    private static FailoverCase[] RedisSentinel()
    {
        Settings timers = new() { ["down-after-milliseconds"] = "5000" };
        SoftwareControl slow = new("down-after-milliseconds is 15000", ": 5000", ": 15000");
        SoftwareControl guarded = new(
            "min-replicas-to-write is 1",
            ": 5000",
            ": 5000, min-replicas-to-write: 1, min-replicas-max-lag: 5"
        );
        string component = $"product: redis-sentinel, {Format(timers)}, runs-on: [p, s], {Arbiter}";
        Deployment Deploy() => new SentinelDeployment(timers);
        return
        [
            new(CrashName, Deploy, component, 20, Crash, (Outage, slow)),
            new(StopName, Deploy, component, 20, Stop, (Outage, slow)),
            new(IsolationName, Deploy, component, 20, Isolate, (Outage, slow), (Survival, guarded)),
            new(
                "two of three Sentinels crash, and then the primary",
                Deploy,
                component,
                20,
                [new(At, FailoverAction.Crash, "a1", "a2"), new(At + 1, FailoverAction.Crash, "p")],
                (Outage, new("only one Sentinel crashes", "nodes: [a1, a2]", "nodes: [a1]"))
            ),
        ];
    }

    private static string Format(Settings settings) =>
        string.Join(", ", settings.Select(setting => $"{setting.Key}: {setting.Value}"));
}
