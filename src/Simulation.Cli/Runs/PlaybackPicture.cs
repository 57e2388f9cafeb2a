using Jint;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Playbacks;
using Simulation.Reports.Rendering;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Runs;

/// <summary>
/// Draws the animated picture of a summary by running the player's own drawing code. That takes a few seconds, so a
/// results folder does not get one.
/// </summary>
internal static class PlaybackPicture
{
    private const int DesignsMax = 4;

    /// <summary>Returns the picture of evenly spaced designs, among them the first that failed.</summary>
    public static Chart Draw(Report report)
    {
        RunResult[] runs = PlayedRuns.Of(report);
        RunResult[] designs = Array.FindAll(runs, run => run.Seed == runs[0].Seed);
        IEnumerable<string> playbacks = Enumerable
            .Range(0, DesignsMax)
            .Select(index => index * (designs.Length - 1) / (DesignsMax - 1))
            .Prepend(Math.Max(0, Array.FindIndex(designs, PlayedRuns.HasFailed)))
            .Distinct()
            .Take(DesignsMax)
            .Order()
            .Select(index => PlaybackJson.Write(designs[index]));
        using Engine engine = new();
        string svg = engine
            .SetValue("playbacks", $"[{string.Join(',', playbacks)}]")
            .SetValue("css", StandaloneStyle.Of("stage.css"))
            .Evaluate($"{ScriptBundle.Of("player/picture.js")}.drawPicture(JSON.parse(playbacks), css)")
            .AsString();
        return new Chart(PlayedRuns.PictureFile, "The system over time", svg + "\n");
    }
}
