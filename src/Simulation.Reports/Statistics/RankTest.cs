using Simulation.Kernel;
using Simulation.Kernel.Randomness;

namespace Simulation.Reports.Statistics;

/// <summary>The Mann-Whitney U test for two independent samples.</summary>
/// <remarks>
/// Source: Mann and Whitney, "On a Test of Whether one of Two Random Variables is Stochastically Larger than
/// the Other", 1947. Ties get their mean rank, and the null distribution is conditional on those ranks.
/// </remarks>
internal static class RankTest
{
    /// <summary>The largest combined sample size for which the p-value is exact.</summary>
    public const int ExactMax = 100;

    private const int PermutationCount = 20_000;

    /// <summary>Returns the two-sided p-value, which is greater than 0 and at most 1.</summary>
    /// <param name="first">A non-empty sample.</param>
    /// <param name="second">A non-empty sample.</param>
    /// <param name="random">The random stream for the permutation test of larger samples.</param>
    public static double Probability(
        IReadOnlyList<double> first,
        IReadOnlyList<double> second,
        RandomStream random
    )
    {
        Invariant.That(first.Count > 0);
        Invariant.That(second.Count > 0);
        int[] ranks = DoubledRanks([.. first, .. second]);
        int sum = ranks.Take(first.Count).Sum();
        return ranks.Length <= ExactMax
            ? ExactProbability(ranks, first.Count, sum)
            : SampledProbability(ranks, first.Count, sum, random);
    }

    /// <summary>
    /// Returns the probability that a value of the first sample exceeds one of the second. Ties count as
    /// half.
    /// </summary>
    /// <remarks>
    /// Source: Vargha and Delaney, "A Critique and Improvement of the CL Common Language Effect Size
    /// Statistics", 2000.
    /// </remarks>
    public static double Superiority(IReadOnlyList<double> first, IReadOnlyList<double> second)
    {
        int halves = first.Sum(one => second.Sum(other => 1 + one.CompareTo(other)));
        return halves / (2.0 * first.Count * second.Count);
    }

    /// <summary>Returns twice the 1-based ranks, so that the mean ranks of ties are integers.</summary>
    private static int[] DoubledRanks(double[] values) =>
        [
            .. values.Select(value =>
                (2 * values.Count(other => other < value)) + values.Count(other => other.Equals(value)) + 1
            ),
        ];

    private static double ExactProbability(int[] ranks, int size, int sum)
    {
        int total = ranks.Sum();
        double[,] ways = new double[size + 1, total + 1];
        ways[0, 0] = 1;
        int[] sorted = [.. ranks.Order()];
        int[] sums = new int[sorted.Length + 1];
        for (int seen = 0; seen < sorted.Length; seen++)
        {
            sums[seen + 1] = sums[seen] + sorted[seen];
            int chosenMin = Math.Max(0, size - (sorted.Length - seen));
            for (int chosen = Math.Min(size - 1, seen); chosen >= chosenMin; chosen--)
            {
                // The sum of the chosen ranks lies between those of the smallest and of the largest ones.
                for (int reached = sums[chosen]; reached <= sums[seen] - sums[seen - chosen]; reached++)
                {
                    ways[chosen + 1, reached + sorted[seen]] += ways[chosen, reached];
                }
            }
        }

        double all = 0;
        double extreme = 0;
        for (int reached = 0; reached <= total; reached++)
        {
            all += ways[size, reached];
            extreme += IsAtLeastAsExtreme(reached, sum, ranks.Length, size) ? ways[size, reached] : 0;
        }

        return Math.Min(extreme / all, 1);
    }

    private static double SampledProbability(int[] ranks, int size, int sum, RandomStream random)
    {
        int extreme = 1;
        for (int shuffle = 0; shuffle < PermutationCount; shuffle++)
        {
            int reached = 0;
            for (int index = 0; index < size; index++)
            {
                int other = index + random.NextBelow(ranks.Length - index);
                (ranks[index], ranks[other]) = (ranks[other], ranks[index]);
                reached += ranks[index];
            }

            extreme += IsAtLeastAsExtreme(reached, sum, ranks.Length, size) ? 1 : 0;
        }

        return (double)extreme / (PermutationCount + 1);
    }

    private static bool IsAtLeastAsExtreme(int reached, int sum, int count, int size)
    {
        int middle = size * (count + 1);
        return Math.Abs(reached - middle) >= Math.Abs(sum - middle);
    }
}
