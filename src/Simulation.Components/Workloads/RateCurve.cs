using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>Maps the arrival times of a constant-rate workload to those of one whose rate changes in stages.</summary>
/// <remarks>
/// By the time change theorem, the arrivals of a stationary process, read on a clock that runs at the current rate,
/// are those of the non-stationary one. Source: Çinlar, "Introduction to Stochastic Processes", 1975, section 4.7.
/// </remarks>
internal sealed class RateCurve
{
    /// <summary>An offset after the end of any run, for arrivals that a rate of zero never reaches.</summary>
    private const double NeverNanoseconds = long.MaxValue / 2;

    private readonly double _referenceRate;
    private readonly Piece[] _pieces;

    /// <summary>Creates a curve whose rates are all above zero.</summary>
    /// <param name="gap">The mean time between arrivals at the initial rate.</param>
    /// <param name="stages">Each stage's duration, and the mean time between arrivals at its end.</param>
    public RateCurve(SimDuration gap, IReadOnlyList<(SimDuration Length, SimDuration Gap)> stages)
        : this(gap, PerNanosecond(gap), stages.Select(stage => (stage.Length, PerNanosecond(stage.Gap)))) { }

    private RateCurve(
        SimDuration gap,
        double initialRate,
        IEnumerable<(SimDuration Length, double Rate)> stages
    )
    {
        Gap = gap;
        _referenceRate = PerNanosecond(gap);
        List<Piece> pieces = [];
        Piece next = new(0, 0, initialRate, 0, double.PositiveInfinity);
        foreach ((SimDuration length, double end) in stages)
        {
            double count = (next.Rate + end) / 2 * length.Nanoseconds;
            pieces.Add(next with { Growth = (end - next.Rate) / length.Nanoseconds, Count = count });
            next = new Piece(
                next.Start + length.Nanoseconds,
                next.Before + count,
                end,
                0,
                double.PositiveInfinity
            );
        }

        _pieces = [.. pieces, next];
    }

    /// <summary>The mean time between arrivals of the constant-rate workload that <see cref="At"/> maps.</summary>
    public SimDuration Gap { get; }

    /// <summary>Creates the curve of a workload. Any of its rates may be zero.</summary>
    public static RateCurve Of(Rate initial, IReadOnlyList<LoadStage> stages)
    {
        Rate reference = stages
            .Select(stage => stage.To)
            .Prepend(initial)
            .FirstOrDefault(rate => rate.Events > 0, new Rate(1, 1.Seconds));
        return new RateCurve(
            reference.Interval,
            PerNanosecond(initial),
            stages.Select(stage => (stage.For, PerNanosecond(stage.To)))
        );
    }

    /// <summary>Returns the time of an arrival, measured from the start of the workload.</summary>
    /// <param name="steady">The time of the same arrival in the constant-rate workload.</param>
    public SimDuration At(SimDuration steady) => AtNanoseconds(steady.Nanoseconds);

    /// <summary>Returns the same as <see cref="At"/> for a time that may not fit in a duration.</summary>
    internal SimDuration AtNanoseconds(double steadyNanoseconds)
    {
        double count = steadyNanoseconds * _referenceRate;
        Piece piece = Array.Find(_pieces, piece => count <= piece.Before + piece.Count);
        double offset = piece.TimeFor(count - piece.Before);
        return new SimDuration(
            piece.Start + offset < NeverNanoseconds ? piece.Start + (long)offset : (long)NeverNanoseconds
        );
    }

    private static double PerNanosecond(SimDuration gap) => 1.0 / gap.Nanoseconds;

    private static double PerNanosecond(Rate rate) => rate.Events == 0 ? 0 : PerNanosecond(rate.Interval);

    /// <summary>A stage, or the unbounded time after the last stage.</summary>
    /// <param name="Start">The start time, in nanoseconds.</param>
    /// <param name="Before">The expected number of arrivals before the start.</param>
    /// <param name="Rate">The arrivals per nanosecond at the start.</param>
    /// <param name="Growth">The change in the rate per nanosecond.</param>
    /// <param name="Count">The expected number of arrivals within the piece.</param>
    private readonly record struct Piece(long Start, double Before, double Rate, double Growth, double Count)
    {
        /// <summary>
        /// Returns the nanoseconds until <paramref name="count"/> arrivals are expected. Solves
        /// count = rate t + growth t² / 2 in the form that stays accurate if the growth is small.
        /// </summary>
        public double TimeFor(double count) =>
            2 * count / (Rate + Math.Sqrt(Math.Max(0, (Rate * Rate) + (2 * Growth * count))));
    }
}
