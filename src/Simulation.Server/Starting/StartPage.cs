using Simulation.Reports.Html.Parts;
using Simulation.Server.Answers;
using Simulation.Server.Gallery;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Server.Starting;

/// <summary>
/// The scenario editor. Its script loads the text, has it validated and drawn, and shows the progress of a run.
/// </summary>
internal static class StartPage
{
    /// <summary>Returns the page's HTML, with a menu of the workbench's scenarios.</summary>
    /// <param name="name">The scenario or run key that the page's address names, or empty.</param>
    /// <param name="stored">The run with that key, or null.</param>
    public static string Write(
        IWorkbench workbench,
        string name,
        (StoredReport Report, StoredRun Run)? stored
    )
    {
        HtmlText body = new();
        IReadOnlyList<OfferedScenario> scenarios = workbench.Scenarios();
        body.Raw($"<section id=\"start\" data-folder=\"{SafeFolder.KeyOf(workbench.Folder)}\" data-name=\"")
            .Text(stored?.Run.Key ?? name)
            .Raw("\">\n<noscript><p>This page requires JavaScript.</p></noscript>\n")
            .Raw("<p class=\"bar\"><label>Start from <select id=\"scenario\" autocomplete=\"off\">\n");
        string views = Example.Find(name) is { } example ? ViewLinks.Of(example, RunView.Editor) : "";
        if (stored is var (report, run))
        {
            WriteOption(body, run.Key, report.Title, $"{report.Scenario}: {run.Label}");
            views = ViewLinks.Of(report, run, RunView.Editor, canEdit: true);
        }

        WriteGroup(body, "Files in this folder", scenarios.Where(one => one.IsFile));
        WriteGroup(body, "Bundled scenarios", scenarios.Where(one => !one.IsFile));
        body.Raw("</select></label> <button id=\"blank\" type=\"button\">New scenario</button>\n")
            .Raw(
                "<span id=\"draft\" class=\"bar\" role=\"status\"></span></p>\n<p id=\"title\" class=\"quiet\"></p>\n"
            )
            .Raw("<div class=\"panes\"><div><div id=\"editor\"></div>\n")
            .Raw("<p class=\"bar\"><button id=\"run\" type=\"button\" class=\"main\" disabled>Run</button> ")
            .Raw("<button id=\"compare-designs\" type=\"button\" disabled>Compare in a table</button> ")
            .Raw("<button id=\"stop\" type=\"button\" hidden>Stop</button> ")
            .Raw("<button id=\"download\" type=\"button\">Download YAML</button> ")
            .Raw("<span id=\"checked\" role=\"status\" class=\"quiet\"></span></p>\n")
            .Raw("<ol id=\"problems\"></ol>\n")
            .Raw(
                "<div id=\"going\" hidden><div class=\"meter\" role=\"progressbar\" aria-label=\"Run progress\" "
            )
            .Raw("aria-valuemin=\"0\" aria-valuemax=\"100\"><span class=\"doing\"></span></div>\n")
            .Raw(
                "<p id=\"words\" role=\"status\"></p><p id=\"report\"></p><pre id=\"said\" hidden></pre></div>\n"
            )
            .Raw("<p class=\"quiet\">Your edits are a draft in this browser, and do not change the file. ")
            .Raw("Press Ctrl+Space for completions and Ctrl+Enter to run.</p>\n")
            .Raw("</div>\n<aside id=\"preview\" aria-label=\"Topology\"><p class=\"bar\"><b>Topology</b> ")
            .Raw(
                "<select id=\"design\" autocomplete=\"off\" aria-label=\"Design in the diagram\" hidden></select> "
            )
            .Raw("<span id=\"drawn\" class=\"quiet\"></span></p>\n<div id=\"diagram\"></div></aside></div>\n")
            .Raw("</section>\n");
        return Layout.Write("simlab", "Run a scenario", body, "start.js", views);
    }

    private static void WriteGroup(HtmlText body, string label, IEnumerable<OfferedScenario> scenarios)
    {
        List<OfferedScenario> all = [.. scenarios];
        if (all.Count == 0)
        {
            return;
        }

        body.Raw($"<optgroup label=\"{label}\">\n");
        foreach (OfferedScenario scenario in all)
        {
            WriteOption(body, scenario.Name, scenario.Title, scenario.Name);
        }

        body.Raw("</optgroup>\n");
    }

    private static void WriteOption(HtmlText body, string name, string title, string label)
    {
        body.Raw("<option value=\"").Text(name).Raw("\" data-title=\"").Text(title);
        body.Raw("\">").Text(label).Raw("</option>\n");
    }
}
