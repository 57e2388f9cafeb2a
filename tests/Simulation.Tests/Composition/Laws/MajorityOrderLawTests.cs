using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Composition.Laws;

/// <summary>
/// With majority quorums and true clocks, if no two writes of a key overlap, none is a concurrent overwrite. That holds
/// under any other fault, and whether or not the key is read. A write lasts until its client stops waiting.
/// </summary>
[Landing]
public sealed class MajorityOrderLawTests
{
    /// <summary>The number of writers, which take turns. A turn includes the timeout of its last write.</summary>
    private const int TurnCount = 6;
    private const int TurnMilliseconds = 2_000;

    private static readonly string[] Regions = ["a", "b", "c"];

    [SlowFact]
    [Generator]
    public void Writes_that_do_not_overlap_are_never_concurrent_overwrites() => Law.AssertHolds(Check);

    private static LawCase? Check(int seed)
    {
        string text = Generate(seed);
        RunResult run = ArchitectureRunner.Run(text);
        Operation[] writes =
        [
            .. run
                .Workloads.SelectMany(workload => workload.History.Operations)
                .Where(one => !one.OnlyReads)
                .OrderBy(one => one.Invoked),
        ];
        bool isSequential = writes
            .Zip(writes.Skip(1))
            .All(pair => pair.First.Completed <= pair.Second.Invoked);
        ExpectationOutcome check = run.Expectations[0];
        return isSequential && writes.Count(one => one.Outcome == Outcome.Succeeded) > 1
            ? new LawCase(check.Judgement == Judgement.Held ? null : check.Because, text)
            : null;
    }

    private static string Generate(int seed)
    {
        RandomStream random = new RandomStream((ulong)seed).Split("majority order");
        string keys = $"keys: {{count: {Pick(random, "1", "3", "8")}}}";

        // A compare-and-set that reads from replicas that forgot a write does conflict with that write.
        bool losesData = random.NextBelow(2) == 0;
        string[] mixes =
        [
            "write: 100%",
            "write: 70%, delete: 30%",
            losesData ? "write: 100%" : "read: 40%, write: 20%, cas: 40%",
        ];
        string[] turns = [.. Enumerable.Range(0, TurnCount).Select(_ => Pick(random, Regions))];
        IEnumerable<string> writers = turns.Select(
            (region, turn) =>
                $"name: w{turn}, clients: {{{region}: 1}}, think: 40ms, timeout: 900ms, "
                + $"starts: {1_000 + turn * TurnMilliseconds}ms, lasts: 1s, mix: {{{Pick(random, mixes)}}}"
        );
        string[] readers =
            random.NextBelow(2) == 0
                ? []
                : ["name: readers, clients: {a: 1, b: 1, c: 1}, rate: 10/s, mix: {read: 100%}"];
        return $$$"""
            scenario: v1
            name: majority-{{{seed}}}
            seed: {{{seed}}}
            duration: 20s
            topology:
              regions: {a: {nodes: [a1, a2, a3]}, b: {nodes: [b1, b2, b3]}, c: {nodes: [c1, c2, c3]}}
              links:
                - {between: [a, b], latency: {p50: 10ms, p99: 40ms}}
                - {between: [a, c], latency: {p50: 30ms, p99: 60ms}}
                - {between: [b, c], latency: {p50: 20ms, p99: 50ms}}
            components:
              db: { {{{Store(random)}}} }
            workload:
              - {{{string.Join(
                "\n  - ",
                writers.Concat(readers).Select(one => $"{{{one}, target: db, {keys}}}")
            )}}}
            faults:
              - {{{string.Join("\n  - ", Faults(random, turns[^1], losesData))}}}
            expect: [{that: concurrent_overwrites == 0}]
            """;
    }

    private static string Store(RandomStream random)
    {
        string quorum =
            "kind: kv-store, protocol: quorum, "
            + $"quorum: {{versions: {Pick(random, "vector-clocks", "last-writer-wins")}, "
            + Pick(
                random,
                "hinted-handoff: false",
                "read-repair: false",
                "read-repair-waits: true",
                "asks: all"
            );
        return Pick(
            random,
            quorum + "}",
            quorum + "}, runs-on: [a1, b1, c1]",
            quorum + ", copies: 5, read-quorum: 3, write-quorum: 3}",
            quorum + ", copies-per-region: 3, read-level: majority, write-level: each-majority}",
            "product: cassandra, consistency_level: QUORUM",
            "product: cassandra, consistency_level: LOCAL_QUORUM, runs-on: [a1, a2, a3]"
        );
    }

    /// <summary>Returns faults, of which the first hits the last writer's region and outlasts its writes.</summary>
    private static IEnumerable<string> Faults(RandomStream random, string lastRegion, bool losesData) =>
        from index in Enumerable.Range(0, 1 + random.NextBelow(5))
        let start = 1_000 + random.NextBelow((TurnCount - 1) * TurnMilliseconds)
        let duration = index == 0 ? (TurnCount + 1) * TurnMilliseconds - start : 300 + random.NextBelow(5_000)
        let fault = Fault(random, index == 0 ? lastRegion : Pick(random, Regions), losesData)
        select $"{{id: f{index}, at: {start}ms, for: {duration}ms, optional: true, inject: {fault}}}";

    private static string Fault(RandomStream random, string region, bool losesData)
    {
        string[] others = [.. Regions.Where(one => one != region)];
        string nodes =
            $"nodes: [{Pick(random, $"{region}1", $"{region}2", $"{region}1, {region}3, {others[0]}1")}]";
        string cut = $"partition, groups: [[{region}], [{string.Join(", ", others)}]]";
        return Pick(
            random,
            cut,
            cut,
            cut,
            cut,
            $"partition, {nodes}, direction: {Pick(random, "to", "from")}",
            $"partition, {nodes}",
            $"pause, {nodes}",
            $"disk-stall, {nodes}",
            $"crash, {nodes}, lose-unsynced: {(losesData ? "true" : "false")}",
            $"{(losesData ? "wipe" : "pause")}, {nodes}",
            $"packet-loss, loss: 50%, link: [{region}, {others[1]}]",
            $"latency, add: exponential(400ms), link: [{region}, {others[0]}]"
        );
    }

    private static string Pick(RandomStream random, params string[] choices) =>
        choices[random.NextBelow(choices.Length)];
}
