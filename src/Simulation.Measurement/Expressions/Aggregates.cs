using System.Globalization;

namespace Simulation.Measurement.Expressions;

/// <summary>Reads and writes the names of aggregates.</summary>
internal static class Aggregates
{
    extension(Aggregate aggregate)
    {
        /// <summary>The percentile, such as 99.9, or null for another function.</summary>
        public decimal? Percentile => aggregate <= Aggregate.P999 ? (int)aggregate / 10m : null;

        /// <summary>The name in an expectation.</summary>
        public string Name =>
            Enum.GetName(aggregate)?.ToLowerInvariant()
            ?? FormattableString.Invariant($"p{aggregate.Percentile}");
    }

    public static IEnumerable<string> Names => Enum.GetValues<Aggregate>().Select(one => one.Name);

    /// <summary>Returns the aggregate with a name such as <c>max</c>, <c>p75</c> or <c>p99.5</c>, or null.</summary>
    public static Aggregate? Find(string name) =>
        Names.Contains(name, StringComparer.OrdinalIgnoreCase) ? Enum.Parse<Aggregate>(name, ignoreCase: true)
        : name is ['p' or 'P', .. var digits]
        && decimal.TryParse(
            digits,
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out decimal percent
        )
        && percent is > 0 and < 100
        && decimal.IsInteger(10 * percent)
            ? (Aggregate)(int)(10 * percent)
        : null;
}
