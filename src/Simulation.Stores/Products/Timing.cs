using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>Converts the timers of products to option values.</summary>
internal static class Timing
{
    /// <summary>Returns a uniform distribution between two durations.</summary>
    public static Distribution Between(SimDuration min, SimDuration max) =>
        new Uniform(min.Nanoseconds, max.Nanoseconds);

    /// <summary>Returns a duration divided by a number as the value of a key, in whole milliseconds.</summary>
    public static string Text(SimDuration whole, int divisor = 1) =>
        $"{whole.Nanoseconds / divisor / 1_000_000}ms";

    /// <summary>Returns a duration divided by a number, up to a limit.</summary>
    public static SimDuration Fraction(SimDuration whole, int divisor, SimDuration max) =>
        new(Math.Min(whole.Nanoseconds / divisor, max.Nanoseconds));

    /// <summary>Returns the <c>election-spread</c> that is closest to a maximum delay after a timeout.</summary>
    public static Ratio Spread(SimDuration delay, SimDuration timeout) =>
        new(
            (int)Int128.Clamp((Int128)delay.Nanoseconds * 1_000_000 / timeout.Nanoseconds, 10_000, 1_000_000)
        );
}
