using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

public sealed class EventualVerdictTests
{
    private const string Quorum =
        "protocol: quorum, quorum: {read-quorum: 1, write-quorum: 1, hinted-handoff: false, read-repair: false, ";

    private const string Cut = "{id: cut, at: 1s, inject: partition, groups: [[us], [eu, ap]]}";

    [Fact]
    public void A_healthy_store_under_load_until_the_end_never_fails() =>
        Assert.All(Enumerable.Range(1, 8), seed =>
            Assert.NotEqual(Judgement.Failed, Verdict("consistency: eventual", seed: seed))
        );

    [Theory]
    [InlineData("off", Judgement.Failed)]
    [InlineData("5s", Judgement.Unknown)]
    [InlineData("70s", Judgement.Unknown)]
    public void Different_final_reads_fail_only_if_the_replicas_never_converge(
        string repair,
        Judgement expected
    ) => Assert.Equal(expected, Verdict($"{Quorum}anti-entropy-interval: {repair}}}", Cut));

    [Fact]
    public void Reads_that_differ_after_the_stated_maximum_age_fail() =>
        Assert.Equal(Judgement.Failed, Verdict("consistency: eventual", Cut, ", max-age: 1ms"));

    private static Judgement Verdict(string store, string faults = "", string check = "", int seed = 1)
    {
        string scenario = $$"""
            scenario: v1
            name: eventual
            duration: 3s
            seed: {{seed}}
            topology:
              regions: {us: {nodes: 1}, eu: {nodes: 1}, ap: {nodes: 1} }
              links:
                - {between: [us, eu], latency: 40ms}
                - {between: [us, ap], latency: 80ms}
                - {between: [eu, ap], latency: 100ms}
            components: {db: {kind: kv-store, {{store}} } }
            workload: [{name: u, target: db, clients: {us: 2, eu: 2, ap: 2}, rate: 200/s, keys: {count: 20} }]
            faults: [{{faults}}]
            check: [{history: u, models: [eventual]{{check}} }]
            """;
        return TestScenario.RunWithNamedModels(TestScenario.Load(scenario)[0]).Models[0].Judgement;
    }
}
