using Simulation.Experiments.Availability;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>
/// A request is one run of a workload's function. So an earlier call that succeeds, a failed call with a successful
/// fallback, or a caught error changes no measure of an outage.
/// </summary>
[Landing]
public sealed class RequestLawTests
{
    private static readonly (string Options, string Call)[] Targets =
    [
        ("kind: kv-store, protocol: raft", "await db.put(key, id);"),
        ("kind: kv-store, protocol: multi-leader", "await db.get(key);"),
        ("kind: service, endpoints: {buy: {service-time: 1ms}}", "await db.buy(id);"),
        ("kind: database, isolation: serializable", "await db.transaction(tx => tx.put(`${id}`, id));"),
    ];

    /// <summary>Functions with the outcome of CALL. The store spare never fails, and broken always does.</summary>
    private static readonly string[] Variants =
    [
        "await spare.get(key); CALL",
        "for (let i = 0; i < 9; i++) await spare.get(key); CALL",
        "try { await broken.get(key, {timeout: '2ms'}); } catch { CALL }",
        "await spare.put(key, id); try { CALL } catch {}",
        "await broken.get(key, {timeout: '2ms'}).catch(() => spare.get(key)); CALL",
        "CALL await spare.get(key);",
        "await spare.get(key); await Promise.race([(async () => { CALL })(), sleep(20)]);",
    ];

    [SlowFact]
    [Generator]
    public void Calls_that_do_not_decide_a_request_change_no_measure_of_an_outage() => Law.AssertHolds(Check);

    private static LawCase Check(int seed)
    {
        ArchitectureBuilder choices = LawDesign.ChoicesOf(seed);
        (string options, string call) = choices.Pick(Targets);
        SurveySchedule times = new(
            choices.Pick(3_050, 4_130).Milliseconds,
            choices.Pick(4, 6, 8).Seconds,
            12.Seconds
        )
        {
            Overrun = 100.Milliseconds,
        };
        string template = $$"""
            scenario: v1
            name: law
            seed: {{seed}}
            duration: {{times.Repair + times.Recovery}}
            topology: {regions: {lab: {nodes: [a, b, c]} } }
            components:
              db: { {{options}}, runs-on: [a]}
              spare: {kind: kv-store, protocol: multi-leader, runs-on: [b]}
              broken: {kind: kv-store, protocol: multi-leader, runs-on: [c]}
            workload: [{name: w, target: db, run: visit, rate: 5/s, arrival: {{choices.Pick(
                "constant",
                "poisson"
            )}}, starts: 2s, timeout: 100ms}]
            faults:
              - {id: always, at: 1s, inject: crash, nodes: [c]}
              - {id: f, at: {{times.Start}}, for: {{times.Repair - times.Start}}, inject: {{choices.Pick(
                "crash",
                "pause"
            )}}, nodes: [a]}
            expect: [{that: rto < 1m, during: f}]
            script: |
              export async function visit({id, key}) { CALL }
            """;
        string plain = template.MustReplace("CALL", call);
        string varied = template.MustReplace(
            "CALL",
            Variants[seed % Variants.Length].MustReplace("CALL", call)
        );
        IEnumerable<string> differences =
            from pair in Measure(plain, times).Zip(Measure(varied, times))
            where
                pair.First.Value is not > 0
                || !(Math.Abs(pair.First.Value - pair.Second.Value) <= pair.First.Margin)
            select $"{pair.First.Name} {pair.First.Value} became {pair.Second.Value}";
        return new LawCase(differences.FirstOrDefault(), plain, varied);
    }

    /// <summary>
    /// The other calls take a few milliseconds, which can move a request across an end of the outage.
    /// </summary>
    private static (string Name, double Value, double Margin)[] Measure(string text, SurveySchedule times)
    {
        ScenarioCell cell = TestScenario.Load(text)[0];
        RunResult run = TestScenario.RunWithNamedModels(cell);
        SingleFault fault = SingleFault.Down("db");
        Impact impact = OutageMeasurement
            .Of(
                run.Workloads[0],
                think: null,
                new OutageRun(fault, times.Window, times.Recovery),
                times,
                Impact.None
            )
            .Impact;
        LoadOutcome load = TestScenario.RunWithNamedModels(cell with { MeasuresLoad = true }).Load!;
        return
        [
            ("downtime", impact.DowntimeIn((times.Repair - times.Start).TotalSeconds), 1),
            ("survey errors", FaultMeasurement.Of(run, cell, times, fault).Workloads[0].ErrorRatio, 0.01),
            ("rto", run.Recoveries[^1].Time?.TotalSeconds ?? double.NaN, 1),
            ("capacity errors", load.Workloads[0].ErrorRate, 0.03),
        ];
    }
}
