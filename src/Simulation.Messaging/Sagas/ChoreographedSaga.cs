using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;
using Simulation.Messaging.Events;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Sagas;

/// <summary>Deploys a choreographed saga, in which each service reacts to the others' events.</summary>
internal static class ChoreographedSaga
{
    /// <summary>The session timeout of each service's consumer group.</summary>
    /// <remarks>Kafka's <c>session.timeout.ms</c> before 3.0.</remarks>
    public static readonly SimDuration SessionTimeout = 10.Seconds;

    /// <summary>
    /// The maximum poll interval in attempt timeouts. It is also the rebalance timeout, so Kafka's five minutes
    /// would only delay recovery.
    /// </summary>
    private const int AttemptsPerPoll = 3;

    /// <summary>Deploys a gateway and a service for each step on every given node.</summary>
    public static Component Deploy(ComponentDeployment deployment, SagaLayout saga, Node[] nodes)
    {
        World world = deployment.World;
        LogLayout topic = PartitionedLog.Find(world, saga.Options.Through!)!;
        var truth = new SagaTruth(new EventTruth(world, deployment.Truth, nodes[0]));
        var tracker = new ChoreographyTracker(saga.Options, saga.Meters, truth, saga.Journal);
        saga.Journal?.FindStuck = tracker.FindStuck;
        var layout = new ChoreographyLayout(saga, topic, tracker);
        foreach (Node home in nodes)
        {
            layout.Gateways.Add(
                world.Deploy(home, $"{deployment.Name}@{home.Name}", () => new SagaGateway(layout))
            );
        }

        for (int place = 0; place < layout.StepCount; place++)
        {
            DeployStep(layout, place, nodes);
        }

        int[] places = [nodes[0].Index];
        deployment.Truth.HomesOf = _ => places;
        return new Component(
            deployment.Name,
            $"{string.Join(", ", saga.Options.Steps.Select(step => step.Call))} over {saga.Options.Through}, on "
                + string.Join(" ", nodes.Select(node => node.Name)),
            layout.Gateways,
            deployment.Truth
        );
    }

    private static void DeployStep(ChoreographyLayout layout, int place, Node[] nodes)
    {
        string name = $"{layout.Name}.{place + 1}-{layout.Options.Steps[place].Call}";
        var meters = new ConsumerMeters(layout.World, name);
        SimDuration attemptTimeout = layout.Options.AttemptTimeout;
        var setting = new GroupConfig
        {
            Name = name,
            Options = new ConsumersOptions
            {
                Of = layout.Options.Through!,
                Members = nodes.Length,
                Assign = AssignRule.CooperativeSticky,
                Commit = CommitRule.After,
                Start = StartRule.Earliest,
                Session = SessionTimeout,
                PollIntervalMax =
                    (attemptTimeout > SessionTimeout ? attemptTimeout : SessionTimeout) * AttemptsPerPoll,
            },
            Log = layout.Topic,
            OutputLog = null,
            Meters = meters,
            Tracker = new GroupTracker(name, meters, layout.Topic, StartRule.Earliest, nodes),
            ProcessorFactory = (self, line, random, ended) =>
                new StepConsumer(layout, place, self, line, random, ended),
        };
        for (int member = 0; member < nodes.Length; member++)
        {
            int number = member;
            layout.World.Deploy(nodes[member], $"{name}@{nodes[member].Name}", () =>
                new GroupMember(number, setting)
            );
        }
    }
}
