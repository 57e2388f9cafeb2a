using Simulation.Components.Scrapes;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Monitoring;

/// <summary>Checks when a burn-rate alert fires if 10% of requests fail.</summary>
internal static class BurnAlert
{
    private static readonly SimTime ErrorsStart = SimTime.Zero + 65.Minutes;

    public static ControlledRow Row { get; } =
        new(
            "BURN",
            "After an hour without errors, 10% of requests fail. The SLO is 99.9%, and the alert fires at a "
                + "burn rate of 14.4.",
            "Beyer et al., \"The Site Reliability Workbook\", 2018, chapter 5: 1 h * 14.4 * 0.1% / 10%, "
                + "plus up to 5 s each for a scrape and an evaluation",
            Measure,
            new NegativeControl("The alert fires at a burn rate of 12.", ("14.4x", "12x"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        World? world = null;
        experiment.Run(Yaml, seed: 1, started => world = started);
        Happening fired = world!.Happenings.All.First(happening => happening.Name == AlertEvents.Fired);
        yield return new KnownAnswer(
            "minutes until the alert fires",
            8.64,
            Estimate.Certain((fired.Time - ErrorsStart).Nanoseconds / 60e9),
            Tolerance.Within(0.4)
        );
    }

    private const string Yaml = """
        scenario: v1
        name: burn
        duration: 76m
        topology:
          regions: {lab: {nodes: [n1, n2]} }
          links:
            - {within: [lab], latency: 100us}
        components:
          db: {kind: kv-store, protocol: raft, runs-on: [n2], replication: {factor: 1} }
          api: {kind: service, runs-on: [n1], workers: 50, calls: [db], call-timeout: 100ms}
          watch:
            kind: monitoring
            targets: [api]
            scrape: 5s
            timeout: 1s
            evaluate: 5s
            alerts: [{name: burns, burn: {slo: 99.9%, over: [1h, 5m], rate: 14.4x} }]
        workload:
          - {name: users, target: api, clients: {lab: 10}, rate: 50/s, mix: {read: 100%} }
        faults:
          - {id: loss, at: 65m, for: 11m, inject: packet-loss, nodes: [n2], direction: to, loss: 10%}
        """;
}
