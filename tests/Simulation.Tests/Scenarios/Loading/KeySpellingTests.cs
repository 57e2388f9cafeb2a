using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Loading;

/// <summary>Checks that the spellings of a key mean the same, and override each other.</summary>
public sealed class KeySpellingTests
{
    private const string Scenario = """
        scenario: v1
        name: spellings
        duration: 6s
        topology: {regions: {a: {nodes: [a1, a2]}, b: {nodes: [b1]}}}
        components:
          api: {kind: service}
          lb: {kind: service, calls: [api], balance: {check: {inter: 1s, fall: 1, rise: 1}}}
          dns: {kind: traffic-router, target: lb, order: [b, a], health: {every: 2s, unhealthy-after: 1}}
        workload: [{name: users, target: dns, rate: 5/s}]
        faults:
          - {id: out, at: 1s, for: 3s, inject: region-outage, region: b}
          - {id: stop, at: 5s, inject: crash, service: api}

        """;
    private const string Check = "components.lb.balance.check.";
    private const string Design = "designs: {one: {components: {lb: {balance: {check: {every: 3s}}}}}}";

    [Theory]
    [InlineData("inter: 1s, fall: 1, rise: 1", "every: 1s, unhealthy-after: 1, healthy-after: 1")]
    [InlineData("every: 2s, unhealthy-after: 1", "inter: 2s, failures: 1")]
    [InlineData("region: b", "regions: [b]")]
    [InlineData("service: api", "component: api")]
    public void Another_spelling_gives_the_same_run(string own, string other) =>
        AssertSame(Scenario, Scenario.MustReplace(own, other));

    [Theory]
    [InlineData("{kind: kv-store, protocol: raft, raft: {KEY: 20ms}}", "heartbeat-interval", "heartbeat")]
    [InlineData("{kind: kv-store, protocol: chain, chain: {KEY: 20ms}}", "heartbeat-interval", "heartbeat")]
    [InlineData("{kind: message-broker, KEY: 200ms}", "heartbeat", "heartbeat-interval")]
    [InlineData("{kind: event-store, KEY: 200ms}", "heartbeat", "heartbeat-interval")]
    public void A_heartbeat_has_both_spellings_in_each_kind(string component, string own, string other)
    {
        string With(string key) =>
            $"scenario: v1\nname: a\nduration: 2s\ncomponents: {{one: {component.MustReplace("KEY", key)}}}\nworkload: []";

        AssertSame(With(own), With(other));
    }

    [Theory]
    [InlineData("inter: 1s", "", Check + "every=3s")]
    [InlineData("every: 1s", "", Check + "inter=3s")]
    [InlineData("interval: 1s", "", Check + "every=3s")]
    [InlineData("inter: 1s", "", Check + "every=2s", Check + "inter=3s")]
    [InlineData("inter: 1s", Design)]
    [InlineData("inter: 1s", Design, Check + "inter=3s")]
    public void A_change_or_design_overrides_another_spelling(
        string written,
        string designs,
        params string[] sets
    ) =>
        AssertSame(
            Scenario.MustReplace("inter: 1s", "inter: 3s"),
            Scenario.MustReplace("inter: 1s", written) + designs,
            sets
        );

    [Theory]
    [InlineData("inter: 1s", "inter: 1s, every: 2s", "'every' and 'inter' are the same setting")]
    [InlineData("fall: 1", "failures: 0", "'fall' is written as 'failures'")]
    [InlineData("region: b", "regions: [a, b]", "this fault takes one region")]
    [InlineData("region: b", "region: b, regions: [a]", "'regions' has no effect")]
    public void A_mistake_is_reported_in_the_written_terms(string right, string wrong, string message) =>
        Assert.Contains(message, Report(Scenario.MustReplace(right, wrong)), StringComparison.Ordinal);

    [Fact]
    public void Changes_are_not_counted_as_files() =>
        Assert.Contains(
            "2 problems on the command line.",
            Report(Scenario, Check + "fall=0", Check + "rise=0"),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_choice_that_another_setting_makes_the_default_has_an_effect() =>
        Assert.DoesNotContain(
            "has no effect",
            Report(Scenario.MustReplace("{kind: service}", "{product: mongodb, arbiterOnly: [b1], w: 1}")),
            StringComparison.Ordinal
        );

    private static void AssertSame(string expected, string actual, params string[] sets) =>
        Assert.Equal(
            TestScenario.Run(TestScenario.Load(expected)[0]).Fingerprint,
            TestScenario.Run(TestScenario.Load(actual, sets)[0]).Fingerprint
        );

    private static string Report(string text, params string[] sets) =>
        ProblemRenderer.Render(
            ScenarioLoader
                .Load(
                    "test.yaml",
                    text,
                    new LoadOptions
                    {
                        Kinds = LabCatalog.Kinds,
                        ReadFile = _ => null,
                        Sets = sets,
                    }
                )
                .Problems,
            _ => text
        );
}
