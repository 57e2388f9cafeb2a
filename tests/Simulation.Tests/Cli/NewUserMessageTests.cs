using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Stores.PrimaryBackup;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Checks that validation and <c>explain</c> point a new user to the cause of a mistake.</summary>
public sealed class NewUserMessageTests
{
    private const string Topic = "kafka: {kind: message-broker}";
    private const string Group = Topic + ", app: {kind: consumers, of: kafka}";
    private const string Cluster = "k8s: {kind: cluster, deployments: {web: {replicas: 1}}}";
    private const string ReadsTopic =
        Topic + ", pg: {kind: kv-store, protocol: raft}, api: {kind: service, calls: [kafka, pg]}";

    [Theory]
    [InlineData("consumers, of: kafka, runs-on: [a, b]", "set 'members: 2'")]
    [InlineData("event-store, runs-on: [a, b, c, d]", "set 'replicas: 4'")]
    public void Named_nodes_that_the_default_count_leaves_empty_get_a_warning(string kind, string expected)
    {
        Problem problem = Assert.Single(Problems($"{Topic}, app: {{kind: {kind}}}"));

        Assert.Equal(ProblemSeverity.Warning, problem.Severity);
        Assert.StartsWith(expected, problem.Suggestion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("runs-on: [a, b], members: 1")]
    [InlineData("runs-on: [dc]")]
    [InlineData("runs-on: [a]")]
    public void An_explicit_count_or_a_region_gets_no_warning(string options) =>
        Assert.Empty(Problems($"{Topic}, app: {{kind: consumers, of: kafka, {options}}}"));

    [Theory]
    [InlineData(
        "database, isolation: read-committed",
        "synchronous_mode: true",
        "replication: {mode: semi-sync}"
    )]
    [InlineData("database, isolation: read-committed", "synchronous_mode: off", "replication: {mode: async}")]
    [InlineData("kv-store", "synchronous_mode: on", "replication: {mode: semi-sync}")]
    [InlineData(
        "database, isolation: read-committed",
        "synchronous_mode: true, synchronous_node_count: 2",
        "replication: {mode: semi-sync}, primary-backup: {sync-backups: 2}"
    )]
    public void Patroni_settings_are_accepted_on_a_database_and_a_store(string kind, string real, string own)
    {
        PrimaryBackupOptions Effective(string options) =>
            (
                (IPrimaryBackupSettings)
                    TestScenario
                        .Load(Text($"pg: {{kind: {kind}, failover: patroni, {options}}}"))
                        .Single()
                        .Components[0]
                        .Options
            ).EffectivePrimaryBackup();

        Assert.Equal(
            ResolvedYamlWriter.Write(OptionWriter.Write(Effective(own), default)),
            ResolvedYamlWriter.Write(OptionWriter.Write(Effective(real), default))
        );
    }

    [Theory]
    [InlineData(Group, "[]\nexpect: [{that: max(lag) < 1}]", "did you mean 'app.lag'?")]
    [InlineData(Cluster, "[{name: u, target: web, rate: 1/s}]", "did you mean 'k8s.web'?")]
    [InlineData(
        Cluster,
        "[]\nfaults: [{id: r, at: 1s, inject: rollout, component: web}]",
        "did you mean 'k8s.web'?"
    )]
    public void An_unqualified_name_suggests_the_qualified_one(
        string components,
        string workload,
        string expected
    ) => Assert.Equal(expected, Assert.Single(Problems(components, workload)).Suggestion);

    [Theory]
    [InlineData("api")]
    [InlineData("front")]
    public void A_service_that_reads_from_a_topic_gets_one_error(string target) =>
        Assert.StartsWith(
            "'kafka' accepts only writes",
            Assert
                .Single(
                    Problems(
                        ReadsTopic + ", front: {kind: service, calls: [api]}",
                        $"[{{name: u, target: {target}, rate: 1/s}}]"
                    )
                )
                .Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void An_invalid_component_does_not_cause_an_error_in_the_workload() =>
        Assert.Single(Problems(ReadsTopic + ", bad: {kind: nothing}", "[{name: u, target: api, rate: 1/s}]"));

    [Fact]
    public void An_error_gives_the_setting_names_as_written_in_its_own_component()
    {
        IReadOnlyList<Problem> problems = Problems(
            "one: {kind: message-broker, replication.factor: 2, min.insync.replicas: 3}, "
                + "two: {kind: message-broker, replicas: 2, min-in-sync: 3}"
        );

        Assert.Equal(
            problems[1].Message
                + " ('min-in-sync' is written as 'min.insync.replicas', "
                + "'replicas' is written as 'replication.factor')",
            problems[0].Message
        );
    }

    [Theory]
    [InlineData("etcd", "-: no problems, 1 run\n")]
    [InlineData("cassandra", "-: 1 warning, 1 run\n")]
    public void Validate_counts_warnings_and_still_succeeds(string product, string summary)
    {
        using StringWriter output = new();
        using StringReader input = new(
            "scenario: v1\nname: a\nduration: 9s\nworkload: []\nreached: [failover]\n"
                + $"components: {{db: {{product: {product}}}}}"
        );
        using Shell shell = InProcessCli.CreateShell(output, TextWriter.Null, input);

        Assert.Equal(0, CommandLine.Run(["validate", "-"], shell, Laboratory.Create()));
        Assert.Equal(summary, output.ToString());
    }

    [Theory]
    [InlineData("lag")]
    [InlineData("app.lag")]
    public void Explain_finds_a_component_metric(string name)
    {
        using StringWriter output = new();
        using Shell shell = InProcessCli.CreateShell(output, output);

        CommandLine.Run(["explain", name], shell, Laboratory.Create());

        Assert.Contains("lag (metric of consumers)", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Another_products_spelling_of_a_setting_suggests_the_local_one() =>
        Assert.Equal(
            "did you mean 'replication_factor'?",
            Assert.Single(Problems("db: {product: cassandra, replication.factor: 3}")).Suggestion
        );

    private static IReadOnlyList<Problem> Problems(string components, string workload = "[]") =>
        Scenarios.Loading.ScenarioFiles.Load("test.yaml", Text(components, workload)).Problems;

    private static string Text(string components, string workload = "[]") =>
        "scenario: v1\nname: test\nduration: 3s\ntopology: {regions: {dc: {nodes: [a, b, c, d]}}}\n"
        + $"components: {{{components}}}\nworkload: {workload}";
}
