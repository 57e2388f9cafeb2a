using System.Diagnostics;
using System.IO.Compression;
using System.Text;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>Tests that a run's work is linear in its size, and that huge histories are refused early.</summary>
public sealed class RunGrowthTests
{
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
    [InlineData("[{\"value\":\"", "aa", " the value is longer than 32 MiB")]
    [InlineData("{\"value\":\"", "aa", " the line is longer than 32 MiB")]
    [InlineData("[{:value [", "1 ", "the value has more than")]
    [InlineData("[", "#_", "in a row are discarded")]
    [InlineData("{}\n", "x\n", "'x' is not a valid value")]
    public async Task A_gzipped_history_of_4_GiB_is_refused_within_a_heap_of_1_GiB(
        string start,
        string unit,
        string error
    )
    {
        using OutputFolder folder = new();
        byte[] block = Gzip(string.Concat(Enumerable.Repeat(unit, 1 << 21)));
        await File.WriteAllBytesAsync(
            folder["huge.gz"],
            [.. Gzip(start), .. Enumerable.Repeat(block, 1 << 10).SelectMany(bytes => bytes)],
            TestContext.Current.CancellationToken
        );
        ProcessStartInfo check = new(
            SimlabProgram.Executable,
            ["check", folder["huge.gz"], "-m", "linearizable"]
        )
        {
            UseShellExecute = false,
            RedirectStandardError = true,
        };
        check.Environment["DOTNET_GCHeapHardLimit"] = "0x40000000";

        using Process process = Process.Start(check)!;
        string output = await process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Contains(error, output);
        Assert.Equal(65, process.ExitCode);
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
