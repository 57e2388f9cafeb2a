using Simulation.Histories;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>Checks the time and cost of large values against analytically derived figures.</summary>
public sealed class ValueSizeTests
{
    private const string Frame = """
        scenario: v1
        name: sizes
        seed: 3
        duration: 20s
        topology:
          cost: {between-regions: $0.02/GB}
          regions: REGIONS
          links: LINKS
        components: {store: STORE}
        workload:
          - name: people
            kind: KIND
            clients: {app: 1}
            target: store
            rate: 10/s
            arrival: constant
            keys: {count: 1}
            mix: MIX
            VALUE
        """;

    [Theory]
    [InlineData("kv-store, protocol: raft", "50KB", "10Mbit/s")]
    [InlineData("kv-store, protocol: primary-backup", "10KB", "2Mbit/s")]
    [InlineData("database, shards: 2", "100KB", "20Mbit/s")]
    public void Value_size_adds_transmission_time_to_reads_and_writes(
        string store,
        string size,
        string bandwidth
    )
    {
        string text = Text("{app: {nodes: 1}, data: {nodes: 1}}", store + ", runs-on: [data]")
            .Replace(
                "LINKS",
                $"[{{between: [app, data], latency: 2ms, bandwidth: {bandwidth}}}]",
                StringComparison.Ordinal
            );

        RunResult small = Run(text, size: null);
        RunResult large = Run(text, size);

        Assert.Equal(40, Median(large, Functions.Write) - Median(small, Functions.Write), 0.2);
        Assert.Equal(40, Median(large, Functions.Read) - Median(small, Functions.Read), 0.2);
    }

    [Theory]
    [InlineData("kv-store, protocol: primary-backup", 2, "50KB", 50_000)]
    [InlineData("kv-store, protocol: primary-backup", 4, "50KB", 50_000)]
    [InlineData("kv-store, protocol: quorum", 2, "8KiB", 8_192)]
    public void Each_replica_of_a_value_adds_egress_cost(
        string store,
        int followers,
        string size,
        int sizeBytes
    )
    {
        string others = string.Concat(
            Enumerable.Range(1, followers).Select(place => $", r{place}: {{nodes: 1}}")
        );
        string text = Text($"{{app: {{nodes: 1}}{others}}}", store, mix: "{write: 100%}")
            .Replace("LINKS", "[]", StringComparison.Ordinal);

        CostOutcome small = Run(text, size: null).Cost!;
        RunResult large = Run(text, size);

        double extra = large.Cost!.Egress.Bytes - small.Egress.Bytes;
        int writes = large.Workloads[0].History.Operations.Count;
        Assert.Equal(followers, extra / ((double)writes * (sizeBytes - 8)), 0.05);
        double ratio = (double)large.Cost.Traffic.Micros / small.Traffic.Micros;
        Assert.Equal((double)large.Cost.Egress.Bytes / small.Egress.Bytes, ratio, 0.01 * ratio);
    }

    [Theory]
    [InlineData("kv-store, protocol: raft", "50KB", "5MB/s")]
    [InlineData("kv-store, protocol: primary-backup", "8KB", "800KB/s")]
    [InlineData("database", "20KB", "2MB/s")]
    public void Value_size_adds_write_time_on_a_rate_limited_disk(string store, string size, string rate)
    {
        string text = Text("{app: {nodes: 1}}", store + ", disk: {fsync: 1ms, rate: " + rate + "}")
            .Replace("LINKS", "[]", StringComparison.Ordinal);

        RunResult small = Run(text, size: null);
        RunResult large = Run(text, size);

        Assert.Equal(10, Median(large, Functions.Write) - Median(small, Functions.Write), 0.2);
    }

    [Theory]
    [InlineData("kv-store, protocol: quorum", "register", "50KB", 50_000)]
    [InlineData("database, isolation: serializable", "rw-register", "20KB", 20_000)]
    public void A_read_response_includes_the_value_size(string store, string kind, string size, int sizeBytes)
    {
        string text = Text("{app: {nodes: 1}, data: {nodes: 3}}", store + ", runs-on: [data]", kind)
            .Replace("LINKS", "[]", StringComparison.Ordinal);

        RunResult result = Run(text, size);

        long returned = result.Cost!.Links.First(link => link.Source == "data").Egress.Bytes;
        int reads = result.Workloads[0].History.Operations.Sum(CountReads);
        Assert.True(reads > 50);
        Assert.Equal(1, returned / ((double)reads * sizeBytes), 0.05);
    }

    /// <summary>Returns the number of values that an operation read.</summary>
    private static int CountReads(Operation operation) =>
        operation.Function == Functions.Read
            ? operation.Result.IsNumber
                ? 1
                : 0
            : operation.Function == Functions.Transaction
                ? (operation.Result.AsList ?? []).Count(step =>
                    step.Items[0].AsText == Functions.StepRead && step.Items[2].IsNumber
                )
                : 0;

    private static string Text(
        string regions,
        string store,
        string kind = "register",
        string mix = "{read: 50%, write: 50%}"
    ) =>
        Frame
            .Replace("REGIONS", regions, StringComparison.Ordinal)
            .Replace("STORE", $"{{kind: {store}}}", StringComparison.Ordinal)
            .Replace("KIND", kind, StringComparison.Ordinal)
            .Replace("MIX", mix, StringComparison.Ordinal);

    private static RunResult Run(string text, string? size) =>
        TestScenario.Run(
            TestScenario.Load(
                text.Replace("VALUE", size is null ? "" : $"value: {size}", StringComparison.Ordinal)
            )[0]
        );

    /// <summary>Returns the median latency of an operation type, in milliseconds.</summary>
    private static double Median(RunResult result, string function)
    {
        double[] latencies =
        [
            .. result
                .Workloads[0]
                .History.Operations.Where(operation =>
                    operation.Function == function
                    && operation.Outcome == Outcome.Succeeded
                    && (function != Functions.Read || operation.Result.IsNumber)
                )
                .Select(operation => (operation.Completed!.Value - operation.Invoked).TotalSeconds * 1_000)
                .Order(),
        ];
        return latencies[latencies.Length / 2];
    }
}
