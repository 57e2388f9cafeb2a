using System.Globalization;
using System.Text;
using Comments = System.Collections.Generic.IReadOnlyDictionary<
    Simulation.Language.Yaml.YamlMap,
    System.Collections.Generic.List<string>
>;

namespace Simulation.Language.Yaml;

/// <summary>
/// Writes nodes as canonical YAML that round-trips and is identical on every machine. It indents by two spaces,
/// keeps the key order and quotes only if needed.
/// </summary>
internal static class ResolvedYamlWriter
{
    /// <summary>Returns the YAML text, which ends with a line feed.</summary>
    public static string Write(YamlNode root) => Write(root, null);

    /// <summary>Returns a node on one line, with brackets around its maps and lists.</summary>
    public static string WriteFlow(YamlNode node) =>
        node switch
        {
            YamlMap map =>
                $"{{{string.Join(", ", map.Entries.Select(one => $"{WriteFlow(one.Key)}: {WriteFlow(one.Value)}"))}}}",
            YamlList list => $"[{string.Join(", ", list.Items.Select(WriteFlow))}]",
            YamlScalar => FormatInline(node),
        };

    /// <summary>Returns the text, with the given comment lines after the entries of each map.</summary>
    internal static string Write(YamlNode root, Comments? comments)
    {
        var text = new StringBuilder();
        if (root is YamlScalar or YamlMap { Entries.Count: 0 } or YamlList { Items.Count: 0 })
        {
            return FormatInline(root) + "\n";
        }

        AppendBlock(text, root, comments, 0, isAfterDash: false);
        return text.ToString();
    }

    private static void AppendBlock(
        StringBuilder text,
        YamlNode node,
        Comments? comments,
        int indent,
        bool isAfterDash
    )
    {
        bool isFirst = isAfterDash;
        switch (node)
        {
            case YamlMap map:
                foreach (YamlEntry entry in map.Entries)
                {
                    text.Append(' ', isFirst ? 0 : indent).Append(FormatKey(entry.Key)).Append(':');
                    if (IsScriptSource(map, entry))
                    {
                        AppendLiteral(text, ((YamlScalar)entry.Value).Text, indent + 2);
                    }
                    else
                    {
                        AppendValue(text, entry.Value, comments, indent + 2);
                    }

                    isFirst = false;
                }

                AppendComments(text, map, comments, indent);
                break;
            case YamlList list:
                foreach (YamlNode item in list.Items)
                {
                    text.Append(' ', isFirst ? 0 : indent).Append('-');
                    AppendItem(text, item, comments, indent + 2);
                    isFirst = false;
                }

                break;
            default:
                throw new Simulation.Kernel.InvariantViolation("only maps and lists are blocks");
        }
    }

    /// <summary>
    /// Returns whether an entry is the code of a script that a literal block keeps unchanged. Other text stays quoted,
    /// because run ids depend on its form.
    /// </summary>
    private static bool IsScriptSource(YamlMap map, YamlEntry entry) =>
        entry is { Key.Text: "source", Value: YamlScalar { Text: [_, .., > ' ', '\n'] code } }
        && map["file"] is not null
        && code.All(letter => letter is '\n' or '\t' || !NeedsEscape(letter));

    private static void AppendLiteral(StringBuilder text, string lines, int indent)
    {
        text.Append(char.IsWhiteSpace(lines[0]) ? " |2\n" : " |\n");
        foreach (string line in lines[..^1].Split('\n'))
        {
            text.Append(' ', line.Length == 0 ? 0 : indent).Append(line).Append('\n');
        }
    }

    private static void AppendValue(StringBuilder text, YamlNode value, Comments? comments, int indent)
    {
        if (IsInline(value))
        {
            text.Append(' ').Append(FormatInline(value)).Append('\n');
            AppendComments(text, value, comments, indent);
            return;
        }

        text.Append('\n');
        AppendBlock(text, value, comments, indent, isAfterDash: false);
    }

    private static void AppendItem(StringBuilder text, YamlNode item, Comments? comments, int indent)
    {
        text.Append(' ');
        if (IsInline(item))
        {
            text.Append(FormatInline(item)).Append('\n');
            return;
        }

        AppendBlock(text, item, comments, indent, isAfterDash: true);
    }

    private static void AppendComments(StringBuilder text, YamlNode node, Comments? comments, int indent)
    {
        foreach (string line in node is YamlMap map ? comments?.GetValueOrDefault(map) ?? [] : [])
        {
            text.Append(' ', indent).Append("# ").Append(line.ReplaceLineEndings(" ")).Append('\n');
        }
    }

    private static bool IsInline(YamlNode node) =>
        node switch
        {
            YamlScalar => true,
            YamlMap map => map.Entries.Count == 0,
            YamlList list => list.Items.All(item => item is YamlScalar),
        };

    private static string FormatInline(YamlNode node) =>
        node switch
        {
            YamlScalar scalar => QuoteIfNeeded(scalar),
            YamlMap => "{}",
            YamlList list => "[" + string.Join(", ", list.Items.Select(FormatInline)) + "]",
        };

    /// <summary>Keeps the quotes of a key such as <c>"n"</c>, which the reader refuses without them.</summary>
    private static string FormatKey(YamlScalar key) =>
        !key.IsPlain && YamlReader.ReservedWords.Contains(key.Text, StringComparer.OrdinalIgnoreCase)
            ? DoubleQuote(key.Text)
            : QuoteIfNeeded(key);

    private static string QuoteIfNeeded(YamlScalar scalar)
    {
        if (scalar.IsNull)
        {
            return "~";
        }

        bool isSafe =
            scalar.Text.Length > 0
            && scalar.Text.All(letter =>
                char.IsAsciiLetterOrDigit(letter) || letter is '.' or '_' or '/' or '-' or '%' or '$' or '+'
            )
            && char.IsAsciiLetterOrDigit(scalar.Text[0])
            && (scalar.IsPlain || scalar.Text is not ("null" or "true" or "false"));
        return isSafe ? scalar.Text : DoubleQuote(scalar.Text);
    }

    private static bool NeedsEscape(char letter) =>
        letter is < ' ' or '\u007f' or '\u0085' or '\u2028' or '\u2029' or '\ufeff';

    private static string DoubleQuote(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (char letter in text)
        {
            _ = letter switch
            {
                '"' => quoted.Append("\\\""),
                '\\' => quoted.Append("\\\\"),
                '\n' => quoted.Append("\\n"),
                _ when NeedsEscape(letter) => quoted.Append(
                    CultureInfo.InvariantCulture,
                    $"\\u{(int)letter:x4}"
                ),
                _ => quoted.Append(letter),
            };
        }

        return quoted.Append('"').ToString();
    }
}
