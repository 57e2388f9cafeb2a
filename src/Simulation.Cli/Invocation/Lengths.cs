using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Cli.Invocation;

/// <summary>Parses durations and times on the command line, such as <c>500ms</c> or <c>1m30s</c>.</summary>
internal static class Lengths
{
    /// <summary>Returns the duration, or null if the text is negative or not a duration with a unit.</summary>
    public static SimDuration? Parse(string text) =>
        QuantityText.TryDuration(text, out SimDuration duration, out _) && duration >= SimDuration.Zero
            ? duration
            : null;
}
