using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Quantities;

/// <summary>
/// Parses duration distributions written as one value: <c>40ms</c>, <c>uniform(1ms, 2ms)</c>.
/// </summary>
internal static class DistributionText
{
    private const string FormatHint =
        "write 40ms, {p50: 40ms, p99: 90ms}, uniform(a, b), exponential(mean), normal(mean, sd), pareto(scale, shape) "
        + "or lognormal(mu, sigma)";

    /// <summary>Parses a distribution whose samples are in nanoseconds.</summary>
    public static bool Try(string text, out Distribution value, out string problem)
    {
        value = Distribution.Constant(0);
        int open = text.IndexOf('(', StringComparison.Ordinal);
        if (open < 0)
        {
            return TryConstant(text, out value, out problem);
        }

        problem = FormatHint;
        if (!text.EndsWith(')'))
        {
            return false;
        }

        string[] arguments = text[(open + 1)..^1].Split(',', StringSplitOptions.TrimEntries);
        Distribution? read = Read(text[..open].Trim(), arguments);
        if (read is null)
        {
            return false;
        }

        value = read;
        problem = "";
        return true;
    }

    private static bool TryConstant(string text, out Distribution value, out string problem)
    {
        bool isRead = QuantityText.TryDuration(text, out SimDuration length, out problem);
        if (isRead && length < SimDuration.Zero)
        {
            problem = "a duration cannot be negative";
            isRead = false;
        }

        value = Distribution.Constant(Math.Max(0, length.Nanoseconds));
        return isRead;
    }

    private static Distribution? Read(string name, string[] arguments) =>
        (name, arguments) switch
        {
            ("uniform", [string a, string b])
                when ParseDuration(a) is { } least && ParseDuration(b) is { } greatest && least <= greatest =>
                new Uniform(least, greatest),
            ("exponential", [string a]) when ParseDuration(a) is > 0 and { } mean => new Exponential(mean),
            ("normal", [string a, string b])
                when ParseDuration(a) is { } mean && ParseDuration(b) is { } deviation => new Normal(
                mean,
                deviation
            ),
            ("pareto", [string a, string b])
                when ParseDuration(a) is > 0 and { } scale && ParseNumber(b) is > 0 and { } shape =>
                new Pareto(scale, shape),
            ("lognormal", [string a, string b])
                when ParseNumber(a) is { } mu && ParseNumber(b) is >= 0 and { } sigma => new LogNormal(
                mu,
                sigma
            ),
            _ => null,
        };

    private static long? ParseDuration(string text) =>
        QuantityText.TryDuration(text, out SimDuration value, out _) && value >= SimDuration.Zero
            ? value.Nanoseconds
            : null;

    private static double? ParseNumber(string text) =>
        QuantityText.TryNumber(text, out _) ? double.Parse(text, CultureInfo.InvariantCulture) : null;
}
