using System.Text.Json;

namespace Simulation.Tests.Cli;

/// <summary>The RTO describes the system, and not the patience of its clients.</summary>
public sealed class StallLawTests
{
    private const string Kill = "inject: crash, roles: [leader]";
    private const string Retries = "timeout: {0}s, retry: {{max: 100, attempt-timeout: 1s}}, rate: 20/s";

    [SlowTheory]
    [InlineData("product: patroni", Retries, Kill)]
    [InlineData("product: mongodb", Retries, Kill)]
    [InlineData("product: redis-sentinel", Retries, Kill)]
    [InlineData("product: vitess, shards: 3", Retries, $"{Kill}, shards: [db.0]")]
    [InlineData(
        "kind: database, replication: {factor: 1}",
        "timeout: {0}s, rate: 20/s",
        "for: 20s, inject: pause, service: db"
    )]
    [InlineData(
        "kind: database, replication: {factor: 1}",
        "timeout: {0}s, clients: 4, think: 100ms",
        "for: 20s, inject: pause, service: db"
    )]
    [InlineData(
        "kind: message-broker, partitions: 1, replicas: 3",
        "kind: messages, rate: 20/s, producer: {{timeout: {0}s, attempt-timeout: 900ms}}",
        Kill
    )]
    public void A_longer_timeout_never_shortens_an_outage_by_more_than_three_seconds(
        string component,
        string load,
        string fault
    )
    {
        double impatient = RtoOf(component, load, fault, timeout: 1);

        Assert.True(impatient > 4, $"the outage lasted only {impatient} s");
        Assert.All([30, 120], timeout =>
            Assert.InRange(RtoOf(component, load, fault, timeout), impatient - 3, 80)
        );
    }

    [SlowTheory, Landing]
    [InlineData("timeout: {0}s, rate: 20/s")]
    [InlineData("timeout: {0}s, clients: 4, think: 100ms")]
    public void A_system_that_is_only_slower_has_no_outage(string load) =>
        Assert.Equal(
            0,
            RtoOf(
                "kind: service, workers: 500",
                load,
                "for: 30s, inject: slow-service, service: db, add: 4s",
                timeout: 30
            )
        );

    [SlowTheory, Landing]
    [InlineData("timeout: {0}s, rate: 20/s")]
    [InlineData("timeout: {0}s, clients: 20, think: 1s")]
    public void A_slowdown_does_not_hide_a_pause(string load) =>
        Assert.InRange(
            RtoOf(
                "kind: service, workers: 500, service-time: 3s",
                load,
                "for: 8s, inject: pause, service: db",
                timeout: 30
            ),
            5,
            15
        );

    private static double RtoOf(string component, string load, string fault, int timeout)
    {
        (_, string output, string error) = SeedTests.Run(
            $$"""
            seed: 1
            duration: 100s
            components: {db: { {{component}} } }
            workload: [{name: users, target: db, {{string.Format(null, load, timeout)}} }]
            faults: [{id: fault, at: 10s, {{fault}} }]
            expect: [{that: rto < 1h}]
            """,
            "-o=json"
        );
        Assert.True(output.Length > 0, error);
        return JsonElement
                .Parse(output)
                .GetProperty("runs")[0]
                .GetProperty("recoveries")[0]
                .GetProperty("rto_ns")
                .GetInt64() / 1e9;
    }
}
