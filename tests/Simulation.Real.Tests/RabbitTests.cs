using System.Text.Json;
using Simulation.Language.Format;
using Simulation.Real.Targets;

namespace Simulation.Real.Tests;

/// <summary>Tests queues and consumers on a real RabbitMQ server.</summary>
public sealed class RabbitTests
{
    [SlowFact]
    public void Messages_of_a_killed_consumer_are_redelivered_and_none_are_lost()
    {
        Server.Program(RealLanguage.Rabbitmq);
        string text = File.ReadAllText(Testing.Repository.PathOf("scenarios", "real", "real-rabbitmq.yaml"))
            .MustReplace("duration: 80s", "duration: 10s")
            .MustReplace(
                "  - {id: server-dies, at: 9s, for: 1s, inject: crash, nodes: [q1], lose-unsynced: false}\n",
                ""
            )
            .MustReplace("redeliveries == 40", "redeliveries == 20");

        RealReport report = RealRunProcess.Run(text);

        Assert.Equal(2, report.Runs.Length);
        foreach (JsonElement run in report.Runs)
        {
            JsonElement[] expectations = [.. run.GetProperty("expectations").EnumerateArray()];
            Assert.Equal(2, expectations.Length);
            Assert.All(expectations, one => Assert.Equal("held", one.GetProperty("judgement").GetString()));
        }
    }

    /// <summary>
    /// Followers whose failure detector has not polled yet would otherwise wait for a minute.
    /// </summary>
    [SlowFact]
    public void Leader_whose_host_fails_at_the_start_of_the_load_is_replaced()
    {
        Server.Program(RealLanguage.Rabbitmq);
        Assert.SkipWhen(OwnNetwork.Unavailability is not null, "no network namespaces");
        string text = File.ReadAllText(
                Testing.Repository.PathOf("scenarios", "real", "real-rabbitmq-leader.yaml")
            )
            .MustReplace("matrix: {machine-dies: [false, true]}\n", "")
            .MustReplace("machine-dies: false", "machine-dies: true")
            .MustReplace("duration: 16s", "duration: 22s")
            .MustReplace("warmup: 1s", "warmup: 0s")
            .MustReplace("at: 3s", "at: 200ms")
            .MustReplace("{that: lost_writes == 0}", "{that: p50(latency) < 2s, during: 15s..17s}");

        RealReport report = RealRunProcess.Run(text);

        Assert.Empty(report.FailedExpectations);
    }

    [SlowFact]
    public void RabbitMQ_cannot_replace_a_key_value_store()
    {
        RealReport report = RealRunProcess.Run(
            """
            scenario: v1
            name: wrong
            duration: 4s
            topology: {regions: {here: {nodes: [n1]}}}
            components: {one: {kind: kv-store, protocol: primary-backup, runs-on: [n1]}}
            workload: [{name: a, target: one, clients: {here: 1}, rate: 50/s}]
            real: {one: {speaks: rabbitmq, nodes: {n1: {start: rabbitmq-server}}}}
            """
        );

        Assert.Contains("RabbitMQ can only replace a queue, and 'one' is not one", report.Stderr);
        Assert.Contains("'speaks: rabbitmq' does not support", report.Stderr);
    }
}
