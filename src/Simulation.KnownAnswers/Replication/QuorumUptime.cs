using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Replication;

/// <summary>
/// Checks the availability of a majority quorum whose nodes fail and recover independently.
/// </summary>
internal static class QuorumUptime
{
    private static readonly SimDuration MeanDowntime = 10.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "QUORUM-UP",
            "A quorum store on nodes with exponential uptimes and downtimes: the fraction of reads that "
                + "succeed.",
            "Barlow and Proschan, \"Statistical Theory of Reliability\", Holt 1975, section 2.1: k of n systems",
            Measure,
            new NegativeControl(
                "Reads wait for all replicas instead of a majority.",
                ("read-quorum: 2", "read-quorum: 3"),
                ("read-quorum: 3", "read-quorum: 5")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        yield return MeasureAvailability(experiment, 3, 2, 90, 0.972, experiment.Samples(200_000));
        yield return MeasureAvailability(experiment, 3, 2, 99, 0.999702, experiment.Samples(400_000));
        yield return MeasureAvailability(experiment, 5, 3, 90, 0.99144, experiment.Samples(200_000));
        yield return MeasureAvailability(
            experiment,
            3,
            2,
            90,
            0.972,
            experiment.Samples(100_000),
            isBehindService: true
        );
    }

    /// <summary>Measures the fraction of reads that succeed.</summary>
    /// <param name="experiment">Runs the scenario.</param>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="quorum">The read quorum.</param>
    /// <param name="upPercent">The availability of each node.</param>
    /// <param name="published">The theoretical availability.</param>
    /// <param name="reads">The number of reads.</param>
    /// <param name="isBehindService">Whether clients reach the store through a DNS router and a
    /// service.</param>
    private static KnownAnswer MeasureAvailability(
        Experiment experiment,
        int nodes,
        int quorum,
        int upPercent,
        double published,
        int reads,
        bool isBehindService = false
    ) =>
        experiment.RetryOnFailure(attempt =>
        {
            SimDuration upMean = MeanDowntime * upPercent / (100 - upPercent);
            LabRun run = experiment.Run(
                Yaml(nodes, quorum, reads * attempt, isBehindService),
                (ulong)attempt,
                world => ScheduleFailures(world, upMean)
            );
            string way = isBehindService ? ", through a router and a service" : "";
            double[] answered =
            [
                .. run.Operations().Select(operation => operation.Outcome == Outcome.Succeeded ? 1.0 : 0.0),
            ];
            return new KnownAnswer(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"read availability, {nodes} nodes, each up {upPercent}%{way}"
                ),
                published,
                Estimate.MeanOfBatches(answered),
                Tolerance.InInterval
            );
        });

    private static void ScheduleFailures(World world, SimDuration upMean)
    {
        foreach (Node node in world.Topology.Nodes.Where(node => !node.IsClient && node.IsIn("lab")))
        {
            var cycle = new FailureCycle(
                node,
                upMean,
                world.Random.Split($"life of {node.Name}"),
                world.Loop
            );
            cycle.Start();
        }
    }

    /// <summary>
    /// Builds a scenario in which a read tries each node as coordinator, so quickly that a node rarely
    /// changes state in between. Reads are far enough apart to be nearly independent.
    /// </summary>
    private static string Yaml(int nodes, int quorum, int reads, bool isBehindService)
    {
        string seconds = (20L * reads).ToString(CultureInfo.InvariantCulture);
        return $$"""
            scenario: v1
            name: quorum-up
            duration: {{seconds}}s
            warmup: 1000s
            topology:
              regions: {lab: {nodes: {{nodes}} }, front: {nodes: 2} }
              links:
                - {within: [lab, front], latency: 50us}
                - {between: [lab, front], latency: 50us}
            components:
              store:
                kind: kv-store
                runs-on: [lab]
                protocol: quorum
                quorum:
                  copies: {{nodes}}
                  read-quorum: {{quorum}}
                  write-quorum: {{quorum}}
                  request-timeout: 2ms
                  suspect-for: 1ms
                  handoff-interval: 1000000s
                  anti-entropy-interval: off
            {{(isBehindService ? FrontServiceYaml(nodes) : "")}}
            workload:
              - name: readers
                clients: {lab: 1}
                target: {{(isBehindService ? "name" : "store")}}
                rate: 3/m
                mix: {read: 100%}
                timeout: 20ms
                {{(isBehindService ? "" : $"retry: {{max: {nodes}, attempt-timeout: 3ms, backoff: 10us}}")}}
            """;
    }

    /// <summary>
    /// Returns a service that never fails and retries each node in turn, as the clients otherwise do.
    /// </summary>
    private static string FrontServiceYaml(int nodes) =>
        $$"""
              api:
                kind: service
                runs-on: [front-1]
                service-time: 10us
                calls: [store]
                call-timeout: 3ms
                policy: {retry: {max: {{nodes}}, backoff: constant(10us), jitter: none} }
              name:
                kind: traffic-router
                target: api
                order: [front-1]
                runs-on: [front-2]
                dns-ttl: 100000s
                health: {every: 10000s}
            """;

    /// <summary>Alternately crashes and restarts a node after exponential times.</summary>
    private sealed class FailureCycle(Node node, SimDuration upMean, RandomStream random, EventLoop loop)
        : SimEvent
    {
        private readonly Exponential _uptime = new(upMean.Nanoseconds);
        private readonly Exponential _downtime = new(MeanDowntime.Nanoseconds);

        public void Start() => loop.After(new SimDuration(_uptime.Draw(random)), this);

        public override void Fire(object? message, object? sender, long tag)
        {
            bool isUp = node.State == NodeState.Up;
            if (isUp)
            {
                node.Crash();
            }
            else
            {
                node.Restart();
            }

            loop.After(new SimDuration((isUp ? _downtime : _uptime).Draw(random)), this);
        }
    }
}
