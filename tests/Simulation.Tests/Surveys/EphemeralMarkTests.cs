using Simulation.Tests.Cli;

namespace Simulation.Tests.Surveys;

/// <summary>Tests the rows of a survey in which a mark keeps a rule on lost writes from passing.</summary>
public sealed class EphemeralMarkTests
{
    [Theory]
    [InlineData("ephemeral", "db:one-down", false, true)]
    [InlineData("ephemeral", "zone:a:lost", false, true)]
    [InlineData("ephemeral", "zone:a:cut-off", false, false)]
    [InlineData("ephemeral", "zone:d:lost", false, false)]
    [InlineData("ephemeral", "db:leader-hung", false, false)]
    [InlineData("ephemeral", "web:one-down", false, false)]
    [InlineData("unknown-losses", "web:one-down", true, true)]
    public void Ephemeral_storage_matters_only_if_a_process_of_the_store_ends(
        string mark,
        string fault,
        bool isBaselineUnknown,
        bool isFaultUnknown
    )
    {
        string scenario = $$"""
            duration: 10s
            topology: {regions: {dc: {zones: [a, b, c, d]} } }
            components:
              db: {product: etcd, runs-on: [a, b, c]}
              web: {kind: service, replicas: 2, calls: [db], runs-on: [c, d]}
            workload: [{name: users, target: web, rate: 5/s}]
            assumptions: [{id: S22, reason: No volume., path: components.db, value: kept, marks: {{mark}} }]
            """;

        (_, string output, string error) = InProcessCli.Run(
            scenario,
            "survey",
            "-",
            $"--fault={fault}",
            "--fail-on=lost_writes > 0",
            "--all",
            "--no-report"
        );

        Assert.Matches($"none +{(isBaselineUnknown ? "unknown" : "pass")}", output + error);
        Assert.Matches($"{fault} +{(isFaultUnknown ? "unknown" : "pass")}", output + error);
    }
}
