using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Topologies;

/// <summary>
/// The link profiles used if the scenario defines none. One-way latencies are half of measured round-trip
/// times.
/// </summary>
/// <remarks>
/// Published round-trip times are 0.26-0.55 ms within a zone and 0.94-1.13 ms between the zones of a region.
/// The cross-region default is roughly the width of a continent, so scenarios should set their own.
/// </remarks>
internal static class DefaultLinks
{
    private const long Microsecond = 1_000;
    private const long AcrossRegionsMicroseconds = 40_000;

    private static readonly LinkProfile WithinZone = ConstantLatencyLink(200);
    private static readonly LinkProfile WithinRegion = ConstantLatencyLink(500);
    private static readonly LinkProfile AcrossRegions = ConstantLatencyLink(AcrossRegionsMicroseconds);

    /// <summary>The default one-way latency between regions.</summary>
    public static SimDuration LatencyAcrossRegions { get; } = new(AcrossRegionsMicroseconds * Microsecond);

    /// <summary>Returns the default profile for messages from one location to another.</summary>
    public static LinkProfile Between(Place source, Place target)
    {
        if (!string.Equals(source.Region, target.Region, StringComparison.Ordinal))
        {
            return AcrossRegions;
        }

        return source == target ? WithinZone : WithinRegion;
    }

    private static LinkProfile ConstantLatencyLink(long microseconds) =>
        new() { Latency = Distribution.Constant(microseconds * Microsecond) };
}
