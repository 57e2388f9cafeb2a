using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Shows where one typical failed or slow request spent its time.</summary>
internal static class Waterfall
{
    /// <summary>The number of waits from which a waterfall leaves out the shortest.</summary>
    private const int WaitsMax = 16;

    private const int BarWidth = 30;

    /// <summary>Returns the waterfall of a chain's main cause, or null if it has no example.</summary>
    /// <param name="isMain">Whether the page expands it, and Markdown shows it too.</param>
    public static Details? Of(CauseChain chain, bool isMain)
    {
        if (chain.Causes.FirstOrDefault(one => one.Example.Count > 0) is not { } cause)
        {
            return null;
        }

        WaitOutcome request = cause.Example[0];
        WaitOutcome[] waits =
        [
            .. cause
                .Example.Index()
                .OrderByDescending(one => (one.Item.IsCause, one.Item.End - one.Item.Start))
                .Take(WaitsMax)
                .OrderBy(one => one.Index)
                .Select(one => one.Item),
        ];
        int omitted = cause.Example.Count - waits.Length;
        string kind = request.Status == "ok" ? "slow" : "failed";
        return new Details(
            $"A typical {kind} request, sent at {CausesView.Time(request.Start)}",
            [
                new Figure(html => Draw(html, request, waits)),
                new Listing(Lines(request, waits)) { In = Formats.Markdown },
                new Paragraph(
                    omitted > 0 ? $"Not shown: {Figures.Some(omitted, "shorter wait")}." : null,
                    Tone.Quiet
                ),
            ]
        )
        {
            IsOpen = isMain,
            In = isMain ? Formats.Files : Formats.Html,
        };
    }

    /// <summary>Returns the fraction of a request's latency that has passed at a time.</summary>
    private static double Fraction(WaitOutcome request, SimTime time) =>
        (double)(time - request.Start).Nanoseconds / Math.Max(1, (request.End - request.Start).Nanoseconds);

    private static string Result(WaitOutcome wait) =>
        $"{Figures.Length(wait.End - wait.Start)}, {wait.Status}{(wait.IsCause ? " (cause)" : "")}";

    private static void Draw(HtmlText html, WaitOutcome request, WaitOutcome[] waits)
    {
        html.Raw("<ol class=\"waterfall\">\n");
        foreach (WaitOutcome wait in waits)
        {
            (double start, double end) = (Fraction(request, wait.Start), Fraction(request, wait.End));
            html.Raw(wait.IsCause ? "<li class=\"cause\">" : "<li>")
                .Raw($"<span style=\"padding-left:{HtmlText.Number(wait.Depth * 0.8)}em\">")
                .Text(wait.Label)
                .Raw($"</span><div class=\"track\"><i style=\"margin-left:{HtmlText.Number(100 * start)}%;")
                .Raw($"width:{HtmlText.Number(100 * (end - start))}%\"></i></div><small>")
                .Text(Result(wait))
                .Raw("</small></li>\n");
        }

        html.Raw("</ol>\n");
    }

    private static List<string> Lines(WaitOutcome request, WaitOutcome[] waits)
    {
        int width = waits.Max(wait => 2 * wait.Depth + wait.Label.Length);
        return
        [
            .. from wait in waits
            let first = Math.Min(BarWidth - 1, (int)(BarWidth * Fraction(request, wait.Start)))
            let last = Math.Max(first + 1, (int)(BarWidth * Fraction(request, wait.End)))
            let name = new string(' ', 2 * wait.Depth) + wait.Label
            let bar = new string(' ', first) + new string('=', last - first)
            select $"{name.PadRight(width)}  |{bar, -BarWidth}|  {Result(wait)}",
        ];
    }
}
