using System.Globalization;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Describes the log-normal distributions that are fitted to a scenario's percentiles.</summary>
internal static class PercentileFits
{
    /// <summary>
    /// Each pair of percentiles once, in the order of the text, such as
    /// <c>{p50: 40ms, p99: 90ms} is lognormal(17.5044, 0.3486)</c>.
    /// </summary>
    /// <param name="resolved">A resolved scenario.</param>
    public static IReadOnlyList<string> Of(string resolved) =>
        YamlReader.Read("", resolved, new ProblemList()) is { } root
            ? [.. DescendantMaps(root).Select(Describe).OfType<string>().Distinct(StringComparer.Ordinal)]
            : [];

    private static IEnumerable<YamlMap> DescendantMaps(YamlNode node) =>
        node switch
        {
            YamlMap map => map.Entries.SelectMany(entry => DescendantMaps(entry.Value)).Prepend(map),
            YamlList list => list.Items.SelectMany(DescendantMaps),
            _ => [],
        };

    private static string? Describe(YamlMap map)
    {
        if (
            map is not { Entries.Count: 2 }
            || map["p50"] is not YamlScalar p50
            || map["p99"] is not YamlScalar p99
            || !QuantityText.TryDuration(p50.Text, out SimDuration median, out _)
            || !QuantityText.TryDuration(p99.Text, out SimDuration tail, out _)
        )
        {
            return null;
        }

        (double mu, double sigma) = LogNormal.Fit(median.Nanoseconds, tail.Nanoseconds).Parameters;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{{p50: {p50.Text}, p99: {p99.Text}}} is lognormal({mu:F4}, {sigma:F4})"
        );
    }
}
