using System.Text.Json;
using Simulation.Cli.Invocation;

namespace Simulation.Tests.Cli;

public sealed class InterruptedSearchTests
{
    private const string Scenario = """
        duration: 20s
        topology: {regions: {dc: {nodes: 3}}}
        components: {api: {kind: service, replicas: 1, workers: 2, service-time: 20ms}}
        workload: [{name: users, target: api, rate: 20/s}]
        """;

    [Fact]
    public void An_interrupted_capacity_search_reports_the_finished_rate_as_a_lower_bound()
    {
        // The scenario is loaded once at start-up and once for the first run. The third load is interrupted.
        (int exit, string output, _) = InProcessCli.Run(
            Scenario,
            shell => Interrupting(shell, loadsBeforeInterrupt: 2),
            ["capacity", "-", "--jobs", "1", "-o", "json"]
        );

        JsonElement design = JsonElement.Parse(output).GetProperty("designs")[0];
        Assert.Equal(130, exit);
        Assert.Equal("at-least", design.GetProperty("verdict").GetString());
        Assert.Equal(20, design.GetProperty("sustained_rate").GetDouble());
        Assert.Single(design.GetProperty("points").EnumerateArray());
        Assert.Equal("The search is incomplete: interrupted.", design.GetProperty("reason").GetString());
    }

    [Fact]
    public void An_interrupted_survey_keeps_its_finished_rows_and_passes_no_others()
    {
        (int exit, string output, _) = InProcessCli.Run(
            Scenario,
            shell => Interrupting(shell, loadsBeforeInterrupt: 3),
            ["survey", "-", "--jobs", "1", "--fail-on", "errors > 10%", "-o", "json"]
        );

        JsonElement rows = JsonElement.Parse(output).GetProperty("variants")[0].GetProperty("rows");
        Assert.Equal(130, exit);
        Assert.Equal(
            ["measured: held", .. Enumerable.Repeat("not-run: unknown", 4)],
            rows.EnumerateArray()
                .Select(row =>
                    $"{row.GetProperty("status")}: {row.GetProperty("gate").GetProperty("judgement")}"
                )
        );
    }

    private static ObservedLaboratory Interrupting(Shell shell, int loadsBeforeInterrupt) =>
        new()
        {
            BeforeLoad = _ =>
            {
                if (loadsBeforeInterrupt-- == 0)
                {
                    shell.Interrupt();
                }
            },
        };
}
