using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Shows the fingerprints and the commands that reproduce the runs.</summary>
internal static class ReproduceSection
{
    public static void Write(HtmlText html, Report report)
    {
        RunResult? repeatable = report.Runs.FirstOrDefault(run => run.IsRepeatable);
        html.Element(
                "p",
                repeatable is null ? "These runs used a real system, so they cannot be reproduced exactly."
                    : report.Runs.Any(run => !run.IsRepeatable)
                        ? "The simulated runs have the same fingerprint on any machine. Runs on real "
                            + "systems have none."
                    : "The same scenario and seed produce the same fingerprint on any machine."
            )
            .Table(
                "",
                ["run", "design", "seed", "events", "fingerprint", "load fingerprint"],
                report.StoredRuns.Select(run =>
                    (IReadOnlyList<HtmlCell>)
                        [
                            new HtmlCell(run.Id, "mono"),
                            Design.TitleOf(run),
                            run.Seed.ToString(),
                            run.IsRepeatable ? Figures.Count(run.EventCount) : "",
                            new HtmlCell(run.IsRepeatable ? Figures.Hash(run.Fingerprint) : "", "mono"),
                            new HtmlCell(Figures.Hash(run.LoadFingerprint), "mono"),
                        ]
                )
            )
            .Raw("<details>")
            .Element("summary", $"Resolved scenario of run {report.Runs[0].Id}")
            .Element("pre", report.Runs[0].ResolvedScenario)
            .Raw("</details>\n");
        if (repeatable is null || !report.IsStored)
        {
            return;
        }

        html.Element(
                "p",
                "The first command replays the run. The second, executed in the run's folder, runs "
                    + "the resolved scenario in two processes and compares their output."
            )
            .Element("code", PrintedCommand.Replay(repeatable, report.Root), "command")
            .Raw(" ")
            .Element("code", "simlab run scenario.resolved.yaml --verify-determinism", "command");
    }
}
