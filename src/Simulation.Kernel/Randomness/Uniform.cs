namespace Simulation.Kernel.Randomness;

/// <summary>The uniform distribution over an inclusive range of integers.</summary>
/// <param name="least">The minimum in base units. Must not be negative.</param>
/// <param name="greatest">The maximum in base units. Must not be less than the minimum.</param>
internal sealed class Uniform(long least, long greatest) : Distribution
{
    /// <inheritdoc/>
    public override long Draw(RandomStream random) => least + random.NextBelow(greatest - least + 1);

    /// <inheritdoc/>
    public override string Describe(Func<long, string> quantity) =>
        $"uniform({quantity(least)}, {quantity(greatest)})";
}
