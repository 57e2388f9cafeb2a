using Simulation.Kernel;

namespace Simulation.Reports.Statistics;

/// <summary>A sample quantile and its 95% confidence interval.</summary>
/// <param name="Value">The nearest-rank quantile.</param>
/// <param name="Low">The lower bound, or null if there are too few samples.</param>
/// <param name="High">The upper bound, or null if there are too few samples.</param>
/// <remarks>
/// The interval is distribution-free and assumes independent samples. The number of samples below the true
/// quantile is binomial, so its tails select the enclosing order statistics. The calculation uses only
/// operations that round identically on every platform. Source: David and Nagaraja, "Order Statistics", 3rd
/// edition, section 7.1.
/// </remarks>
internal readonly record struct QuantileInterval(long Value, long? Low, long? High)
{
    private const double TailProbability = 0.025;

    /// <summary>Weights below this fraction of the largest weight are ignored.</summary>
    private const double NegligibleWeight = 1e-18;

    /// <summary>Computes a quantile and its interval.</summary>
    /// <param name="sorted">At least one sample, in ascending order.</param>
    /// <param name="permille">The quantile in thousandths, from 1 to 999.</param>
    public static QuantileInterval Of(IReadOnlyList<long> sorted, int permille)
    {
        Invariant.That(sorted.Count > 0);
        Invariant.That(permille is > 0 and < 1000);
        int rank = (int)((((long)sorted.Count * permille) + 999) / 1000);
        (int below, int above) = BoundingRanks(sorted.Count, permille / 1000.0);
        return new QuantileInterval(
            sorted[rank - 1],
            below > 0 ? sorted[below - 1] : null,
            above <= sorted.Count ? sorted[above - 1] : null
        );
    }

    /// <summary>
    /// Returns the 1-based ranks of the bounds. A rank of 0 or count + 1 means that the bound does not exist.
    /// </summary>
    private static (int Below, int Above) BoundingRanks(int count, double share)
    {
        int mode = Math.Min((int)((count + 1) * share), count);
        (int first, List<double> weights) = BinomialWeights(count, share, mode);
        double all = weights.Sum();
        double sum = 0;
        int below = first;
        int above = first + weights.Count;
        for (int place = 0; place < weights.Count; place++)
        {
            sum += weights[place];
            int successes = first + place;
            if (sum <= TailProbability * all)
            {
                below = successes + 1;
            }

            if (sum >= (1 - TailProbability) * all)
            {
                above = successes + 1;
                break;
            }
        }

        return (below, above);
    }

    /// <summary>
    /// Returns the binomial weights relative to the mode, and the number of successes for the first weight.
    /// </summary>
    private static (int First, List<double> Weights) BinomialWeights(int count, double share, int mode)
    {
        double odds = share / (1 - share);
        List<double> lower = [];
        int first = mode;
        for (double weight = 1; first > 0; first--)
        {
            weight *= first / ((count - first + 1) * odds);
            if (weight < NegligibleWeight)
            {
                break;
            }

            lower.Add(weight);
        }

        lower.Reverse();
        List<double> weights = [.. lower, 1];
        double upper = 1;
        for (int successes = mode; successes < count && upper >= NegligibleWeight; successes++)
        {
            upper *= (count - successes) * odds / (successes + 1);
            weights.Add(upper);
        }

        return (first, weights);
    }
}
