using System.Diagnostics;
using System.Net;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;
using Simulation.Scenarios.Format;

namespace Simulation.Real.Tests;

/// <summary>Whatever the lab started or made is gone soon after the lab is, however it ended.</summary>
public sealed class GuardTests
{
    private const string Scenario = """
        scenario: v1
        name: struck
        duration: 6s
        topology: {regions: {here: {nodes: [p1]}}}
        components: {db: {kind: kv-store, protocol: primary-backup, runs-on: [p1]}}
        workload: [{name: users, target: db, clients: {here: 2}, rate: 50/s}]
        faults:
          - {id: pause, at: 1s, for: 1s, inject: pause, nodes: [p1]}
          - {id: kill, at: 3s, for: 1s, inject: crash, nodes: [p1]}
        real: {db: {speaks: SPEAKS, nodes: {p1: {start: PROGRAM}}}}
        """;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    /// <summary>From the first look at the scenario over the making of the server to the load and its faults.</summary>
    [SlowTheory]
    [InlineData(700, false)]
    [InlineData(1_400, true)]
    [InlineData(2_600, false)]
    [InlineData(4_300, true)]
    [InlineData(6_100, false)]
    public void All_heals_when_the_lab_is_killed(int milliseconds, bool withChildren)
    {
        Server.Program(RealLanguage.Postgres);
        using TestFolder folder = new();
        using Lab lab = Lab.Start(
            Scenario.Replace("SPEAKS", "postgres").Replace("PROGRAM", "postgres"),
            folder
        );

        Thread.Sleep(milliseconds);
        lab.Kill(withChildren);

        Assert.True(
            SpinWait.SpinUntil(
                () => folder.Left is ["scenario.yaml"] && Living(folder).Length == 0,
                Patience
            ),
            $"left behind: {string.Join(' ', folder.Left)}; {string.Join(' ', Living(folder))}"
        );
    }

    /// <summary>Of a system that was there before only what the run made is taken away, and all of that.</summary>
    [SlowFact]
    public async Task A_system_of_somebody_else_is_left_as_it_was()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Redis, folder);
        using RedisConnection owner = await RedisConnection.Open(
            new IPEndPoint(IPAddress.Loopback, server.Port),
            TestContext.Current.CancellationToken
        );
        await owner.Ask("SET", "simlab_allowed", "yes");
        using TestFolder home = new();
        string text = Scenario
            .Replace("SPEAKS", "redis")
            .Replace("{start: PROGRAM}", $"{{at: \"localhost:{server.Port}\"}}")
            .Replace("inject: pause", "inject: latency, add: 50ms")
            .Replace("inject: crash", "inject: blackhole");
        using Lab lab = Lab.Start(text, home);
        Assert.True(SpinWait.SpinUntil(() => Keys(owner) > 2, Patience), "the lab writes nothing");

        lab.Kill();

        Assert.True(SpinWait.SpinUntil(() => Keys(owner) == 1, Patience), $"{Keys(owner)} keys are left");
        Assert.Equal("yes", (await owner.Ask("GET", "simlab_allowed")).Text);
    }

    private static long Keys(RedisConnection owner) =>
        owner.Ask("DBSIZE").GetAwaiter().GetResult().Value.AsNumber;

    /// <summary>Somebody kills the one who was to take all away: then the lab does it.</summary>
    [SlowFact]
    public async Task All_heals_when_the_guard_is_killed()
    {
        using TestFolder folder = new();
        string made = Path.Combine(folder.Path, "made");
        Guard guard = await Guard.Begin(Server.GuardProcess());
        guard.Own(made);
        Directory.CreateDirectory(made);
        int sleeper = await guard.Start(new ProgramOrder(["sleep", "600"], made, Path.Combine(made, "log")));

        using (Process killed = Process.GetProcessById(await guard.Process))
        {
            killed.Kill();
        }

        await guard.DisposeAsync();
        Assert.False(Directory.Exists(made));
        Assert.False(ProcessTree.IsRunning(sleeper));
    }

    /// <summary>What a power cut leaves: a list, and nobody who works it off.</summary>
    [Fact]
    public async Task What_was_written_down_is_undone_later()
    {
        using TestFolder folder = new();
        string made = Path.Combine(folder.Path, "made");
        Directory.CreateDirectory(made);
        string journal = Path.Combine(folder.Path, "run" + GuardDuty.JournalEnding);
        GuardOrder[] orders =
        [
            new() { Running = new ProcessOrder(Environment.ProcessId, "another birth") },
            new() { Folder = made },
        ];
        await File.WriteAllLinesAsync(
            journal,
            orders.Select(GuardOrder.Write),
            TestContext.Current.CancellationToken
        );

        (int healed, IReadOnlyList<string> left) = await GuardDuty.Heal(folder.Path);

        Assert.Equal(1, healed);
        Assert.Empty(left);
        Assert.Empty(folder.Left);
    }

    /// <summary>The command lines of all processes that the lab started in a folder.</summary>
    private static string[] Living(TestFolder folder) =>
        [
            .. Directory
                .GetDirectories("/proc")
                .Select(process =>
                {
                    try
                    {
                        return File.ReadAllText(Path.Combine(process, "cmdline")).Replace('\0', ' ');
                    }
                    catch (IOException)
                    {
                        return "";
                    }
                })
                .Where(words => words.Contains(folder.Path, StringComparison.Ordinal)),
        ];
}
