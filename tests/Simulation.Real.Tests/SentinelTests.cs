using System.Text.Json;
using Simulation.Language.Format;

namespace Simulation.Real.Tests;

/// <summary>Tests Redis Sentinel failover when the primary is unreachable.</summary>
public sealed class SentinelTests
{
    private const string Cut = "inject: partition, groups: [[near], [far]]";

    /// <summary>
    /// Clients on the partitioned primary's side lose 25 writes per second during the 8 s partition and for
    /// up to 3 s more, until it is demoted. A killed primary accepts no writes.
    /// </summary>
    [SlowTheory]
    [InlineData(Cut, 200, 275)]
    [InlineData("inject: leader-kill", 0, 5)]
    public void Clients_follow_a_Sentinel_failover(string fault, int lostMin, int lostMax)
    {
        Requirement.Linux("a loopback address for each node");
        Server.Program(RealLanguage.Redis);
        string text = File.ReadAllText(
                Testing.Repository.PathOf("scenarios", "real", "real-redis-sentinel.yaml")
            )
            .MustReplace("duration: 40s", "duration: 14s")
            .MustReplace("at: 8s, for: 15s", "at: 3s, for: 8s")
            .MustReplace("milliseconds: 5000", "milliseconds: 2000")
            .MustReplace("milliseconds=5000", "milliseconds=2000")
            .MustReplace("count: 20000", "count: 2000")
            .MustReplace(Cut, fault);

        RealReport report = RealRunProcess.Run(text);

        JsonElement real = report.Runs[1];
        JsonElement[] workloads = [.. real.GetProperty("workloads").EnumerateArray()];
        Assert.InRange(LostBy(workloads[0]), lostMin, lostMax);
        Assert.InRange(LostBy(workloads[1]), 0, 5);
        JsonElement served = real.GetProperty("expectations")[0];
        Assert.Equal("held", served.GetProperty("judgement").GetString());
    }

    private static int LostBy(JsonElement workload) => workload.GetProperty("lost_writes").GetArrayLength();
}
