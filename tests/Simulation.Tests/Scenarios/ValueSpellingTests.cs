using Simulation.Catalogue;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios;

public sealed class ValueSpellingTests
{
    private const string Header = "scenario: v1\nname: test\nduration: 8s\n";

    [Theory]
    [InlineData("1", "one")]
    [InlineData("\"0\"", "none")]
    [InlineData("-1", "all")]
    public void Kafka_acks_numbers_resolve_to_the_named_values(string number, string name) =>
        Assert.Equal(Broker($"acks: {name}").Resolved, Broker($"acks: {number}").Resolved);

    [Fact]
    public void Off_is_the_same_as_leaving_out_an_option_that_is_off_by_default() =>
        Assert.Equal(Store("rate: 1/s").Resolved, Store("rate: 1/s", ", failover: off").Resolved);

    [Fact]
    public void Off_disables_a_flag_that_is_on_by_default() =>
        Assert.False(Broker("idempotent: off").Workloads[0].Producer!.Idempotent);

    [Fact]
    public void Off_for_a_setting_that_cannot_be_disabled_is_a_warning()
    {
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            Header + "components: {topic: {kind: message-broker, retention: off}}\nworkload: []",
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.NotEmpty(loaded.Cells);
        Assert.StartsWith(
            "'retention' cannot be turned off",
            Assert.Single(loaded.Problems).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("message-broker, cleanup: off", true)]
    [InlineData("message-broker, mode: quorum-queue, overflow: off", true)]
    [InlineData("consumers, of: log, commit: off", true)]
    [InlineData("consumers, of: queue, settle: off", true)]
    [InlineData("pipeline, sink: off", true)]
    [InlineData("pipeline, restart: off", false)]
    [InlineData("consumers, of: queue, prefetch: off", false)]
    public void Off_does_not_silently_select_a_default_that_is_on(string component, bool isError)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            Header
                + "components: {log: {kind: message-broker}, queue: {kind: message-broker, mode: quorum-queue}, "
                + $"other: {{kind: {component}}}}}\nworkload: []",
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Contains(loaded.Problems, problem =>
            problem.Message.Contains("off", StringComparison.Ordinal)
        );
        Assert.Equal(isError, loaded.Cells.Count == 0);
    }

    [Fact]
    public void Off_still_refers_to_a_fault_with_that_id()
    {
        ScenarioCell cell = Store(
            "rate: 1/s",
            rest: "faults: [{id: off, at: 1s, for: 1s, inject: crash, roles: [leader]}]\n"
                + "expect: [{that: availability > 0%, during: off}]"
        );

        Assert.NotNull(cell.Expectations.Single().During);
    }

    [Theory]
    [InlineData("rate: 0/s", 0)]
    [InlineData("rate: 0.5/s", 3)]
    [InlineData("rate: 100/s, stages: [{for: 2s, to: 0/s}]", 100)]
    [InlineData("rate: 0/s, stages: [{for: 2s, to: 100/s}, {for: 2s, to: 0/s}]", 200)]
    [InlineData("rate: 0/s, stages: [{for: 6s, to: 0/s}, {for: 2s, to: 100/s}]", 100)]
    [InlineData("rate: 0.001/d, stages: [{for: 2s, to: 100/s}]", 700)]
    [InlineData("rate: 0/s, stages: [{for: 2s, to: 0.001/d}, {for: 2s, to: 100/s}]", 500)]
    public void The_number_of_operations_is_the_integral_of_the_rate(string load, int expected)
    {
        RunResult run = TestScenario.RunWithNamedModels(Store(load + ", arrival: constant"));

        Assert.InRange(FaultScenario.OperationCount(run), Math.Max(0, expected - 1), expected);
    }

    [Theory]
    [InlineData("rate: 0/s", Judgement.Unknown)]
    [InlineData("rate: 20/s, mix: {write: 100%}", Judgement.Unknown)]
    [InlineData("rate: 20/s", Judgement.Held)]
    public void No_stale_reads_is_a_pass_only_if_a_read_succeeded(string load, Judgement expected) =>
        Assert.Equal(
            expected,
            TestScenario
                .Run(Store(load, rest: "expect: [{that: stale_reads == 0}]"))
                .Expectations.Single()
                .Judgement
        );

    [Fact]
    public void A_capacity_of_zero_is_refused() =>
        Assert.Contains(
            "'capacity'",
            Assert.Single(
                TestScenario.Problems(
                    Header + "components: {api: {kind: service, capacity: 0/s}}\nworkload: []"
                )
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_resolved_scenario_lists_defaults_and_still_describes_the_same_run()
    {
        ScenarioCell cell = Broker("linger: 1ms");

        string text = ResolvedDefaults.Write(cell);

        Assert.Contains("      # acks: all\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("# linger:", text, StringComparison.Ordinal);
        Assert.Equal(cell.Resolved, TestScenario.Load(text).Single().Resolved);
    }

    private static ScenarioCell Store(string load, string options = "", string rest = "") =>
        TestScenario
            .Load(
                Header
                    + $"components: {{store: {{kind: kv-store, protocol: raft{options}}}}}\n"
                    + $"workload: [{{name: users, target: store, {load}}}]\n"
                    + rest
            )
            .Single();

    private static ScenarioCell Broker(string producer) =>
        TestScenario
            .Load(
                Header
                    + "components: {topic: {kind: message-broker}}\n"
                    + $"workload: [{{name: orders, kind: messages, target: topic, rate: 1/s, producer: {{{producer}}}}}]"
            )
            .Single();
}
