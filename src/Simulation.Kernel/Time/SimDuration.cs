using System.Globalization;

namespace Simulation.Kernel.Time;

/// <summary>
/// A duration of simulated time in whole nanoseconds. It may be negative. Arithmetic throws on overflow.
/// </summary>
public readonly record struct SimDuration(long Nanoseconds) : IComparable<SimDuration>
{
    /// <summary>
    /// About 146 years, far beyond the end of any run. Sums and products of durations stop growing here, so that an
    /// option set to "practically never" cannot overflow.
    /// </summary>
    internal const long HorizonNanoseconds = long.MaxValue / 2;

    /// <summary>The zero duration.</summary>
    public static readonly SimDuration Zero;

    /// <summary>The maximum duration, about 292 years.</summary>
    public static readonly SimDuration MaxValue = new(long.MaxValue);

    internal static SimDuration Min(SimDuration one, SimDuration other) => one < other ? one : other;

    internal static SimDuration Max(SimDuration one, SimDuration other) => one > other ? one : other;

    /// <summary>The duration in seconds, for reporting only.</summary>
    public double TotalSeconds => Nanoseconds / 1e9;

    /// <summary>The duration in milliseconds, for reporting only.</summary>
    public double TotalMilliseconds => Nanoseconds / 1e6;

    /// <summary>Adds two durations.</summary>
    public static SimDuration operator +(SimDuration left, SimDuration right) =>
        new(Math.Min(checked(left.Nanoseconds + right.Nanoseconds), HorizonNanoseconds));

    /// <summary>Subtracts one duration from another.</summary>
    public static SimDuration operator -(SimDuration left, SimDuration right) =>
        new(checked(left.Nanoseconds - right.Nanoseconds));

    /// <summary>Multiplies a duration by an integer.</summary>
    public static SimDuration operator *(SimDuration length, long times) =>
        Saturate(Math.BigMul(length.Nanoseconds, times));

    /// <summary>Divides a duration by an integer, rounding toward zero.</summary>
    public static SimDuration operator /(SimDuration length, long parts) => new(length.Nanoseconds / parts);

    /// <summary>Returns whether the left duration is less than the right.</summary>
    public static bool operator <(SimDuration left, SimDuration right) =>
        left.Nanoseconds < right.Nanoseconds;

    /// <summary>Returns whether the left duration is greater than the right.</summary>
    public static bool operator >(SimDuration left, SimDuration right) =>
        left.Nanoseconds > right.Nanoseconds;

    /// <summary>Returns whether the left duration is less than or equal to the right.</summary>
    public static bool operator <=(SimDuration left, SimDuration right) =>
        left.Nanoseconds <= right.Nanoseconds;

    /// <summary>Returns whether the left duration is greater than or equal to the right.</summary>
    public static bool operator >=(SimDuration left, SimDuration right) =>
        left.Nanoseconds >= right.Nanoseconds;

    /// <summary>Converts a <see cref="TimeSpan"/> without loss of precision.</summary>
    public static SimDuration From(TimeSpan span) => new(checked(span.Ticks * 100));

    /// <summary>
    /// Converts to a <see cref="TimeSpan"/>, rounding up to 100 ns ticks so that timers never fire early.
    /// </summary>
    public TimeSpan ToTimeSpan() => new(Nanoseconds / 100 + (Nanoseconds % 100 > 0 ? 1 : 0));

    /// <summary>Multiplies by a fraction without intermediate overflow, and rounds toward zero.</summary>
    public SimDuration Scale(long numerator, long denominator) =>
        Saturate(Math.BigMul(Nanoseconds, numerator) / denominator);

    /// <inheritdoc/>
    public int CompareTo(SimDuration other) => Nanoseconds.CompareTo(other.Nanoseconds);

    /// <summary>Formats the exact duration in scenario syntax, such as <c>1.5s</c>.</summary>
    public override string ToString()
    {
        long size = Math.Abs(Nanoseconds);
        (long unit, string name) = size switch
        {
            0 => (1_000_000_000L, "s"),
            < 1_000 => (1L, "ns"),
            < 1_000_000 => (1_000L, "us"),
            < 1_000_000_000 => (1_000_000L, "ms"),
            _ => (1_000_000_000L, "s"),
        };
        decimal value = (decimal)Nanoseconds / unit;
        return value.ToString("0.#########", CultureInfo.InvariantCulture) + name;
    }

    /// <summary>Returns a duration of at most <see cref="HorizonNanoseconds"/> in either direction.</summary>
    internal static SimDuration Saturate(Int128 nanoseconds) =>
        new((long)Int128.Clamp(nanoseconds, -HorizonNanoseconds, HorizonNanoseconds));
}

/// <summary>Extension properties for writing durations, such as <c>3.Seconds</c>.</summary>
public static class SimDurationLiterals
{
    extension(int count)
    {
        /// <summary>This many nanoseconds.</summary>
        public SimDuration Nanoseconds => new(count);

        /// <summary>This many microseconds.</summary>
        public SimDuration Microseconds => new(count * 1_000L);

        /// <summary>This many milliseconds.</summary>
        public SimDuration Milliseconds => new(count * 1_000_000L);

        /// <summary>This many seconds.</summary>
        public SimDuration Seconds => new(count * 1_000_000_000L);

        /// <summary>This many minutes.</summary>
        public SimDuration Minutes => new(count * 60_000_000_000L);
    }
}
