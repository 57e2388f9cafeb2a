namespace Simulation.Kernel.Randomness;

/// <summary>The normal distribution, with negative samples clamped to zero.</summary>
/// <param name="mean">The mean in base units.</param>
/// <param name="deviation">The standard deviation in base units. Must not be negative.</param>
internal sealed class Normal(long mean, long deviation) : TabulatedDistribution
{
    /// <inheritdoc/>
    public override string Describe(Func<long, string> quantity) =>
        $"normal({quantity(mean)}, {quantity(deviation)})";

    /// <inheritdoc/>
    protected override double Quantile(double probability) =>
        mean + deviation * PortableMath.NormalQuantile(probability);
}
