using System.Diagnostics;
using System.Net;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;

namespace Simulation.Real.Tests;

/// <summary>
/// Tests that the guard process removes everything that simlab created, however simlab exits.
/// </summary>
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

    /// <summary>The kill times cover validation, server startup, load and faults.</summary>
    [SlowTheory]
    [InlineData(700, false)]
    [InlineData(1_400, true)]
    [InlineData(2_600, false)]
    [InlineData(4_300, true)]
    [InlineData(6_100, false)]
    public void Guard_cleans_up_when_simlab_is_killed(int milliseconds, bool withChildren)
    {
        Server.Program(RealLanguage.Postgres);
        using TestFolder folder = new();
        using RealRunProcess lab = RealRunProcess.Start(
            Scenario.Replace("SPEAKS", "postgres").Replace("PROGRAM", "postgres"),
            folder
        );

        Thread.Sleep(milliseconds);
        lab.Kill(withChildren);

        Assert.True(
            SpinWait.SpinUntil(
                () => folder.Entries is ["scenario.yaml"] && Living(folder).Length == 0,
                Patience
            ),
            $"left behind: {string.Join(' ', folder.Entries)}; {string.Join(' ', Living(folder))}"
        );
    }

    /// <summary>On an existing server, cleanup removes exactly the data that the run created.</summary>
    [SlowFact]
    public async Task Existing_server_is_restored_when_simlab_is_killed()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Redis, folder);
        using RedisConnection owner = await RedisConnection.Open(
            new IPEndPoint(IPAddress.Loopback, server.Port),
            TestContext.Current.CancellationToken
        );
        await owner.SendCommand("SET", "simlab_allowed", "yes");
        using TestFolder home = new();
        string text = Scenario
            .Replace("SPEAKS", "redis")
            .MustReplace("{start: PROGRAM}", $"{{at: \"localhost:{server.Port}\"}}")
            .MustReplace("inject: pause", "inject: latency, add: 50ms")
            .MustReplace("inject: crash", "inject: blackhole");
        using RealRunProcess lab = RealRunProcess.Start(text, home);
        Assert.True(SpinWait.SpinUntil(() => Keys(owner) > 2, Patience), "the lab writes nothing");

        lab.Kill();

        Assert.True(SpinWait.SpinUntil(() => Keys(owner) == 1, Patience), $"{Keys(owner)} keys are left");
        Assert.Equal("yes", (await owner.SendCommand("GET", "simlab_allowed")).Text);
    }

    private static long Keys(RedisConnection owner) =>
        owner.SendCommand("DBSIZE").GetAwaiter().GetResult().Value.AsNumber;

    [SlowFact]
    public async Task Simlab_cleans_up_when_the_guard_is_killed()
    {
        using TestFolder folder = new();
        string made = Path.Combine(folder.Path, "made");
        Guard guard = await Guard.Launch(Server.GuardProcess());
        guard.Register(made);
        Directory.CreateDirectory(made);
        int sleeper = await guard.Start(new ProgramSpec(["sleep", "600"], made, Path.Combine(made, "log")));

        using (Process killed = Process.GetProcessById(await guard.ProcessId))
        {
            killed.Kill();
        }

        await guard.DisposeAsync();
        Assert.False(Directory.Exists(made));
        Assert.False(ProcessTree.IsRunning(sleeper));
    }

    /// <summary>Imitates a power failure, which leaves a cleanup journal but no guard process.</summary>
    [Fact]
    public async Task Leftover_cleanup_journal_is_replayed_later()
    {
        using TestFolder folder = new();
        string made = Path.Combine(folder.Path, "made");
        Directory.CreateDirectory(made);
        string journal = Path.Combine(folder.Path, "run" + GuardDuty.JournalEnding);
        GuardRequest[] orders =
        [
            new() { Running = new ProcessIdentity(Environment.ProcessId, "another birth") },
            new() { Folder = made },
        ];
        await File.WriteAllLinesAsync(
            journal,
            orders.Select(GuardRequest.Serialize),
            TestContext.Current.CancellationToken
        );

        (int healed, IReadOnlyList<string> left) = await GuardDuty.Heal(folder.Path);

        Assert.Equal(1, healed);
        Assert.Empty(left);
        Assert.Empty(folder.Entries);
    }

    /// <summary>Returns the command lines of running processes that mention the folder.</summary>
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
