using Simulation.Applications.Kinds;
using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Scenarios.Headlines;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Every component kind declares what reports show first for it.</summary>
public sealed class HeadlineContractTests
{
    private static readonly IReadOnlyList<ComponentKind> All = ApplicationKinds
        .AddTo(LabCatalog.Kinds)
        .Components;

    public static TheoryData<string> Kinds => [.. All.Select(kind => kind.Name)];

    /// <summary>The kinds that run without a compiled application.</summary>
    public static TheoryData<string> ModelledKinds =>
        [.. LabCatalog.Kinds.Components.Select(kind => kind.Name)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_kind_declares_a_headline_with_a_chart(string name) =>
        Assert.Contains(KindOf(name).Headlines, headline => headline.ChartTitle is not null);

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_headline_names_metrics_or_events_that_exist(string name)
    {
        ComponentKind kind = KindOf(name);
        var component = new PlannedComponent("it", kind, new object());

        Assert.Distinct(kind.Headlines.Select(headline => headline.Label));
        Assert.All(kind.Headlines, headline =>
        {
            MetricExpression? expression = new DeclaredHeadline(component, headline).ToExpression();
            Assert.Empty(headline.EventNames.Except(kind.Events));
            Assert.True(expression is not null || headline.EventNames.Count > 0, headline.Label);
            Assert.True(
                headline.ChartTitle is null
                    || (expression is not null && SeriesSampler.CanSample(expression)),
                $"{headline.Label} has no value over time"
            );
        });
    }

    [SlowTheory]
    [MemberData(nameof(ModelledKinds))]
    public void The_shortest_run_of_each_kind_measures_its_headlines_and_keeps_its_fingerprint(string name)
    {
        (PinnedRun row, ScenarioCell cell) = (
            from pinned in FingerprintFile.Read().OrderBy(row => row.Events)
            let text = File.ReadAllText(Repository.PathOf("scenarios", pinned.Scenario + ".yaml"))
            where
                text.Contains($"kind: {name}", StringComparison.Ordinal)
                && !text.Contains("extensions:", StringComparison.Ordinal)
            from one in TestScenario.Load(text)
            where one.Seed == pinned.Seed && PinnedRun.CellOf(one.Cell) == pinned.Cell
            where
                one.Isolation == Isolation.None
                && one.Components.Any(component => component.Kind.Name == name)
            select (pinned, one)
        ).First();

        RunResult result = TestScenario.Run(cell);

        string[] labels =
        [
            .. from component in cell.Components
            where component.Kind.Name == name
            from headline in component.Kind.Headlines
            select new DeclaredHeadline(component, headline).Qualify(headline.Label),
        ];
        Assert.Equal(row.Fingerprint, $"{result.Fingerprint:x16}");
        Assert.Contains(result.Headlines, outcome =>
            labels.Contains(outcome.Label) && outcome.Value is not null
        );
        Assert.Contains("class=\"answer\"", HtmlReport.Write(new Report([result])), StringComparison.Ordinal);
    }

    private static ComponentKind KindOf(string name) => All.Single(kind => kind.Name == name);
}
