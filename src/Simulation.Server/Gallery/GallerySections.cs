using Simulation.Reports.Html.Parts;
using Simulation.Server.Lab;

namespace Simulation.Server.Gallery;

/// <summary>
/// The start of the home page: a tile for each example and exercise, and then the user's scenario files.
/// </summary>
internal static class GallerySections
{
    private const int FilesShown = 6;

    /// <summary>Writes the sections. Without a workbench, the examples can only be watched.</summary>
    public static void Write(HtmlText body, IWorkbench? workbench, IReadOnlyList<OfferedExercise> exercises)
    {
        body.Raw("<section id=\"examples\">\n<p class=\"quiet\">Each picture is a simulated run. ")
            .Raw(
                workbench is null
                    ? "Open one to watch it."
                    : "Open one, then click anything in it to add a fault."
            )
            .Raw("</p>\n<ul class=\"gallery\">\n");
        foreach (Example example in Example.Subjects)
        {
            WriteTile(body, example, canEdit: workbench is not null);
        }

        body.Raw("</ul>\n<script type=\"module\" src=\"/assets/gallery.js\"></script>\n</section>\n");
        WriteRow(
            body,
            "outages",
            "Famous outages",
            "Small models of the incidents, each beside a cure. Their numbers are ours.",
            Example.Outages
        );
        if (exercises.Count > 0)
        {
            WriteRow(
                body,
                "exercises",
                "Exercises",
                "Designs that fail until you change them, from easy to hard. See also 'simlab learn'.",
                exercises.Select(one => one.Start())
            );
        }

        if (workbench is not null)
        {
            WriteScenarios(body, [.. workbench.Scenarios().Where(one => one.IsFile)]);
        }
    }

    private static void WriteTile(HtmlText body, Example example, bool canEdit)
    {
        body.Raw($"<li><a class=\"tile\" href=\"{example.Address}\">")
            .Element("h2", example.Subject)
            .Raw("<div class=\"picture\" inert data-playback=\"")
            .Text(example.Runs[example.Pictured].Playback)
            .Raw("\"></div>")
            .Element("p", example.Question)
            .Raw("</a>");
        if (canEdit)
        {
            body.Raw($"<a class=\"edit\" href=\"/new?name={example.Scenario}\" ")
                .Raw($"aria-label=\"Edit {example.Scenario}\">Edit</a>");
        }

        body.Raw("</li>\n");
    }

    private static void WriteRow(
        HtmlText body,
        string id,
        string heading,
        string text,
        IEnumerable<Example> examples
    )
    {
        body.Raw($"<section id=\"{id}\">\n")
            .Element("h2", heading)
            .Element("p", text, "quiet")
            .Raw("<ul class=\"gallery\">\n");
        foreach (Example example in examples)
        {
            WriteTextTile(body, example.Address, example.Subject, example.Question);
        }

        body.Raw("</ul>\n</section>\n");
    }

    private static void WriteTextTile(HtmlText body, string address, string heading, string text) =>
        body.Raw($"<li><a class=\"tile\" href=\"{address}\">")
            .Element("h3", heading)
            .Element("p", text)
            .Raw("</a></li>\n");

    private static void WriteScenarios(HtmlText body, OfferedScenario[] files)
    {
        body.Raw("<section id=\"scenarios\">\n<h2>Your scenarios</h2>\n");
        if (files.Length == 0)
        {
            body.Element(
                "p",
                "Scenario files in this folder appear here. The editor also offers the bundled ones.",
                "quiet"
            );
        }
        else
        {
            WriteFiles(body, files.Take(FilesShown));
        }

        if (files.Length > FilesShown)
        {
            body.Raw("<details>").Element("summary", $"{files.Length - FilesShown} more");
            WriteFiles(body, files.Skip(FilesShown));
            body.Raw("</details>\n");
        }

        body.Raw("<p><a class=\"action\" href=\"/new\">Run a scenario</a> ")
            .Raw("<a href=\"/new?blank\">New scenario</a></p>\n</section>\n");
    }

    private static void WriteFiles(HtmlText body, IEnumerable<OfferedScenario> files)
    {
        body.Raw("<ul class=\"gallery\">\n");
        foreach (OfferedScenario file in files)
        {
            WriteTextTile(body, $"/new?name={Uri.EscapeDataString(file.Name)}", file.Name, file.Title);
        }

        body.Raw("</ul>\n");
    }
}
