using System.Text.RegularExpressions;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Language.Shrinking;
using Simulation.Testing;
using Simulation.Tests.Guards;
using static Simulation.Tests.Applications.ApplicationScenarios;

namespace Simulation.Tests.Applications;

public sealed class ApplicationInputTests : IDisposable
{
    private readonly Site _site = new();

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData("env: {Db: '{jurnal}'}", "'jurnal' is not a component")]
    [InlineData("args: ['{app}']", "'app' has no URL")]
    [InlineData("rollout: {at: 1s, env: {Route: '/{id}'}}", "'id' is not a component")]
    [InlineData("rollout: {at: 1s, app: Next.dll}", "Next.dll does not exist")]
    [InlineData("rollout: {at: 5s}", "the rollout would start after the run")]
    [InlineData("start-after: 1m", "the application would start after the run")]
    [InlineData("invariants: {a: {get: /a}}", "needs an expected value")]
    [InlineData("invariants: {a: {get: a, equals: 1}}", "must start with '/'")]
    [InlineData("invariants: {a: {never-logs: x, every: 1s}}", "apply only to 'get'")]
    [InlineData("invariants: {a: {}}", "needs either 'get'")]
    [InlineData("events: {Down: x}", "not a valid event name")]
    [InlineData("env: {'A=B': x}", "not a valid variable name")]
    [InlineData("port: 70000", "65535")]
    [InlineData("processors: 0", "at least 1")]
    [InlineData("thread-switches: [project]", "'project' is not a place")]
    [InlineData("isolated-assemblies: [Npgsql]", "has no effect")]
    public void An_invalid_option_is_reported_at_its_line(string keys, string message)
    {
        Problem problem = Assert.Single(Load(Alone(keys)).Found);

        Assert.Contains(message, problem.Message, StringComparison.Ordinal);
        Assert.Equal(5, problem.Where.Line);
    }

    [Theory]
    [InlineData("Missing.dll", "dotnet build")]
    [InlineData("''", "not a valid path")]
    [InlineData("results", "is a folder")]
    [InlineData("Text.dll", "not a .NET assembly")]
    [InlineData("Library.dll", "without an entry point")]
    [InlineData("Copy.dll", "Copy.deps.json is missing")]
    public void A_file_that_is_not_a_built_application_is_refused(string file, string message)
    {
        _site.Write("Text.dll", "text");
        File.Copy(typeof(Repository).Assembly.Location, _site.PathOf("Library.dll"));
        File.Copy(App, _site.PathOf("Copy.dll"));

        Problem problem = Assert.Single(Load(Alone("args: [idle]").MustReplace(App, file)).Found);

        Assert.Contains(message, problem.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2027-02-30")]
    [InlineData("31.01.2027")]
    [InlineData("9999-01-01")]
    [InlineData("today")]
    public void An_invalid_start_date_gets_an_example(string date) =>
        Assert.Contains(
            "write it like 2027-01-31",
            Assert.Single(Load(Alone("args: [idle]") + $"start-date: {date}").Found).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_start_date_needs_an_application()
    {
        const string Text = """
            scenario: v1
            name: it
            start-date: 2027-01-31
            duration: 2s
            components: {store: {kind: kv-store, consistency: linearizable} }
            workload: [{name: users, target: store, rate: 10/s}]
            """;

        Assert.Equal(3, Assert.Single(Load(Text).Found).Where.Line);
    }

    [Fact]
    public void A_sample_that_has_not_been_built_is_reported_once_per_application()
    {
        string text = File.ReadAllText(Repository.PathOf("src", "samples", "payments", "payments.yaml"));

        Assert.Equal(
            [ProblemCode.Extension, ProblemCode.Extension],
            Load(text).Found.Select(one => one.Code)
        );
    }

    [Fact]
    public void Templates_and_escaped_braces_are_not_references() =>
        Assert.Empty(
            Load(Alone("env: {Log: '{Timestamp} {Level:u3}', Route: '/{{id}}', Host: '{node}'}")).Found
        );

    [Fact]
    public void An_event_from_the_log_can_be_required() =>
        Assert.Empty(Load(Alone("events: {waiting: wait}") + "reached: [waiting]\n").Found);

    [Fact]
    public void A_workload_needs_a_request_for_each_operation()
    {
        string text = Registers("port: 80", "");

        Problem problem = Assert.Single(
            Load(text.MustReplace("target:", "kind: cas-register, target:")).Found
        );

        Assert.Contains("defines an HTTP request", problem.Suggestion, StringComparison.Ordinal);
    }

    [Fact]
    public void Shrinking_keeps_the_settings_and_invariants_of_an_application()
    {
        string text = Alone("env: {Size: 8}, invariants: {a: {get: /a, value: up, equals: 3}}");

        string smallest = new ScenarioShrinker(
            candidate => candidate.Contains(App, StringComparison.Ordinal),
            isOver: () => false
        ).Shrink(text);

        Assert.Matches(@"Size: 8[\s\S]*value: up[\s\S]*equals: 3", smallest);
    }

    [Fact]
    public void The_run_id_depends_on_the_build_and_not_on_its_folder()
    {
        foreach (
            string file in Directory.GetFiles(Path.GetDirectoryName(App)!, "Simulation.TestApplication.*")
        )
        {
            File.Copy(file, _site.PathOf(Path.GetFileName(file)));
        }

        string moved = Alone("args: [idle]").MustReplace(App, Path.GetFileName(App));
        string original = IdentityOf(Alone("args: [idle]"));

        Assert.Equal(original, IdentityOf(moved));
        _site.Write("appsettings.json", "{}");
        Assert.NotEqual(original, IdentityOf(moved));
    }

    [Theory]
    [InlineData("payments", "payments.yaml")]
    [InlineData("akka-cluster", "split-brain.yaml")]
    [InlineData("akka-cluster", "first-seed-node.yaml")]
    [InlineData("akka-cluster", "rollout.yaml")]
    [InlineData("published-bugs", "grpc-1989.yaml")]
    [InlineData("published-bugs", "akka-8865.yaml")]
    [InlineData("published-bugs", "akka-leaving.yaml")]
    public void A_sample_scenario_is_valid(string sample, string file)
    {
        string text = File.ReadAllText(Repository.PathOf("src", "samples", sample, file));

        // The samples are not built, so the test application replaces them.
        string replaced = Regex.Replace(text, @"app: \S+\.dll", "app: " + App);

        Assert.DoesNotContain(Load(replaced).Found, problem => problem.Code != ProblemCode.UnusedParameter);
    }

    private string IdentityOf(string text) => Load(text).Runs[0].Scenario!.Identity;

    private LoadedScenario Load(string text) =>
        Laboratory
            .Create()
            .Load(
                new ScenarioSource
                {
                    Path = _site.PathOf("it.yaml"),
                    Text = text,
                    ExtensionsRefused = null,
                }
            );
}
