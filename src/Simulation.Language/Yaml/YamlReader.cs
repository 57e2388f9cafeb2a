using Simulation.Language.Problems;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Simulation.Language.Yaml;

/// <summary>
/// Parses YAML, including JSON, into nodes with source positions. Invalid input is reported as problems and
/// never throws.
/// </summary>
internal sealed class YamlReader
{
    private const int DepthMax = 64;

    internal static readonly string[] ReservedWords =
    [
        "on",
        "off",
        "yes",
        "no",
        "true",
        "false",
        "null",
        "~",
        "y",
        "n",
    ];

    private readonly string _file;
    private readonly ProblemList _problems;
    private readonly SyntaxProblems _syntaxProblems;
    private readonly Anchors _anchors;
    private readonly IParser _parser;
    private readonly Stack<(char Bracket, Mark Opened)> _openBrackets = new();
    private YamlNode? _lastKey;
    private int _depth;

    private YamlReader(string file, string text, ProblemList problems)
    {
        _file = file;
        _syntaxProblems = new SyntaxProblems(file, text, problems);
        _problems = problems;
        _anchors = new Anchors(problems);
        _parser = new Parser(new StringReader(text));
    }

    /// <summary>Returns the file's only document, or null after a fatal problem.</summary>
    public static YamlNode? Read(string file, string text, ProblemList problems)
    {
        return
            RawText.ReportInvalidCharacter(file, text, problems)
            || RawText.ReportTabs(file, text, problems)
            || NodeLimit.ReportExcess(file, text, DepthMax, problems)
            ? null
            : new YamlReader(file, text, problems).ReadDocument();
    }

    private YamlNode? ReadDocument()
    {
        try
        {
            _parser.MoveNext();
            if (NextDocument() is null)
            {
                Report(
                    ProblemCode.NotAMap,
                    new SourceSpan(_file, 1, 1, 1),
                    "the file is empty",
                    "start the file with 'scenario: v1'"
                );
                return null;
            }

            YamlNode root = ReadNode();
            RejectUnicodeSpace(root);
            _parser.MoveNext();
            if (NextDocument() is { } next)
            {
                Report(
                    ProblemCode.Unsupported,
                    SpanOf(next.Start, 3),
                    "the file has more than one YAML document",
                    "put each scenario in its own file"
                );
            }

            return root;
        }
        catch (YamlException error)
        {
            _syntaxProblems.Report(error.Message, error.Start, InnermostOpenBracket());
        }
        catch (Exception error)
            when (error
                    is InvalidOperationException
                        or ArgumentException
                        or FormatException
                        or OverflowException
                        or IndexOutOfRangeException
                        or NullReferenceException
            )
        {
            // The parser throws these exceptions on some malformed input, so treat them as syntax errors.
            _syntaxProblems.Report(
                "unexpected end of file",
                _parser.Current?.End ?? Mark.Empty,
                InnermostOpenBracket()
            );
        }

        return null;
    }

    /// <summary>Moves to the root of the next document that is not empty. Returns its start, or null.</summary>
    private DocumentStart? NextDocument()
    {
        while (_parser.MoveNext() && _parser.Current is DocumentStart start)
        {
            Advance();
            if (_parser.Current is not Scalar { Value: "", Style: ScalarStyle.Plain })
            {
                return start;
            }

            Advance();
        }

        return null;
    }

    private (char Bracket, Mark At)? InnermostOpenBracket() =>
        _openBrackets.Count > 0 ? _openBrackets.Peek() : null;

    /// <summary>Reads the node that begins at the current event and leaves its last event current.</summary>
    private YamlNode ReadNode()
    {
        var start = _parser.Current as NodeEvent;
        if (start is { Tag: { IsEmpty: false, IsNonSpecific: false } })
        {
            Report(
                ProblemCode.Unsupported,
                SpanOf(start.Start, 1),
                "YAML tags are not supported",
                "remove the tag"
            );
        }

        YamlNode node = ReadValue();
        if (start is { Anchor.IsEmpty: false })
        {
            _anchors.Define(start.Anchor.Value, node);
        }

        return node;
    }

    private YamlNode ReadValue()
    {
        switch (_parser.Current)
        {
            case Scalar scalar:
                return WarnAboutTypographicQuotes(
                    new YamlScalar(SpanOf(scalar), scalar.Value, scalar.Style == ScalarStyle.Plain)
                );
            case SequenceStart start:
                return ReadNested(start, '[', start.Style == SequenceStyle.Flow, () => ReadList(start));
            case MappingStart start:
                return ReadNested(start, '{', start.Style == MappingStyle.Flow, () => ReadMap(start));
            case AnchorAlias alias:
                if (_anchors.Resolve(alias.Value.Value, SpanOf(alias), DepthMax - _depth) is { } node)
                {
                    return node;
                }

                _problems.Spoil(SpanOf(alias));
                return new YamlScalar(SpanOf(alias), "", true);
            default:
                throw new YamlException(_parser.Current!.Start, _parser.Current.End, "a value was expected");
        }
    }

    /// <summary>Warns if an unquoted scalar is wrapped in typographic quotes.</summary>
    private YamlScalar WarnAboutTypographicQuotes(YamlScalar scalar)
    {
        if (scalar.IsPlain && Typography.StripQuotes(scalar.Text) is { } word)
        {
            _problems.Warning(
                ProblemCode.Syntax,
                scalar.Span,
                $"the typographic quotes in {scalar.Text} are read as part of the name",
                $"did you mean \"{word}\"?"
            );
        }

        return scalar;
    }

