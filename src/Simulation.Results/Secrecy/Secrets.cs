using System.Text;
using System.Text.RegularExpressions;

namespace Simulation.Results.Secrecy;

/// <summary>Where text comes from, which decides how readily it is taken for a secret.</summary>
internal enum TextOrigin
{
    /// <summary>One of simlab's own options, or a script. Keys and tokens are usually simulated data there.</summary>
    Scenario,

    /// <summary>A line of a file that may not be valid YAML.</summary>
    SourceLine,

    /// <summary>A variable, argument, header or setting of another program.</summary>
    Program,
}

/// <summary>A secret within a string.</summary>
/// <param name="Label">The name or user that precedes it, or an empty string.</param>
/// <param name="Start">Its index in the text.</param>
/// <param name="Value">The secret as written, without quotes.</param>
internal sealed record FoundSecret(string Label, int Start, string Value);

/// <summary>Recognizes passwords, keys and tokens, for import and for all output.</summary>
internal static partial class Secrets
{
    /// <summary>Import's replacement of a secret. It is valid Base64, and long enough for a 256-bit key.</summary>
    public const string Placeholder = "placeholderplaceholderplaceholderplaceholder";

    /// <summary>The longest ordinary value that is searched for further pairs, which keeps the time linear.</summary>
    private const int RescannedLengthMax = 256;

    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant;

    /// <summary>Returns whether the whole value of a setting is a secret.</summary>
    public static bool IsSecret(string name, string value, TextOrigin origin)
    {
        SecretHint hint = SecretNames.HintOf(name);
        bool isOfProgram =
            origin == TextOrigin.Program || (origin == TextOrigin.SourceLine && name.Any(char.IsUpper));
        bool isLikely = hint switch
        {
            SecretHint.Strong => true,
            SecretHint.Weak => isOfProgram || LooksRandom(value),
            SecretHint.Key => isOfProgram,
            _ => false,
        };
        return isLikely && !Harmless().IsMatch(value);
    }

    /// <summary>Returns the secrets in URLs, connection strings, JSON, SQL and headers. They may overlap.</summary>
    public static IEnumerable<FoundSecret> FindIn(string text, TextOrigin origin) =>
        text.AsSpan().ContainsAny("=: ") ? FindInUrls(text).Concat(FindInPairs(text, origin)) : [];

    /// <summary>Returns the long words that mix letters and digits.</summary>
    public static IEnumerable<FoundSecret> FindTokens(string text) =>
        from word in LongWord().Matches(text)
        where word.Value.Count(char.IsAsciiDigit) > 1 && word.Value.Any(char.IsAsciiLetter)
        select new FoundSecret("", word.Index, word.Value);

    /// <summary>Replaces secrets. The function gets each part of the text that is not yet replaced.</summary>
    public static string Replace(
        string text,
        IEnumerable<FoundSecret> secrets,
        Func<string, string> replacement
    )
    {
        StringBuilder result = new();
        int end = 0;
        foreach (
            FoundSecret secret in secrets.OrderBy(one => one.Start).ThenByDescending(one => one.Value.Length)
        )
        {
            int start = Math.Max(secret.Start, end);
            if (secret.Start + secret.Value.Length > start)
            {
                result.Append(text, end, start - end);
                end = secret.Start + secret.Value.Length;
                result.Append(replacement(text[start..end]));
            }
        }

        return result.Append(text, end, text.Length - end).ToString();
    }

    private static bool LooksRandom(string value) =>
        value.Length >= 7
        && value.Any(char.IsAsciiDigit)
        && value.Any(char.IsAsciiLetter)
        && !value.AsSpan().ContainsAny(" (");

    private static IEnumerable<FoundSecret> FindInUrls(string text) =>
        from url in UserInfo().Matches(text)
        let password = url.Groups["password"]
        where !Harmless().IsMatch(password.Value)
        select new FoundSecret(url.Groups["user"].Value, password.Index, password.Value);

