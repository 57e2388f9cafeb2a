using System.Text;
using System.Text.RegularExpressions;
using Simulation.Applications.Servers.Native;
using Simulation.Kernel.Streams;
using Simulation.Scenarios.Loading;

namespace Simulation.Applications.Servers;

/// <summary>A statement or a psql command of an SQL file.</summary>
/// <param name="Offset">The offset in the file of its first character.</param>
/// <param name="Text">The statement with its variables replaced, or the command with its backslash.</param>
internal sealed record SqlStatement(int Offset, string Text)
{
    /// <summary>The offset and text of the rows that follow <c>COPY FROM STDIN</c>, or null.</summary>
    public (int Offset, string Text)? Rows { get; init; }

    /// <summary>Whether it ends with <c>\gexec</c>, which runs each value of its result.</summary>
    public bool RunsResult { get; init; }
}

/// <summary>Splits an SQL file into statements as psql does.</summary>
internal sealed partial class SqlScript
{
    private const int LengthMax = 64 << 20;

    /// <summary>The path of the file, or null if the scenario contains the SQL.</summary>
    private readonly string? _file;
    private readonly string _text = "";
    private int _next;

    /// <summary>Reads an entry of <c>init</c>. Its file may be compressed with gzip.</summary>
    /// <exception cref="ServerException">The file is not SQL text.</exception>
    public SqlScript(InitFileOptions source)
    {
        _file = source.File;
        _text = _file is null ? source.Sql! : Read(_file);

        // Otherwise, the first line comment would hide the rest of a file whose lines end with carriage returns.
        _text = _text.Contains('\n') ? _text : _text.Replace('\r', '\n');
    }

    /// <summary>The variables that <c>\set</c> has defined.</summary>
    public Dictionary<string, string> Variables { get; } = new(StringComparer.Ordinal);

    public static string Quote(string text, char quote = '"') =>
        quote + text.Replace($"{quote}", $"{quote}{quote}", StringComparison.Ordinal) + quote;

    public static string Unquote(string text) =>
        text is [('"' or '\'') and var quote, .. var inner, _]
            ? inner.Replace($"{quote}{quote}", $"{quote}", StringComparison.Ordinal)
            : text;

    /// <summary>Returns the exception for a problem at an offset, or a number of lines below it.</summary>
    public ServerException ErrorAt(int offset, string message, int linesBelow = 0)
    {
        ReadOnlySpan<char> before = _text.AsSpan(0, Math.Min(offset, _text.Length));
        (int line, int column) = (
            before.Count('\n') + 1 + linesBelow,
            before.Length - before.LastIndexOf('\n')
        );
        return _file is null
            ? new($"in line {line} of 'sql': {message}") { HasPosition = true, Key = "init" }
            : new($"{_file}:{line}:{column}: {message}") { HasPosition = true };
    }

    /// <summary>Returns the next statement or command, or null at the end of the file.</summary>
    /// <param name="hasEscapes">Whether <c>standard_conforming_strings</c> is off.</param>
    public SqlStatement? Next(bool hasEscapes)
    {
        while (_text.AsSpan(_next) is ['-', '-', ..] or ['/', '*', ..] or [<= ' ' or ';', ..])
        {
            ReadToken(hasEscapes);
        }

        return _next == _text.Length ? null
            : _text[_next] == '\\' ? new SqlStatement(_next, ReadLine())
            : ReadStatement(hasEscapes);
    }

    /// <summary>Returns the value of a token such as <c>:name</c> or <c>:'name'</c>, or else the token.</summary>
    public string Substitute(string token) =>
        token is [':', .. var name] && Variables.TryGetValue(Unquote(name), out string? value)
            ? name is ['"' or '\'', ..]
                ? Quote(value, name[0])
                : value
            : token;

    [GeneratedRegex(@"^\\\.\r?$", RegexOptions.Multiline)]
    private static partial Regex EndOfRows();

    [GeneratedRegex("""\G:(?:\w+|'\w+'|"\w+")""")]
    private static partial Regex Variable();

