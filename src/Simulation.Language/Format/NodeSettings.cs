using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Language.Format;

/// <summary>An entry of a region's <c>by-node</c>.</summary>
public sealed record NodeSettings
{
    [Option("The node's zone.", Default = "the zone whose turn it is")]
    public string? Zone { get; init; }

    [Option("The number of CPU cores.", Default = "the region's", Min = "1")]
    public int? Cores { get; init; }

    [Option("The hourly price.", Default = "the region's")]
    public HourlyPrice? NodeHour { get; init; }

    [Option("Whether the node counts toward the cost. A cold server does not.")]
    public bool Billed { get; init; } = true;
}