    private static IEnumerable<FoundSecret> FindInPairs(string text, TextOrigin origin)
    {
        int end = 0;
        foreach (Match pair in NameAndSeparator().Matches(text))
        {
            string name = pair.Groups["name"].Value;
            if (pair.Index < end || SecretNames.HintOf(name) == SecretHint.None)
            {
                continue;
            }

            int start = pair.Index + pair.Length;
            bool isAfterSemicolon = text.AsSpan(0, pair.Index).TrimEnd(' ').EndsWith(';');
            bool isTight = pair.Value.EndsWith(name + "=", StringComparison.Ordinal);
            bool isColon = pair.Value.Contains(':');
            Match quoted = QuotedValue().Match(text, start);
            Regex? unquoted =
                pair.Groups["word"].Success ? WordValue()
                : origin == TextOrigin.Program
                    ? (isAfterSemicolon ? ValueUntilSemicolon() : ValueUntilNextPair())
                : isTight ? ValueUntilNextPair()
                : isColon && origin == TextOrigin.SourceLine ? YamlValue()
                : null;
            Group? value = quoted.Success ? quoted.Groups["value"] : unquoted?.Match(text, start);

            // In "where key = 'a'" or "basic plan", the name alone is no evidence.
            bool isSetting = isTight || isColon || isAfterSemicolon || name[0] == '-';
            if (
                value is { Success: true }
                && IsSecret(name, value.Value, isSetting ? origin : TextOrigin.Scenario)
            )
            {
                end = value.Index + value.Length;
                yield return new FoundSecret(name, value.Index, value.Value);
            }
            else if (value is { Length: > RescannedLengthMax })
            {
                end = value.Index + value.Length;
            }
        }
    }

    /// <summary>Matches switches, quantities, references, and what import writes for simulated servers.</summary>
    [GeneratedRegex(
        @"^(|true|false|on|off|yes|no|none|null|~|\d{1,3}|[\d.]+(ms|us|[smhd%]|/s|[kmg]i?b)"
            + @"|((bearer|basic) )?\$\(SECRET_\w+\)"
            + @"|((bearer|basic) |[\w-]+=)?\{[\w.-]+\}|http://[\w-]+-1:.*|guest|((bearer|basic) )?"
            + Placeholder
            + ")$",
        Options
    )]
    private static partial Regex Harmless();

    [GeneratedRegex(
        """(?<![\w.-])((?<name>[\w.-]{1,100})((\\?["'])?[ ]?:(?!//)[ ]*|[ ]*=(?![=>])[ ]*)"""
            + """|(?<word>(?<name>bearer|basic|requirepass|masterauth|--[\w-]{1,100})("?,)?[ ]+(?!-)"""
            + "|(?<name>password)[ ]+(?=')))",
        Options
    )]
    private static partial Regex NameAndSeparator();

    /// <summary>Matches quotes, and the braces of ODBC. A doubled closing character is part of the value.</summary>
    [GeneratedRegex(
        """\G("(?<value>(\\.|""|[^"\\\n]){0,8192})"|'(?<value>(''|[^'\n]){0,8192})'"""
            + @"|(?<==)(?<value>\{(\}\}|[^}\n]){0,512}\})(?=[;""']|$))",
        Options
    )]
    private static partial Regex QuotedValue();

    [GeneratedRegex(@"\G[^;\n]+", Options)]
    private static partial Regex ValueUntilSemicolon();

    [GeneratedRegex("""\G((?![,& ]+[\w.-]{1,100}=|[ ]--|["'`]([,;)}\]\s]|$))[^;\n]){1,8192}""", Options)]
    private static partial Regex ValueUntilNextPair();

    [GeneratedRegex("""\G[^\s"'`,;\]]+""", Options)]
    private static partial Regex WordValue();

    [GeneratedRegex(@"\G[^{\[$,}][^,}]*", Options)]
    private static partial Regex YamlValue();

    /// <summary>Matches the password of a URL, even with an unescaped slash or at sign, but not a port.</summary>
    [GeneratedRegex(
        @"://(?<user>[^/\s:]{0,256}):(?!(\d+|\$?\{[\w.-]+\})[/?,;""' ])(?<password>(?>[^@\n]{1,2048})(@[^@/?\s]*)*)@",
        Options
    )]
    private static partial Regex UserInfo();

    [GeneratedRegex("[A-Za-z0-9+]{20,}")]
    private static partial Regex LongWord();
}
