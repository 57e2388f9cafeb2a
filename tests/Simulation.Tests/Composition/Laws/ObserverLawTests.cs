using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Scenarios.FaultEffects;

namespace Simulation.Tests.Composition.Laws;

/// <summary>No check, audit or report uses simulated resources or changes what happens.</summary>
[Landing]
public sealed class ObserverLawTests
{
    private static readonly FaultHost[] Kinds = [.. FaultHost.Models];

    private static readonly int[] SagaSeeds =
    [
        .. Enumerable
            .Range(1, 2000)
            .Where(seed => RandomArchitecture.PairOf(seed).Caller.Name is "saga" or "choreography"),
    ];

    private static readonly RunOptions Unobserved = new()
    {
        NamesObserved = false,
        RecordsTopology = false,
        RecordsCauses = false,
    };

    [SlowFact]
    [Generator]
    public void Switching_off_checks_audits_and_reports_changes_no_request_or_metric() =>
        Law.AssertHolds(Check);

    private static LawCase? Check(int seed)
    {
        string text = Generate(seed);
        string plain = text.Replace("kind: saga", "kind: saga, audit: off", StringComparison.Ordinal);
        if (LawDesign.TryLoad(plain) is not { } cell)
        {
            return null;
        }

        string observed = cell.Workloads is [var load, ..] ? text + ObserversOf(load.Name) : text;
        RunResult without = ScenarioRunner.Run(cell, Unobserved);
        RunResult with = ScenarioRunner.Run(
            TestScenario.Load(observed)[0],
            new RunOptions { RecordsStates = true }
        );
        return new LawCase(LawDesign.FindDifference(Describe(without), Describe(with)), plain, observed);
    }

    private static string Generate(int seed)
    {
        string fault = LawDesign
            .ChoicesOf(seed)
            .Pick("crash", "pause", "partition", "packet-loss, loss: 20%");
        if (seed % 4 == 0)
        {
            return Kinds[seed / 4 % Kinds.Length]
                .Template.MustReplace("FAULT", $"{{id: f, at: 3s, for: 1s, inject: {fault}, nodes: [n1]}}");
        }

        LawDesign design =
            seed % 4 == 1
                ? LawDesign.Of(RandomArchitecture.Generate(SagaSeeds[seed / 4 % SagaSeeds.Length]))
                : LawDesign.Generate(seed);
        return (
            design with
            {
                DurationSeconds = 9,
                Faults = $"{{id: f, at: 5s, for: 2s, inject: {fault}, nodes: [a1]}}",
            }
        ).Text;
    }

    private static string ObserversOf(string workload) =>
        $$"""

            check: [{history: {{workload}}, models: [linearizable, eventual, at-least-once]}]
            expect: [{that: lost_writes == 0}, {that: duplicates == 0}, {that: messages_sent > 0, during: 1s..4s}]
            report: {traces: 100%, table: {slowest: p99(latency)} }
            """;

    private static IEnumerable<string> Describe(RunResult run) =>
        [
            .. LawDesign.RequestsOf(run),
            .. run.Metrics.Select(metric => metric.ToString()),
            .. run.Workloads.Select(one =>
                $"{one.LostWrites.Count} lost writes, {one.StaleReads.Count} stale reads"
            ),
            $"fingerprint {run.Fingerprint}",
        ];
}
