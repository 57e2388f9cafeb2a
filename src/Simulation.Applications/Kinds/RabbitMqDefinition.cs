using Simulation.Applications.Amqp;
using Simulation.Applications.Amqp.Routing;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Applications.Kinds;

/// <summary>Defines <c>kind: rabbitmq</c>.</summary>
internal sealed class RabbitMqDefinition : ComponentDefinition<RabbitMqOptions>
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new RabbitMqDefinition();

    public override string Name => "rabbitmq";

    public override string Summary =>
        "A simulated RabbitMQ node that speaks AMQP 0-9-1, for .NET applications.";

    public override IReadOnlyList<string> Events => [BrokerProcess.MessagesLost];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("availability", "availability").Charted(),
            Headline.Total("rolled-back writes", "rolled_back_writes").AsAnomaly(),
        ];

    public override CallKinds AcceptedCalls(RabbitMqOptions options) => CallKinds.None;

    public override (IReadOnlyList<string> Places, int? Count) Replicas(RabbitMqOptions options) =>
        (options.RunsOn, 1);

    public override int DefaultNodeCount(WrittenOptions written) => 1;

    public override TopologyProblem? CheckTopology(RabbitMqOptions options, IReadOnlyList<NodeSite> nodes) =>
        nodes.Where(node => options.RunsOn.Any(node.IsIn)).ToArray() is { Length: > 1 } matches
            ? new TopologyProblem(
                ["runs-on"],
                $"kind rabbitmq has no clusters, but 'runs-on' selects {matches.Length} nodes",
                $"write runs-on: [{matches[0].Name}]"
            )
            : null;

    public override IEnumerable<TextMistake> CheckQueries(RabbitMqOptions options, ScenarioOutline outline)
    {
        string own = outline.Components.First(one => ReferenceEquals(one.Value, options)).Key;
        string? node = NodeOf(options, outline);
        if (!outline.HasPrograms)
        {
            yield return new(
                0,
                1,
                $"only applications can connect to '{own}', but the scenario has none",
                "add a component of kind dotnet, or use the model in 'simlab explain rabbitmq'"
            );
        }

        if (node != own && outline.Servers.Any(other => other.Name == own))
        {
            yield return new(
                0,
                1,
                $"'{own}' is the host name of the broker and also a node",
                "rename the node"
            );
        }

        foreach ((string name, object other) in outline.Components.TakeWhile(one => one.Key != own))
        {
            if (other is RabbitMqOptions broker && NodeOf(broker, outline) == node)
            {
                string message =
                    $"'{name}' and '{own}' both need port {RabbitMqOptions.Port} of the node {node}";
                yield return new(0, 1, message, "give them different nodes in 'runs-on'");
            }
        }
    }

    public override Component Deploy(ComponentDeployment deployment, RabbitMqOptions options)
    {
        var run = DeployedApplications.Of(deployment.World);
        var ledger = new MessageLedger();
        Node node = deployment.World.Topology.ServersIn(options.RunsOn)[0];
        run.Host.Network.Aliases[deployment.Name] = () => node;
#pragma warning disable AK1000 // The kernel calls this while it creates the actor.
        ProcessRef address = deployment.World.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
            new BrokerProcess(run.Host, options, ledger)
        );
#pragma warning restore AK1000
        var broker = new DeployedBroker(deployment.Name, address, ledger);
        run.Brokers.Add(broker);
        return new Component(
            deployment.Name,
            $"a RabbitMQ broker on {node.Name}",
            [address],
            deployment.Truth
        )
        {
            Inspect = broker.Inspect,
        };
    }

    private static string? NodeOf(RabbitMqOptions options, ScenarioOutline outline) =>
        outline
            .Servers.Where(node => options.RunsOn.Count == 0 || options.RunsOn.Any(node.IsIn))
            .Select(node => node.Name)
            .FirstOrDefault();
}
