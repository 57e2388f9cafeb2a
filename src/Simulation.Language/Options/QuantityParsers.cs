using System.Globalization;
using Simulation.Components.Calls;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Format;

namespace Simulation.Language.Options;

/// <summary>Parses a quantity. On failure, <paramref name="problem"/> receives a suggested fix.</summary>
internal delegate bool QuantityParser<T>(string text, out T value, out string problem);

/// <summary>A registry of parsers for quantities, by type.</summary>
internal sealed class QuantityParsers
{
    private readonly Dictionary<Type, QuantityParser<object>> _parsers = [];

    /// <summary>The quantities of scenario files.</summary>
    public static QuantityParsers Standard { get; } =
        new QuantityParsers
        {
            LogNormal = Simulation.Kernel.Randomness.LogNormal.Fit,
            Mixture = (weights, parts) => new Mixture(weights, parts),
            Empirical = values => new Empirical(values),
        }
            .With<SimDuration>(QuantityText.TryDuration)
            .With<ByteSize>(QuantityText.TrySize)
            .With<Bandwidth>(QuantityText.TryBandwidth)
            .With<Rate>(QuantityText.TryRate)
            .With<YearlyRate>(YearlyRate.Try)
            .With<TransferPrice>(QuantityText.TryTransferPrice)
            .With<HourlyPrice>(QuantityText.TryHourlyPrice)
            .With<Ratio>(QuantityText.TryRatio)
            .With<Portion>(Portion.Try)
            .With<Cores>(Cores.Try)
            .With<Distribution>(DistributionText.Try)
            .With<Backoff>(Backoff.Try);

    /// <summary>Adds the parser of a type.</summary>
    public QuantityParsers With<T>(QuantityParser<T> parser)
        where T : notnull
    {
        _parsers.Add(typeof(T), (string text, out object value, out string problem) =>
        {
            bool isRead = parser(text, out T read, out problem);
            value = read;
            return isRead;
        });
        return this;
    }

    /// <summary>Creates the log-normal distribution that has the given p50 and p99, in nanoseconds.</summary>
    public Func<long, long, Distribution>? LogNormal { get; init; }

    /// <summary>Creates a weighted mixture of distributions.</summary>
    public Func<IReadOnlyList<Ratio>, IReadOnlyList<Distribution>, Distribution>? Mixture { get; init; }

    /// <summary>Creates an empirical distribution from sorted values in nanoseconds.</summary>
    public Func<IReadOnlyList<long>, Distribution>? Empirical { get; init; }

    /// <summary>Returns whether a parser is registered for the type.</summary>
    public bool Reads(Type type) => _parsers.ContainsKey(type);

    /// <summary>Parses a quantity. <see cref="Reads"/> must be true for the type.</summary>
    public bool TryRead(Type type, string text, out object value, out string problem) =>
        _parsers[type](text, out value, out problem);

    /// <summary>Returns the name of a type for use in messages.</summary>
    public static string NameOf(Type type) =>
        type switch
        {
            _ when type == typeof(SimDuration) => "a duration",
            _ when type == typeof(ByteSize) => "a size",
            _ when type == typeof(Bandwidth) => "a bandwidth",
            _ when type == typeof(Rate) || type == typeof(YearlyRate) => "a rate",
            _ when type == typeof(TransferPrice) => "a price per GB",
            _ when type == typeof(HourlyPrice) => "a price per hour",
            _ when type == typeof(Ratio) => "a percentage",
            _ when type == typeof(Portion) => "a number or a percentage",
            _ when type == typeof(Cores) => "a number of cores",
            _ when type == typeof(Distribution) => "a duration or distribution",
            _ when type == typeof(Backoff) => "a backoff",
            _ when type == typeof(int) || type == typeof(long) => "an integer",
            _ when type == typeof(bool) => "true or false",
            _ when type == typeof(string) => "a string",
            _ when type.IsEnum => "a choice",
            _ when OptionProperty.MapValueOf(type) is { } value =>
                $"a map of names to {Pluralize(NameOf(value))}",
            _ when OptionProperty.ElementOf(type) is { } element => $"a list of {Pluralize(NameOf(element))}",
            _ => "a map",
        };

    /// <summary>
    /// Returns a number for ordering quantities of the same type, or null if the type has no order.
    /// </summary>
    public static decimal? Measure(object value) =>
        value switch
        {
            SimDuration duration => duration.Nanoseconds,
            Ratio ratio => ratio.Millionths,
            ByteSize size => size.Bytes,
            Cores cores => cores.Thousandths,
            Bandwidth bandwidth => bandwidth.BytesPerSecond,
            Rate rate => (decimal)rate.Events / rate.Per.Nanoseconds,
            YearlyRate rate => rate.PerYear,
            int number => number,
            long number => number,
            _ => null,
        };

    /// <summary>Formats a value in scenario syntax.</summary>
    public static string Write(object? value) =>
        value switch
        {
            null => "off",
            bool flag => flag ? "true" : "false",
            Enum choice => KebabCase.Of(choice.ToString()),
            Distribution distribution => distribution.Describe(nanoseconds =>
                new SimDuration(nanoseconds).ToString()
            ),
            string text => text.Length == 0 ? "''" : text,
            IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
            System.Collections.ICollection { Count: 0 } => "[]",
            System.Collections.IEnumerable list =>
                $"[{string.Join(", ", list.Cast<object?>().Select(Write))}]",
            _ when OptionProperty.IsRecord(value.GetType()) => "{}",
            _ => value.ToString() ?? "",
        };

    private static string Pluralize(string noun) =>
        noun switch
        {
            "a duration" => "durations",
            "a string" => "strings",
            "a map" => "maps",
            "a percentage" => "percentages",
            "an integer" => "integers",
            _ => noun.StartsWith("a list of ", StringComparison.Ordinal)
                ? "lists of " + noun["a list of ".Length..]
                : "values",
        };
}
