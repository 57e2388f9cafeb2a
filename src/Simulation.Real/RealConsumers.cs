using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Loads;
using Simulation.Scenarios.Loading;

namespace Simulation.Real;

/// <summary>
/// All consumers of a scenario's real queues. They run in this process, and each is assigned to the same
/// scenario node as its simulated counterpart.
/// </summary>
internal sealed class RealConsumers : IDisposable
{
    private readonly SortedDictionary<(string Group, string Node), ConsumerNode> _nodes = [];
    private readonly List<(RealSystem System, ConsumerRecorder Book)> _recorders = [];

    private RealConsumers() { }

    /// <summary>The record of each consumer group, with the system that it consumes from.</summary>
    public IReadOnlyList<(RealSystem System, ConsumerRecorder Book)> Recorders => _recorders;

    public static RealConsumers Start(
        ScenarioCell cell,
        RealEnvironment environment,
        FaultScript script,
        RealClock clock
    )
    {
        var all = new RealConsumers();
        foreach (var group in script.Consumers.GroupBy(placement => placement.Group))
        {
            var options = (ConsumersOptions)cell.Components.First(one => one.Name == group.Key).Options;
            RealSystem system = environment.Systems.First(one => one.Component == options.Of);
            var recorder = new ConsumerRecorder(group.Key, clock);
            all._recorders.Add((system, recorder));
            foreach (ConsumerPlacement placement in group)
            {
                AdapterSettings setting = system.Members[0].Settings;
                if (!all._nodes.TryGetValue((placement.Group, placement.Node), out ConsumerNode? node))
                {
                    node = new ConsumerNode(system.Members);
                    all._nodes.Add((placement.Group, placement.Node), node);
                }

                RandomStream random = new RandomStream(cell.Seed).Split(
                    $"work/{placement.Group}/{placement.Member}"
                );
                node.Add(
                    new RealConsumer(
                        placement.Member,
                        options,
                        [.. node.Addresses.Select(address => setting with { Address = address })],
                        random,
                        clock,
                        recorder
                    )
                );
            }
        }

        foreach (ConsumerNode node in all._nodes.Values)
        {
            _ = node.Start();
        }

        return all;
    }

    /// <summary>Returns the consumer nodes of a system, by group and node name.</summary>
    public IEnumerable<((string Group, string Node) Name, IFaultTarget Node)> NodesOf(RealSystem system) =>
        _nodes
            .Where(node =>
                _recorders.Exists(one => one.System == system && one.Book.Component == node.Key.Group)
            )
            .Select(node => (node.Key, (IFaultTarget)node.Value));

    /// <summary>Stops all consumers, which requeues their unacknowledged messages.</summary>
    public Task Stop() => Task.WhenAll(_nodes.Values.Select(node => node.Stop()));

    /// <summary>Records the size of each dead-letter queue as of the end of the run.</summary>
    public async Task CountDeadLetters(RealClock clock, SimTime end)
    {
        foreach (RealSystem system in _recorders.Select(one => one.System).Distinct().ToArray())
        {
            if (system.Members.MinBy(member => member.RestartedAt)!.AdminAdapter is RabbitAdapter rabbit)
            {
                var recorder = new ConsumerRecorder(system.Component, clock);
                recorder.Count(end - 1.Nanoseconds, "dead-letters", await rabbit.CountDeadLetters());
                _recorders.Add((system, recorder));
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (ConsumerNode node in _nodes.Values)
        {
            node.Dispose();
        }
    }
}
