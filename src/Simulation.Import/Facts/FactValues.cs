using System.Text.RegularExpressions;
using Simulation.Import.Inference;
using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Import.Facts;

/// <summary>Reads the values of a facts file and collects its errors. An absent or invalid value is null.</summary>
internal sealed partial class FactValues
{
    private const string TimeoutForm = "a duration from 10ms to 1d, such as 800ms";

    private readonly List<(YamlValue Position, string Message)> _errors = [];

    public static Sourced<T> Stated<T>(T value, YamlValue origin) =>
        new(value, Source.Stated, origin.Location);

    public void Report(YamlValue position, string message) =>
        _errors.Add((position, position.Error(message).Message));

    /// <summary>Throws the collected errors, if there are any.</summary>
    /// <exception cref="ImportException">Errors were reported. The message has one line for each.</exception>
    public void ThrowIfInvalid()
    {
        if (_errors.Count > 0)
        {
            throw new ImportException(
                string.Join(
                    '\n',
                    _errors
                        .OrderBy(error => (error.Position.Line, error.Position.Column))
                        .Select(error => error.Message)
                        .Distinct(StringComparer.Ordinal)
                )
            );
        }
    }

    /// <summary>
    /// Returns the entries of a map, and reports repeated keys and, if any keys are listed, unknown ones.
    /// </summary>
    public IReadOnlyList<(YamlValue Key, YamlValue Value)> Map(
        YamlValue map,
        string example,
        params string[] keys
    )
    {
        if (map.Text is not null || map.Items.Count > 0)
        {
            Report(map, $"expected a map, such as {example}");
        }

        HashSet<string> seen = new(StringComparer.Ordinal);
        foreach ((YamlValue key, YamlValue value) in map.Entries)
        {
            string name = key.Text ?? "";
            if (!seen.Add(name))
            {
                Report(key, $"'{name}' is given twice; merge the two entries");
            }
            else if (keys.Length > 0 && !keys.Contains(name, StringComparer.Ordinal))
            {
                Report(key, $"unknown key '{name}'; {Suggest(name, keys)}");
            }
        }

        return map.Entries;
    }

    /// <summary>Returns "did you mean" with the nearest name, or else the valid names.</summary>
    public static string Suggest(string name, IEnumerable<string> known) =>
        known.ToList() is not { Count: > 0 } names ? "there are none"
        : Spelling.Nearest(name, names) is { } nearest ? $"did you mean '{nearest}'?"
        : "use one of " + string.Join(", ", names.Take(20)) + (names.Count > 20 ? ", ..." : "");

    /// <summary>Reads an integer, or "unlimited" as a null value.</summary>
    public Sourced<int?>? Limit(YamlValue map, string key, int min) =>
        Read<int?>(map, key, $"an integer of at least {min}, or unlimited", text =>
            IsNone(text)
                ? (true, null)
                : (
                    int.TryParse(text, System.Globalization.CultureInfo.InvariantCulture, out int number)
                        && number >= min,
                    number
                )
        );

    public Sourced<int>? Count(YamlValue map, string key, int min, int max) =>
        Read(map, key, $"an integer from {min} to {max}", text =>
            (
                int.TryParse(text, System.Globalization.CultureInfo.InvariantCulture, out int number)
                    && number >= min
                    && number <= max,
                number
            )
        );

    /// <summary>Reads one of some names.</summary>
    public Sourced<T>? Choice<T>(YamlValue map, string key, (string Name, T Value)[] choices)
    {
        string text = map[key].Text ?? "";
        int index = Array.FindIndex(choices, choice => choice.Name == text);
        if (index < 0 && map.Has(key))
        {
            Report(
                map[key],
                $"unknown {key} '{text}'; {Suggest(text, choices.Select(choice => choice.Name))}"
            );
        }

        return index < 0 ? null : Stated(choices[index].Value, map[key]);
    }

    public Sourced<bool>? Flag(YamlValue map, string key) =>
        Read(map, key, "true or false", text => (bool.TryParse(text, out bool value), value));

    public Sourced<double>? Probability(YamlValue map, string key) =>
        Read(map, key, "a percentage from 0% to 100%", text =>
            (QuantityText.TryRatio(text, out Ratio ratio, out _) && ratio.Value is >= 0 and <= 1, ratio.Value)
        );

    public Sourced<long>? Duration(YamlValue map, string key) =>
        Read(map, key, "a duration up to 1d, such as 5ms", text =>
            (TryDuration(text, 0, out long value), value)
        );

    public Sourced<long>? ClientTimeout(YamlValue map) =>
        Read(map, "timeout", TimeoutForm, text =>
            (TryDuration(text, DependencyInference.TimeoutNanosecondsMin, out long value), value)
        );

    /// <summary>Reads a timeout, or "none" as a null value.</summary>
    public Sourced<long?>? Timeout(YamlValue map, string key = "timeout") =>
        Read<long?>(map, key, TimeoutForm + ", or none", text =>
            IsNone(text)
                ? (true, null)
                : (TryDuration(text, DependencyInference.TimeoutNanosecondsMin, out long value), value)
        );

    /// <summary>Reads a retry policy, or "none" or zero retries as a null value.</summary>
    public Sourced<RetryPolicy?>? Retry(YamlValue map)
    {
        YamlValue retry = map["retry"];
        if (!map.Has("retry") || IsNone(retry.Text))
        {
            return map.Has("retry") ? Stated<RetryPolicy?>(null, retry) : null;
        }

        Map(retry, "{max: 2, backoff: 50ms}", "max", "backoff");
        if (retry.Text is null && !retry.Has("max"))
        {
            Report(retry, "'retry' needs 'max', the number of retries after the first attempt");
        }

        Sourced<string>? backoff = Read(
            retry,
            "backoff",
            "50ms, constant(20ms), linear(50ms) or \"exponential(50ms, max=1s)\"",
            text => (IsBackoff(text), text)
        );
        return Count(retry, "max", 0, 1000) is { } max
            ? Stated<RetryPolicy?>(max.Value == 0 ? null : new(max.Value, backoff?.Value), retry)
            : null;
    }

    private static bool IsNone(string? text) => text is "none" or "off" or "unlimited";

    private static bool TryDuration(string text, long min, out long nanoseconds)
    {
        bool isValid = QuantityText.TryDuration(text, out SimDuration duration, out _);
        nanoseconds = duration.Nanoseconds;
        return isValid && nanoseconds >= min && nanoseconds <= DependencyInference.TimeoutNanosecondsMax;
    }

    private static bool IsBackoff(string text) =>
        Backoff().Match(text) is { Success: true } match
        && TryDuration(match.Groups["first"].Value, 0, out long first)
        && (!match.Groups["max"].Success || TryDuration(match.Groups["max"].Value, first, out _));

    private Sourced<T>? Read<T>(
        YamlValue map,
        string key,
        string expected,
        Func<string, (bool IsValid, T Value)> parse
    )
    {
        YamlValue value = map[key];
        if (value.Text is { } text && parse(text) is (true, var parsed))
        {
            return Stated(parsed, value);
        }

        if (map.Has(key))
        {
            _errors.Add((value, value.Invalid(key, expected).Message));
        }

        return null;
    }

    [GeneratedRegex(
        @"^(?:(?<first>[\w.]+)|(?:constant|linear|exponential)\((?<first>[\w.]+)(?:, *max=(?<max>[\w.]+))?\))\z"
    )]
    private static partial Regex Backoff();
}
