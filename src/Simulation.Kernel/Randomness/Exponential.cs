namespace Simulation.Kernel.Randomness;

/// <summary>The exponential distribution: the time between random events that occur at a constant rate.</summary>
/// <param name="mean">The mean in base units. Must be positive.</param>
internal sealed class Exponential(long mean) : Distribution
{
    /// <inheritdoc/>
    public override long Draw(RandomStream random) => ToUnits(-mean * PortableMath.Log(random.NextUnit()));

    /// <inheritdoc/>
    public override string Describe(Func<long, string> quantity) => $"exponential({quantity(mean)})";
}
