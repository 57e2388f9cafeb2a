using System.Globalization;
using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Format;

namespace Simulation.Language.Options;

/// <summary>
/// The inclusive range of a numeric option, in scenario syntax. For a list or map it applies to each element, and for
/// a distribution or backoff to each duration in it.
/// </summary>
/// <param name="Min">The minimum.</param>
/// <param name="Max">The maximum.</param>
internal sealed record OptionBounds(string Min, string Max)
{
    private static readonly OptionBounds DurationBounds = new("0s", "36500d");

    /// <summary>The bounds that apply unless an option declares its own.</summary>
    private static readonly Dictionary<Type, OptionBounds> DefaultsByType = new()
    {
        [typeof(int)] = new("-2147483648", "2147483647"),
        [typeof(long)] = new("-9223372036854775808", "9223372036854775807"),
        [typeof(SimDuration)] = DurationBounds,
        [typeof(Distribution)] = DurationBounds,
        [typeof(Backoff)] = DurationBounds,
        [typeof(Ratio)] = new("0%", "200000%"),
        [typeof(Portion)] = new("0", "2147483647"),
        [typeof(Cores)] = new("1m", "100000"),
        [typeof(Rate)] = new("0.001/d", "1000000000/s"),
        [typeof(YearlyRate)] = new("0/year", "1000000/year"),
        [typeof(ByteSize)] = new("0B", "1048576GiB"),
        [typeof(Bandwidth)] = new("1B/s", "1048576GiB/s"),
        [typeof(HourlyPrice)] = new("$0/h", "$1000000/h"),
        [typeof(TransferPrice)] = new("$0/GB", "$1000000/GB"),
    };

    /// <summary>Whether zero is allowed although it is below <see cref="Min"/>.</summary>
    public bool AllowsZero { get; private init; }

    /// <summary>Returns the bounds of an option, or null if it is not numeric.</summary>
    public static OptionBounds? Of(OptionProperty option) =>
        DefaultsByType.TryGetValue(ScalarTypeOf(option.Type), out OptionBounds? defaults)
            ? new(option.Attribute.Min ?? defaults.Min, option.Attribute.Max ?? defaults.Max)
            {
                AllowsZero = option.Attribute.AllowsZero,
            }
            : null;

    /// <summary>Returns the type of the innermost elements of a list or map, and any other type unchanged.</summary>
    public static Type ScalarTypeOf(Type type) =>
        (OptionProperty.MapValueOf(type) ?? OptionProperty.ElementOf(type)) is { } inner
            ? ScalarTypeOf(inner)
            : type;

    /// <summary>Returns the violated bound, such as "at least 1ms", or null if the value is in range.</summary>
    public string? ViolationOf(object value)
    {
        // Skip values that cannot be compared, such as distributions. Their parsers check the bounds.
        if (QuantityParsers.Measure(value) is not { } measure || (AllowsZero && measure == 0))
        {
            return null;
        }

        return measure < MeasureOf(Min, value.GetType()) ? $"at least {Min}"
            : measure > MeasureOf(Max, value.GetType()) ? $"at most {Max}"
            : null;
    }

    /// <summary>Returns the range for help and error messages, such as "1ms to 24h".</summary>
    public override string ToString() => $"{(AllowsZero ? "zero, or " : "")}{Min} to {Max}";

    private static decimal? MeasureOf(string bound, Type type)
    {
        if (!QuantityParsers.Standard.Reads(type))
        {
            return decimal.Parse(bound, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture);
        }

        Invariant.That(QuantityParsers.Standard.TryRead(type, bound, out object value, out _));
        return QuantityParsers.Measure(value);
    }
}
