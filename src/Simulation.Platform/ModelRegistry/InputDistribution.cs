using System.Globalization;
using Simulation.Kernel.Randomness;

namespace Simulation.Platform.ModelRegistry;

/// <summary>
/// A normal distribution of model inputs. The mean and the positive standard deviation are in whole
/// millionths, so that comparisons are the same on every machine.
/// </summary>
internal readonly record struct InputDistribution(long Mean, long Deviation)
{
    private const string Prefix = "normal(";
    private const int Millionths = 1_000_000;

    /// <summary>The largest magnitude that a scenario may use, which leaves headroom for a shift.</summary>
    private const decimal NumberMax = 1_000_000;

    /// <summary>Parses <c>normal(mean, deviation)</c>. Returns null for invalid text.</summary>
    public static InputDistribution? Parse(string text)
    {
        string bare = text.Replace(" ", "", StringComparison.Ordinal);
        if (!bare.StartsWith(Prefix, StringComparison.Ordinal) || !bare.EndsWith(')'))
        {
            return null;
        }

        string[] parts = bare[Prefix.Length..^1].Split(',');
        return
            parts.Length == 2
            && ReadNumber(parts[0]) is { } mean
            && ReadNumber(parts[1]) is { } deviation
            && deviation > 0
            ? new InputDistribution(mean, deviation)
            : null;
    }

    /// <summary>Returns the quantile for a probability strictly between 0 and 1.</summary>
    public long Quantile(double probability) =>
        Mean + (long)(Deviation * PortableMath.NormalQuantile(probability));

    /// <summary>Draws a random input.</summary>
    public long Draw(RandomStream random) => Quantile(random.NextUnit());

    /// <summary>Returns the distribution shifted by the given millionths of a standard deviation.</summary>
    public InputDistribution ShiftedBy(long deviations) =>
        this with
        {
            Mean = Mean + (long)((Int128)Deviation * deviations / Millionths),
        };

    /// <summary>
    /// Returns the distance between the means, in millionths of the other's standard deviation.
    /// </summary>
    public long DistanceFrom(InputDistribution other) =>
        (long)((Int128)Math.Abs(Mean - other.Mean) * Millionths / other.Deviation);

    private static long? ReadNumber(string text) =>
        decimal.TryParse(
            text,
            NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out decimal number
        )
        && Math.Abs(number) <= NumberMax
            ? (long)(number * Millionths)
            : null;
}
