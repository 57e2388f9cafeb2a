using System.Text;
using System.Xml.Linq;
using Simulation.Reports.Playbacks;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports.Playbacks;

/// <summary>What the playback of every bundled scenario must satisfy.</summary>
internal static class PlaybackContract
{
    private const string BadNumber = "NaN|Infinity|undefined|(width|height)=\"-";

    /// <summary>Asserts that a run's playback draws, and that its lanes add up to the results.</summary>
    public static void AssertMatches(RunResult run)
    {
        PlayerEngine player = AssertDraws(PlaybackJson.Write(run), times: 1);
        foreach (WorkloadOutcome workload in run.Workloads)
        {
            (long all, long failed) = CountRequests(workload);
            Assert.Equal(all - failed, player.Total(workload.Name, "ok"));
            Assert.Equal(failed, player.Total(workload.Name, "failed"));
            Assert.Equal(workload.LostWrites.Count, player.Total(workload.Name, "lost"));
            Assert.Equal(workload.StaleReads.Count, player.Total(workload.Name, "stale"));
        }
    }

    /// <summary>Asserts that a playback is small, and draws every replica at some evenly spaced times.</summary>
    public static PlayerEngine AssertDraws(string playback, int times)
    {
        Assert.InRange(Encoding.UTF8.GetByteCount(playback), 1, 68_000);
        var player = new PlayerEngine(playback);
        double seconds = player.Json.GetProperty("duration").GetDouble() / 1_000;

        XElement stages = player.Draw([
            .. Enumerable.Range(1, times).Select(index => seconds * index / (times + 1)),
        ]);

        Assert.DoesNotMatch(BadNumber, stages + (times > 1 ? player.DrawLanes() : ""));
        Assert.Equal(
            times * player.Json.GetProperty("units").GetArrayLength(),
            stages.Descendants("rect").Count(shape => (string?)shape.Attribute("class") == "body")
        );
        return player;
    }

    /// <summary>Returns the reported counts, plus those of the warm-up. A script's request is one run.</summary>
    private static (long All, long Failed) CountRequests(WorkloadOutcome workload)
    {
        if (workload.Requests.CountsRuns)
        {
            RequestCounts runs = workload.Requests.CountFrom(default);
            return (runs.All, runs.Failed + runs.Refused);
        }

        WindowOutcome measured = workload.Windows[0];
        bool[] warmup =
        [
            .. workload
                .History.Lend()
                .TakeWhile(one => one.Invoked < measured.Start)
                .Where(one => !workload.Requests.AbandonedCalls.Contains(one.Index))
                .Select(one => one.IsAnswered),
        ];
        long failed = measured.Refused + measured.Lost;
        return (
            measured.Succeeded + failed + warmup.Length,
            failed + warmup.Count(isAnswered => !isAnswered)
        );
    }
}
