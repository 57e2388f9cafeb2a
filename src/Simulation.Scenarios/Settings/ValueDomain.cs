using System.Globalization;
using Simulation.Components.Products;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Options;

namespace Simulation.Scenarios.Settings;

/// <summary>The values that a setting accepts, from which its alternatives are derived.</summary>
internal sealed record ValueDomain
{
    private const int SmallCountMax = 9;

    /// <summary>A duration that is longer than any run, and therefore means that a timeout is off.</summary>
    private static readonly SimDuration Endless = (365 * 86_400).Seconds;

    /// <summary>The domain of a parameter whose type is unknown.</summary>
    public static ValueDomain Untyped { get; } =
        new() { Read = text => Split(text) is var (number, _) ? new(text, number) : null };

    public static ValueDomain Counts { get; } = Untyped with { IsCount = true };

    /// <summary>The values that are offered whatever the current one is.</summary>
    public IReadOnlyList<string> Listed { get; init; } = [];

    public bool IsCount { get; private init; }

    /// <inheritdoc cref="DecisionAttribute.ProlongsWait"/>
    public bool ProlongsWait { get; init; }

    /// <inheritdoc cref="DecisionAttribute.InventsReads"/>
    public bool InventsReads { get; init; }

    public bool IsRate { get; init; }

    public bool IsDuration { get; private init; }

    /// <summary>Whether the value names nodes, zones, regions or clouds.</summary>
    public bool IsPlace { get; private init; }

    /// <summary>The value that replaces a scaled one below the allowed range, or null.</summary>
    private string? Min { get; init; }

    /// <summary>Parses a quantity. Returns null for any other text, and for a value that is out of range.</summary>
    private Func<string, Quantity?> Read { get; init; } = _ => null;

    public static ValueDomain Of(OptionProperty option, IReadOnlyList<string> declared)
    {
        Type type = option.Type == typeof(Distribution) ? typeof(SimDuration) : option.Type;
        bool isCount = type == typeof(int) || type == typeof(long);
        object? Parse(string text) =>
            isCount ? (long.TryParse(text, CultureInfo.InvariantCulture, out long count) ? count : null)
            : QuantityParsers.Standard.Reads(type)
            && QuantityParsers.Standard.TryRead(type, text, out object value, out _)
                ? value
            : null;

        return new()
        {
            Listed =
                declared.Count > 0 ? declared
                : type == typeof(bool) ? ["true", "false"]
                : type.IsEnum
                    ? [.. Choices.Spellings(type).Select(one => one.Name).Distinct(StringComparer.Ordinal)]
                : [],
            IsCount = isCount,
            IsRate = type == typeof(Rate),
            IsPlace = option.Attribute.Names is NameKind.Place or NameKind.Region or NameKind.Node,
            IsDuration = type == typeof(SimDuration),
            Read = text =>
                Parse(text) is { } value
                && QuantityParsers.Measure(value) is { } measure
                && OptionBounds.Of(option)?.ViolationOf(value) is null
                    ? new(value is Rate ? text : QuantityParsers.Write(value), measure)
                    : null,
        };
    }

    /// <summary>Reads a duration, which a vendor may write as a bare number. Returns null for other text.</summary>
    public SimDuration? DurationOf(string text) =>
        QuantityText.TryDuration(text, out SimDuration time, out _) ? time
        : IsDuration && Read(text) is { } quantity ? new SimDuration((long)quantity.Measure)
        : null;

    public static ValueDomain Of(ModelSetting setting) =>
        setting.Type is SettingType.Count or SettingType.Duration or SettingType.Size
            ? new()
            {
                IsCount = setting.Type == SettingType.Count,
                IsDuration = setting.Type == SettingType.Duration,
                Listed = setting.Suggested,
                Min = setting.Min > 0 ? setting.Min.ToString(CultureInfo.InvariantCulture) : null,
                Read = text => setting.Accepts(text) ? new(text, setting.Parse(text)!.Value) : null,
            }
            : new()
            {
                Listed = [.. setting.Suggested.Union(setting.Choices, StringComparer.Ordinal)],
                IsPlace = setting.Type == SettingType.Places,
            };

    /// <summary>Returns a number that orders values, in nanoseconds for a duration, or null for a word.</summary>
    public decimal? Measure(string value) => Read(value)?.Measure;

    /// <summary>Returns a multiple of a positive value, or null if there is no other valid one.</summary>
    public string? Scale(string value, decimal factor)
    {
        if (
            Split(value) is not (> 0 and var number, var unit)
            || Measure(value) is not { } measure
            || (IsDuration && measure > Endless.Nanoseconds)
        )
        {
            return null;
        }

        decimal scaled = unit switch
        {
            "" when decimal.IsInteger(number) => Math.Ceiling(number * factor),

            // A rate has at most three decimal places.
            ['/', ..] => Math.Max(0.001m, Math.Round(number * factor, 3)),
            _ => number * factor,
        };
        Quantity? other = Read(Format(scaled) + unit) ?? (factor < 1 && Min is not null ? Read(Min) : null);
        return other?.Measure == measure ? null : other?.Text;
    }

    /// <summary>Returns the other values to offer, with quantities in ascending order.</summary>
    public string[] AlternativesTo(string value)
    {
        IEnumerable<string?> scaled =
            IsCount && Measure(value) is <= SmallCountMax and var count
                ? new[] { count - 1, count + 1, count + 2, count * 2 }
                    .Where(one => one > 0)
                    .Select(one => Read(Format(one))?.Text)
                : new[] { 0.1m, 0.5m, 2, 10 }.Select(factor => Scale(value, factor));
        return
        [
            .. scaled
                .OfType<string>()
                .Concat(Listed)
                .Where(one =>
                    Measure(one) is { } measure
                        ? measure != Measure(value)
                        : !ModelSetting.IsSameWord(one, value)
                )
                .DistinctBy(one => Read(one)?.Text ?? one, StringComparer.Ordinal)
                .OrderBy(Measure),
        ];
    }

    private static string Format(decimal number) =>
        number.ToString("0.#########", CultureInfo.InvariantCulture);

    /// <summary>Splits a quantity in scenario syntax into its number and its unit.</summary>
    private static (decimal Number, string Unit)? Split(string text)
    {
        int length = text.TakeWhile(letter => char.IsAsciiDigit(letter) || letter == '.').Count();
        return
            decimal.TryParse(text.AsSpan(0, length), CultureInfo.InvariantCulture, out decimal number)
            && number < long.MaxValue
            ? (number, text[length..])
            : null;
    }

    private sealed record Quantity(string Text, decimal Measure);
}
