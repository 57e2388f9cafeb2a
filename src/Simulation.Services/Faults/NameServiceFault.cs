using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Services.Routing;

namespace Simulation.Services.Faults;

/// <summary>Options for faults that affect name servers.</summary>
internal record NameServiceFaultOptions : IComponentTarget
{
    [Option("The traffic-router whose name servers are affected.", Names = NameKind.Component)]
    public required string Component { get; init; }
}

/// <summary>A fault that affects all name servers of a traffic router.</summary>
internal abstract class NameServiceFault(NameServiceFaultOptions options) : Fault
{
    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    public override bool ReachesLeaders => false;

    /// <summary>A word that describes the affected name servers in the fault's effect.</summary>
    private protected abstract string EffectLabel { get; }

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (NameService.FindByName(context.World, options.Component) is { } service)
        {
            Apply(service, 1);
            context
                .Effect.Of($"name server {EffectLabel}", $"name servers {EffectLabel}")
                .Add(service.Servers.Count);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        if (NameService.FindByName(context.World, options.Component) is { } service)
        {
            Apply(service, -1);
        }
    }

    /// <summary>Applies the fault if the change is 1, or removes it if the change is -1.</summary>
    private protected abstract void Apply(NameService service, int change);
}
