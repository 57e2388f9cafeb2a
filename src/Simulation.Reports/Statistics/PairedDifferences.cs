using Simulation.Kernel.Randomness;
using Simulation.Results.Statistics;

namespace Simulation.Reports.Statistics;

/// <summary>The differences within pairs, which a <see cref="PairedTest"/> examines.</summary>
/// <remarks>
/// If all values are positive, it uses the logarithms of their ratios, so that a seed with large values does not hide
/// a change by a constant factor.
/// </remarks>
internal sealed class PairedDifferences
{
    private readonly double[] _differences;

    /// <summary>Computes the differences of at least one pair.</summary>
    public PairedDifferences(IReadOnlyList<(double First, double Second)> pairs)
    {
        IsRelative = pairs.All(pair => pair is { First: > 0, Second: > 0 });
        _differences =
        [
            .. pairs.Select(pair =>
                IsRelative ? PortableMath.Log(pair.First / pair.Second) : pair.First - pair.Second
            ),
        ];
    }

    /// <summary>Whether the changes are fractions of the second value, instead of having the values' unit.</summary>
    public bool IsRelative { get; }

    /// <summary>The change from the second value to the first, for each pair.</summary>
    public IEnumerable<double> Changes => _differences.Select(ToChange);

    /// <summary>The mean change. That of relative changes is geometric.</summary>
    public double Mean => ToChange(_differences.Average());

    /// <summary>Returns the test of at least two pairs.</summary>
    public PairedTest Test()
    {
        (double mean, double error) = (_differences.Average(), StandardError());
        return new(
            error > 0 ? PairedTest.TwoSidedPValue(Math.Abs(mean) / error, _differences.Length - 1)
                : mean == 0 ? 1
                : 0,
            Math.Sign(mean)
        );
    }

    /// <summary>
    /// Returns the confidence interval of the mean change of at least two pairs. It excludes zero exactly if the
    /// test is significant at the level.
    /// </summary>
    public Interval IntervalAt(double level)
    {
        double half = PairedTest.CriticalValue(level, _differences.Length - 1) * StandardError();
        return new(ToChange(_differences.Average() - half), ToChange(_differences.Average() + half));
    }

    private double StandardError()
    {
        double mean = _differences.Average();
        double squares = _differences.Sum(difference => (difference - mean) * (difference - mean));
        return Math.Sqrt(squares / (_differences.Length - 1) / _differences.Length);
    }

    private double ToChange(double difference) => IsRelative ? PortableMath.Exp(difference) - 1 : difference;
}
