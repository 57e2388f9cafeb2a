using System.Globalization;
using Simulation.Experiments.Lab;

namespace Simulation.Cli.Validation;

/// <summary>The comparison of one figure for one design.</summary>
/// <param name="Figure">What was measured.</param>
/// <param name="Design">The matrix values, or empty if the scenario has no matrix.</param>
/// <param name="Simulated">The simulated values.</param>
/// <param name="Real">The values on real software.</param>
/// <param name="Control">The values of the negative control.</param>
internal sealed record SoftwareRow(
    SoftwareMeasurement Figure,
    string Design,
    Spread Simulated,
    Spread Real,
    Spread Control
)
{
    /// <summary>With a load generator later than this, a real run shows nothing about timing.</summary>
    private const double LatenessMaxSeconds = 0.4;

    /// <summary>The load generator's p99 lateness in the worst real run.</summary>
    public double LatenessSeconds { get; init; }

    /// <summary>The runs that gave <see cref="Real"/>.</summary>
    public IReadOnlyList<PlannedRun> RealRuns { get; init; } = [];

    /// <summary>The scenario, the design and the measurement, as the terminal shows them.</summary>
    public string Label => $"{Name}: {Figure.Name}";

    /// <summary>The scenario and the design.</summary>
    public string Name => Design.Length == 0 ? Figure.Scenario : $"{Figure.Scenario}, {Design}";

    /// <summary>Whether the real median matches and the control does not.</summary>
    public bool IsMet => !IsUnknown && Matches(Simulated, Real) && IsControlRejected;

    /// <summary>Whether the machine was too busy for a verdict.</summary>
    public bool IsUnknown =>
        Figure.IsTimed
        && (
            LatenessSeconds > LatenessMaxSeconds
            || (
                Excess(Simulated, Real) is > 0 and double excess
                && excess <= LatenessSeconds * Figure.LatenessSensitivity
            )
        );

    /// <summary>The verdict. It is "agrees" only if the real and simulated ranges overlap.</summary>
    public string Verdict =>
        IsUnknown ? "unknown: the machine was too busy"
        : double.IsNaN(Real.Median + Simulated.Median) ? "OFF: the runs do not show this value"
        : !Matches(Simulated, Real)
            ? "OFF: "
                + (Figure.ExpectedDifference is null ? DifferenceText : "the expected difference is missing")
        : !IsControlRejected ? "CANNOT FAIL: the control was not rejected"
        : Figure.ExpectedDifference is { } reason ? $"differs by design: {reason}"
        : Real.Min <= Simulated.Max && Simulated.Min <= Real.Max ? "agrees"
        : DifferenceText;

    /// <summary>The real medians that pass, as the table shows them.</summary>
    public string AcceptedRangeText =>
        Figure.AcceptedRange(Simulated) switch
        {
            (double min, double.PositiveInfinity) => $"at least {Spread.Format(min)}",
            (double min, double max) when min > max => "none",
            (double min, double max) when min < max => $"{Spread.Format(min)} to {Spread.Format(max)}",
            (double min, _) => Spread.Format(min),
        };

    private bool IsControlRejected =>
        (Figure.IsControlReal ? Excess(Simulated, Control) : Excess(Control, Real)) > 0;

    private string DifferenceText =>
        Real.Median == 0
            ? "only the simulation is above zero"
            : string.Create(
                CultureInfo.InvariantCulture,
                $"simulation is {Math.Abs(Simulated.Median / Real.Median - 1):0.#%} "
            ) + (Simulated.Median > Real.Median ? "higher" : "lower");

    private bool Matches(Spread simulated, Spread real) => Excess(simulated, real) <= 0;

    /// <summary>Returns how far the real median is outside the accepted range, or NaN if a value is missing.</summary>
    private double Excess(Spread simulated, Spread real)
    {
        (double min, double max) = Figure.AcceptedRange(simulated);
        return Math.Max(min - real.Median, real.Median - max);
    }
}

/// <summary>The median and the range of a value over several runs.</summary>
internal sealed record Spread(double Median, double Min, double Max)
{
    /// <summary>Summarizes the values. The result is NaN if there are none, or if any is NaN.</summary>
    public static Spread Of(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted.Length == 0 || sorted.Any(double.IsNaN)
            ? new Spread(double.NaN, double.NaN, double.NaN)
            : new Spread(
                (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2,
                sorted[0],
                sorted[^1]
            );
    }

    public static string Format(double value) =>
        double.IsNaN(value)
            ? "unknown"
            : value.ToString(value < 0.1 ? "0.###" : "0.##", CultureInfo.InvariantCulture);

    /// <inheritdoc/>
    public override string ToString() =>
        Min < Max ? $"{Format(Median)} ({Format(Min)} to {Format(Max)})" : Format(Median);
}
