using System.Globalization;

namespace Simulation.Kernel.Randomness;

/// <summary>The log-normal distribution, a common model for latencies.</summary>
internal sealed class LogNormal : TabulatedDistribution
{
    /// <summary>The standard normal quantile of 0.99.</summary>
    private const double ZScoreP99 = 2.3263478740408411;

    private readonly double _mu;
    private readonly double _sigma;
    private readonly (long P50, long P99)? _fittedPercentiles;

    /// <summary>Creates the distribution from the parameters of the logarithm of the value in base units.</summary>
    /// <param name="mu">The mean of the logarithm.</param>
    /// <param name="sigma">The standard deviation of the logarithm. Must not be negative.</param>
    public LogNormal(double mu, double sigma)
    {
        _mu = mu;
        _sigma = sigma;
    }

    private LogNormal(long p50, long p99)
        : this(PortableMath.Log(p50), (PortableMath.Log(p99) - PortableMath.Log(p50)) / ZScoreP99) =>
        _fittedPercentiles = (p50, p99);

    /// <summary>
    /// Creates the distribution with the given median and 99th percentile in base units. Requires 0 &lt; p50
    /// &lt;= p99.
    /// </summary>
    public static LogNormal Fit(long p50, long p99)
    {
        Invariant.That(p50 > 0);
        Invariant.That(p99 >= p50);
        return new LogNormal(p50, p99);
    }

    /// <summary>The mean and standard deviation of the logarithm of the value in base units.</summary>
    public (double Mu, double Sigma) Parameters => (_mu, _sigma);

    /// <inheritdoc/>
    public override string Describe(Func<long, string> quantity) =>
        _fittedPercentiles is { } fit
            ? $"{{p50: {quantity(fit.P50)}, p99: {quantity(fit.P99)}}}"
            : string.Create(CultureInfo.InvariantCulture, $"lognormal({_mu:R}, {_sigma:R})");

    /// <inheritdoc/>
    protected override double Quantile(double probability) =>
        PortableMath.Exp(Math.Clamp(_mu + _sigma * PortableMath.NormalQuantile(probability), -700, 700));
}
