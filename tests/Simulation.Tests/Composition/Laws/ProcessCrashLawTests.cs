using Simulation.Histories;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Composition.Laws;

/// <summary>Killing a node's only component is the same as killing the node's processes.</summary>
[Landing]
public sealed class ProcessCrashLawTests
{
    /// <summary>The kinds with processes that <c>service</c> selects only together with their role.</summary>
    private static readonly string[] KindsWithApplications =
    [
        "kind: cache",
        "kind: derived-store",
        "kind: event-store",
    ];

    [SlowFact]
    [Generator]
    public void Killing_a_component_causes_the_same_outage_as_killing_the_processes_of_its_node() =>
        Law.AssertHolds(seed => Check(seed, LawDesign.Generate(seed)));

    [SlowFact]
    [Generator]
    public void The_law_holds_for_a_class() =>
        Law.AssertHolds(seed => Check(seed, QuorumRegister.DesignOf(seed)));

    private static LawCase? Check(int seed, LawDesign design)
    {
        ArchitectureBuilder choices = LawDesign.ChoicesOf(seed);
        string victim = seed % 3 == 0 ? design.Components[0] : PickVictim(design, choices);
        int start = victim.IndexOf("runs-on:", StringComparison.Ordinal);
        IEnumerable<string> ownNodes = victim[start..].Split(',').Select((_, index) => $"c{index + 1}");
        string moved = $"{victim[..start]}runs-on: [{string.Join(", ", ownNodes)}]}}";
        design = design with
        {
            Components = [moved, .. design.Components.Where(line => line != victim)],
            DurationSeconds = 20,
        };

        string kill =
            $"at: 5s, for: {choices.Pick("2s", "12s", "15s")}, inject: crash, lose-unsynced: false, "
            + $"nodes: [{choices.Pick("c1", "c1", "c2", "c3", "c1, c2", "c1, c2, c3")}]";
        string ofComponent = $"{kill}, service: {victim.Split(':')[0]}";
        string applications = KindsWithApplications.Any(kind =>
            victim.Contains(kind, StringComparison.Ordinal)
        )
            ? $", {{id: g, {ofComponent}, roles: [application]}}"
            : "";
        return (design with { Faults = $"{{id: f, {kill}}}" }).CompareWith(
            design with
            {
                Faults = $"{{id: f, {ofComponent}}}{applications}",
            },
            ("the number of refused requests", run => Count(run, Outcome.Refused)),
            ("the number of successful requests", run => Count(run, Outcome.Succeeded)),
            ("the number of lost writes", run => run.Workloads[0].LostWrites.Count),
            ("the number of undelivered writes", run =>
                run.Writes.Sum(one => (one.Pending ?? 0) + (one.Missed ?? 0))
            )
        );
    }

    /// <summary>Prefers a broker, because its clients open connections, which most other clients only imply.</summary>
    private static string PickVictim(LawDesign design, ArchitectureBuilder choices)
    {
        string[] brokers =
        [
            .. design.Components.Where(line => line.Contains("message-broker", StringComparison.Ordinal)),
        ];
        return choices.Pick(brokers.Length > 0 && choices.Chance(70) ? brokers : design.Components);
    }

    private static int Count(RunResult run, Outcome outcome) =>
        run.Workloads[0].History.Operations.Count(one => one.Outcome == outcome);
}
