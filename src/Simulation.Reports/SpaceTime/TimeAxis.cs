using Simulation.Kernel.Time;

namespace Simulation.Reports.SpaceTime;

/// <summary>
/// A vertical time axis. It is proportional to time within a minimum and maximum spacing, and skips idle
/// intervals.
/// </summary>
internal sealed class TimeAxis
{
    /// <summary>The minimum distance between two instants.</summary>
    public const double StepMin = 4;

    /// <summary>The maximum distance between adjacent instants.</summary>
    public const double StepMax = 34;

    /// <summary>The vertical distance that corresponds to the typical message latency.</summary>
    private const double TypicalLatencyHeight = 46;

    /// <summary>
    /// A gap is marked as skipped only if its proportional height exceeds the maximum by this factor.
    /// </summary>
    private const double CutFactor = 3;

    private readonly List<long> _instants;
    private readonly List<double> _positions = [];
    private readonly List<TimeCut> _cuts = [];

    /// <summary>Positions the instants at which diagram elements start or end.</summary>
    /// <param name="instants">At least one instant, in any order.</param>
    /// <param name="usual">The typical message latency.</param>
    /// <param name="top">The position of the first instant.</param>
    public TimeAxis(IEnumerable<SimTime> instants, SimDuration usual, double top)
    {
        _instants = [.. instants.Select(instant => instant.Nanoseconds).Distinct().Order()];
        double perNanosecond = TypicalLatencyHeight / Math.Max(usual.Nanoseconds, 1);
        _positions.Add(top);
        for (int index = 1; index < _instants.Count; index++)
        {
            long length = _instants[index] - _instants[index - 1];
            double due = length * perNanosecond;
            if (due > StepMax * CutFactor)
            {
                _cuts.Add(new TimeCut(_positions[^1] + (StepMax / 2), new SimDuration(length)));
            }

            _positions.Add(_positions[^1] + Math.Clamp(due, StepMin, StepMax));
        }
    }

    /// <summary>The position of the last instant.</summary>
    public double Bottom => _positions[^1];

    /// <summary>The skipped intervals.</summary>
    public IReadOnlyList<TimeCut> Cuts => _cuts;

    /// <summary>The distinct instants, in ascending order.</summary>
    public IEnumerable<SimTime> Instants => _instants.Select(instant => new SimTime(instant));

    /// <summary>
    /// Returns the position of a time, interpolated between instants and clamped to the axis.
    /// </summary>
    public double Place(SimTime time)
    {
        int index = _instants.BinarySearch(time.Nanoseconds);
        if (index >= 0)
        {
            return _positions[index];
        }

        int next = ~index;
        if (next == 0 || next == _instants.Count)
        {
            return _positions[next == 0 ? 0 : ^1];
        }

        double share =
            (double)(time.Nanoseconds - _instants[next - 1]) / (_instants[next] - _instants[next - 1]);
        return _positions[next - 1] + (share * (_positions[next] - _positions[next - 1]));
    }
}

/// <summary>An idle interval that a diagram skips.</summary>
/// <param name="Place">The distance from the top edge.</param>
/// <param name="Length">The skipped duration.</param>
internal readonly record struct TimeCut(double Place, SimDuration Length);
