using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Randomness;

/// <summary>A weighted mixture of distributions. Each sample comes from one randomly chosen part.</summary>
internal sealed class Mixture : Distribution
{
    private readonly IReadOnlyList<Ratio> _weights;
    private readonly IReadOnlyList<Distribution> _parts;
    private readonly long _totalWeight;

    /// <summary>Creates a mixture. Each part needs one weight, and at least one weight must be positive.</summary>
    public Mixture(IReadOnlyList<Ratio> weights, IReadOnlyList<Distribution> parts)
    {
        Invariant.That(weights.Count == parts.Count);
        _weights = weights;
        _parts = parts;
        _totalWeight = weights.Sum(weight => (long)weight.Millionths);
        Invariant.That(_totalWeight > 0);
    }

    /// <inheritdoc/>
    public override long Draw(RandomStream random)
    {
        long place = random.NextBelow(_totalWeight);
        for (int part = 0; part < _parts.Count; part++)
        {
            place -= _weights[part].Millionths;
            if (place < 0)
            {
                return _parts[part].Draw(random);
            }
        }

        throw new InvariantViolation("the mixture weights do not add up to their total");
    }

    /// <inheritdoc/>
    public override string Describe(Func<long, string> quantity) =>
        "{mixture: ["
        + string.Join(
            ", ",
            _parts.Select((part, place) => $"{{weight: {_weights[place]}, of: {part.Describe(quantity)}}}")
        )
        + "]}";
}
