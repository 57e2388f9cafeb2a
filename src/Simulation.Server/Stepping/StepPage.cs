using System.Text.Json;
using Simulation.Reports.Html.Parts;
using Simulation.Server.Answers;
using Simulation.Server.Runs;

namespace Simulation.Server.Stepping;

/// <summary>
/// The page for stepping through a run event by event. Its script fetches trace records and node states.
/// </summary>
internal static class StepPage
{
    private const double Width = 1000;

    public static string Write(StoredReport report, StoredRun run, bool canEdit)
    {
        (long duration, long? firstFailureTime, IReadOnlyList<(string Name, long Start, long End)> faults) =
            Outline(run.Folder);
        HtmlText body = new();
        body.Raw("<section id=\"step\" data-run=\"")
            .Text(run.Key)
            .Raw("\" data-id=\"")
            .Text(run.Id)
            .Raw($"\" data-duration=\"{duration}\" data-moment=\"{firstFailureTime}\">\n")
            .Raw("<noscript><p>This page requires JavaScript.</p></noscript>\n");
        WriteRunSelector(body, report, run);
        WriteTimeline(body, duration, faults);
        body.Raw("<form id=\"jump\" class=\"bar\"><span class=\"keys\">")
            .Raw("<button type=\"button\" data-go=\"first\" title=\"First event (Home)\">First</button>")
            .Raw(
                "<button type=\"button\" data-go=\"previous\" title=\"Previous event (left)\">◀ Previous</button>"
            )
            .Raw("<button type=\"button\" data-go=\"next\" title=\"Next event (right)\">Next ▶</button>")
            .Raw("<button type=\"button\" data-go=\"last\" title=\"Last event (End)\">Last</button>")
            .Raw(
                firstFailureTime is null
                    ? "</span>\n"
                    : "<button type=\"button\" data-go=\"wrong\">First failure</button></span>\n"
            )
            .Raw("<label>Time <input id=\"time\" size=\"13\" autocomplete=\"off\"> s</label>\n")
            .Raw("<label>Filter <input id=\"about\" type=\"search\" size=\"20\" autocomplete=\"off\" ")
            .Raw("placeholder=\"node, key, message\"></label>\n<button type=\"submit\">Go</button></form>\n")
            .Raw("<p id=\"now\" role=\"status\" class=\"finding\">Loading the events. ")
            .Raw(
                "If they were not all stored, simlab first repeats the run.</p>\n<div class=\"halves\">\n<div>"
            )
            .Raw("<h2>Events</h2>\n<p id=\"gaps\" class=\"doubtful\" hidden></p>\n")
            .Raw("<div class=\"scroll tall\" tabindex=\"0\" id=\"events\"><table><thead><tr>")
            .Raw("<th scope=\"col\" class=\"number\">time (s)</th><th scope=\"col\">event</th>")
            .Raw("<th scope=\"col\">process</th><th scope=\"col\">details</th></tr></thead>")
            .Raw("<tbody id=\"records\"></tbody></table></div></div>\n<div><h2>Nodes</h2>\n")
            .Raw("<p id=\"made\" class=\"quiet\"></p>\n<div class=\"scroll\" tabindex=\"0\"><table>")
            .Raw("<thead><tr><th scope=\"col\">node</th><th scope=\"col\">state</th></tr></thead>")
            .Raw("<tbody id=\"nodes\"></tbody></table></div></div>\n</div>\n</section>\n");
        return Layout.Write(
            $"{report.Scenario} {report.Id}",
            "Step through " + run.Label,
            body,
            "step.js",
            ViewLinks.Of(report, run, RunView.Step, canEdit)
        );
    }

    private static void WriteRunSelector(HtmlText body, StoredReport report, StoredRun run)
    {
        if (report.Runs.Count > 1)
        {
            body.Raw("<p><label>Run <select id=\"other\">");
            foreach (StoredRun one in report.Runs)
            {
                body.Raw($"<option value=\"{one.Key}\"")
                    .Raw(one.Key == run.Key ? " selected>" : ">")
                    .Text($"{one.Label}: {report.VerdictName(one.Exit)}")
                    .Raw("</option>");
            }

            body.Raw("</select></label></p>\n");
        }
    }

    /// <summary>Writes the timeline slider, with the periods of faults shaded.</summary>
    private static void WriteTimeline(
        HtmlText body,
        long duration,
        IReadOnlyList<(string Name, long Start, long End)> faults
    )
    {
        body.Raw($"<div class=\"strip\"><svg viewBox=\"0 0 {Width} 22\" preserveAspectRatio=\"none\" ")
            .Raw("role=\"img\" aria-label=\"Fault timeline\">");
        foreach ((string name, long start, long end) in faults)
        {
            double left = start * Width / duration;
            double width = Math.Max(2, (Math.Min(end, duration) - start) * Width / duration);
            body.Raw(
                    $"<rect x=\"{HtmlText.Number(left)}\" width=\"{HtmlText.Number(width)}\" height=\"22\"><title>"
                )
                .Text(name)
                .Raw("</title></rect>");
        }

        body.Raw("</svg><input id=\"scrub\" type=\"range\" min=\"0\" value=\"0\" ")
            .Raw($"max=\"{duration}\" step=\"1000\" aria-label=\"Simulated time\"></div>\n");
    }

    private static (
        long Duration,
        long? Moment,
        IReadOnlyList<(string Name, long Start, long End)> Faults
    ) Outline(string folder)
    {
        try
        {
            if (SafeFolder.FileIn(folder, "result.json") is { } file)
            {
                using FileStream stream = File.OpenRead(file);
                using JsonDocument document = JsonDocument.Parse(stream);
                JsonElement run = document.RootElement.GetProperty("runs").EnumerateArray().First();
                long duration = Math.Max(1, run.GetProperty("duration_ns").GetInt64());
                return (
                    duration,
                    FirstFailureTime(run),
                    [.. run.GetProperty("faults").EnumerateArray().Select(Fault)]
                );

                (string, long, long) Fault(JsonElement fault) =>
                    (
                        $"{fault.GetProperty("id").GetString()}: {fault.GetProperty("kind").GetString()}",
                        fault.GetProperty("start_ns").GetInt64(),
                        fault.GetProperty("end_ns") is { ValueKind: JsonValueKind.Number } end
                            ? end.GetInt64()
                            : duration
                    );
            }
        }
        catch (Exception failure)
            when (failure
                    is JsonException
                        or KeyNotFoundException
                        or InvalidOperationException
                        or FormatException
            )
        {
            // Stepping works without the duration and faults.
        }

        return (1, null, []);
    }

    /// <summary>
    /// Returns the time of the earliest failed expectation, or null if no failure has a time.
    /// </summary>
    private static long? FirstFailureTime(JsonElement run) =>
        run.GetProperty("expectations")
            .EnumerateArray()
            .Where(one => one.GetProperty("judgement").GetString() == "failed")
            .Select(one =>
                one.TryGetProperty("at_ns", out JsonElement at) && at.ValueKind == JsonValueKind.Number
                    ? at.GetInt64()
                    : (long?)null
            )
            .Min();
}