    private SqlStatement ReadStatement(bool hasEscapes)
    {
        var sql = new StringBuilder();
        (int start, int parentheses, int blocks, bool hasRows) = (_next, 0, 0, false);
        (string? first, string previous) = (null, "");
        while (_next < _text.Length && !(previous == ";" && parentheses <= 0 && blocks == 0))
        {
            if (_text[_next] == '\\')
            {
                (int offset, string command) = (_next, ReadLine().Split("--")[0].TrimEnd());
                return command is @"\g" or @"\gexec"
                    ? new SqlStatement(start, sql.ToString()) { RunsResult = command == @"\gexec" }
                    : throw ErrorAt(
                        offset,
                        $"the psql command {command.Split(' ')[0]} is not supported here. End the statement with ';'."
                    );
            }

            string token = ReadToken(hasEscapes);
            sql.Append(Substitute(token));
            if (token is not (['-', '-', ..] or ['/', '*', ..] or [<= ' ']))
            {
                string word = token.ToUpperInvariant();
                first ??= word;
                parentheses += word switch
                {
                    "(" => 1,
                    ")" => -1,
                    _ => 0,
                };
                blocks += (previous, word, blocks) switch
                {
                    ("BEGIN", "ATOMIC", _) or (_, "CASE", > 0) => 1,
                    (_, "END", > 0) => -1,
                    _ => 0,
                };
                hasRows |= (first, previous, word, parentheses) is ("COPY", "FROM", "STDIN", 0);
                previous = word;
            }
        }

        return new SqlStatement(start, sql.ToString()) { Rows = hasRows ? ReadRows() : null };
    }

    private (int Offset, string Text) ReadRows()
    {
        int lineStart = _next;
        if (ReadLine().TrimStart() is not ("" or ['-', '-', ..]))
        {
            throw ErrorAt(lineStart, "the rows of COPY must follow it. Move this text below them.");
        }

        (int start, Match end) = (_next, EndOfRows().Match(_text, _next));
        _next = end.Success
            ? end.Index + end.Length
            : throw ErrorAt(
                lineStart,
                @"the rows of COPY do not end with a line '\.'. Is the file complete?"
            );
        return (start, _text[start..end.Index]);
    }

    private string ReadLine()
    {
        int start = _next;
        _next = Math.Min(SqlLexer.EndOfLine(_text, start) + 1, _text.Length);
        return _text[start.._next].TrimEnd();
    }

    private string ReadToken(bool hasEscapes)
    {
        int start = _next;
        _next =
            _text[start] == ':' && Variable().Match(_text, start) is { Success: true } variable
                ? start + variable.Length
                : SqlLexer.EndOfToken(_text, start, hasEscapes);
        return _next < 0
            ? throw ErrorAt(start, "this quote or comment is never closed.")
            : _text[start.._next];
    }

    private string Read(string path)
    {
        try
        {
            using PeekStream content = InputText.Decompress(new(File.OpenRead(path)));
            if (content.Head.StartsWith("PGDMP"u8) || content.Head.StartsWith("toc.dat\0"u8))
            {
                throw ErrorAt(0, "this dump is an archive. Convert it with: pg_restore --file dump.sql FILE");
            }

            char[] buffer = GC.AllocateUninitializedArray<char>(LengthMax + 1);
            ReadOnlySpan<char> text = buffer.AsSpan(0, InputText.Read(content).ReadBlock(buffer));
            return text.Length > LengthMax
                    ? throw ErrorAt(
                        0,
                        $"the file exceeds {LengthMax >> 20} MiB, and each run copies its data. Dump fewer rows."
                    )
                : text.Contains('\0') ? throw new DecoderFallbackException()
                : text.ToString();
        }
        catch (DecoderFallbackException)
        {
            throw ErrorAt(0, "the text is not UTF-8. Convert it, or use pg_dump --encoding UTF8.");
        }
        catch (Exception failure)
            when (failure is IOException or InvalidDataException or UnauthorizedAccessException)
        {
            throw ErrorAt(0, $"the file cannot be read: {failure.Message}");
        }
    }
}
