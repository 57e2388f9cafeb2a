using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Cpu;

/// <summary>Compares <c>cpu</c> with CPU times and rates of real servers.</summary>
public sealed class MeasuredCpuTests
{
    private const string Etcd = "product: etcd";
    private const string EtcdLeader = Etcd + ", raft: {forward: false, reads: read-index}";
    private const string EtcdCosts = "read: 179us, write: 117us";
    private const string Postgres = "product: patroni";
    private const string PostgresCosts = "read: 138us, write: 256us";
    private const string Redis = "product: redis-sentinel";
    private const string RedisCosts = "read: 12400ns, write: 12700ns";

    /// <summary>
    /// The times are the leader's, from /proc, for etcd 3.4, PostgreSQL 15 and Redis 7.0. The costs come from single
    /// servers on the same machine. Repeated measurements span about 22%.
    /// </summary>
    [SlowTheory]
    [InlineData(EtcdLeader, EtcdCosts, 5, 0, "", 163.1)]
    [InlineData(Etcd, EtcdCosts, 3, 0, "roam: 100%", 95.2)]
    [InlineData(EtcdLeader, EtcdCosts, 3, 50, "", 186.3)]
    [InlineData(EtcdLeader, EtcdCosts, 3, 100, "", 152.7)]
    [InlineData(Etcd, EtcdCosts, 3, 100, "roam: 100%", 62.3)]
    [InlineData(EtcdLeader, EtcdCosts, 3, 100, "reads: {from: primary, level: serializable}", 136.7)]
    [InlineData(Etcd + ", serializable: true", EtcdCosts, 3, 100, "roam: 100%", 53.0)]
    [InlineData(Postgres, PostgresCosts, 2, 0, "", 259.3)]
    [InlineData(Postgres + ", synchronous_mode: true", PostgresCosts, 3, 0, "", 300.9)]
    [InlineData(Postgres, PostgresCosts, 3, 50, "", 193.3)]
    [InlineData(Postgres, PostgresCosts, 3, 100, "", 125.4)]
    [InlineData(Redis, RedisCosts, 2, 0, "", 15.9)]
    [InlineData(Redis, RedisCosts, 3, 100, "", 13.8)]
    public void Capacity_per_core_is_within_30_percent_of_a_real_cluster(
        string store,
        string costs,
        int nodes,
        int readPercent,
        string routing,
        double realMicroseconds
    )
    {
        double[] demands = new CpuScenario($"{store}, replication: {{factor: {nodes}}}")
        {
            Cpu = $"{{{costs}, threads: 1}}",
            Load = $"target: db, mix: {{read: {readPercent}%, write: {100 - readPercent}%}}, {routing}",
        }.Demands(1_000);

        Assert.InRange(realMicroseconds / (1_000 * demands[0]), 0.7, 1.3);
    }

    /// <summary>Source: etcd documentation, "Performance", with three machines of 8 vCPUs and 1,000 clients.</summary>
    [SlowTheory]
    [InlineData("linearizable", 141_578)]
    [InlineData("serializable", 185_758)]
    public void Etcd_reads_are_within_30_percent_of_its_guide(string level, double published) =>
        Assert.InRange(
            RateOf(
                $"{Etcd}, cpu: {{{EtcdCosts}}}",
                "exponential(164us)",
                "clients: {dc: 1000}, think: 0s, roam: 100%, mix: {read: 100%}, "
                    + $"reads: {{from: nearest, level: {level}}}"
            ) / published,
            0.7,
            1.3
        );

    [SlowFact]
    public void Patroni_cannot_serve_a_million_writes_per_second() =>
        Assert.Equal(
            8 / (256e-6 * 1.2),
            RateOf($"{Postgres}, cpu: {{{PostgresCosts}}}", "200us", "rate: 1000000/s, mix: {write: 100%}"),
            tolerance: 1_000
        );

    /// <summary>On Redis 7.0 with two replicas, one client's SET rate was 0.66 to 0.94 of its GET rate.</summary>
    [SlowFact]
    public void Redis_writes_are_almost_as_fast_as_its_reads()
    {
        static double Rate(string function) =>
            RateOf(
                $"{Redis}, appendonly: yes, appendfsync: everysec, cpu: {{{RedisCosts}}}",
                "10us",
                $"clients: {{dc: 1}}, think: 0s, mix: {{{function}: 100%}}"
            );

        Assert.InRange(Rate("write") / Rate("read"), 0.66, 1);
    }

    private static double RateOf(string store, string latency, string load)
    {
        string text = $$$"""
            scenario: v1
            name: measured
            duration: 3100ms
            warmup: 3040ms
            topology: {regions: {dc: {nodes: 3, cores: 8}}, links: [{within: [dc], latency: {{{latency}}}}]}
            components: {db: { {{{store}}} }}
            workload: [{name: u, target: db, starts: 3s, keys: {count: 100000}, {{{load}}}}]
            """;
        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]);
        return CpuScenario.Goodput(run);
    }
}
