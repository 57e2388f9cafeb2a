using Simulation.Scenarios.Running;
using Simulation.Scripts.Tests.Loading;
using Simulation.Testing;

namespace Simulation.Scripts.Tests.CallLayer;

public sealed class OneOffWorkTests
{
    private const string Yaml = """
        scenario: v1
        name: test
        duration: 4s
        topology:
          regions: {east: {nodes: 1}, west: {nodes: 2}, office: {nodes: 1}}
          links: [{between: [east, west], latency: 20ms}]
        components:
          db: {kind: kv-store, protocol: multi-leader, runs-on: [east]}
          sessions: {product: redis-sentinel, min-replicas-to-write: 1, runs-on: [east, west]}
        script: app.js

        """;

    private const string Job = "export const job = () => db.put('a', 1);\n";

    [Theory]
    [InlineData("", "")]
    [InlineData(
        ", clients: {office: 1}",
        "{id: f, inject: region-outage, region: office, at: 500ms, for: 500ms}"
    )]
    [InlineData(
        ", clients: {office: 1}",
        "{id: f, inject: region-outage, region: office, at: 2500ms, for: 500ms}"
    )]
    public void A_job_runs_exactly_once_at_its_start(string keys, string fault)
    {
        RunResult run = Run($"workload: [{{name: j, run: job, starts: 2s{keys}}}]\nfaults: [{fault}]", Job);

        Assert.Equal(2, Assert.Single(run.Workloads[0].History.Operations).Invoked.TotalSeconds);
    }

    [Theory]
    [InlineData("clients: 2", "has one client")]
    [InlineData("lasts: 1s", "runs once")]
    public void A_job_refuses_the_keys_of_repeated_arrivals(string key, string message) =>
        ScriptedScenario.Load($"{Yaml}workload: [{{name: j, run: job, {key}}}]", Job).AssertProblem(message);

    [Theory]
    [InlineData("starts: 4s", true)]
    [InlineData("think: 1h", true)]
    [InlineData("rate: 1/h, arrival: constant", true)]
    [InlineData("rate: 0/s", false)]
    public void A_workload_that_never_starts_withholds_a_pass_unless_it_is_turned_off(
        string pace,
        bool isUnmet
    ) =>
        Assert.Equal(
            isUnmet ? ["workload idle runs"] : [],
            Run($"workload: [{{name: j, run: job}}, {{name: idle, target: db, run: job, {pace}}}]", Job)
                .UnmetPreconditions.Select(one => one.That)
        );

    [Theory]
    [InlineData(
        "await db.put('a', 1); await Promise.all([sessions.add('n', 1), sessions.add('n', 1)]);",
        "2"
    )]
    [InlineData("await sessions.add('n', 1).catch(() => {});", "null")]
    public void Setup_waits_for_a_store_that_is_starting_unless_it_handles_errors(
        string body,
        string expected
    ) =>
        TestScenario.AssertHeld(
            Run(
                "workload: [{name: j, run: job, starts: 3s}]",
                $$"""
                export async function setup() { check("once", count("setups") === 1); {{body}} }
                export const job = async () => check("value", await sessions.get("n") === {{expected}});
                """
            )
        );

    [Theory]
    [InlineData("await sleep('1h')", "", true)]
    [InlineData("fail('halfway')", "", true)]
    [InlineData(
        "fail('halfway')",
        "export const verify = async () => check('a', await db.get('a') === 1);",
        false
    )]
    public void An_incomplete_job_withholds_a_pass_unless_its_outcome_is_checked(
        string end,
        string verify,
        bool isUnmet
    ) =>
        Assert.Equal(
            isUnmet ? ["workload j finishes"] : [],
            Run(
                "workload: [{name: j, run: job}]",
                $"export async function job() {{ await db.put('a', 1); {end}; }}\n{verify}"
            )
                .UnmetPreconditions.Select(one => one.That)
        );

    [Fact]
    public void A_setup_that_rethrows_a_refusal_runs_again() =>
        TestScenario.AssertHeld(
            Run(
                "workload: [{name: j, run: job, starts: 3s}]",
                """
                export async function setup() {
                  try { check("first", await sessions.add("n", 1) === 1); } catch (error) { throw error; }
                }
                export const job = async () => check("value", await sessions.get("n") === 1);
                """
            )
        );

    private static RunResult Run(string rest, string code)
    {
        Scenarios.Loading.LoadResult loaded = ScriptedScenario.Load(Yaml + rest, code);
        Assert.True(loaded.Cells.Count == 1, loaded.Problems.Describe());
        return TestScenario.Run(loaded.Cells[0]);
    }
}
