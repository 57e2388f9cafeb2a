namespace Simulation.Import.Input;

/// <summary>A YAML scalar, list or map with its position. Looking up a missing key gives an empty value.</summary>
internal sealed record YamlValue(string File, long Line, long Column)
{
    /// <summary>The text of a scalar, or null for a list, a map or an empty value.</summary>
    public string? Text { get; init; }

    public IReadOnlyList<YamlValue> Items { get; init; } = [];

    public IReadOnlyList<(YamlValue Key, YamlValue Value)> Entries { get; init; } = [];

    /// <summary>Whether the value is missing, null, <c>[]</c> or <c>{}</c>.</summary>
    public bool IsEmpty => Text is null && Items.Count == 0 && Entries.Count == 0;

    /// <summary>Whether the value is false in YAML 1.1, which kubectl reads.</summary>
    public bool IsFalse => Text?.ToUpperInvariant() is "FALSE" or "NO" or "N" or "OFF";

    /// <summary>The file name and line, without the folder, so that it does not depend on the current folder.</summary>
    public string Location => $"{Path.GetFileName(File)}:{Line}";

    public YamlValue this[string key] =>
        Entries.LastOrDefault(entry => entry.Key.Text == key).Value ?? new(File, Line, Column);

    public bool Has(string key) => Entries.Any(entry => entry.Key.Text == key);

    /// <summary>Returns an error at this value's position.</summary>
    public ImportException Error(string message) => new($"{File}:{Line}:{Column}: {message}");

    /// <summary>Returns the value as an integer in a range, or null if it is empty.</summary>
    /// <exception cref="ImportException">The value is something else.</exception>
    public int? AsInteger(string key, int min, int max = int.MaxValue) =>
        IsEmpty ? null
        : int.TryParse(Text, System.Globalization.CultureInfo.InvariantCulture, out int number)
        && number >= min
        && number <= max
            ? number
        : throw Invalid(
            key,
            max == int.MaxValue ? $"an integer of at least {min}" : $"an integer from {min} to {max}"
        );

    /// <summary>Returns the error for a value that does not have the expected form.</summary>
    public ImportException Invalid(string key, string expected) =>
        Error($"'{key}' must be {expected}" + (Text is { Length: <= 40 } ? $", not '{Text}'" : ""));
}
