using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks how long a commit waits for the next GitOps poll.</summary>
internal static class PolledCommits
{
    private const int CommitCount = 2_000;

    public static ControlledRow Row { get; } =
        new(
            "POLL",
            "Commits arrive at random, and the repository is polled every 120 s plus up to 60 s of jitter: "
                + "the mean wait for the next poll.",
            "The mean residual life of a renewal process, E(T^2) / 2 E(T), is 76 s for T uniform on 120 to "
                + "180 s",
            Measure,
            new NegativeControl("Polling has no jitter.", ("kind: gitops", "kind: gitops, jitter: 0s"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml(experiment.Samples(CommitCount)), seed: 1);
        double[] waits =
        [
            .. run
                .Series.OfType<SampleSeries>()
                .Single(series => series.Identity.ToString() == "delivery.commit-wait")
                .In(SimTime.Zero, run.End)
                .Select(wait => wait / 1e9),
        ];
        yield return new KnownAnswer("mean wait in s", 76, Estimate.Mean(waits), Tolerance.InInterval);
    }

    /// <summary>
    /// Builds a scenario with commits ten minutes apart on average, so that no two wait for the same poll.
    /// </summary>
    private static string Yaml(int count)
    {
        var random = new RandomStream(1);
        long at = 0;
        var commits = new List<string>();
        for (int number = 0; number < count; number++)
        {
            at += 200 + random.NextBelow(800);
            commits.Add(
                string.Create(CultureInfo.InvariantCulture, $"{{at: {at}s, set: {{web.version: v1}} }}")
            );
        }

        return string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            scenario: v1
            name: poll
            duration: {{at + 600}}s
            topology: {regions: {lab: {nodes: [n1]} } }
            components:
              shop: {kind: cluster, runs-on: [n1], deployments: {web: {replicas: 1} } }
              delivery: {kind: gitops, cluster: shop, commits: [{{string.Join(", ", commits)}}]}
            workload:
              - {name: users, target: shop.web, clients: {lab: 1}, rate: 1/h, mix: {read: 100%} }
            """
        );
    }
}
