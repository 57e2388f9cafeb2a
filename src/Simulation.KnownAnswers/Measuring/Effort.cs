using Simulation.Kernel;

namespace Simulation.KnownAnswers.Measuring;

/// <summary>The sample size of a validation run, and the tolerance that goes with it.</summary>
internal sealed class Effort
{
    private readonly int _sampleDivisor;

    private Effort(int divisor) => _sampleDivisor = divisor;

    /// <summary>The sample size that the tolerances are designed for.</summary>
    public static Effort Full { get; } = new(1);

    /// <summary>
    /// A tenth of the samples. Confidence intervals are about three times as wide, and a case fails only if
    /// its whole interval is outside the tolerance.
    /// </summary>
    public static Effort Quick { get; } = new(10);

    /// <summary>Scales a full sample count to this effort.</summary>
    /// <param name="samples">The full sample count, at least 10.</param>
    public int Of(int samples)
    {
        Invariant.That(samples >= _sampleDivisor);
        return samples / _sampleDivisor;
    }

    /// <summary>Adapts a tolerance that is designed for the full sample count to this effort.</summary>
    public Tolerance Judge(Tolerance tolerance) =>
        _sampleDivisor == 1 ? tolerance : Tolerance.ForFewSamples(tolerance);
}
