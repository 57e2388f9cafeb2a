using Simulation.Histories;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Services;

/// <summary>Checks the error rate if more replicas fail than outlier detection may eject.</summary>
internal static class OutlierEjection
{
    public static ControlledRow Row { get; } =
        new(
            "EJECT",
            "Two of ten replicas refuse every call, and outlier detection may eject at most 10% of the "
                + "replicas: the error rate.",
            "Istio, \"Destination Rule\", maxEjectionPercent: one of the nine remaining replicas fails",
            Measure,
            new NegativeControl("Outlier detection is off.", (", outliers: {}", ""))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml, seed: 1);
        Operation[] operations = [.. run.Operations()];
        yield return new KnownAnswer(
            "error rate",
            1 / 9.0,
            Estimate.Proportion(
                operations.Count(operation => operation.Outcome != Outcome.Succeeded),
                operations.Length
            ),
            Tolerance.Share(0.02)
        );
    }

    private const string Yaml = """
        scenario: v1
        name: ejected
        duration: 130s
        warmup: 5s
        topology:
          regions: {lab: {nodes: [s1, s2, s3, s4, s5, s6, s7, s8, s9, s10, c1]} }
          links:
            - {within: [lab], latency: 0s}
        components:
          api:
            kind: service
            runs-on: [s1, s2, s3, s4, s5, s6, s7, s8, s9, s10]
            service-time: 0s
          front: {kind: service, runs-on: [c1], workers: 1000, service-time: 0s, calls: [api]}
          net: {kind: mesh, of: [front, api], retries: {max: 0}, outliers: {} }
        workload:
          - {name: users, target: front, rate: 2000/s, mix: {read: 100%} }
        faults:
          - {id: dead, at: 1s, inject: reject, nodes: [s1, s2]}
        """;
}
