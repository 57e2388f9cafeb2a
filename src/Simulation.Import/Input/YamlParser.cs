using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Simulation.Import.Input;

/// <summary>Parses YAML documents. An alias shares the value of its anchor, so aliases take no extra memory.</summary>
internal sealed partial class YamlParser
{
    private const int DepthMax = 128;
    private const int MergedEntriesMax = 10_000;
    private const int CharactersMax = 64 << 20;

    private readonly Dictionary<AnchorName, YamlValue> _anchors = [];
    private readonly string _file;
    private readonly Parser _parser;

    private YamlParser(string file, string text)
    {
        _file = file;

        // Helm often indents the empty first line of a block. kubectl accepts that, and YamlDotNet does not.
        _parser = new(
            new StringReader(
                EmptyFirstLines()
                    .Replace(text, lines => lines.Value.Replace(" ", "", StringComparison.Ordinal))
            )
        );
    }

    /// <summary>Reads a stream as text.</summary>
    /// <exception cref="ImportException">The text is longer than 64 MiB.</exception>
    public static string ReadText(string file, Stream stream)
    {
        using StreamReader reader = new(stream, leaveOpen: true);
        System.Text.StringBuilder text = new();
        char[] block = new char[1 << 14];
        for (int count; (count = reader.Read(block)) > 0; )
        {
            if (text.Append(block, 0, count).Length > CharactersMax)
            {
                throw new ImportException($"{file}: a YAML file may have at most 64 MiB; split it");
            }
        }

        return text.ToString();
    }

    /// <summary>Returns the documents that are not empty.</summary>
    /// <param name="onDocument">Sees each document as soon as it is read, so that it can enforce a limit.</param>
    /// <exception cref="ImportException">The text is not valid YAML.</exception>
    public static List<YamlValue> Parse(string file, string text, Action<YamlValue>? onDocument = null)
    {
        YamlParser parser = new(file, text);
        try
        {
            return parser.ReadDocuments(onDocument);
        }
        catch (YamlException error)
        {
            throw FindPastingMistake(file, text, error)
                ?? new YamlValue(file, error.Start.Line, error.Start.Column).Error(
                    $"malformed YAML: {error.Message}"
                );
        }
        catch (InvalidOperationException)
        {
            // YamlDotNet's scanner throws this for some unclosed brackets.
            throw parser.Here().Error("malformed YAML: check the brackets and quotes from here on");
        }
    }

    /// <summary>Returns a clear error for a tab, a Markdown fence or a no-break space, or else null.</summary>
    private static ImportException? FindPastingMistake(string file, string text, YamlException error)
    {
        string[] lines = text.Split('\n');
        ImportException? Find(Predicate<string> isWrong, string advice) =>
            Array.FindIndex(lines, isWrong) is >= 0 and var index
                ? new YamlValue(file, index + 1, 1).Error("malformed YAML: " + advice)
                : null;
        return error.Message.Contains(" tab", StringComparison.Ordinal)
            ? Find(line => line.TrimStart(' ').StartsWith('\t'), "indent with spaces, not tabs")
            : Find(line => line.StartsWith("```", StringComparison.Ordinal), "remove the Markdown code fence")
                ?? Find(
                    line =>
                        line.Contains(":\u00A0", StringComparison.Ordinal)
                        || line.TrimStart(' ').StartsWith('\u00A0'),
                    "replace the no-break spaces with ordinary spaces"
                );
    }

    private YamlValue Here() =>
        new(_file, _parser.Current?.Start.Line ?? 1, _parser.Current?.Start.Column ?? 1);

    private List<YamlValue> ReadDocuments(Action<YamlValue>? onDocument)
    {
        List<YamlValue> documents = [];
        _parser.Consume<StreamStart>();
        while (_parser.TryConsume<DocumentStart>(out _))
        {
            documents.Add(ReadValue(0));
            onDocument?.Invoke(documents[^1]);
            _parser.Consume<DocumentEnd>();
        }

        return documents.FindAll(document => !document.IsEmpty);
    }

    private YamlValue ReadValue(int depth)
    {
        YamlValue position = Here();
        if (depth > DepthMax)
        {
            throw position.Error($"the YAML is nested more than {DepthMax} levels deep");
        }

        if (_parser.TryConsume<AnchorAlias>(out AnchorAlias? alias))
        {
            return _anchors.GetValueOrDefault(alias.Value)
                ?? throw position.Error("malformed YAML: the alias has no anchor before it");
        }

        NodeEvent start = _parser.Consume<NodeEvent>();
        YamlValue value = start switch
        {
            Scalar { Style: ScalarStyle.Plain, Value: "" or "~" or "null" } => position,
            Scalar scalar => position with { Text = scalar.Value },
            SequenceStart => position with { Items = ReadItems(depth) },
            _ => position with { Entries = ReadEntries(depth) },
        };
        if (!start.Anchor.IsEmpty)
        {
            _anchors[start.Anchor] = value;
        }

        return value;
    }

    private List<YamlValue> ReadItems(int depth)
    {
        List<YamlValue> items = [];
        while (!_parser.TryConsume<SequenceEnd>(out _))
        {
            items.Add(ReadValue(depth + 1));
        }

        return items;
    }

    private List<(YamlValue Key, YamlValue Value)> ReadEntries(int depth)
    {
        List<(YamlValue Key, YamlValue Value)> entries = [];
        while (!_parser.TryConsume<MappingEnd>(out _))
        {
            YamlValue key = ReadValue(depth + 1);
            if (key.Text is null && !key.IsEmpty)
            {
                throw key.Error("malformed YAML: a key must be text");
            }

            YamlValue value = ReadValue(depth + 1);
            if (key.Text != "<<")
            {
                entries.Add((key, value));
                continue;
            }

            // The last entry with a key wins, so merged entries go first.
            foreach (YamlValue merged in value.Items.Append(value))
            {
                entries.InsertRange(0, merged.Entries);
                if (entries.Count > MergedEntriesMax)
                {
                    throw key.Error($"a merge key may add at most {MergedEntriesMax} entries");
                }
            }
        }

        return entries;
    }

    [GeneratedRegex(@"[|>][-+]? *\r?\n(?: *\r?\n)+")]
    private static partial Regex EmptyFirstLines();
}
