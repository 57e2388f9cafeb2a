using System.Globalization;

namespace Simulation.Reports.Charts;

/// <summary>A chart axis, which maps values to positions and defines the tick marks.</summary>
/// <param name="Low">The value at the start of the axis.</param>
/// <param name="High">The value at the end of the axis.</param>
/// <param name="IsLogarithmic">Whether the axis is logarithmic.</param>
/// <param name="Ticks">The tick values and their labels.</param>
internal sealed record Scale(
    double Low,
    double High,
    bool IsLogarithmic,
    IReadOnlyList<(double Value, string Label)> Ticks
)
{
    /// <summary>
    /// The tolerance for comparisons, because powers of ten are not exact in floating point.
    /// </summary>
    private const double Tolerance = 1e-9;

    /// <summary>The ratio of largest to smallest value from which the axis is logarithmic.</summary>
    private const double LogarithmicRatio = 10;

    /// <summary>Returns a value's position on the axis, clamped to the range from 0 to 1.</summary>
    public double Place(double value) =>
        Math.Clamp(
            IsLogarithmic
                ? Log2(Math.Max(value, Low) / Low) / Log2(High / Low)
                : (value - Low) / (High - Low),
            0,
            1
        );

    /// <summary>
    /// Creates a linear axis from zero to the first round value that covers the largest one.
    /// </summary>
    /// <param name="largest">The largest value to show.</param>
    /// <param name="unit">The suffix of each label.</param>
    /// <param name="lines">The approximate number of ticks.</param>
    public static Scale Linear(double largest, string unit, int lines = 4)
    {
        double step = RoundTickStep(Math.Max(largest, 1e-9) / lines);
        int count = Math.Max((int)Math.Ceiling((largest / step) - 1e-9), 1);
        return new Scale(
            0,
            step * count,
            false,
            [
                .. Enumerable
                    .Range(0, count + 1)
                    .Select(index => (step * index, FormatTick(step * index) + unit)),
            ]
        );
    }

    /// <summary>Creates an axis from 0 to 1, labelled in percent.</summary>
    public static Scale Percent() =>
        new(0, 1, false, [(0, "0 %"), (0.25, "25 %"), (0.5, "50 %"), (0.75, "75 %"), (1, "100 %")]);

    /// <summary>Creates a logarithmic time axis whose ends are 1, 2 or 5 times a power of ten.</summary>
    /// <param name="smallest">The smallest value in milliseconds, which must be positive.</param>
    /// <param name="largest">The largest value in milliseconds.</param>
    public static Scale Milliseconds(double smallest, double largest) =>
        Decades(smallest, largest, FormatDuration);

    /// <summary>
    /// Creates an axis between round values that need not start at zero. It is logarithmic if the largest
    /// value is at least ten times the smallest.
    /// </summary>
    /// <param name="smallest">The smallest value to show.</param>
    /// <param name="largest">The largest value to show.</param>
    /// <param name="show">Formats a tick. Ticks are spaced so that their labels differ.</param>
    public static Scale Around(double smallest, double largest, Func<double, string> show)
    {
        if (smallest > 0 && largest >= LogarithmicRatio * smallest)
        {
            return Decades(smallest, largest, show);
        }

        bool isOne = smallest == largest;
        double low = isOne ? Math.Min(0, smallest) : smallest;
        double high = isOne && largest <= 0 ? low + 1 : largest;
        double step = RoundTickStep((high - low) / 4, hasQuarters: false);
        for (; ; step = RoundTickStep(step * 1.01, hasQuarters: false))
        {
            double first = Math.Floor((low / step) + Tolerance);
            int count = (int)Math.Ceiling((high / step) - Tolerance - first);
            List<(double Value, string Label)> ticks =
            [
                .. Enumerable
                    .Range(0, count + 1)
                    .Select(index => (first + index) * step)
                    .Select(tick => (tick, show(tick))),
            ];
            if (ticks.DistinctBy(tick => tick.Label).Count() == ticks.Count)
            {
                return new Scale(ticks[0].Value, ticks[^1].Value, false, ticks);
            }
        }
    }

    private static Scale Decades(double smallest, double largest, Func<double, string> show)
    {
        List<double> rounds = [];
        for (double decade = 1e-6; decade < 1e15; decade *= 10)
        {
            rounds.AddRange([decade, 2 * decade, 5 * decade]);
        }

        int first = Math.Max(rounds.FindLastIndex(round => round <= smallest * (1 + Tolerance)), 0);
        int last = rounds.FindIndex(round => round >= largest * (1 - Tolerance));
        last = last < 0 ? rounds.Count - 1 : Math.Max(last, first + 1);
        List<double> ticks = rounds[first..(last + 1)];
        if (ticks.Count > 7)
        {
            ticks = [.. ticks.Where((_, index) => (first + index) % 3 == 0)];
        }

        return new Scale(rounds[first], rounds[last], true, [.. ticks.Select(tick => (tick, show(tick)))]);
    }

    /// <summary>Returns the binary logarithm of a number that is at least 1.</summary>
    /// <remarks>
    /// Uses the series of the inverse hyperbolic tangent, because the C library's logarithm rounds
    /// differently across platforms.
    /// </remarks>
    private static double Log2(double number)
    {
        const double NaturalLogarithmOfTwo = 0.693147180559945309;
        int whole = 0;
        while (number >= 2)
        {
            number /= 2;
            whole++;
        }

        double ratio = (number - 1) / (number + 1);
        double power = ratio;
        double sum = 0;
        for (int odd = 1; odd < 40; odd += 2)
        {
            sum += power / odd;
            power *= ratio * ratio;
        }

        return whole + (2 * sum / NaturalLogarithmOfTwo);
    }

    private static string FormatDuration(double milliseconds) =>
        milliseconds switch
        {
            < 1 - Tolerance => FormatTick(milliseconds * 1000) + " us",
            < 1000 - Tolerance => FormatTick(milliseconds) + " ms",
            _ => FormatTick(milliseconds / 1000) + " s",
        };

    private static double RoundTickStep(double rough, bool hasQuarters = true)
    {
        double decade = 1e-9;
        while (decade * 10 <= rough)
        {
            decade *= 10;
        }

        double digit = rough / decade;
        double round = digit switch
        {
            <= 1 => 1,
            <= 2 => 2,
            <= 2.5 when hasQuarters => 2.5,
            <= 5 => 5,
            _ => 10,
        };
        return round * decade;
    }

    private static string FormatTick(double value) =>
        value.ToString("#,0.####", CultureInfo.InvariantCulture);
}
