using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>zone-outage</c> fault.</summary>
internal sealed record ZoneOutageOptions : OutageTarget
{
    [Option("The zone that goes down.", Names = NameKind.Zone)]
    public required string Zone { get; init; }
}

/// <summary>A fault that takes down a whole zone.</summary>
internal static class ZoneOutage
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ZoneOutageOptions>(
            "zone-outage",
            "Takes down all or a percentage of the nodes in a zone until the fault ends.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Place,
        };

    private static Crash Create(ZoneOutageOptions options) =>
        (options with { Zones = [options.Zone] }).CreateCrash();
}
