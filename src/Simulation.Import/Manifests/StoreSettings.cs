using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Looks up the settings of a store, and records those that its files do not decide.</summary>
/// <remarks>
/// A name may list synonyms, separated by '|'. The suffix '+N' skips N words, as for the quorum in
/// <c>sentinel monitor NAME HOST PORT QUORUM</c>. Only numbers and listed words are returned, so no secret is.
/// </remarks>
internal sealed partial class StoreSettings(IEnumerable<SettingsText> texts)
{
    private const int VariableDepthMax = 3;

    private readonly HashSet<string> _read = new(StringComparer.Ordinal);

    public IReadOnlyList<SettingsText> Texts { get; } = [.. texts.Distinct()];

    /// <summary>The reasons why settings that were looked up have no single value.</summary>
    public List<string> Undecided { get; } = [];

    private ILookup<string, string> Variables =>
        field ??= Texts
            .SelectMany(text => text.Variables)
            .SelectMany(values => values, (values, value) => (values.Key, value))
            .Distinct()
            .ToLookup(one => one.Key, one => one.value, StringComparer.Ordinal);

    /// <summary>Returns whether any of the names occurs.</summary>
    public bool Has(string names) => After(names).Any();

    /// <summary>Returns whether a setting has been looked up.</summary>
    public bool WasRead(string name) => _read.Contains(SettingsText.KeyOf(name));

    /// <summary>Records that a rule has taken some settings into account.</summary>
    public void MarkRead(string names) =>
        _read.UnionWith(names.Split('|').Select(name => SettingsText.KeyOf(NameOf(name))));

    /// <summary>Returns the rest of the line after each occurrence of the names.</summary>
    public IEnumerable<ArraySegment<string>> After(string names)
    {
        MarkRead(names);
        return names.Split('|').SelectMany(name => Texts.SelectMany(text => text.After(name)));
    }

    /// <summary>Returns an integer, or null if it is not set or not in a range.</summary>
    public Sourced<long>? Number(string names, long min = 0, long max = int.MaxValue) =>
        FindNumber(
            names,
            word => Digits().Match(word) is { Success: true } match ? match.Groups["number"].Value : null,
            min,
            max
        );

    /// <summary>Returns a duration such as <c>3h</c> or <c>500</c> in milliseconds, or null.</summary>
    public Sourced<long>? Milliseconds(string names, long min) =>
        FindNumber(names, ParseMilliseconds, min, int.MaxValue);

    /// <summary>Returns "true", "false" or one of some other words, or null if the setting is absent.</summary>
    public Sourced<string>? Choice(string names, params string[] others) =>
        Find(names, word => word.ToLowerInvariant() switch
            {
                var other when others.Contains(other, StringComparer.Ordinal) => other,
                "true" or "yes" or "on" or "1" => "true",
                "false" or "no" or "off" or "0" => "false",
                _ => null,
            });

    public bool IsOn(string names) => Choice(names)?.Value == "true";

    private static string NameOf(string names) => names.Split('|', '+')[0];

