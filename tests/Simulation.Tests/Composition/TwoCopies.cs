using System.Text.RegularExpressions;
using Simulation.Kernel.Randomness;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>
/// Two copies of a system, in the regions <c>east</c> and <c>west</c>, which exchange no messages. Random streams are
/// derived from names, so each copy must report exactly what it reports alone.
/// </summary>
/// <remarks>
/// In every template, <c>@</c> stands for the copy's region. The nodes are <c>@-a1</c> to <c>@-a3</c> and <c>@-b1</c>
/// to <c>@-b3</c>. Components must have names that start with <c>@-</c>.
/// </remarks>
/// <param name="Duration">The duration of the run.</param>
/// <param name="Components">The lines of the <c>components:</c> block.</param>
/// <param name="Workload">The workload's keys, except its name and clients.</param>
/// <param name="Faults">The start and the other keys of each fault. They start later in the west.</param>
internal sealed partial record TwoCopies(
    TimeSpan Duration,
    IReadOnlyList<string> Components,
    string Workload,
    IReadOnlyList<(TimeSpan At, string Keys)> Faults
)
{
    private const string Region = "@: {nodes: [@-a1, @-a2, @-a3, @-b1, @-b2, @-b3]}";
    private static readonly string[] Regions = ["east", "west"];

    /// <summary>The delay of the west's faults. They overlap the east's, so that a mix-up changes a report.</summary>
    private static readonly TimeSpan WestDelay = TimeSpan.FromMilliseconds(700);

    /// <summary>The seed of the runs.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>The scenario with both copies.</summary>
    public string Together => Text(alone: null, 0);

    /// <summary>Returns two copies of an architecture, with three random faults.</summary>
    public static TwoCopies Of(RandomArchitecture architecture)
    {
        IReadOnlyList<string> names = architecture.Graph.Names;
        string Qualify(string text) =>
            Word()
                .Replace(text, word =>
                    names.Contains(word.Value) || word.Value is ['a' or 'b', >= '1' and <= '3']
                        ? $"@-{word}"
                        : word.Value
                );
        RandomStream random = new RandomStream((ulong)architecture.Seed).Split("faults");
        string RandomFault()
        {
            string name = names[random.NextBelow(names.Count)];
            string[] faults =
            [
                $"crash, service: {name}, replicas: 1",
                $"pause, service: {name}",
                $"slow-service, service: {name}, add: 300ms",
                "crash, nodes: [a1]",
                "pause, nodes: [b1]",
                "partition, groups: [[a1, b1], [a2, a3, b2, b3]]",
                "disk-stall, nodes: [a1, b1]",
                "packet-loss, nodes: [a1, b1], loss: 30%",
            ];
            return Qualify($"inject: {faults[random.NextBelow(faults.Length)]}, for: 2s");
        }

        // Calls are numbered across the whole run. These numbers appear in a saga's keys, and in the keys under which
        // a database stores the idempotent writes of a derived store or a consumer. Their hashes choose the shard,
        // the partition and the poison messages.
        bool Mentions(string text) =>
            architecture.Graph.Components.Any(line => line.Contains(text, StringComparison.Ordinal));
        bool hasIdempotencyKeys = Mentions("kind: derived-store") || Mentions("once: true");
        string WithoutHashing(string line) =>
            architecture.Graph.Has("saga")
            || architecture.Graph.Has("choreography")
            || (hasIdempotencyKeys && line.Contains("kind: database", StringComparison.Ordinal))
                ? line.Replace("shards: 2", "shards: 1", StringComparison.Ordinal)
                    .Replace("partitions: 2", "partitions: 1", StringComparison.Ordinal)
                    .Replace("poison: 20%", "poison: 100%", StringComparison.Ordinal)
                : line;
        return new TwoCopies(
            TimeSpan.FromSeconds(15),
            [.. architecture.Graph.Components.Select(Qualify).Select(WithoutHashing)],
            $"rate: 5/s, keys: {{count: 4}}, {Qualify(architecture.Workload)}",
            [.. Enumerable.Range(1, 3).Select(index => (TimeSpan.FromSeconds(3 * index), RandomFault()))]
        )
        {
            Seed = architecture.Seed,
        };
    }

    /// <summary>Returns the first differences between a copy alone and beside the other, or null.</summary>
    public string? FindDifference()
    {
        int processCount = CountProcessesOfOneCopy();
        RunResult together = ArchitectureRunner.Run(Together);
        foreach (string region in Regions)
        {
            List<string> alone = ReportOf(ArchitectureRunner.Run(Text(region, processCount)), region);
            List<string> beside = ReportOf(together, region);
            if (!alone.SequenceEqual(beside, StringComparer.Ordinal))
            {
                return $"{region} alone:\n  {FirstLines(alone, beside)}\n"
                    + $"{region} beside the other copy:\n  {FirstLines(beside, alone)}";
            }
        }

        return null;
    }

    private static string FirstLines(List<string> lines, List<string> except) =>
        string.Join("\n  ", lines.Except(except, StringComparer.Ordinal).Take(4));

    private static List<string> ReportOf(RunResult run, string region)
    {
        bool IsOwn(string name) => name.StartsWith(region, StringComparison.Ordinal);
        WorkloadOutcome[] workloads = [.. run.Workloads.Where(one => IsOwn(one.Name))];
        return
        [
            .. run.Happened.Where(one => IsOwn(one.Process)).Select(one => CallId().Replace($"{one}", "t@")),
            .. run.Faults.Where(one => IsOwn(one.Id)).Select(one => $"{one.Id}: {one.Target}: {one.Effect}"),
            .. run.Metrics.Where(one => IsOwn(one.Name)).Select(one => $"{one}"),
            .. run
                .Writes.Where(one => IsOwn(one.Component))
                .Select(one => $"{one with { Explanations = [] }}"),
            .. workloads.SelectMany(one => one.Seconds).Select(one => $"{one with { Regions = [] }}"),
            .. workloads.SelectMany(one => one.Failures).Select(one => $"{one}"),
            .. workloads.Select(one => $"{one.LostWrites.Count} lost, {one.StaleReads.Count} stale"),
        ];
    }

    [GeneratedRegex(@"[\w-]+", RegexOptions.NonBacktracking)]
    private static partial Regex Word();

    [GeneratedRegex(@"\bt-\d+@", RegexOptions.NonBacktracking)]
    private static partial Regex CallId();

    private int CountProcessesOfOneCopy()
    {
        using var live = new LiveRun(TestScenario.Load(Together).Single(), new RunOptions());
        return live.World.Processes.Count(process => !process.Node.IsClient) / Regions.Length;
    }

    /// <summary>
    /// Returns the scenario with both copies, or with one alone. Clients choose replicas by their process number, so
    /// an idle service with the same number of processes takes the place of the missing copy.
    /// </summary>
    private string Text(string? alone, int processCount)
    {
        IEnumerable<string> Each(Func<string, IEnumerable<string>> lines, params string[] idleLines) =>
            from region in Regions
            from line in (alone ?? region) == region ? lines(region) : idleLines
            select line.Replace("@", region, StringComparison.Ordinal);
        IEnumerable<string> FaultsIn(string region) =>
            from fault in Faults.Index()
            let at = fault.Item.At + (region == Regions[0] ? TimeSpan.Zero : WestDelay)
            select $"{{id: @-{fault.Index}, at: {(long)at.TotalMilliseconds}ms, {fault.Item.Keys}}}";
        IEnumerable<string> components = Each(
            _ => Components,
            $"idle: {{kind: service, runs-on: [@], replicas: {processCount}}}"
        );
        IEnumerable<string> workloads = Each(
            _ => [$"{{name: @-w, clients: {{@: 2}}, {Workload}}}"],
            "{name: none, clients: {@: 2}, target: idle, rate: 0/s}"
        );
        return $$"""
            scenario: v1
            name: copies
            seed: {{Seed}}
            duration: {{(long)Duration.TotalSeconds}}s
            topology:
              regions:
                {{string.Join(
                "\n    ",
                Regions.Select(region => Region.Replace("@", region, StringComparison.Ordinal))
            )}}
            components:
              {{string.Join("\n  ", components)}}
            workload: [{{string.Join(",\n  ", workloads)}}]
            faults: [{{string.Join(",\n  ", Each(FaultsIn))}}]

            """;
    }
}
