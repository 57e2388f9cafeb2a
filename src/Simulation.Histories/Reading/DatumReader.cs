using System.Runtime.InteropServices;
using System.Text;

namespace Simulation.Histories.Reading;

/// <summary>
/// A streaming parser for a sequence of JSON or EDN values. EDN treats commas as whitespace. An EDN tag such
/// as <c>#inst</c> is skipped, and the tagged value is kept.
/// </summary>
/// <param name="text">The text to parse.</param>
/// <param name="start">The offset of the first value in the text.</param>
/// <param name="end">The offset at which the text ends.</param>
/// <param name="firstLine">The one-based line of the first value.</param>
/// <param name="firstColumn">The one-based column of the first value.</param>
/// <param name="isJson">True for JSON, false for EDN.</param>
/// <param name="words">The pool that interns strings.</param>
/// <param name="following">The rest of the input, if any. It is read in chunks, and parsed top-level values
/// are discarded from the buffer.</param>
internal sealed class DatumReader(
    string text,
    int start,
    int end,
    int firstLine,
    int firstColumn,
    bool isJson,
    StringPool words,
    TextReader? following = null
)
{
    private const int MaxDepth = 64;
    private const int QuotedLengthMax = 200;
    private const int ChunkLength = 1 << 16;

    /// <summary>
    /// The number of unread characters below which the buffer is refilled between top-level values.
    /// </summary>
    private const int RefillThreshold = 1 << 12;

    /// <summary>The items read so far of all open lists and maps, with the innermost last.</summary>
    private readonly List<Datum> _items = new(16);
    private char[] _chunk = [];
    private string _text = text;
    private int _position = start;
    private int _end = end;
    private int _line = firstLine;
    private int _lineStart = start - firstColumn + 1;
    private int _depth;
    private int _discardDepth;

    /// <summary>The first syntax error, at which parsing stops.</summary>
    public HistoryProblem? Problem { get; private set; }

    private int Column => _position - _lineStart + 1;

    private bool HasMore => _position < _end || TryFillBuffer();

    private char Current => HasMore ? _text[_position] : '\0';

    /// <summary>Skips whitespace and comments. Returns false at the end of the input.</summary>
    public bool MoveToNext() =>
        (_position < _end && _text[_position] is '"' or ':' or (> ';' and <= '~')) || SkipBlanks();

    private bool SkipBlanks()
    {
        while (HasMore && Problem is null)
        {
            char c = _text[_position];
            if (c == '\n')
            {
                _position++;
                _line++;
                _lineStart = _position;
            }
            else if (char.IsWhiteSpace(c) || (c == ',' && !isJson))
            {
                _position++;
            }
            else if (c == ';' && !isJson)
            {
                while (HasMore && _text[_position] != '\n')
                {
                    _position++;
                }
            }
            else if (c == '#' && !isJson && HasLookahead(1) && _text[_position + 1] == '_')
            {
                // EDN's #_ discards the next value.
                _position += 2;
                Discard();
            }
            else
            {
                return true;
            }
        }

        return false;
    }

    private void Discard()
    {
        if (++_discardDepth > MaxDepth)
        {
            Fail($"more than {MaxDepth} values in a row are discarded with '#_'");
        }

        Read();
        _discardDepth--;
    }

    /// <summary>
    /// Consumes a list's opening bracket if one is next, so that the items can be streamed.
    /// </summary>
    public bool TryEnterList()
    {
        if (!MoveToNext() || Current is not ('[' or '('))
        {
            return false;
        }

        _position++;
        return true;
    }

    /// <summary>Consumes the given punctuation character if it is next.</summary>
    public bool TrySkip(char character)
    {
        if (!MoveToNext() || Current != character)
        {
            return false;
        }

        _position++;
        return true;
    }

    /// <summary>
    /// Reads the next value. Returns null at the end of the input or after a <see cref="Problem"/>.
    /// </summary>
    public Datum? Read()
    {
        if (
            _depth == 0
            && (_end - _position < RefillThreshold || _position > Math.Max(_end / 2, 2 * ChunkLength))
        )
        {
            TryFillBuffer();
        }

        if (Problem is not null || !MoveToNext())
        {
            return null;
        }

        if (_depth >= MaxDepth)
        {
            return Fail($"brackets are nested more than {MaxDepth} levels deep");
        }

        return _depth == 0 ? ReadTopLevel() : ReadValue();
    }

    private Datum? ReadTopLevel()
    {
        (int from, int line, int column) = (_position, _line, Column);
        try
        {
            return ReadValue();
        }
        catch (OutOfMemoryException) when (ReadLimits.IsHuge(_position - from))
        {
            _items.Clear();
            Problem = new HistoryProblem(line, column, ReadLimits.TooLong("value"));
            return null;
        }
    }

    private Datum? ReadValue()
    {
        _depth++;
        Datum? datum = Current switch
        {
            '"' => ReadString(),
            '[' => ReadList(']'),
            '(' when !isJson => ReadList(')'),
            '{' => ReadMap(),
            '#' when !isJson => ReadTagged(),
            ']' or '}' or ')' or ',' => Fail($"expected a value, but found '{Current}'"),
            _ => ReadWord(),
        };
        _depth--;
        return datum;
    }

    /// <summary>Returns whether at least this many characters follow the current one.</summary>
    private bool HasLookahead(int count)
    {
        while (_position + count >= _end)
        {
            if (!TryFillBuffer())
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// Refills the buffer. Inside a value, the buffer is kept and doubled, so that a long value is copied
    /// only a few times.
    /// </summary>
    private bool TryFillBuffer()
    {
        if (following is null || Problem is not null)
        {
            return false;
        }

        int length = Math.Max(ChunkLength, _depth == 0 ? 0 : _end);
        _chunk = _chunk.Length == length ? _chunk : new char[length];
        int count = following.ReadBlock(_chunk);
        if (count == 0)
        {
            return false;
        }

        int past = _depth == 0 ? _position : 0;
        _text = string.Concat(_text.AsSpan(past, _end - past), _chunk.AsSpan(0, count));
        _end = _text.Length;
        _position -= past;
        _lineStart -= past;
        return true;
    }

    /// <summary>
    /// Records an error at the current position unless there already is one, and returns null.
    /// </summary>
    public Datum? Fail(string message)
    {
        Problem ??= new HistoryProblem(_line, Column, message);
        return null;
    }

    private Datum? ReadTagged()
    {
        _position++;
        if (Current == '{')
        {
            return ReadItems('}', DatumKind.List);
        }

        if (Current == '#')
        {
            // Clojure's ##Inf and ##NaN are read as symbols.
            return ReadWord();
        }

        while (HasMore && !IsDelimiter(_text[_position]))
        {
            _position++;
        }

        return Read();
    }

    private Datum? ReadList(char close) => ReadItems(close, DatumKind.List);

    private Datum? ReadItems(char close, DatumKind kind)
    {
        int line = _line;
        int column = Column;
        char open = Current;
        int first = _items.Count;
        _position++;
        while (MoveToNext() && Current != close)
        {
            if (isJson && _items.Count > first && !TrySkip(','))
            {
                return Fail($"expected ',' or '{close}'");
            }

            bool isKey = kind == DatumKind.Map && (_items.Count - first) % 2 == 0;
            if ((isKey ? ReadKey() : Read()) is not { } item)
            {
                return Fail("expected a value");
            }

            _items.Add(item);
        }

        if (Current != close)
        {
            Problem ??= new HistoryProblem(line, column, $"'{open}' is never closed by '{close}'");
            return null;
        }

        _position++;
        return new Datum(kind, line, column) { Items = TakeItems(first) };
    }

    private Datum? ReadMap()
    {
        if (!isJson)
        {
            Datum? map = ReadItems('}', DatumKind.Map);
            if (map is not null && map.Items.Length % 2 != 0)
            {
                Problem ??= new HistoryProblem(map.Line, map.Column, "a map has a key without a value");
                return null;
            }

            return map;
        }

        int line = _line;
        int column = Column;
        int first = _items.Count;
        _position++;
        while (MoveToNext() && Current != '}')
        {
            if (_items.Count > first && !TrySkip(','))
            {
                return Fail("expected ',' or '}'");
            }

            if (!MoveToNext() || Current != '"' || ReadKey() is not { } key)
            {
                return Fail("expected a key in double quotes");
            }

            if (!TrySkip(':'))
            {
                return Fail("expected ':' after the key");
            }

            if (Read() is not { } value)
            {
                return Fail("expected a value");
            }

            _items.Add(key);
            _items.Add(value);
        }

        if (Current != '}')
        {
            Problem ??= new HistoryProblem(line, column, "'{' is never closed by '}'");
            return null;
        }

        _position++;
        return new Datum(DatumKind.Map, line, column) { Items = TakeItems(first) };
    }

    private Datum? ReadKey()
    {
        if (_depth > 1)
        {
            return isJson ? ReadString() : Read();
        }

        int index = _items.Count / 2;
        int from = _position;
        if (words.FieldNames.Match(index, _text.AsSpan(from, _end - from), out int length) is { } known)
        {
            _position += length;
            return known;
        }

        Datum? key = Read();
        if (key is not null)
        {
            words.FieldNames.Remember(index, _text.AsSpan(from, _position - from), key);
        }

        return key;
    }

    private Datum[] TakeItems(int first)
    {
        Datum[] items = [.. CollectionsMarshal.AsSpan(_items)[first..]];
        CollectionsMarshal.SetCount(_items, first);
        return items;
    }

    private Datum? ReadString()
    {
        int line = _line;
        int column = Column;
        StringBuilder? unescaped = null;
        int from = ++_position;
        while (SkipPlainText() && _text[_position] != '"')
        {
            if (_text[_position] == '\n')
            {
                if (isJson)
                {
                    break;
                }

                _line++;
                _lineStart = _position + 1;
            }

            if (_text[_position++] == '\\')
            {
                HasLookahead(EscapeSequence.MaxLength - 1);
                int length = EscapeSequence.Read(_text.AsSpan(_position, _end - _position), out char decoded);
                if (length == 0)
                {
                    _position--;
                    return Fail("invalid escape sequence after '\\'");
                }

                unescaped = (unescaped ?? new StringBuilder())
                    .Append(_text, from, _position - 1 - from)
                    .Append(decoded);
                _position += length;
                from = _position;
            }
        }

        if (Current != '"')
        {
            Problem ??= new HistoryProblem(line, column, "the string is never closed by '\"'");
            return null;
        }

        string content = unescaped is null
            ? words[_text.AsSpan(from, _position - from)]
            : unescaped.Append(_text, from, _position - from).ToString();
        _position++;
        return new Datum(DatumKind.Text, line, column) { Text = content };
    }

    /// <summary>Moves to the next quote, backslash or line feed. Returns false at the end of the input.</summary>
    private bool SkipPlainText()
    {
        while (HasMore)
        {
            int length = _text.AsSpan(_position, _end - _position).IndexOfAny('"', '\\', '\n');
            _position = length < 0 ? _end : _position + length;
            if (length >= 0)
            {
                return true;
            }
        }

        return false;
    }

    private Datum? ReadWord()
    {
        int column = Column;
        int from = _position;
        if (Current == '\\' && !isJson && HasLookahead(1))
        {
            // An EDN character literal, such as \a or \[.
            _position += 2;
        }

        while (HasMore && !IsDelimiter(_text[_position]) && !(isJson && _text[_position] == ':'))
        {
            _position++;
        }

        ReadOnlySpan<char> word = _text.AsSpan(from, _position - from);
        if (UnquotedToken.Read(word, isJson, words, _line, column) is { } datum)
        {
            return datum;
        }

        string found = word.IsEmpty
            ? Current.ToString()
            : word[..Math.Min(word.Length, QuotedLengthMax)].ToString();
        _position = from;
        return Fail($"'{found}' is not a valid value");
    }

    private static bool IsDelimiter(char c) =>
        !char.IsAsciiLetterOrDigit(c)
        && (char.IsWhiteSpace(c) || c is ',' or '[' or ']' or '(' or ')' or '{' or '}' or '"' or ';');
}
