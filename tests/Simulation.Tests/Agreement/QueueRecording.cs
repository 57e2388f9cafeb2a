using Simulation.Histories;
using Simulation.Results.Running;

namespace Simulation.Tests.Agreement;

/// <summary>A recording of a queue on three RabbitMQ brokers, with one publisher and one consumer.</summary>
/// <param name="Design">The settings of the queue and its clients.</param>
/// <param name="Faults">The schedule.</param>
/// <param name="LoadSeconds">The seconds for which messages are published.</param>
/// <param name="Duration">The seconds for which the consumer runs.</param>
internal sealed record QueueRecording(
    QueueDesign Design,
    RecordedFault[] Faults,
    int LoadSeconds,
    int Duration
) : Recording<QueueRun, QueueAnswers>
{
    /// <summary>Returns the same scenario for every run. A killed broker is down as long as in the first.</summary>
    protected override string ScenarioOf(QueueRun run)
    {
        IEnumerable<string> faults = Faults.Select(
            (fault, index) => fault.ToYaml($"f{index}", startSeconds: 0, Real[0].Startup[index])
        );
        return $$"""
            scenario: v1
            name: recorded
            duration: {{Duration}}s
            topology:
              regions: {lab: {nodes: [n1, n2, n3, app]} }
            components:
              jobs: {kind: message-broker, x-queue-type: {{Design.Type}}, runs-on: [n1, n2, n3]}
              workers:
                kind: consumers
                of: jobs
                prefetch_count: {{Design.Prefetch}}
                work: {{Design.WorkMs}}ms
                reconnect-after: 100ms
                runs-on: [app]
            workload:
              - name: app
                kind: messages
                target: jobs
                rate: {{Design.Rate}}/s
                arrival: constant
                drain: {{Duration - LoadSeconds}}s
                producer: {attempt-timeout: {{Design.ConfirmTimeoutMs}}ms, backoff: constant(100ms), in-flight: 1000}
            faults: [{{string.Join(", ", faults)}}]
            expect: [{that: lost_writes == 0}]
            """;
    }

    protected override QueueAnswers AnswersOf(QueueRun run) => run.Answers;

    protected override QueueAnswers Simulate(string scenario, ulong seed)
    {
        WorkloadOutcome clients = LeanRun.Of(scenario, seed).Workloads[0];
        return QueueAnswers.Of(
            this,
            MessageEvent.AllOf(clients.Whole, Functions.Enqueue),
            MessageEvent.AllOf(clients.Whole, Functions.Effect),
            clients.LostWrites.Count
        );
    }

    protected override string[] Differences(QueueAnswers real, QueueAnswers other) =>
        real.DifferencesOf(other);
}

/// <summary>The drawn settings of a queue. <c>queue_generator.py</c> describes each.</summary>
internal sealed record QueueDesign(string Type, int Rate, int WorkMs, int Prefetch, int ConfirmTimeoutMs);

/// <summary>The outcome of a queue's schedule on real brokers.</summary>
/// <param name="Version">The brokers' version.</param>
/// <param name="Late">The longest delay of a message or a fault, in seconds.</param>
/// <param name="Answers">The summary of the messages.</param>
/// <param name="Startup">For each fault, the seconds that its restarted broker took to start.</param>
internal sealed record QueueRun(string Version, double Late, QueueAnswers Answers, double[] Startup)
    : IRealRun;
