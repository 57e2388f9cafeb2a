using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

public sealed record EchoOptions;

/// <summary>Defines <c>kind: echo</c>.</summary>
public sealed class EchoDefinition : ComponentDefinition<EchoOptions>
{
    public static ComponentKind Kind { get; } = new EchoDefinition().ToKind();

    public override string Name => "echo";

    public override string Summary => "Replies with the key.";

    public override bool HoldsData => false;

    public override Component Deploy(ComponentDeployment deployment, EchoOptions options)
    {
        Node node = deployment.World.Topology.Nodes[0];
        ProcessRef server = deployment.World.Deploy(node, deployment.Name, () => new Echo());
        return new(deployment.Name, "an echo server", [server], deployment.Truth);
    }
}

/// <summary>Replies to every request with its key.</summary>
public sealed class Echo : Process
{
    protected override void OnStart() { }

    protected override void OnMessage(ProcessRef source, object message)
    {
        var request = (KvRequest)message;
        Send(source, KvReply.Done(request.Operation, Value.Of(request.Key)));
    }
}
