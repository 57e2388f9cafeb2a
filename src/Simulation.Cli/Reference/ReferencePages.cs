using Simulation.Checkers;
using Simulation.Components;
using Simulation.Experiments.Reference;
using Simulation.Language.Problems;
using Simulation.Measurement.Measuring;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>Generates the reference pages from the catalogues.</summary>
internal static class ReferencePages
{
    /// <summary>Returns all pages, starting with the index.</summary>
    /// <param name="kinds">The kinds that a scenario can use.</param>
    public static IReadOnlyList<ReferencePage> All(KindCatalog kinds)
    {
        ReferencePage[] pages =
        [
            ScenarioPage.Create(kinds),
            ComponentsPage.Create(kinds),
            ConnectionsPage.Create(kinds),
            ProductsPage.Create(kinds),
            EventsPage.Create(kinds),
            FaultsPage.Create(kinds.Faults),
            MetricsPage.Create(MetricCatalog.All),
            ModelsPage.Create(ConsistencyModels.All),
            CheckersPage.Create(CheckerCatalog.All),
            ProblemsPage.Create(ProblemCatalog.All),
            Topic.CreatePage(),
        ];
        return [CreateIndexPage(pages), .. pages];
    }

    /// <summary>Writes the pages to a folder, overwriting existing files.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public static void Write(IReadOnlyList<ReferencePage> pages, string folder) =>
        AtomicFiles.WriteInto(folder, pages.Select(page => (page.File, page.Text)));

    private static ReferencePage CreateIndexPage(IReadOnlyList<ReferencePage> pages)
    {
        MarkdownTable table = new("page", "contents");
        foreach (ReferencePage page in pages)
        {
            table.Row($"[{page.Title}]({page.File})", page.Summary);
        }

        return new ReferencePage(
            "README.md",
            "Reference",
            "Everything that a scenario can contain. `simlab explain NAME` shows the same in a terminal.",
            table.ToString()
        );
    }
}
