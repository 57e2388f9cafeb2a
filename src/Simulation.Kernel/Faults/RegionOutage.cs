using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>region-outage</c> fault.</summary>
internal sealed record RegionOutageOptions : OutageTarget
{
    [Option("The region that goes down.", Names = NameKind.Region)]
    public required string Region { get; init; }
}

/// <summary>A fault that takes down a whole region.</summary>
internal static class RegionOutage
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RegionOutageOptions>(
            "region-outage",
            "Takes down all or a percentage of the nodes in a region until the fault ends.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Place,
        };

    private static Crash Create(RegionOutageOptions options) =>
        (options with { Regions = [options.Region] }).CreateCrash();
}
