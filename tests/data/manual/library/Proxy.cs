using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Manual;

/// <summary>The options of <c>kind: proxy</c>.</summary>
public sealed record ProxyOptions
{
    [Option("The component that receives the requests.", Names = NameKind.Component)]
    public required string To { get; init; }
}

/// <summary>Defines <c>kind: proxy</c>.</summary>
public sealed class ProxyDefinition : ComponentDefinition<ProxyOptions>
{
    public static ComponentKind Kind { get; } = new ProxyDefinition().ToKind();

    public override string Name => "proxy";

    public override string Summary => "Forwards requests to another component.";

    public override bool HoldsData => false;

    public override IReadOnlyList<string> Dependencies(ProxyOptions options) => [options.To];

    public override bool UsesClient(ProxyOptions options, string dependency) => true;

    public override bool Supports(
        ProxyOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => dependencySupports(options.To, function);

    public override Component Deploy(ComponentDeployment deployment, ProxyOptions options)
    {
        Component target = deployment.Find(options.To);
        Node node = deployment.World.Topology.Nodes.First(node => !node.IsClient);
        ProcessRef proxy = deployment.World.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
            new Proxy(deployment.Name, target)
        );
        return new Component(deployment.Name, $"proxy on {node.Name}", [proxy], target.Truth)
        {
            Holders = target.Holders,
        };
    }
}

/// <summary>Forwards each request to a store, database, broker or any other component.</summary>
public sealed class Proxy(string name, Component target) : Process
{
    private ClientContext _context = null!;
    private IComponentClient _client = null!;

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _context = new ClientContext(Address, OnCompleted) { Caller = name };
        _client = target.CreateClient(_context);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        // Any other message is a late reply to a call that has timed out.
        if (message is KvRequest request)
        {
            _client.Begin(_context.Forward(request), 1.Seconds, (source, request.Operation));
        }
    }

    private void OnCompleted(CallResult result)
    {
        (ProcessRef client, int operation) = ((ProcessRef, int))result.State!;
        Send(client, result.Reply with { Operation = operation });
    }
}
