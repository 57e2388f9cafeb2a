using System.Globalization;
using Simulation.Histories;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Gossip;

/// <summary>
/// Checks the residue of rumor mongering: the fraction of nodes that a rumor never reaches.
/// </summary>
internal static class RumorResidue
{
    private const int NodeCount = 1_000;
    private const int RumorsPerWorld = 100;

    public static ControlledRow Row { get; } =
        new(
            "GOSSIP",
            "Push rumor mongering among 1,000 nodes, each of which stops after contacting k nodes that "
                + "already know the rumor: the fraction of nodes that never receive it.",
            "Demers et al., \"Epidemic Algorithms for Replicated Database Maintenance\", PODC 1987, section 1.4: "
                + "s = exp(-(k + 1)(1 - s))",
            Measure,
            new NegativeControl(
                "Nodes stop after k + 1 such contacts.",
                ("stop-after: 1", "stop-after: 2"),
                ("stop-after: 2", "stop-after: 3"),
                ("stop-after: 3", "stop-after: 4")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        Tolerance tolerance = experiment.Widen(Tolerance.Within(0.003));
        yield return MeasureResidue(experiment, 1, 0.20319, experiment.Samples(1_500), tolerance);
        yield return MeasureResidue(experiment, 2, 0.05952, experiment.Samples(1_500), tolerance);
        yield return MeasureResidue(experiment, 3, 0.01983, experiment.Samples(1_500), tolerance);
    }

    private static KnownAnswer MeasureResidue(
        Experiment experiment,
        int stopAfter,
        double published,
        int rumors,
        Tolerance tolerance
    ) =>
        experiment.RetryOnFailure(attempt =>
        {
            var residues = new List<double>();
            for (ulong seed = 1; residues.Count < rumors * attempt; seed++)
            {
                residues.AddRange(Residues(experiment.Run(Yaml(stopAfter), seed + (ulong)attempt * 1_000)));
            }

            return new KnownAnswer(
                string.Create(CultureInfo.InvariantCulture, $"residue, k={stopAfter}"),
                published,
                Estimate.Mean(residues),
                tolerance
            );
        });

    /// <summary>Returns the residue of each rumor, in start order.</summary>
    private static IEnumerable<double> Residues(LabRun run)
    {
        var received = new OrderedDictionary<string, int>(StringComparer.Ordinal);
        foreach (Applied change in run.Records[0].Truth!.Changes)
        {
            received.TryAdd(change.Key, 0);
            received[change.Key]++;
        }

        return received.Values.Select(count => 1 - (double)count / NodeCount);
    }

    /// <summary>
    /// Builds a scenario in which rumors do not overlap: each lasts about 250 ms, and they start 1 s apart.
    /// </summary>
    private static string Yaml(int stopAfter) =>
        $$"""
            scenario: v1
            name: gossip
            duration: {{RumorsPerWorld + 5}}s
            topology:
              regions: {lab: {nodes: {{NodeCount}} } }
              links:
                - {within: [lab], latency: 1ms}
            components:
              rumors:
                kind: broadcast
                spread: rumor
                interval: 10ms
                stop-after: {{stopAfter}}
            workload:
              - name: tellers
                kind: set
                clients: {lab: 1}
                target: rumors
                rate: 1/s
                arrival: constant
                lasts: {{RumorsPerWorld}}s
                keys: {count: 1}
                mix: {write: 100%}
            """;
}
