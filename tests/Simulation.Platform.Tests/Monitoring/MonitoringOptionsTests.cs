using Simulation.Testing;

namespace Simulation.Platform.Tests.Monitoring;

public sealed class MonitoringOptionsTests
{
    [Fact]
    public void Short_scrape_interval_does_not_require_an_explicit_timeout() =>
        Assert.Empty(TestScenario.Problems(Text("scrape: 5s")));

    [Theory]
    [InlineData("scrape: 5s, timeout: 6s", "must not exceed the scrape interval")]
    [InlineData("rules: [{record: queue, expr: sum(queue)}]", "'queue' is the name of a scraped series")]
    [InlineData("rules: [{record: up, expr: sum(queue)}]", "'up' is the name of a scraped series")]
    public void Invalid_monitoring_options_are_rejected(string options, string message) =>
        Assert.Contains(TestScenario.Problems(Text(options)), problem =>
            problem.Contains(message, StringComparison.Ordinal)
        );

    private static string Text(string options) =>
        $$"""
            scenario: v1
            name: watched
            duration: 60s
            topology:
              regions: {lab: {nodes: 2} }
            components:
              web: {kind: service, runs-on: [lab]}
              watch: {kind: monitoring, targets: [web], {{options}} }
            workload: []
            """;
}
