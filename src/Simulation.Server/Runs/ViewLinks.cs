using Simulation.Server.Answers;
using Simulation.Server.Gallery;

namespace Simulation.Server.Runs;

/// <summary>A page that shows one run.</summary>
internal enum RunView
{
    Player,
    Report,
    Step,
    Editor,
}

/// <summary>The links between the views of a run. Each page's script adds its current time to them.</summary>
internal static class ViewLinks
{
    /// <summary>Returns the HTML of a stored run's links.</summary>
    public static string Of(StoredReport report, StoredRun run, RunView current, bool canEdit) =>
        (run.HasPlayback ? Link(RunView.Player, $"/runs/{run.Key}/play", current) : "")
        + Link(RunView.Report, $"/runs/{report.Key}/report", current)
        + Link(RunView.Step, $"/runs/{run.Key}/step", current)
        + (canEdit ? Link(RunView.Editor, $"/new?name={run.Key}", current) : "");

    /// <summary>Returns the HTML of an example's links. It has no report or events until the user saves it.</summary>
    public static string Of(Example example, RunView current) =>
        Link(RunView.Player, example.Address, current)
        + Link(RunView.Editor, $"/new?name={example.Scenario}", current);

    /// <summary>Returns the HTML that follows a report of any version.</summary>
    public static string ForStoredReport(StoredReport report, StoredRun run, bool canEdit) =>
        Floating(Of(report, run, RunView.Report, canEdit));

    /// <summary>Returns Home and other links for the end of a page whose sandbox loads no style sheet.</summary>
    public static string Floating(string links) =>
        $"<style>{Assets.ReadEmbeddedText("views.css")}</style>\n"
        + "<div class=\"views floating\" role=\"navigation\" aria-label=\"Pages\"><a href=\"/\">Home</a>"
        + $"{links}</div>\n";

    private static string Link(RunView view, string address, RunView current) =>
        view == current
            ? $"<a aria-current=\"page\">{view}</a>"
            : $"<a data-view=\"{view}\" href=\"{address}\">{view}</a>";
}
