using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Services.Routing;

namespace Simulation.Services.Faults;

/// <summary>Options for <c>inject: dns-stale</c>.</summary>
internal sealed record DnsStaleOptions : NameServiceFaultOptions
{
    [Option("The TTL of the stale answers.", Default = "the router's 'dns-ttl'")]
    public SimDuration? Ttl { get; init; }
}

/// <summary>Makes the name servers of a traffic router repeat their last answer to each client.</summary>
internal sealed class DnsStale(DnsStaleOptions options) : NameServiceFault(options)
{
    private readonly SimDuration? _ttl = options.Ttl;

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<DnsStaleOptions>(
            "dns-stale",
            "Makes the name servers of a traffic-router repeat their last answer to each client.",
            options => new DnsStale(options)
        ) with
        {
            Class = FaultClass.NameService,
            ComponentKind = TrafficRouter.Kind.Name,
        };

    /// <inheritdoc/>
    private protected override string EffectLabel => "frozen";

    /// <inheritdoc/>
    private protected override void Apply(NameService service, int change)
    {
        if (change > 0)
        {
            service.StaleAnswerTtls.Add(_ttl);
        }
        else
        {
            service.StaleAnswerTtls.Remove(_ttl);
        }
    }
}
