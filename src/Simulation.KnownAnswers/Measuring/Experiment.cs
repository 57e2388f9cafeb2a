using Simulation.Kernel;

namespace Simulation.KnownAnswers.Measuring;

/// <summary>One execution of a row's measurement, on the correct model or on a negative control.</summary>
/// <param name="effort">The sample size.</param>
/// <param name="control">The control to apply, or null for the correct model.</param>
internal sealed class Experiment(Effort effort, NegativeControl? control = null)
{
    /// <summary>Tests whether this execution runs the given control.</summary>
    public bool Applies(NegativeControl candidate) => ReferenceEquals(control, candidate);

    /// <inheritdoc cref="Effort.Of"/>
    public int Samples(int samples) => effort.Of(samples);

    /// <inheritdoc cref="Effort.Judge"/>
    public Tolerance Widen(Tolerance tolerance) => effort.Judge(tolerance);

    /// <summary>Runs a scenario with the control's replacements.</summary>
    /// <inheritdoc cref="LabRun.Of"/>
    public LabRun Run(string scenario, ulong seed, Action<World>? prepare = null) =>
        LabRun.Of(control?.Apply(scenario) ?? scenario, seed, prepare);

    /// <summary>
    /// Repeats a failed measurement once, because a correct model misses its 99% interval 1% of the time. Only the
    /// second result counts. A control is expected to fail, so it is not repeated.
    /// </summary>
    /// <param name="measure">Takes attempt 1 or 2. Attempt 2 must use new seeds and at least twice the samples.</param>
    public KnownAnswer RetryOnFailure(Func<int, KnownAnswer> measure)
    {
        KnownAnswer first = measure(1);
        if (first.IsMet || control is not null)
        {
            return first;
        }

        KnownAnswer second = measure(2);
        return second with { Case = second.Case + ", second attempt" };
    }
}
