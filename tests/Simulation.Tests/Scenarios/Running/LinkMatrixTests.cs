using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class LinkMatrixTests
{
    private const string Scenario = """
        scenario: v1
        name: far
        duration: 10s
        topology:
          regions:
            us-east-1: {nodes: [n1]}
            OTHER: {nodes: [n2]}
            depot: {nodes: [n3]}
          links:
            - LINK
            - {between: [us-east-1, depot], latency: 1ms}
        components:
          store: {kind: kv-store, protocol: primary-backup, runs-on: [OTHER]}
        workload:
          - {name: people, clients: {us-east-1: 1}, target: store, rate: 5/s, mix: {read: 100%}}
        """;

    [Theory]
    [InlineData("eu-west-1", 80_600)]
    [InlineData("ap-southeast-2", 230_000)]
    public void A_cross_region_read_takes_the_round_trip_time_in_the_matrix(string region, int microseconds)
    {
        RunResult result = TestScenario.Run(TestScenario.Load(With(region, "matrix: aws-2016"))[0]);

        Assert.All(result.Workloads[0].History.Operations.Where(read => read.IsAnswered), read =>
            Assert.Equal(microseconds.Microseconds, read.Completed!.Value - read.Invoked)
        );
        Assert.True(result.Workloads[0].History.Operations.Count(read => read.IsAnswered) > 10);
    }

    [Fact]
    public void Link_latency_is_added_to_the_matrix_latency()
    {
        RunResult result = TestScenario.Run(
            TestScenario.Load(With("eu-west-1", "{matrix: aws-2016, latency: 3ms}"))[0]
        );

        Assert.All(result.Workloads[0].History.Operations.Where(read => read.IsAnswered), read =>
            Assert.Equal(86_600.Microseconds, read.Completed!.Value - read.Invoked)
        );
    }

    [Theory]
    [InlineData(
        "eu-west-1",
        "matrix: aws-2061",
        "unknown latency matrix 'aws-2061': did you mean 'aws-2016'?"
    )]
    [InlineData("eu-west-1", "{within: [depot]}", "a link needs 'latency' or 'matrix'")]
    [InlineData(
        "eu-west-1",
        "{matrix: aws-2016, within: [depot]}",
        "a link needs exactly one of 'between', 'within', 'from' (with 'to') and 'matrix'"
    )]
    public void An_invalid_link_definition_is_rejected(string region, string link, string problem) =>
        Assert.Contains(problem, TestScenario.Problems(With(region, link)));

    [Fact]
    public void A_region_pair_missing_from_the_matrix_needs_an_explicit_link()
    {
        string[] problems = TestScenario.Problems(
            With("us-west-1", "matrix: aws-2016").MustReplace("depot", "eu-west-1")
        );

        Assert.Equal(
            ["'aws-2016' has no latency between us-west-1 and eu-west-1: add a link between them"],
            problems
        );
    }

    [Fact]
    public void A_matrix_lists_each_region_pair_once()
    {
        foreach (LinkMatrix matrix in LinkMatrix.All)
        {
            Assert.All(matrix.RoundTrips, pair =>
                Assert.Single(matrix.RoundTrips, other => other.IsOf(pair.First, pair.Second))
            );
        }
    }

    private static string With(string region, string link) =>
        Scenario
            .Replace("OTHER", region, StringComparison.Ordinal)
            .Replace("LINK", link, StringComparison.Ordinal);
}
