using System.Text;

namespace Simulation.Histories.Reading;

/// <summary>
/// Reads a file line by line, with a preview of its beginning for format detection. It holds only one buffer
/// and the current line in memory.
/// </summary>
internal sealed class LineSource
{
    private const int BufferLength = 1 << 16;

    private readonly TextReader _reader;
    private readonly List<HistoryProblem> _problems;
    private readonly char[] _buffer = new char[BufferLength];
    private int _position;
    private int _end;

    /// <summary>Creates a reader and buffers the text up to its first non-blank line.</summary>
    /// <param name="text">The text to read.</param>
    /// <param name="problems">The errors of the file. Reading stops if there are too many.</param>
    public LineSource(TextReader text, List<HistoryProblem> problems)
    {
        (_reader, _problems) = (text, problems);
        while (FirstLine.Length == 0 && TryFillBuffer())
        {
            FirstLine = FindFirstLine(_buffer.AsSpan(0, _end));
            while (FirstLine.Length == 0 && _position < _end)
            {
                ReadLine();
            }
        }
    }

    /// <summary>
    /// The first non-blank line, trimmed and limited to the buffer size. Empty if there is none.
    /// </summary>
    public string FirstLine { get; } = "";

    /// <summary>The buffered text that has not been consumed yet.</summary>
    public ReadOnlySpan<char> BufferedText => _buffer.AsSpan(_position, _end - _position);

    /// <summary>The one-based number of the last line read.</summary>
    public int LineNumber { get; private set; }

    /// <summary>The error for a line that is too long, at which reading has stopped, or null.</summary>
    public HistoryProblem? Problem { get; private set; }

    /// <summary>Returns the next line without its terminator, or null at the end of the text.</summary>
    public string? ReadLine()
    {
        if (_problems.Count >= ReadLimits.ProblemsMax || (_position == _end && !TryFillBuffer()))
        {
            return null;
        }

        LineNumber++;
        StringBuilder? partial = null;
        try
        {
            return ReadRestOfLine(ref partial);
        }
        catch (OutOfMemoryException) when (ReadLimits.IsHuge(partial?.Length ?? 0))
        {
            partial = null;
            return RefuseLine();
        }
    }

    /// <summary>Returns the unconsumed text as the buffered part and a reader for the rest.</summary>
    public (string Beginning, TextReader Following) GetRemainingText() =>
        (new string(_buffer, _position, _end - _position), _reader);

    private string? RefuseLine()
    {
        Problem = new HistoryProblem(LineNumber, 1, ReadLimits.TooLong("line"));
        _position = _end;
        return null;
    }

    private string? ReadRestOfLine(ref StringBuilder? partial)
    {
        while (true)
        {
            ReadOnlySpan<char> unread = _buffer.AsSpan(_position, _end - _position);
            int length = unread.IndexOfAny('\r', '\n');
            ReadOnlySpan<char> part = length < 0 ? unread : unread[..length];
            if (length < 0)
            {
                partial = (partial ?? new StringBuilder()).Append(part);
                _position = _end;
                if (partial.Length > ReadLimits.LineLengthMax)
                {
                    return RefuseLine();
                }

                if (TryFillBuffer())
                {
                    continue;
                }

                return partial.ToString();
            }

            string line = partial is null ? part.ToString() : partial.Append(part).ToString();
            _position += length;
            SkipLineEnd();
            return line;
        }
    }

    private static string FindFirstLine(ReadOnlySpan<char> text)
    {
        foreach (ReadOnlySpan<char> line in text.EnumerateLines())
        {
            ReadOnlySpan<char> trimmed = line.Trim();
            if (trimmed.Length > 0)
            {
                return trimmed.ToString();
            }
        }

        return "";
    }

    private void SkipLineEnd()
    {
        bool mayHaveTwo = _buffer[_position++] == '\r';
        if (mayHaveTwo && (_position < _end || TryFillBuffer()) && _buffer[_position] == '\n')
        {
            _position++;
        }
    }

    /// <summary>
    /// Refills the buffer, which must be fully consumed. Returns false at the end of the text.
    /// </summary>
    private bool TryFillBuffer()
    {
        _position = 0;
        _end = Problem is null ? _reader.ReadBlock(_buffer) : 0;
        return _end > 0;
    }
}
