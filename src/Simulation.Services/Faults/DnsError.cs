using Simulation.Kernel.Faults;
using Simulation.Services.Routing;

namespace Simulation.Services.Faults;

/// <summary>Stops the name servers of a traffic router from answering.</summary>
internal sealed class DnsError(NameServiceFaultOptions options) : NameServiceFault(options)
{
    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<NameServiceFaultOptions>(
            "dns-error",
            "Stops all name servers of a traffic-router from answering. Clients have only their "
                + "cached answers.",
            options => new DnsError(options)
        ) with
        {
            Class = FaultClass.NameService,
            ComponentKind = TrafficRouter.Kind.Name,
        };

    /// <inheritdoc/>
    private protected override string EffectLabel => "silenced";

    /// <inheritdoc/>
    private protected override void Apply(NameService service, int change) => service.OutageCount += change;
}
