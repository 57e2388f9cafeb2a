using System.ComponentModel;
using System.Globalization;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Services.Options;

/// <summary>Options for the <c>repeat:</c> of a step.</summary>
[DefaultProperty(nameof(Times))]
internal sealed record RepeatOptions : IValidatedOptions
{
    private const int CountMax = 1000;

    [Option("A fixed number of repetitions.", Min = "1", Max = "1000", Default = "drawn from 'histogram'")]
    public int? Times { get; init; }

    [Option(
        "The percentage of requests for each number of repetitions from 0 to 1000, such as {1: 80%, 5: 20%}. "
            + "The percentages must total 100%.",
        Max = "100%"
    )]
    public IReadOnlyList<KeyValuePair<string, Ratio>> Histogram { get; init; } = [];

    /// <summary>The mean number of repetitions.</summary>
    internal double Mean => Times ?? Histogram.Sum(bin => CountOf(bin.Key) * bin.Value.Value);

    /// <summary>Returns the number of repetitions for a uniform draw below one million.</summary>
    internal int CountAt(int millionths)
    {
        foreach ((string count, Ratio fraction) in Histogram)
        {
            millionths -= fraction.Millionths;
            if (millionths < 0)
            {
                return CountOf(count);
            }
        }

        return Times!.Value;
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if ((Times is null) == (Histogram.Count == 0))
        {
            yield return ("times", "'repeat' needs exactly one of 'times' and 'histogram'");
        }
        else if (Histogram.FirstOrDefault(bin => CountOf(bin.Key) is < 0 or > CountMax).Key is { } invalid)
        {
            yield return ("histogram", $"'{invalid}' is not a number of repetitions from 0 to {CountMax}");
        }
        else if (Times is null && Histogram.Sum(bin => (long)bin.Value.Millionths) != Ratio.One.Millionths)
        {
            yield return ("histogram", "the percentages in 'histogram' must total 100%");
        }
    }

    /// <summary>Parses a key of the histogram. Returns -1 if it is not a non-negative integer.</summary>
    private static int CountOf(string key) =>
        int.TryParse(key, NumberStyles.None, CultureInfo.InvariantCulture, out int count) ? count : -1;
}
