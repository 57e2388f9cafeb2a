using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks how long a consumer takes to drain its backlog.</summary>
internal static class CatchUp
{
    private static readonly SimTime ResumeTime = SimTime.Zero + 90.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "DRAIN",
            "A consumer that can process 100 records per second pauses for 60 s while 80 per second arrive: "
                + "the time to drain the backlog.",
            "60 s * l / (m - l), for arrival rate l and service rate m",
            experiment => [Measure(experiment)],
            new NegativeControl(
                "The consumer can process 125 records per second.",
                ("work: 10ms", "work: 8ms")
            )
        );

    private static KnownAnswer Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml, seed: 1);
        Dictionary<string, SimTime> sent = run.OperationsOf(Functions.Send)
            .ToDictionary(send => send.Argument.ToString(), send => send.Invoked);
        SimTime? caughtUp = run.OperationsOf(Functions.Effect)
            .Where(effect => effect.Invoked >= ResumeTime)
            .Where(effect => effect.Invoked - sent[effect.Argument.ToString()] < 100.Milliseconds)
            .Select(effect => (SimTime?)effect.Invoked)
            .FirstOrDefault();
        return new KnownAnswer(
            "drain time in s",
            240,
            Estimate.Certain(caughtUp is { } time ? (time - ResumeTime).TotalSeconds : double.NaN),
            Tolerance.Share(0.02)
        );
    }

    private const string Yaml = """
        scenario: v1
        name: drain
        duration: 360s
        topology:
          regions: {lab: {nodes: [n1, c1]} }
          links:
            - {within: [lab], latency: 100us}
        components:
          log: {kind: message-broker, runs-on: [n1]}
          group: {kind: consumers, of: log, runs-on: [c1], work: 10ms, session: 90s}
        workload:
          - {name: writer, kind: messages, clients: {lab: 1}, target: log, rate: 80/s, arrival: constant}
        faults:
          - {id: away, at: 30s, for: 60s, inject: pause, nodes: [c1]}
        """;
}
