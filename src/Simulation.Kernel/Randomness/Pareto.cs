using System.Globalization;

namespace Simulation.Kernel.Randomness;

/// <summary>The heavy-tailed Pareto distribution: scale / U^(1/shape) for a uniform U.</summary>
/// <param name="scale">The minimum value in base units. Must be positive.</param>
/// <param name="shape">The shape parameter. Must be positive. Smaller values give a heavier tail.</param>
internal sealed class Pareto(long scale, double shape) : Distribution
{
    /// <inheritdoc/>
    public override long Draw(RandomStream random) =>
        ToUnits(scale * PortableMath.Exp(Math.Min(700, -PortableMath.Log(random.NextUnit()) / shape)));

    /// <inheritdoc/>
    public override string Describe(Func<long, string> quantity) =>
        string.Create(CultureInfo.InvariantCulture, $"pareto({quantity(scale)}, {shape})");
}