    private static string? ParseMilliseconds(string word)
    {
        Match match = Duration().Match(word);
        long unit = match.Groups["unit"].Value switch
        {
            "d" => TimeSpan.MillisecondsPerDay,
            "h" => TimeSpan.MillisecondsPerHour,
            "m" => TimeSpan.MillisecondsPerMinute,
            "s" => TimeSpan.MillisecondsPerSecond,
            _ => 1,
        };
        return match.Success
            ? (long.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture) * unit).ToString(
                CultureInfo.InvariantCulture
            )
            : null;
    }

    private Sourced<long>? FindNumber(string names, Func<string, string?> parse, long min, long max)
    {
        if (Find(names, parse) is not { } found)
        {
            return null;
        }

        long number = long.Parse(found.Value, CultureInfo.InvariantCulture);
        if (number >= min && number <= max)
        {
            return new(number, found.Source, found.Evidence);
        }

        Undecided.Add($"its {NameOf(names)} ({found.Evidence}) is outside the range that the model has");
        return null;
    }

    private Sourced<string>? Find(string names, Func<string, string?> parse)
    {
        MarkRead(names);
        (string? Value, SettingsText Text)[] found =
        [
            .. from text in Texts
            let values = names.Split('|').SelectMany(name => ValuesIn(text, name, parse))
            from value in text.IsScript ? values : values.TakeLast(1)
            orderby text.Origin descending
            select (value, text),
        ];
        var winners = found
            .Where(one => one.Text.Origin == found[0].Text.Origin)
            .DistinctBy(one => one.Value, StringComparer.Ordinal)
            .ToList();
        if (winners.Find(one => one.Value is null).Text is { } unknown)
        {
            Undecided.Add(
                $"its {NameOf(names)} ({unknown.Location}) has a value that import cannot work out"
            );
        }
        else if (winners is [var first, var second, ..])
        {
            Undecided.Add(
                $"its {NameOf(names)} has different values ({first.Text.Location}, {second.Text.Location})"
            );
        }

        return winners.Find(one => one.Value is not null) is ({ } used, var source)
            ? new(used, Source.Declared, source.Location)
            : null;
    }

    /// <summary>Returns the values of a name, with null for an unknown one. Other words after it are prose.</summary>
    private IEnumerable<string?> ValuesIn(SettingsText text, string name, Func<string, string?> parse)
    {
        if (text.Name is not null)
        {
            return text.After(NameOf(name))
                .Where(words => words.Offset == 1)
                .Select(words => words is [var only] ? parse(only) : null);
        }

        int skipped = name is [.., '+', var digit] ? digit - '0' : 0;
        return from words in text.After(NameOf(name))
            // Without '+', a Sentinel's line would give the name of its master as the value.
            let isOfSentinel = words.Offset > 1 && words.Array![words.Offset - 2] is "sentinel" or "SENTINEL"
            where words.Count > skipped && (!isOfSentinel || skipped > 0)
            let word = Expand(words[skipped], VariableDepthMax)
            let value = word is null ? null : parse(word)
            where
                value is not null
                || ((skipped == 0 || isOfSentinel) && (word is null || Placeholder().IsMatch(word)))
            select value;
    }

    /// <summary>Returns a word, or the only value of the variable that it names, or else null.</summary>
    private string? Expand(string word, int depth)
    {
        if (Variable().Match(word) is not { Success: true } match)
        {
            return word.StartsWith('$') ? null : word;
        }

        string name = match.Groups["name"].Value;
        ILookup<bool, string> bySelfReference = Variables[name]
            .Take(8)
            .Append(word)
            .ToLookup(one => Variable().Match(one).Groups["name"].Value == name);
        IEnumerable<string> values = bySelfReference.Contains(false)
            ? bySelfReference[false]
            : bySelfReference[true]
                .Select(one => Variable().Match(one).Groups["default"].Value)
                .Where(one => one.Length > 0);
        return depth > 0 && values.Distinct(StringComparer.Ordinal).ToArray() is [var only]
            ? Expand(only, depth - 1)
            : null;
    }

    [GeneratedRegex(@"^\$[{(]?(?<name>\w+)(?::?[-=](?<default>[^}]*))?[})]?\z")]
    private static partial Regex Variable();

    /// <summary>Matches a number, or seconds as in <c>20s</c> and <c>PT20S</c>.</summary>
    [GeneratedRegex(@"^(?:PT)?(?<number>-?[0-9]{1,18})[sS]?\z")]
    private static partial Regex Digits();

    [GeneratedRegex(@"^(?<number>[0-9]{1,10})(?<unit>ms|[smhd])?\z")]
    private static partial Regex Duration();

    [GeneratedRegex(@"^(?:[0-9{%_]|PT[0-9]|[A-Z]+_)")]
    private static partial Regex Placeholder();
}
