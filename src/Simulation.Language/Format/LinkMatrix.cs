using Simulation.Kernel.Time;

namespace Simulation.Language.Format;

/// <summary>A table of measured round-trip times between regions, for use in a link's <c>matrix:</c>.</summary>
/// <param name="Name">The name to write under <c>matrix:</c>.</param>
/// <param name="Source">A description of the measurement and its date.</param>
/// <param name="RoundTrips">The pairs that were measured.</param>
internal sealed record LinkMatrix(string Name, string Source, IReadOnlyList<RoundTrip> RoundTrips)
{
    /// <summary>All tables.</summary>
    public static IReadOnlyList<LinkMatrix> All { get; } = [Aws2016()];

    /// <summary>Returns the table with this name, or null.</summary>
    public static LinkMatrix? Find(string name) =>
        All.FirstOrDefault(matrix => string.Equals(matrix.Name, name, StringComparison.Ordinal));

    /// <summary>Returns an error message for each gap in the table's coverage of the topology's regions.</summary>
    internal static IEnumerable<string> CoverageErrors(LinkOptions link, TopologyOptions topology)
    {
        if (link.Matrix is not { } name || Find(name) is not { } matrix)
        {
            yield break;
        }

        string[] known =
        [
            .. topology
                .Regions.Select(region => region.Key)
                .Where(region =>
                    matrix.RoundTrips.Any(pair => pair.First == region || pair.Second == region)
                ),
        ];
        if (known.Length < 2)
        {
            yield return $"'{name}' covers fewer than two of the topology's regions; its regions are "
                + $"{matrix.FormatRegions()}";
        }

        foreach ((string first, string second) in RegionPairs(known))
        {
            bool hasExplicitLink = topology.Links.Any(other =>
                other.Between.Contains(first) && other.Between.Contains(second)
            );
            if (!hasExplicitLink && !matrix.RoundTrips.Any(pair => pair.IsOf(first, second)))
            {
                yield return $"'{name}' has no latency between {first} and {second}: add a link between them";
            }
        }
    }

    private static IEnumerable<(string First, string Second)> RegionPairs(string[] regions) =>
        regions.SelectMany((first, index) => regions.Skip(index + 1).Select(second => (first, second)));

    private string FormatRegions() =>
        string.Join(", ", RoundTrips.SelectMany(pair => new[] { pair.First, pair.Second }).Distinct());

    private static LinkMatrix Aws2016() =>
        new(
            "aws-2016",
            "mean round trips between regions of Amazon Web Services, measured in 2016",
            [
                new("us-east-1", "us-west-1", 72_700.Microseconds),
                new("us-east-1", "us-west-2", 87_000.Microseconds),
                new("us-east-1", "eu-west-1", 80_600.Microseconds),
                new("us-east-1", "eu-central-1", 88_700.Microseconds),
                new("us-east-1", "ap-northeast-1", 145_300.Microseconds),
                new("us-east-1", "ap-northeast-2", 178_400.Microseconds),
                new("us-east-1", "ap-southeast-1", 216_700.Microseconds),
                new("us-east-1", "ap-southeast-2", 230_000.Microseconds),
                new("us-east-1", "sa-east-1", 119_500.Microseconds),
                new("us-west-1", "us-west-2", 19_500.Microseconds),
                new("us-west-2", "eu-west-1", 137_000.Microseconds),
                new("us-west-2", "ap-northeast-1", 89_100.Microseconds),
                new("us-west-2", "ap-southeast-1", 161_400.Microseconds),
                new("us-west-2", "ap-southeast-2", 162_200.Microseconds),
                new("eu-west-1", "eu-central-1", 19_600.Microseconds),
                new("eu-west-1", "ap-northeast-1", 212_400.Microseconds),
                new("eu-west-1", "ap-southeast-1", 239_000.Microseconds),
                new("eu-west-1", "ap-southeast-2", 309_600.Microseconds),
                new("eu-west-1", "sa-east-1", 191_300.Microseconds),
                new("ap-northeast-1", "ap-northeast-2", 31_400.Microseconds),
                new("ap-northeast-1", "ap-southeast-1", 73_800.Microseconds),
                new("ap-northeast-1", "ap-southeast-2", 103_900.Microseconds),
                new("ap-southeast-1", "ap-southeast-2", 175_300.Microseconds),
                new("sa-east-1", "ap-southeast-1", 328_100.Microseconds),
            ]
        );
}

/// <summary>A measured round trip between two regions.</summary>
/// <param name="First">One region.</param>
/// <param name="Second">The other region.</param>
/// <param name="Length">The mean round-trip time.</param>
internal sealed record RoundTrip(string First, string Second, SimDuration Length)
{
    /// <summary>Returns whether this entry connects the two regions, in either order.</summary>
    public bool IsOf(string first, string second) =>
        (First == first && Second == second) || (First == second && Second == first);
}
