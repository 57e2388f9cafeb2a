using System.Text;
using System.Text.Json;
using Simulation.Import.Input;

namespace Simulation.Import.Traces;

/// <summary>Reads the tokens of one or more JSON documents from a stream, keeping only a small buffer.</summary>
internal ref struct JsonCursor
{
    private const int TokenBytesMax = 64 << 20;

    private readonly Stream _stream;
    private readonly string _file;
    private byte[] _buffer;
    private int _length;
    private long _linesBeforeBuffer;
    private Utf8JsonReader _reader;

    public JsonCursor(string file, Stream stream)
    {
        _file = file;
        _stream = stream;
        _buffer = new byte[1 << 16];
        JsonReaderOptions options = new()
        {
            AllowMultipleValues = true,
            AllowTrailingCommas = true,
            CommentHandling = JsonCommentHandling.Skip,
            MaxDepth = 256,
        };
        _reader = new([], isFinalBlock: false, new JsonReaderState(options));
    }

    public readonly JsonTokenType Token => _reader.TokenType;

    /// <summary>The undecoded text of the current token. It is valid until the next read.</summary>
    public readonly ReadOnlySpan<byte> Bytes => _reader.ValueSpan;

    /// <summary>The line of the current token, starting at 1.</summary>
    public readonly long Line =>
        _linesBeforeBuffer + _buffer.AsSpan(0, (int)_reader.BytesConsumed).Count((byte)'\n') + 1;

    /// <summary>Moves to the next token, and returns false at the end of the stream.</summary>
    public bool TryRead()
    {
        while (!_reader.Read())
        {
            if (!Refill())
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Moves to the next token of a document.</summary>
    /// <exception cref="EndOfStreamException">The document is truncated.</exception>
    public JsonTokenType Read() => TryRead() ? Token : throw new EndOfStreamException();

    /// <summary>Moves to the value of the object's next property, and returns false at the object's end.</summary>
    public bool NextProperty<T>(Utf8Table<T> names, out T name)
        where T : struct
    {
        if (Read() == JsonTokenType.EndObject)
        {
            name = default;
            return false;
        }

        name = names.Find(Bytes);
        Read();
        return true;
    }

    /// <summary>Moves to the array's next object, skipping other items, and returns false at the array's end.</summary>
    public bool NextObject()
    {
        while (Read() is not (JsonTokenType.StartObject or JsonTokenType.EndArray))
        {
            Skip();
        }

        return Token == JsonTokenType.StartObject;
    }

    /// <summary>Returns whether the current value starts with the token, and skips the value otherwise.</summary>
    public bool Enter(JsonTokenType start)
    {
        bool isExpected = Token == start;
        if (!isExpected)
        {
            Skip();
        }

        return isExpected;
    }

    /// <summary>Moves to the last token of the current value.</summary>
    public void Skip()
    {
        if (Token is JsonTokenType.StartObject or JsonTokenType.StartArray)
        {
            int depth = _reader.CurrentDepth;
            do
            {
                Read();
            } while (_reader.CurrentDepth > depth);
        }
    }

    /// <summary>Returns the text of a scalar or property name. Skips any other value and returns null.</summary>
    public string? ReadText()
    {
        if (Token is JsonTokenType.StartObject or JsonTokenType.StartArray or JsonTokenType.Null)
        {
            Skip();
            return null;
        }

        if (Token == JsonTokenType.Number && Bytes.EndsWith(".0"u8))
        {
            // Tools that store numbers as floats write a span kind of 2 as 2.0.
            return Encoding.UTF8.GetString(Bytes[..^2]);
        }

        try
        {
            return _reader.ValueIsEscaped ? _reader.GetString() : Encoding.UTF8.GetString(Bytes);
        }
        catch (InvalidOperationException)
        {
            // Exporters that shorten long values can cut a surrogate pair in half.
            return Encoding.UTF8.GetString(Bytes);
        }
    }

    /// <summary>Returns an error at the current line.</summary>
    public readonly ImportException Error(string message) => new($"{_file}:{Line}: {message}");

    private bool Refill()
    {
        int consumed = (int)_reader.BytesConsumed;
        if (_length - consumed >= TokenBytesMax)
        {
            throw Error("a JSON value is longer than 64 MiB; check for a missing quote");
        }

        _linesBeforeBuffer += _buffer.AsSpan(0, consumed).Count((byte)'\n');
        _buffer.AsSpan(consumed.._length).CopyTo(_buffer);
        _length -= consumed;
        if (_length == _buffer.Length)
        {
            Array.Resize(ref _buffer, _length * 2);
        }

        Span<byte> free = _buffer.AsSpan(_length);
        int count = _stream.Read(free);
        _length += count;

        // A final line break is held back, so that a file that ends inside a string is truncated and not malformed.
        _reader = new(
            _buffer.AsSpan(0, _length).TrimEnd("\r\n"u8),
            isFinalBlock: false,
            _reader.CurrentState
        );
        return count > 0;
    }
}