    /// <summary>
    /// Reports a key and value that were parsed as one scalar because a Unicode space separates them.
    /// </summary>
    private void RejectUnicodeSpace(YamlNode? node)
    {
        if (
            node is YamlScalar { IsPlain: true } scalar
            && Typography.FindUnicodeSpace(scalar.Text) is { } offset
        )
        {
            _syntaxProblems.ReportUnicodeSpace(scalar.Span.Part(offset, 1));
            _problems.Spoil(scalar.Span);
        }
    }

    private T ReadNested<T>(NodeEvent start, char bracket, bool isFlow, Func<T> read)
    {
        if (++_depth > DepthMax)
        {
            throw new YamlException(start.Start, start.End, SyntaxProblems.TooDeepMessage);
        }

        if (isFlow)
        {
            _openBrackets.Push((bracket, start.Start));
        }

        T node = read();
        if (isFlow)
        {
            _openBrackets.Pop();
        }

        _depth--;
        return node;
    }

    private YamlList ReadList(SequenceStart start)
    {
        var items = new List<YamlNode>();
        Advance();
        while (_parser.Current is not SequenceEnd)
        {
            YamlNode item = ReadNode();
            RejectUnicodeSpace(item);
            items.Add(item);
            Advance();
        }

        if (start.Style == SequenceStyle.Flow)
        {
            items = [.. FlowArguments.Join(items)];
            FlowArguments.WarnAboutSplitNumber(items, _problems);
        }

        return new YamlList(SpanOf(start.Start, 1), items);
    }

    private YamlMap ReadMap(MappingStart start)
    {
        var pairs = new List<(YamlNode? Key, YamlNode? Value)>();
        bool hasCountsAsKeys = _lastKey is YamlScalar { Text: "histogram" };
        Advance();
        while (_parser.Current is not MappingEnd)
        {
            YamlNode key = _lastKey = ReadNode();
            Advance();
            int anchorCount = _anchors.DefinitionCount;
            YamlNode value = ReadNode();
            if (_depth > 1 || _anchors.DefinitionCount == anchorCount || !Anchors.IsDefinitionKey(key))
            {
                pairs.Add((key, value));
            }

            Advance();
        }

        if (start.Style == MappingStyle.Flow)
        {
            FlowArguments.Join(pairs);
        }

        var entries = new List<YamlEntry>();
        var linesByKey = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach ((YamlNode? key, YamlNode? value) in pairs)
        {
            RejectUnicodeSpace(key);
            if (value?.Span.Line > key?.Span.Line)
            {
                RejectUnicodeSpace(value);
            }

            if (key is YamlScalar word && value is not null && ValidateKey(word, linesByKey, hasCountsAsKeys))
            {
                entries.Add(new YamlEntry(word, value));
            }
            else if (key is not YamlScalar && key is not null)
            {
                Report(ProblemCode.BadKey, key.Span, $"a key must be a string, not {key.Shape}");
            }
        }

        int merge = entries.FindIndex(entry => entry.Key is { Text: "<<", IsPlain: true });
        if (merge >= 0)
        {
            YamlNode sources = entries[merge].Value;
            entries.RemoveAt(merge);
            entries.InsertRange(merge, _anchors.Merge(sources, linesByKey.Keys));
        }

        return new YamlMap(SpanOf(start.Start, 1), entries);
    }

    private bool ValidateKey(YamlScalar key, Dictionary<string, int> linesByKey, bool allowsNumber)
    {
        if (!linesByKey.TryAdd(key.Text, key.Span.Line))
        {
            Report(
                ProblemCode.DuplicateKey,
                key.Span,
                $"duplicate key '{key.Text}'",
                $"the first one is on line {linesByKey[key.Text]}"
            );
            return false;
        }

        bool isNumber =
            key.Text.Length > 0 && key.Text.All(letter => char.IsAsciiDigit(letter) || letter is '.' or '-');
        bool isReserved = ReservedWords.Contains(key.Text, StringComparer.OrdinalIgnoreCase);
        if (key.Text.Length == 0 || (key.IsPlain && ((isNumber && !allowsNumber) || isReserved)))
        {
            Report(
                ProblemCode.BadKey,
                key.Span,
                $"'{key.Text}' is not a valid key",
                "use a name that YAML does not read as a number, boolean or null"
            );
            return false;
        }

        return true;
    }

    private void Advance()
    {
        if (!_parser.MoveNext())
        {
            throw new InvalidOperationException("the text ends inside a list or map");
        }
    }

    private void Report(string code, SourceSpan where, string message, string? suggestion = null) =>
        _problems.Error(code, where, message, suggestion);

    private SourceSpan SpanOf(ParsingEvent node)
    {
        bool isOneLine = node.Start.Line == node.End.Line;
        return SpanOf(node.Start, isOneLine ? (int)(node.End.Column - node.Start.Column) : 1);
    }

    private SourceSpan SpanOf(Mark start, int length) =>
        new(_file, Math.Max(1, (int)start.Line), Math.Max(1, (int)start.Column), Math.Max(1, length));
}
