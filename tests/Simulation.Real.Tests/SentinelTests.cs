using System.Text.Json;
using Simulation.Scenarios.Format;

namespace Simulation.Real.Tests;

/// <summary>Redis with replicas, whose Sentinels replace a primary that they cannot reach.</summary>
public sealed class SentinelTests
{
    private const string Cut = "inject: partition, groups: [[near], [far]]";

    /// <summary>Clients beside a primary that is cut off go on writing, in vain: 25 a second in the 8 s of the cut,
    /// and in the 3 s after it in which nobody has made a replica of it. A dead one takes no writes.</summary>
    [SlowTheory]
    [InlineData(Cut, 200, 275)]
    [InlineData("inject: leader-kill", 0, 5)]
    public void Clients_follow_the_primary_that_Sentinels_name(string fault, int lostMin, int lostMax)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "nodes are told apart by loopback addresses of Linux");
        Server.Program(RealLanguage.Redis);
        string text = File.ReadAllText(
                Testing.Repository.PathOf("scenarios", "real", "real-redis-sentinel.yaml")
            )
            .Replace("duration: 40s", "duration: 14s")
            .Replace("at: 8s, for: 15s", "at: 3s, for: 8s")
            .Replace("election-timeout: 5s", "election-timeout: 2s")
            .Replace("milliseconds=5000", "milliseconds=2000")
            .Replace("count: 20000", "count: 2000")
            .Replace(Cut, fault);

        RealReport report = Lab.Run(text);

        JsonElement real = report.Runs[1];
        JsonElement[] workloads = [.. real.GetProperty("workloads").EnumerateArray()];
        Assert.InRange(LostBy(workloads[0]), lostMin, lostMax);
        Assert.InRange(LostBy(workloads[1]), 0, 5);
        JsonElement served = real.GetProperty("expectations")[0];
        Assert.Equal("held", served.GetProperty("judgement").GetString());
    }

    private static int LostBy(JsonElement workload) => workload.GetProperty("lost_writes").GetArrayLength();
}
