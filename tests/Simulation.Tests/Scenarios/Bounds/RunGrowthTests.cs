using System.Diagnostics;
using System.IO.Compression;
using System.Text;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>Tests that a run's work is linear in its size, and that huge histories are refused early.</summary>
public sealed class RunGrowthTests
{
    /// <summary>A write and its read, which ends before the value of an extra field.</summary>
    private const string Events = """
        {"type":"invoke","process":0,"f":"write","value":1}
        {"type":"ok","process":0,"f":"write","value":1}
        {"type":"invoke","process":0,"f":"read"}
        {"type":"ok","process":0,"f":"read","value":1,"note":
        """;

    [SlowTheory]
    [InlineData("clients", 400)]
    [InlineData("tenants", 30)]
    [InlineData("partitions", 400)]
    public void Ten_times_the_items_allocate_at_most_twelve_times_the_memory(string item, int count)
    {
        long BytesFor(int items)
        {
            const string head =
                "scenario: v1\nname: test\nduration: 5s\nwarmup: 0s\ntopology: {regions: {eu: {nodes: 3}}}\n";
            long before = GC.GetAllocatedBytesForCurrentThread();
            TestScenario.Run(TestScenario.Load(head + ScenarioOf(item, items))[0]);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        BytesFor(3);
        long few = BytesFor(count);

        Assert.InRange(BytesFor(10 * count), 2 * few, 12 * few);
    }

    [SlowTheory]
    [InlineData("[{\"value\":\"", "aa", ":1:2: error: the value does not fit in memory")]
    [InlineData("{\"value\":\"", "aa", ":1:1: error: the line does not fit in memory")]
    [InlineData("[{:value [", "1 ", ":1:2: error: the value does not fit in memory")]
    [InlineData("[", "#_", "in a row are discarded")]
    [InlineData("{}\n", "x\n", "'x' is not a valid value")]
    public async Task A_gzipped_history_of_4_GiB_is_refused_within_a_heap_of_1_GiB(
        string start,
        string unit,
        string error
    )
    {
        (int exit, string output) = await CheckAsync(start, unit, blocks: 1 << 10, end: "");

        Assert.Contains(error, output);
        Assert.Equal(65, exit);
    }

    [SlowTheory]
    [InlineData(Events + "\"", "aa", 10, "\"}\n")]
    [InlineData("[" + Events + "\"", "aa", 10, "\"}]")]
    [InlineData(Events + "[", "1,", 2, "1]}\n")]
    public async Task A_value_of_40_MiB_or_4_million_items_loads_within_a_heap_of_1_GiB(
        string start,
        string unit,
        int blocks,
        string end
    ) => Assert.Equal((0, ""), await CheckAsync(start, unit, blocks, end));

    /// <summary>Checks a history that repeats two characters in blocks of 4 MiB.</summary>
    private static async Task<(int Exit, string Error)> CheckAsync(
        string start,
        string unit,
        int blocks,
        string end
    )
    {
        using OutputFolder folder = new();
        byte[] block = Gzip(string.Concat(Enumerable.Repeat(unit, 1 << 21)));
        await File.WriteAllBytesAsync(
            folder["huge.gz"],
            [.. Gzip(start), .. Enumerable.Repeat(block, blocks).SelectMany(bytes => bytes), .. Gzip(end)],
            TestContext.Current.CancellationToken
        );
        ProcessStartInfo check = SimlabProgram.LauncherCommand([
            "check",
            folder["huge.gz"],
            "-m",
            "linearizable",
        ]);
        check.Environment["DOTNET_GCHeapHardLimit"] = "0x40000000";

        (int exit, _, string error) = SimlabProgram.Run(check);
        return (exit, error);
    }

    private static byte[] Gzip(string text)
    {
        using MemoryStream bytes = new();
        using (GZipStream gzip = new(bytes, CompressionLevel.Optimal))
        {
            gzip.Write(Encoding.UTF8.GetBytes(text));
        }

        return bytes.ToArray();
    }

    private static string ScenarioOf(string item, int count) =>
        item switch
        {
            "clients" => $$"""
                components: {db: {product: mongodb} }
                workload: [{name: users, target: db, clients: {eu: {{count}} }, rate: 50/s, timeout: 1s}]
                faults: [{id: die, at: 2s, for: 2s, inject: crash, roles: [primary]}]
                """,
            "partitions" => $$"""
                components:
                  clicks: {kind: message-broker, partitions: {{count}}, replicas: 3}
                  counter: {kind: consumers, of: clicks, members: 3, start: earliest}
                workload: [{name: site, kind: messages, target: clicks, clients: {eu: 1}, rate: 25/s}]
                """,
            _ => "components: {db: {product: patroni}}\nworkload:\n"
                + string.Concat(
                    Enumerable
                        .Range(0, count)
                        .Select(index =>
                            $"  - {{name: t{index}, target: db, rate: 2/s, keys: {{prefix: t{index}}}}}\n"
                        )
                ),
        };
}
