using Simulation.Reports.Html.Parts;
using Simulation.Server.Answers;
using Simulation.Server.Gallery;
using Simulation.Server.Lab;

namespace Simulation.Server.Runs;

/// <summary>The home page, which lists the examples, the user's scenarios, sweeps and stored runs.</summary>
internal static class HomePage
{
    private static readonly string[] Verdicts =
    [
        "passed",
        "failed",
        "unknown",
        "no expectations",
        "not deterministic",
        "unreadable",
    ];

    /// <summary>Returns the page's HTML.</summary>
    /// <param name="options">The server's settings.</param>
    /// <param name="all">All stored reports.</param>
    /// <param name="filter">Selects the reports to list.</param>
    public static string Write(ServerOptions options, IReadOnlyList<StoredReport> all, RunFilter filter)
    {
        HtmlText body = new();
        bool isFiltered = filter is not ("", "", "");
        if (!isFiltered)
        {
            GallerySections.Write(body, options.OpenWorkbench, options.Exercises);
        }

        body.Raw("<section id=\"sweeps\">\n<h2>Sweeps</h2>\n")
            .Raw("<div id=\"campaigns\"><p class=\"quiet\">No sweeps yet. A sweep such as ")
            .Raw("<code class=\"command\">simlab sweep scenarios/swarm.yaml --seeds 1..500</code> ")
            .Raw("appears here while it runs.</p></div>\n</section>\n")
            .Raw("<section id=\"runs\">\n<h2>Runs</h2>\n")
            .Element("p", $"Stored in the folder {options.Root}", "caption");
        WriteFilterForm(body, all, filter);
        body.Raw("<form id=\"compare\" action=\"/compare\" method=\"get\">\n<div id=\"table\">\n")
            .Raw(RunTable.Write(all, filter).ToString())
            .Raw("</div>\n<p class=\"bar\"><button type=\"submit\">Compare selected</button> ")
            .Raw("<button type=\"reset\" hidden>Clear</button> ")
            .Raw("<span id=\"ticked\" class=\"quiet\" role=\"status\"></span></p>\n</form>\n</section>\n");
        string title = isFiltered || options.OpenWorkbench is null ? "Results" : "What do you want to break?";
        return Layout.Write("simlab", title, body, "home.js");
    }

    private static void WriteFilterForm(HtmlText body, IReadOnlyList<StoredReport> all, RunFilter filter)
    {
        body.Raw("<form id=\"filter\" action=\"/\" method=\"get\" role=\"search\">\n")
            .Raw("<label>Name <input type=\"search\" name=\"name\" autocomplete=\"off\" ")
            .Raw("placeholder=\"scenario, design or id\" value=\"")
            .Text(filter.Name)
            .Raw("\"></label>\n");
        IEnumerable<string> tags = all.SelectMany(report => report.Tags)
            .Append(filter.Tag)
            .Where(tag => tag.Length > 0)
            .Distinct()
            .Order(StringComparer.Ordinal);
        WriteChoice(body, "Tag", "tag", tags, filter.Tag);
        WriteChoice(body, "Verdict", "verdict", Verdicts, filter.Verdict);
        body.Raw("<button type=\"submit\">Filter</button>\n</form>\n");
    }

    private static void WriteChoice(
        HtmlText body,
        string label,
        string name,
        IEnumerable<string> values,
        string chosen
    )
    {
        body.Raw($"<label>{label} <select name=\"{name}\"><option value=\"\">any</option>");
        foreach (string value in values)
        {
            body.Raw("<option").Raw(value == chosen ? " selected>" : ">").Text(value).Raw("</option>");
        }

        body.Raw("</select></label>\n");
    }
}
