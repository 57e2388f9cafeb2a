using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Manual;

/// <summary>The options of <c>kind: single-copy</c>.</summary>
public sealed record SingleCopyOptions
{
    [Option("The node that keeps the only copy.", Names = NameKind.Place)]
    public required string RunsOn { get; init; }
}

/// <summary>Defines <c>kind: single-copy</c>.</summary>
public sealed class SingleCopyDefinition : ComponentDefinition<SingleCopyOptions>
{
    public static ComponentKind Kind { get; } = new SingleCopyDefinition().ToKind();

    public override string Name => "single-copy";

    public override string Summary => "Registers in the memory of one node.";

    public override Component Deploy(ComponentDeployment deployment, SingleCopyOptions options)
    {
        Node node = deployment.World.Topology.Nodes.First(node => node.IsIn(options.RunsOn));
        ProcessRef only = deployment.World.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
            new SingleCopy(deployment.Truth)
        );
        return new Component(deployment.Name, $"one copy on {node.Name}", [only], deployment.Truth);
    }
}

/// <summary>An in-memory store on one node. It is linearizable until that node crashes.</summary>
public sealed class SingleCopy(GroundTruth truth) : Process
{
    private readonly Dictionary<string, (Value Value, int Write)> _registers = [];

    /// <inheritdoc/>
    protected override void OnStart() { }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        var request = (KvRequest)message;
        (Value value, int write) = _registers.GetValueOrDefault(request.Key, (Value.Nil, Applied.Nothing));
        switch (request.Function)
        {
            case KvFunction.Read:
                Send(source, KvReply.Done(request.Operation, value));
                break;
            case KvFunction.Write:
                _registers[request.Key] = (request.Argument, request.Operation);
                truth.Apply(World.Loop.Now, Address.Node.Index, request.Key, request.Operation, write, true);
                Send(source, KvReply.Done(request.Operation));
                break;
            default:
                Send(source, KvReply.Refused(request.Operation, KvReply.OnlyRegisters));
                break;
        }
    }
}
