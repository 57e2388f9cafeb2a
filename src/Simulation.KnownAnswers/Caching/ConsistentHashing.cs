using System.Globalization;
using Simulation.Components.Sharding.Partitioning;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Caching;

/// <summary>
/// Checks how evenly consistent hashing spreads keys, and how many keys move when a node joins.
/// </summary>
internal static class ConsistentHashing
{
    private const int RingCount = 200;
    private const int KeyCount = 100_000;

    private static readonly NegativeControl FewPoints = new("The ring has a quarter of the virtual nodes.");

    private static readonly NegativeControl Modulo = new(
        "Keys are assigned by hash modulo the number of nodes."
    );

    private static readonly NegativeControl Doubling = new(
        "The number of nodes doubles instead of growing by one."
    );

    public static ControlledRow Row { get; } =
        new(
            "HASH",
            "Ring, jump and rendezvous hashing: the spread of the load, and the keys that move when a node "
                + "joins.",
            "Karger et al., STOC 1997, section 4; Lamping and Veach, 2014; Thaler and Ravishankar, 1998",
            Measure,
            FewPoints,
            Modulo,
            Doubling
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        yield return MeasureLoadDeviation(experiment, 10, 0.29851);
        yield return MeasureLoadDeviation(experiment, 100, 0.09482);
        yield return MeasureRingMovement(experiment, 10);
        foreach (int owners in (int[])[8, 63])
        {
            int[] before = [.. Enumerable.Range(0, owners)];
            int[] after = [.. Enumerable.Range(0, NodeCountAfterJoin(experiment, owners))];
            foreach (KnownAnswer answer in MeasureMovedKeys(experiment, "jump", owners, JumpHash.BucketOf))
            {
                yield return answer;
            }

            foreach (
                KnownAnswer answer in MeasureMovedKeys(experiment, "rendezvous", owners, (hash, count) =>
                    RendezvousHash.OwnerOf(hash, count == owners ? before : after)
                )
            )
            {
                yield return answer;
            }
        }
    }

    private static KnownAnswer MeasureLoadDeviation(Experiment experiment, int points, double published)
    {
        const int Owners = 10;
        double squares = Enumerable
            .Range(0, RingCount)
            .SelectMany(ring =>
                ComputeRingShares(ring, Owners, experiment.Applies(FewPoints) ? points / 4 : points)
            )
            .Sum(share => ((share * Owners) - 1) * ((share * Owners) - 1));
        return new KnownAnswer(
            string.Create(CultureInfo.InvariantCulture, $"relative sd of load, 10 nodes, {points} points"),
            published,
            new Estimate(Math.Sqrt(squares / (RingCount * Owners)), double.NaN, RingCount),
            Tolerance.Share(0.1)
        );
    }

    private static KnownAnswer MeasureRingMovement(Experiment experiment, int owners)
    {
        double[] moved =
        [
            .. Enumerable
                .Range(0, RingCount)
                .Select(ring => ComputeRingShares(ring, NodeCountAfterJoin(experiment, owners), 100)[owners]),
        ];
        return new KnownAnswer(
            string.Create(CultureInfo.InvariantCulture, $"moved to node {owners + 1}, ring, 100 points"),
            1.0 / (owners + 1),
            Estimate.Mean(moved),
            Tolerance.Share(0.1)
        );
    }

    private static IEnumerable<KnownAnswer> MeasureMovedKeys(
        Experiment experiment,
        string name,
        int owners,
        Func<ulong, int, int> ownerOf
    )
    {
        if (experiment.Applies(Modulo))
        {
            ownerOf = (hash, count) => (int)(hash % (ulong)count);
        }

        int moved = 0;
        int movedElsewhere = 0;
        for (int key = 0; key < KeyCount; key++)
        {
            ulong hash = KeyHash.Of(string.Create(CultureInfo.InvariantCulture, $"k{key}"));
            int now = ownerOf(hash, NodeCountAfterJoin(experiment, owners));
            moved += now == owners ? 1 : 0;
            movedElsewhere += now != owners && now != ownerOf(hash, owners) ? 1 : 0;
        }

        string where = string.Create(CultureInfo.InvariantCulture, $"{name}, {owners} + 1 nodes");
        yield return new KnownAnswer(
            "moved to the new node, " + where,
            1.0 / (owners + 1),
            Estimate.Proportion(moved, KeyCount),
            Tolerance.Share(0.1)
        );
        yield return new KnownAnswer(
            "moved elsewhere, " + where,
            0,
            new Estimate(movedElsewhere, 0, KeyCount),
            Tolerance.Exactly
        );
    }

    private static int NodeCountAfterJoin(Experiment experiment, int owners) =>
        experiment.Applies(Doubling) ? owners * 2 : owners + 1;

    private static double[] ComputeRingShares(int ring, int owners, int points)
    {
        var hashRing = new ConsistentHashRing(
            [.. Enumerable.Range(0, owners).Select(owner => $"ring-{ring}-owner-{owner}")],
            points
        );
        return
        [
            .. Enumerable
                .Range(0, owners)
                .Select(owner => (double)hashRing.ArcOf(owner) / 18446744073709551616.0),
        ];
    }
}
