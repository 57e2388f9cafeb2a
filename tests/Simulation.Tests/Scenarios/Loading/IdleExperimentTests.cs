using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Scenarios.Bounds;

namespace Simulation.Tests.Scenarios.Loading;

/// <summary>Checks the warnings about faults, expectations and components that cannot take part in a run.</summary>
public sealed class IdleExperimentTests
{
    private const string Patroni = "product: patroni";
    private const string Cassandra = "product: cassandra";
    private const string Etcd = "product: etcd";

    public static TheoryData<string, string, string> IdleFaults =>
        new()
        {
            { Cassandra, "at: 6s, inject: crash, roles: [primary]", "the role 'primary'" },
            {
                "kind: kv-store, protocol: multi-leader",
                "at: 6s, inject: pause, roles: [leader]",
                "the role 'leader'"
            },
            { Patroni, "at: 6s, inject: crash, roles: [witness]", "the role 'witness'" },
            { Cassandra, "at: 6s, inject: crash, service: db, roles: [backup]", "no process of 'db'" },
            { Etcd, "at: 6s, inject: pause, roles: [lock-holder]", "the role 'lock-holder'" },
            { Cassandra, "at: 6s, inject: leader-kill", "no component has a leader" },
            { Cassandra, "upon: failover, inject: crash", "no component emits 'failover'" },
            { Etcd, "at: 6s, inject: crash, shards: [dbb.0]", "not a shard" },
            { Etcd, "at: 6s, inject: membership-change, component: db, leaves: laeder", "not a node" },
            { "kind: database", "at: 6s, inject: move-replica, component: db", "already has a replica" },
            { Etcd, "at: 6s, inject: hot-key, workload: user", "not a workload" },
            { Etcd, "at: 6s, inject: hot-key, workload: users, key: x1", "not a key" },
            { Etcd, "at: 1s, for: 4s, inject: crash", "within the warm-up" },
            { Etcd, "at: 0s, for: 1s, every: 2s, until: 3s, inject: crash", "within the warm-up" },
        };

    [Theory]
    [MemberData(nameof(IdleFaults))]
    public void A_fault_that_cannot_act_gets_a_warning_unless_it_is_optional(
        string store,
        string fault,
        string cause
    )
    {
        AssertWarning(cause, Problems(store, $"faults: [{{id: f, {fault}}}]"));
        Assert.Empty(Problems(store, $"faults: [{{id: f, optional: true, {fault}}}]"));
    }

    [Theory]
    [InlineData(Cassandra, "expect: [{that: never failover}]", "cannot fail")]
    [InlineData(Patroni, "reached: [resharding-done]", "always fails")]
    [InlineData(Cassandra, "swarm: {faults: [leader-kill]}", "a component with a leader")]
    [InlineData(Etcd, "swarm: {faults: [move-leaders]}", "never draws")]
    [InlineData(Patroni, "designs: {a: {}, b: {components: {dbb: {product: etcd}}}}", "did you mean 'db'?")]
    [InlineData(
        Etcd,
        "reached: [failover]\ndesigns: {a: {}, b: {components: {db: {product: cassandra}}}}",
        "(design b)"
    )]
    public void An_idle_part_gets_a_warning(string store, string block, string text) =>
        AssertWarning(text, Problems(store, block));

    [Theory]
    [InlineData(Patroni, "faults: [{id: f, at: 6s, inject: crash, roles: [leader, head]}]")]
    [InlineData(Etcd, "faults: [{id: f, at: 1s, for: 4001ms, inject: crash}]")]
    [InlineData(Etcd, "faults: [{id: f, at: 1s, for: 1s, every: 3s, inject: crash}]")]
    [InlineData(
        "kind: database, shards: 4",
        "faults: [{id: f, at: 6s, inject: move-replica, component: db}]"
    )]
    [InlineData(Cassandra, "swarm: {chance: 100%}")]
    [InlineData(Etcd, "designs: {a: {components: {gossip: {kind: membership}}}}")]
    [InlineData(
        Etcd,
        "designs: {a: {}, b: {components: {kv: {product: etcd}}, workload: [{name: users, target: kv, rate: 5/s}]}}"
    )]
    public void A_part_that_can_act_gets_no_warning(string store, string block) =>
        Assert.Empty(Problems(store, block));

    [Theory]
    [InlineData("expect: [{that: history(users) is linearizable}]")]
    [InlineData("check: [{history: users, models: [read-your-writes]}]")]
    public void A_read_guarantee_without_reads_gets_a_warning(string block)
    {
        AssertWarning("has no reads", Problems(Etcd, block, "write: 100%"));
        Assert.Empty(Problems(Etcd, block));
    }

    [Fact]
    public void A_number_for_the_quorum_section_names_Sentinel() =>
        Assert.Contains(
            "Redis Sentinel",
            Assert.Single(Problems("kind: database, shards: 2, quorum: 2", "")).Message,
            StringComparison.Ordinal
        );

    [SlowFact]
    public void No_component_has_a_role_or_event_that_its_options_rule_out()
    {
        string[] found =
        [
            .. HostScenarios
                .CellsIn(Repository.PathOf("tests", "data", "bounds"))
                .SelectMany(UndeclaredNames),
        ];

        Assert.True(found.Length == 0, string.Join('\n', found));
    }

    private static IEnumerable<string> UndeclaredNames(ScenarioCell cell)
    {
        List<(string Process, string Name)> seen = [];
        RunResult run = ScenarioRunner.Run(
            cell,
            new RunOptions
            {
                NamesObserved = false,
                Until = SimTime.Zero + 8.Seconds,
                AtEnd = processes =>
                    seen.AddRange(processes.Select(one => (one.Name, one.World.Roles.Of(one)))),
            }
        );
        seen.AddRange(run.Happened.Select(one => (one.Process, one.Name)));
        return from one in seen.Distinct()
            join component in cell.Components on one.Process.Split('@', '.')[0] equals component.Name
            where cell.Kinds.Roles.Concat(component.Kind.Events).Contains(one.Name, StringComparer.Ordinal)
            where
                !component
                    .Roles.Concat(component.Events)
                    .Append("client")
                    .Contains(one.Name, StringComparer.Ordinal)
            select $"{cell.Options.Name}: {one.Process} has {one.Name}";
    }

    private static void AssertWarning(string text, IReadOnlyList<Problem> problems)
    {
        Problem problem = Assert.Single(problems);
        Assert.Contains(text, $"{problem.Message} {problem.Suggestion}", StringComparison.Ordinal);
        Assert.Equal((ProblemSeverity.Warning, 7), (problem.Severity, problem.Where.Line));
        Assert.NotNull(problem.Suggestion);
    }

    private static IReadOnlyList<Problem> Problems(
        string store,
        string block,
        string mix = "read: 50%, write: 50%"
    ) =>
        HostScenarios
            .Load(
                $$"""
                scenario: v1
                name: idle
                duration: 20s
                warmup: 5s
                components: {db: { {{store}} } }
                workload: [{name: users, target: db, rate: 20/s, mix: { {{mix}} } }]
                {{block}}
                """
            )
            .Problems;
}
