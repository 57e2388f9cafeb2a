using System.Text.RegularExpressions;
using Simulation.Reports.Files;
using Simulation.Results.Running;

namespace Simulation.Tests.Reports.Exporters;

/// <summary>Checks the OpenMetrics 1.0 "Text format" rules that Prometheus enforces.</summary>
public sealed class OpenMetricsTests
{
    [Fact]
    public void Each_metric_family_appears_once_and_is_followed_by_its_samples()
    {
        string[] lines = Text().TrimEnd('\n').Split('\n');
        string family = "";
        HashSet<string> seen = [];

        foreach (string line in lines[..^1])
        {
            if (line.StartsWith("# TYPE ", StringComparison.Ordinal))
            {
                family = line.Split(' ')[2];
                Assert.True(seen.Add(family), family);
            }
            else if (!line.StartsWith("# HELP ", StringComparison.Ordinal))
            {
                Assert.Matches(
                    new Regex("^" + family + @"\{[a-z_]+=""[^""]*""(,[a-z_]+=""[^""]*"")*\} \S+ \d+$"),
                    line
                );
            }
        }

        Assert.Equal("# EOF", lines[^1]);
    }

    [Fact]
    public void Series_dimensions_are_exported_as_labels()
    {
        Assert.Contains("simlab_db_latency_p50_seconds{", Text(), StringComparison.Ordinal);
        Assert.Contains(",shard=\"3\"} 0.0012", Text(), StringComparison.Ordinal);
    }

    [Fact]
    public void Every_family_has_help_text_and_the_warm_up_is_excluded()
    {
        string[] lines = Text().Split('\n');

        Assert.Equal(
            lines.Count(line => line.StartsWith("# TYPE ", StringComparison.Ordinal)),
            lines.Count(line => line.StartsWith("# HELP ", StringComparison.Ordinal))
        );
        Assert.Equal(
            Enumerable.Range(5, 55).Select(second => second.ToString()),
            lines
                .Where(line => line.StartsWith("simlab_each_second_succeeded{", StringComparison.Ordinal))
                .Select(line => line.Split(' ')[^1])
        );
    }

    private static string Text() =>
        OpenMetricsText.Write([
            SampleRuns.Run("session", 42) with
            {
                Metrics =
                [
                    new MetricOutcome("client.latency.p50", 1_250_000, "ns", 12_000),
                    new MetricOutcome("db.latency{shard=3}.p50", 1_200_000, "ns", 9),
                    new MetricOutcome("db.latency{shard=4}.p50", 1_300_000, "ns", 9),
                ],
            },
        ]);
}
