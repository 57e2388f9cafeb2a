using System.Text;
using Simulation.Components;
using Simulation.Experiments.Reference;
using Simulation.Language.Problems;
using Simulation.Reports.Files;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Reference;

/// <summary>The reference page that shows what can call what. It validates an example of each pair.</summary>
internal static class ConnectionsPage
{
    public static ReferencePage Create(KindCatalog kinds)
    {
        MarkdownTable table = new(["caller", .. ExampleConnection.Targets.Select(target => target.Name)]);
        MarkdownTable rejected = new("caller", "targets", "instead");
        foreach (
            IGrouping<string, ExampleConnection> row in ExampleConnection.All.GroupBy(pair => pair.Caller)
        )
        {
            (string Target, Problem? Error)[] cells =
            [
                .. row.Select(pair => (pair.Target, FindError(pair, kinds))),
            ];
            table.Row([row.Key, .. cells.Select(cell => cell.Error is null ? "yes" : "no")]);
            foreach (
                IGrouping<string, string> same in cells
                    .Where(cell => cell.Error is not null)
                    .GroupBy(cell => cell.Error!.Suggestion ?? cell.Error.Message, cell => cell.Target)
            )
            {
                rejected.Row(row.Key, string.Join(", ", same), same.Key);
            }
        }

        StringBuilder text = new StringBuilder()
            .Append(table)
            .Append(
                "\n## Targets\n\nEach column refers to one of these components, named `to`.\n\n```yaml\n"
            );
        foreach ((string name, string yaml) in ExampleConnection.Targets)
        {
            text.Append($"# {name}\nto: {yaml.Replace("\n  ", "\n", StringComparison.Ordinal)}\n");
        }

        return new ReferencePage(
            "connections.md",
            "Connections",
            "Which components can call which. A topic or queue accepts only writes.",
            text.Append("```\n\n## Rejected connections\n\n").Append(rejected).ToString()
        );
    }

    /// <summary>Returns the first validation error of a connection, or null if it is valid.</summary>
    public static Problem? FindError(ExampleConnection connection, KindCatalog kinds) =>
        ScenarioLoader
            .Load(
                "connection.yaml",
                connection.Scenario,
                new LoadOptions { Kinds = kinds, ReadFile = _ => null }
            )
            .Problems.FirstOrDefault(problem => problem.Severity == ProblemSeverity.Error);
}
