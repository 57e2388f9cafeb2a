namespace Simulation.Kernel.Randomness;

/// <summary>A distribution that picks uniformly from a list of measured values.</summary>
/// <param name="values">The values in base units. Must not be empty.</param>
internal sealed class Empirical(IReadOnlyList<long> values) : Distribution
{
    /// <inheritdoc/>
    public override long Draw(RandomStream random) => values[random.NextBelow(values.Count)];

    /// <inheritdoc/>
    public override string Describe(Func<long, string> quantity) =>
        "{empirical: [" + string.Join(", ", values.Select(quantity)) + "]}";
}
