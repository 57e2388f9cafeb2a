using System.Buffers;
using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Simulation.Results.Secrecy;

namespace Simulation.Results.Problems;

/// <summary>
/// Masks the secrets of this process's inputs in its output. Readers register the secrets, and the encoder of each
/// output format calls <see cref="Mask"/>, so a secret is also hidden where an application or a message repeats it.
/// Simulations never read this state.
/// </summary>
internal static class Redaction
{
    private const string Stars = "***";

    /// <summary>The length of the prefix by which secrets are found, even if a report has shortened them.</summary>
    private const int PrefixLength = 8;

    /// <summary>The length from which the start of a secret is masked where text was cut off.</summary>
    private const int FragmentLengthMin = 3;

    /// <summary>Words that are often used as a password in a test, and that reports also contain.</summary>
    private static readonly string[] CommonWords = (
        "password postgres postgresql database rabbitmq cassandra cockroach sentinel localhost replication "
        + "application simulation scenario disabled required optional"
    ).Split(' ');

    private static ImmutableSortedDictionary<string, Entry> _entries = ImmutableSortedDictionary.Create<
        string,
        Entry
    >(StringComparer.Ordinal);
    private static ImmutableSortedSet<string> _names = ImmutableSortedSet.Create<string>(
        StringComparer.Ordinal
    );
    private static ImmutableList<(string Label, string Value)> _exempt = [];
    private static SecretIndex? _index;

    /// <summary>Whether any secret is registered.</summary>
    public static bool HasSecrets => !_entries.IsEmpty;

    private static SecretIndex CurrentIndex =>
        _index is { } index && index.IsCurrent ? index : _index = new SecretIndex(_entries, _exempt);

    /// <summary>
    /// Registers a secret. One that could be an ordinary word or number, such as <c>postgres</c>, is masked only
    /// after its label, because masking it everywhere would both damage the output and reveal it.
    /// </summary>
    /// <param name="label">The name that precedes the secret in the input.</param>
    /// <param name="isAlsoName">Whether the same text names a part of the scenario.</param>
    /// <param name="number">A number that distinguishes the masks of a matrix key's values, or 0 for none.</param>
    public static void Register(string label, string value, bool isAlsoName = false, int number = 0)
    {
        value = value.Trim();
        SecretReferences.Name(label, value);
        foreach (string form in FormsOf(value).Where(one => one.Length > 0))
        {
            Entry entry = new(form, label, NeedsLabel: isAlsoName || !IsDistinctive(label, form), number)
            {
                Secret = QuotedFormsOf(value).Contains(form) ? value : null,
            };
            ImmutableInterlocked.Update(ref _entries, all => all.SetItem(entry.ToString(), entry));
        }
    }

    /// <summary>Registers names and expressions. A secret within one of them is masked only after its label.</summary>
    public static void RegisterNames(IReadOnlyList<string> names) =>
        ImmutableInterlocked.Update(ref _names, all => all.Union(names));

    /// <summary>Declares that the value after a label is no secret, even if it is registered again later.</summary>
    public static void Exempt(string label, string value) =>
        ImmutableInterlocked.Update(ref _exempt, all =>
            all.Contains((label, value)) ? all : all.Add((label, value))
        );

    /// <summary>Registers the secrets in a command line, such as the password of a URL.</summary>
    public static void RegisterArguments(IEnumerable<string> words)
    {
        foreach (FoundSecret secret in words.SelectMany(word => Secrets.FindIn(word, TextOrigin.Scenario)))
        {
            Register(secret.Label, secret.Value);
        }
    }

    /// <summary>Returns the text with stars in place of the registered secrets.</summary>
    public static string Mask(string text) =>
        HasSecrets && Find(text) is { Count: > 0 } found ? Secrets.Replace(text, found, MaskOf) : text;

    /// <summary>Masks the text before it shortens it, because a part of a secret may not be recognized.</summary>
    public static string Shorten(string text, int lengthMax) =>
        Mask(text) is var masked && masked.Length > lengthMax ? masked[..lengthMax] + "..." : masked;

    /// <summary>Masks a line of a file that may not have been parsed, and keeps its columns.</summary>
    public static string MaskSourceLine(string line) =>
        Secrets.Replace(
            line,
            Secrets
                .FindIn(line, TextOrigin.SourceLine)
                .Where(one => !one.Value.StartsWith("${", StringComparison.Ordinal))
                .Concat(HasSecrets ? Find(line) : []),
            secret => new string('*', secret.Length)
        );

    /// <summary>Returns whether the text contains a registered secret.</summary>
    public static bool IsSensitive(string text) => HasSecrets && Find(text).Count > 0;

    /// <summary>
    /// Returns a text that is stored or downloaded, with <see cref="SecretReferences"/> in place of the secrets.
    /// </summary>
    public static string WithReferences(string text)
    {
        if (!HasSecrets)
        {
            return text;
        }

        // A block of YAML indents each line of a key.
        foreach (
            Entry block in _entries.Values.Where(one => one.Text == one.Secret && one.Text.Contains('\n'))
        )
        {
            string lines = string.Join(
                @"\s+",
                block.Text.Split('\n', StringSplitOptions.TrimEntries).Select(Regex.Escape)
            );
            text = Regex.Replace(text, lines, _ => SecretReferences.To(block.Text));
        }

        return Secrets.Replace(text, Find(text), found => CommonWords.Contains(found, StringComparer.Ordinal)
                ? found
            : CurrentIndex
                .ByPrefix[PrefixOf(found)]
                .FirstOrDefault(one => one.Text == found && one.Secret is not null)
                is { } entry
                ? SecretReferences.To(entry.Secret!)
            : Stars);
    }

