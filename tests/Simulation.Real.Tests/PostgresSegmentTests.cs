using Simulation.Language.Format;
using Simulation.Real.Guarding;

namespace Simulation.Real.Tests;

/// <summary>
/// Tests that simlab removes the shared memory of the PostgreSQL servers it killed, and of no others.
/// </summary>
public sealed class PostgresSegmentTests
{
    private const string Table = "/proc/sysvipc/shm";
    private const string Scenario = """
        scenario: v1
        name: struck
        duration: 6s
        topology: {regions: {here: {nodes: [p1]}}}
        components: {db: {kind: kv-store, protocol: primary-backup, runs-on: [p1]}}
        workload: [{name: users, target: db, clients: {here: 2}, rate: 50/s}]
        faults:
          - {id: kill, at: 1s, for: 500ms, inject: crash, nodes: [p1]}
          - {id: gone, at: 3s, inject: wipe, restart-after: 500ms, nodes: [p1]}
        real: {db: {speaks: postgres, nodes: {p1: {start: postgres}}}}
        """;

    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(60);

    public PostgresSegmentTests()
    {
        Assert.SkipUnless(File.Exists(Table), "this machine lists no shared memory");
        Server.Program(RealLanguage.Postgres);
    }

    [SlowFact]
    public void No_segment_remains_after_a_crash_a_wipe_and_shutdown()
    {
        using TestFolder folder = new();
        using RealRunProcess lab = RealRunProcess.Start(Scenario, folder);
        HashSet<string> made = AwaitSegments(folder, count: 3);

        lab.Finish();

        Assert.Empty(made.Intersect(Existing()));
    }

    [SlowFact]
    public void No_segment_remains_when_simlab_is_killed()
    {
        using TestFolder folder = new();
        using RealRunProcess lab = RealRunProcess.Start(Scenario, folder);
        HashSet<string> made = AwaitSegments(folder, count: 1);

        lab.Kill(withChildren: true);

        Assert.True(
            SpinWait.SpinUntil(() => folder.Entries is ["scenario.yaml"], WaitLimit),
            "nothing heals"
        );
        Assert.Empty(made.Intersect(Existing()));
    }

    /// <summary>
    /// After a power failure, a stale PID file may name a segment that another server now owns.
    /// </summary>
    [SlowTheory]
    [InlineData("1", "{key} {id}")]
    [InlineData("{creator}", "1 {id}")]
    [InlineData("{creator}", "{key}")]
    public async Task Segment_of_another_server_is_not_removed(string creator, string segment)
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Postgres, folder);
        string[] lines = File.ReadAllLines(Path.Combine(folder.Path, "server", "data", "postmaster.pid"));
        string[] words = FieldsOf(lines[6]);
        lines[0] = creator.Replace("{creator}", lines[0]);
        lines[6] = segment.Replace("{key}", words[0]).Replace("{id}", words[1]);
        string old = Path.Combine(folder.Path, "old.pid");
        File.WriteAllLines(old, lines);

        await PostgresSegment.Remove(old);

        // A segment that is removed while in use keeps its id, but its key becomes 0.
        Assert.NotEqual("0", File.ReadLines(Table).Select(FieldsOf).Single(row => row[1] == words[1])[0]);
    }

    /// <summary>
    /// Waits until the given number of server segments have been seen, and returns their ids.
    /// </summary>
    private static HashSet<string> AwaitSegments(TestFolder folder, int count)
    {
        HashSet<string> ids = [];
        bool AreSeen()
        {
            try
            {
                ids.UnionWith(
                    Directory
                        .GetDirectories(folder.Path, "simlab_*")
                        .Select(server => File.ReadAllLines(Path.Combine(server, "data", "postmaster.pid")))
                        .Where(lines => lines.Length > 7 && !lines[0].StartsWith('-'))
                        .Select(lines => FieldsOf(lines[6])[1])
                        .Intersect(Existing())
                );
            }
            catch (IOException)
            {
                // No server is running at the moment.
            }

            return ids.Count >= count;
        }

        Assert.True(SpinWait.SpinUntil(AreSeen, WaitLimit), $"only {ids.Count} servers had a segment");
        return ids;
    }

    private static string[] Existing() => [.. File.ReadLines(Table).Select(line => FieldsOf(line)[1])];

    private static string[] FieldsOf(string line) => line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
