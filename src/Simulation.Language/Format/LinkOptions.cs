using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Language.Format;

/// <summary>The network properties of one entry of <c>topology.links</c>.</summary>
public sealed record LinkOptions : IValidatedOptions
{
    [Option(
        "The two regions, zones or clouds that the link connects in both directions.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> Between { get; init; } = [];

    [Option(
        "The regions, zones or clouds whose internal traffic uses this link. An alternative to "
            + "'between'.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> Within { get; init; } = [];

    [Option("The source region, zone or cloud of a one-way link. Requires 'to'.", Names = NameKind.Place)]
    public string? From { get; init; }

    [Option(
        "The destination region, zone or cloud of a one-way link. Requires 'from'.",
        Names = NameKind.Place
    )]
    public string? To { get; init; }

    [Option(
        "A built-in table of published round-trip times between regions: aws-2016. Regions are "
            + "matched by name, and the one-way delay is half the round trip. An alternative to "
            + "'between'."
    )]
    public string? Matrix { get; init; }

    [Option(
        "The one-way delay of each message: a duration, {p50, p99} or another distribution. "
            + "Required unless 'matrix' is set, in which case it is added to the table's delay."
    )]
    public Distribution? Latency { get; init; }

    [Option("The percentage of messages that are lost.", Min = "0%", Max = "100%")]
    public Ratio Loss { get; init; }

    [Option("The percentage of messages that are delivered twice.", Min = "0%", Max = "100%")]
    public Ratio Duplicate { get; init; }

    [Option(
        "The percentage of messages that are delayed so that later ones overtake them.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Reorder { get; init; }

    [Option("The extra delay of a reordered message.")]
    public SimDuration ReorderGap { get; init; } = 1.Milliseconds;

    [Option(
        "The link's bandwidth in each direction, which all zones at its ends share. With 'within', each pair of zones "
            + "has this much, and with 'matrix', each pair of regions.",
        Default = "unlimited"
    )]
    public Bandwidth? Bandwidth { get; init; }

    [Option(
        "The maximum amount of data that can be queued while the link is saturated.",
        Default = "unlimited"
    )]
    public ByteSize? QueueLimit { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        int ways = new[] { Between.Count > 0, Within.Count > 0, From is not null, Matrix is not null }.Count(
            isSaid => isSaid
        );
        if (ways != 1)
        {
            yield return (
                "between",
                "a link needs exactly one of 'between', 'within', 'from' (with 'to') and 'matrix'"
            );
        }

        if (From is null != To is null)
        {
            yield return ("to", "a one-way link needs both 'from' and 'to'");
        }

        if (Between.Count is not (0 or 2))
        {
            yield return ("between", "'between' needs exactly two locations");
        }

        if (Matrix is { } matrix && LinkMatrix.Find(matrix) is null)
        {
            yield return (
                "matrix",
                $"unknown latency matrix '{matrix}': "
                    + Spelling.Instead(matrix, LinkMatrix.All.Select(one => one.Name))
            );
        }

        if (Matrix is null && Latency is null)
        {
            yield return ("latency", "a link needs 'latency' or 'matrix'");
        }
    }
}
