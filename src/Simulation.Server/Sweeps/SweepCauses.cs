using Simulation.Campaigns;
using Simulation.Campaigns.Storage;
using Simulation.Reports;
using Simulation.Reports.Html.Parts;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Server.Sweeps;

/// <summary>
/// The list of a sweep's failure causes, which the home page reloads as the sweep progresses.
/// </summary>
internal static class SweepCauses
{
    private const int CausesShown = 50;

    /// <summary>Returns the list, with the seeds, counterexample and command for each cause.</summary>
    /// <param name="sweep">The sweep's status.</param>
    /// <param name="trials">The sweep's trials, or null if its specification cannot be read.</param>
    /// <param name="runs">The stored runs, which are searched for counterexamples.</param>
    /// <param name="canRun">Whether a click on a seed can run it.</param>
    public static HtmlText Write(CampaignStanding sweep, SweptTrials? trials, RunCatalogue runs, bool canRun)
    {
        HtmlText text = new();
        if (trials is { IsOfThisVersion: false })
        {
            text.Element(
                "p",
                "Another version of simlab ran this sweep. The same seed may now give a different result.",
                "quiet"
            );
        }

        text.Raw("<ol class=\"causes\">\n");
        foreach (FailureCause cause in sweep.Causes.Take(CausesShown))
        {
            WriteCause(text, cause, trials, runs, canRun);
        }

        if (sweep.ContradictedTrials.Length > 0)
        {
            text.Raw("<li>")
                .Element("h4", "Not deterministic: the result changed when run again", "bad")
                .Raw("\n");
            WriteSeeds(text, sweep.ContradictedTrials, sweep.Contradicted, trials, canRun);
            text.Raw("</li>\n");
        }

        text.Raw("</ol>\n");
        return sweep.CauseCount > CausesShown
            ? text.Element("p", $"{Figures.Some(sweep.CauseCount - CausesShown, "cause")} more", "quiet")
            : text;
    }

    private static void WriteCause(
        HtmlText text,
        FailureCause cause,
        SweptTrials? trials,
        RunCatalogue runs,
        bool canRun
    )
    {
        (string style, string sign, string word) = cause.Verdict switch
        {
            TrialVerdict.Failed => ("bad", "✗", "failed"),
            TrialVerdict.Error => ("bad", "!", "crashed"),
            _ => ("doubtful", "?", "unknown"),
        };
        string[] parts = cause.Signature.Split(';', 2, StringSplitOptions.TrimEntries);
        text.Raw("<li><h4>")
            .Raw($"<span class=\"pill {style}\"><span aria-hidden=\"true\">{sign}</span> ")
            .Text($"{Figures.Some(cause.Count, "trial")} {word}")
            .Raw("</span> ")
            .Text(parts[0]);
        if (parts.Length > 1)
        {
            text.Raw(" ").Element("span", parts[1], "quiet");
        }

        text.Raw("</h4>\n");

        // The explanation, the links and the command describe one trial, which is a stored one if possible.
        TrialResult cheapest = cause
            .Cheapest.OrderBy(one => string.IsNullOrEmpty(one.RunId) || runs.FindRunById(one.RunId) is null)
            .First();
        if (!string.IsNullOrEmpty(cheapest.Because))
        {
            text.Element("p", Prose.Sentence(cheapest.Because.ReplaceLineEndings(" ")), "because").Raw("\n");
        }

        WriteSeeds(text, cause.Cheapest.Select(trial => trial.Trial), cause.Count, trials, canRun);
        WriteCounterexample(text, cheapest, runs);
        if (trials?.Of(cheapest.Trial) is { } again)
        {
            text.Raw("<p class=\"again\">").Element("code", again.Command, "command").Raw("</p>");
        }

        text.Raw("</li>\n");
    }

    /// <summary>Writes the seeds grouped by design, so that each design is named once.</summary>
    private static void WriteSeeds(
        HtmlText text,
        IEnumerable<int> shown,
        int count,
        SweptTrials? trials,
        bool canRun
    )
    {
        if (trials is null)
        {
            return;
        }

        List<(int Number, SweptTrial Trial)> named =
        [
            .. from number in shown
            let trial = trials.Of(number)
            where trial is not null
            select (number, trial),
        ];
        text.Raw("<p class=\"seeds\">");
        foreach (var cell in named.GroupBy(one => one.Trial.Cell, StringComparer.Ordinal))
        {
            text.Raw(cell.Count() == 1 ? "Seed " : "Seeds ");
            foreach ((int index, (int number, SweptTrial trial)) in cell.Index())
            {
                text.Raw(index == 0 ? "" : ", ")
                    .Raw(
                        canRun
                            ? $"<button type=\"button\" data-trial=\"{number}\" title=\"Play this seed\">"
                            : "<b>"
                    )
                    .Text(trial.Seed)
                    .Raw(canRun ? "</button>" : "</b>");
            }

            text.Text(cell.Key.Length > 0 ? $" with {cell.Key}" : "").Raw("<br>");
        }

        text.Text(count > named.Count ? $"and {Figures.Some(count - named.Count, "trial")} more" : "")
            .Raw("</p>\n");
    }

    private static void WriteCounterexample(HtmlText text, TrialResult trial, RunCatalogue runs)
    {
        if (!string.IsNullOrEmpty(trial.RunId) && runs.FindRunById(trial.RunId) is var (report, run))
        {
            text.Raw($"<p class=\"stored\"><a href=\"/runs/{report.Key}/report\">Counterexample: ")
                .Text(run.Label)
                .Raw($"</a> <a href=\"/runs/{run.Key}/step#wrong\">Step to the failure</a></p>\n");
        }
    }
}
