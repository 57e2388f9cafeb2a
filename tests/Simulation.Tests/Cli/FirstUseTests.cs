using Simulation.Catalogue;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Reports.Comparisons;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Checks the response to what a new user is likely to write.</summary>
public sealed class FirstUseTests
{
    private const string Header = "scenario: v1\nname: test\nduration: 3s\n";
    private const string Broker = "components: {orders: {kind: message-broker}}\n";

    private static readonly ILaboratory Lab = Laboratory.Create();

    [Theory]
    [InlineData(
        "replicas: 4, podDisruptionBudget: {minAvailable: 3}",
        "replicas: 4, budget: {min-available: 3}"
    )]
    [InlineData("replicas: 4, budget: {minAvailable: 75%}", "replicas: 4, budget: {min-available: 75%}")]
    [InlineData("horizontalPodAutoscaler: {maxReplicas: 5}", "hpa: {max: 5}")]
    [InlineData("replicas: 2, strategy: {type: RollingUpdate}", "replicas: 2")]
    [InlineData("strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 2}}", "rollout: {surge: 2}")]
    public void A_Kubernetes_spelling_is_accepted(string real, string own) =>
        Assert.Equal(
            TestScenario.Load(Header + Deployment(own)).Single().Resolved,
            TestScenario.Load(Header + Deployment(real)).Single().Resolved
        );

    [Theory]
    [InlineData("strategy: {type: Recreate}", "every rollout is a RollingUpdate")]
    public void A_Kubernetes_value_that_is_not_modelled_is_refused(string written, string expected) =>
        AssertProblem(Deployment(written), expected);

    [Theory]
    [InlineData(Broker + "workload: []\nfaults: [{id: a, at: 1s, inject: drain}]", "'node-drain'")]
    [InlineData(
        Broker + "workload: [{name: a, kind: messages, target: orders, rate: 1/s, consumer: {group.id: a}}]",
        "'kind: consumers'"
    )]
    [InlineData(
        "components: {a: {kind: message-broker, replicas: 3, min-in-sync: 4}}\nworkload: []",
        "'min-in-sync' must be at most"
    )]
    public void A_mistake_is_explained(string text, string expected) => AssertProblem(text, expected);

    [Fact]
    public void A_failure_rule_accepts_underscores() =>
        Assert.Equal(new FailureRule("lost-writes", 0), FailureRule.ParseAnyMetric("lost_writes worse"));

    [Theory]
    [InlineData("explain pdb", "budget.min-available")]
    [InlineData("explain bootstrap.servers", "'target: NAME'")]
    [InlineData("explain drain", "node-drain")]
    [InlineData("explain retries", "retries (Kafka setting)")]
    [InlineData("new mine", "simlab new hello-partition --file mine.yaml")]
    [InlineData("new kafka", "acks-and-what-they-keep")]
    public void A_command_points_to_what_the_user_wants(string line, string expected) =>
        Assert.Contains(expected, Run(Lab, line.Split(' ')), StringComparison.Ordinal);

    [Theory]
    [InlineData("plain")]
    [InlineData("junit")]
    [InlineData("github")]
    public void Only_a_stored_run_is_suggested_for_replay(string format)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simlab-replay-");
        try
        {
            string file = Path.Combine(folder.FullName, "sample.yaml");
            File.WriteAllText(file, "session");

            string stored = Run(new SampleLaboratory(), "run", file, "-o", format, "--out", folder.FullName);
            string unstored = Run(new SampleLaboratory(), "run", file, "-o", format, "--no-report");

            Assert.Contains("simlab replay", stored, StringComparison.Ordinal);
            Assert.DoesNotContain("simlab replay", unstored, StringComparison.Ordinal);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static void AssertProblem(string text, string expected)
    {
        LoadOptions options = new() { Kinds = LabCatalog.Kinds, ReadFile = _ => null };
        var problem = Assert.Single(ScenarioLoader.Load("test.yaml", Header + text, options).Problems);
        Assert.Contains(expected, $"{problem.Message}: {problem.Suggestion}", StringComparison.Ordinal);
    }

    private static string Deployment(string options) =>
        $"components: {{shop: {{kind: cluster, deployments: {{web: {{{options}}}}}}}}}\nworkload: []";

    private static string Run(ILaboratory laboratory, params string[] arguments)
    {
        using StringWriter output = new();
        using Shell shell = InProcessCli.CreateShell(output, output);
        CommandLine.Run(arguments, shell, laboratory);
        return output.ToString();
    }
}
