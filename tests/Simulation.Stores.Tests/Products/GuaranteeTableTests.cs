using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Catalogue;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Checks the published table of guarantees against its scenario. The sweep itself is a CI stage.</summary>
public sealed class GuaranteeTableTests
{
    private const string Scenario = "swarm-of-databases.yaml";

    private static readonly string Page = File.ReadAllText(
        Repository.PathOf("results", "validation", "guarantees.md")
    );

    private static readonly string Text = File.ReadAllText(Repository.PathOf("scenarios", Scenario));

    public static TheoryData<string> ReplayCommands =>
        [.. Regex.Matches(Page, "`simlab replay [^ ]+ (.+)`").Select(match => match.Groups[1].Value)];

    [Fact]
    public void Every_product_has_a_design() =>
        Assert.All(LabCatalog.Kinds.Models, model => Assert.Matches($"product: {model.Name}[,}}]", Text));

    [Fact]
    public void The_table_lists_each_design_with_its_settings_and_guarantee() =>
        Assert.All(TestScenario.LoadFile(Scenario), cell =>
            Assert.Contains(
                $"| `{cell.Cell[0].Value}` | {SettingsOf(cell.Cell[0].Value)} | `{cell.Expectations[0].Text}` |",
                Page,
                StringComparison.Ordinal
            )
        );

    [SlowTheory]
    [MemberData(nameof(ReplayCommands))]
    public void Each_replay_command_shows_an_anomaly(string flags)
    {
        string[] parts = flags.Split(" --set ");
        var options = new LoadOptions
        {
            ReadFile = _ => null,
            Seed = ulong.Parse(parts[0]["--seed ".Length..], CultureInfo.InvariantCulture),
            Sets = [.. parts[1..].Select(setting => setting.Trim('"'))],
        };

        ScenarioCell cell = ScenarioLoader.Load(Scenario, Text, options).Cells.Single();

        Assert.Equal(Judgement.Failed, TestScenario.RunWithNamedModels(cell).Expectations[0].Judgement);
    }

    private static string SettingsOf(string design)
    {
        string keys = Regex.Match(Text, $@"\n  {design}:(\r?\n    .*)+").Value;
        string[] settings =
        [
            .. Regex
                .Matches(keys, "(?<=product: [a-z-]+, ).*(?=}})|reads: {[^}]*}")
                .Select(one => $"`{one.Value}`"),
        ];
        return settings is [] ? "defaults" : string.Join(", ", settings);
    }
}