    private static bool IsDistinctive(string label, string value) =>
        value.Length >= 14
        || (value.Length >= 6 && value.Any(char.IsLetter) && !value.Skip(1).All(char.IsAsciiLetterLower))
        || (
            value.Length >= PrefixLength
            && value.All(char.IsLetter)
            && SecretNames.IsPassword(label)
            && !CommonWords.Contains(value, StringComparer.OrdinalIgnoreCase)
        );

    /// <summary>Returns a secret as it appears in plain or quoted YAML or JSON.</summary>
    private static string[] QuotedFormsOf(string value) =>
        [
            value,
            value
                .Replace("\\", "\\\\", StringComparison.Ordinal)
                .Replace("\"", "\\\"", StringComparison.Ordinal)
                .Replace("\n", "\\n", StringComparison.Ordinal),
            value.Replace("'", "''", StringComparison.Ordinal),
        ];

    /// <summary>Returns a secret as it appears in quotes, in a URL, or line by line.</summary>
    private static IEnumerable<string> FormsOf(string value) =>
        [
            .. QuotedFormsOf(value),
            value.Trim('{', '}'),
            Uri.EscapeDataString(value),
            Uri.UnescapeDataString(value),
            .. value.Split('\n', StringSplitOptions.TrimEntries),
        ];

    private static string MaskOf(string secret) =>
        CurrentIndex.ByPrefix[PrefixOf(secret)].FirstOrDefault(one => one.Number > 0 && one.Text == secret)
            is { } entry
            ? $"{Stars}{entry.Number}"
            : Stars;

    private static string PrefixOf(string secret) => secret[..Math.Min(secret.Length, PrefixLength)];

    private static List<FoundSecret> Find(string text)
    {
        SecretIndex index = CurrentIndex;
        List<FoundSecret> found = text.Contains("...", StringComparison.Ordinal)
            ? [.. FindFragments(text, index)]
            : [];
        for (int start = 0; text.AsSpan(start).IndexOfAny(index.Prefixes) is >= 0 and var offset; start++)
        {
            start += offset;
            for (int length = Math.Min(PrefixLength, text.Length - start); length > 0; length--)
            {
                foreach (Entry entry in index.ByPrefix[text.Substring(start, length)])
                {
                    if (entry.LengthAt(text, start) is > 0 and var matched)
                    {
                        found.Add(new FoundSecret("", start, text.Substring(start, matched)));
                    }
                }
            }
        }

        return found;
    }

    /// <summary>Finds the secrets that a simulation has cut off within their prefix, at the start of a word.</summary>
    private static IEnumerable<FoundSecret> FindFragments(string text, SecretIndex index) =>
        from end in Enumerable.Range(0, text.Length)
        where text.AsSpan(end).StartsWith("...")
        from length in Enumerable.Range(FragmentLengthMin, PrefixLength - FragmentLengthMin)
        let start = end - length
        where start == 0 || (start > 0 && !char.IsLetterOrDigit(text[start - 1]))
        let fragment = text[start..end]
        where
            index.ByPrefix.Any(same =>
                same.Key.StartsWith(fragment, StringComparison.Ordinal) && same.Any(one => !one.NeedsLabel)
            )
        select new FoundSecret("", start, fragment);

    private sealed class SecretIndex(
        ImmutableSortedDictionary<string, Entry> entries,
        ImmutableList<(string Label, string Value)> exempt
    )
    {
        public bool IsCurrent => entries == _entries && exempt == _exempt;

        public ILookup<string, Entry> ByPrefix =>
            field ??= entries
                .Values.Where(one => !exempt.Contains((one.Label, one.Text)))
                .ToLookup(one => PrefixOf(one.Text), StringComparer.Ordinal);

        public SearchValues<string> Prefixes =>
            field ??= SearchValues.Create([.. ByPrefix.Select(one => one.Key)], StringComparison.Ordinal);
    }

    /// <summary>A secret, which is masked either everywhere or only after its label.</summary>
    private sealed record Entry(string Text, string Label, bool NeedsLabel, int Number)
    {
        /// <summary>
        /// The secret that a parser reads from the text, or null if the text is only derived from one.
        /// </summary>
        public string? Secret { get; init; }

        /// <summary>Returns the length of the secret at an index, or 0 if it is not there.</summary>
        public int LengthAt(string text, int start)
        {
            int length = text.AsSpan(start).CommonPrefixLength(Text);
            ReadOnlySpan<char> after = text.AsSpan(start + length);
            bool isWhole = length == Text.Length;
            if (
                isWhole
                && FollowsLabel(text.AsSpan(0, start))
                && (after.IsEmpty || !char.IsLetterOrDigit(after[0]))
            )
            {
                return length;
            }

            // The names come last, because a process that loads many scenarios has thousands of them.
            bool isCutOff = after is ['.', '.', '.', ..] or ['\u2026', ..];
            return !NeedsLabel && (isWhole || isCutOff) && !IsInName(text, start) ? length : 0;
        }

        private bool FollowsLabel(ReadOnlySpan<char> before)
        {
            ReadOnlySpan<char> label = before.TrimEnd(" \n:=,-[{\"'\\");
            return (label.Length < before.Length || Label is ['-', _])
                && label.EndsWith(Label.Length == 0 ? "//" : Label);
        }

        private bool IsInName(string text, int start) =>
            _names.Any(name =>
                name.IndexOf(Text, StringComparison.Ordinal) is >= 0 and var offset
                && start >= offset
                && text.AsSpan(start - offset).StartsWith(name)
            );
    }
}
