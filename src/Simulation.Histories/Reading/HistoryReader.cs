using System.Text;
using Simulation.Kernel.Streams;

namespace Simulation.Histories.Reading;

/// <summary>The histories and errors read from a file.</summary>
/// <param name="Format">The detected format.</param>
/// <param name="Histories">One history, or one per line for a file of cases. They may be incomplete if there
/// are errors.</param>
/// <param name="Problems">The errors in file order. The histories are reliable only if this is empty.</param>
internal sealed record HistoryFile(
    HistoryFormat Format,
    IReadOnlyList<History> Histories,
    IReadOnlyList<HistoryProblem> Problems
);

/// <summary>Reads history files in any <see cref="HistoryFormat"/>.</summary>
internal static class HistoryReader
{
    /// <summary>The length at which the first line may have been truncated for format detection.</summary>
    private const int LongLineLength = 1 << 14;

    /// <summary>Reads a history from a string. Invalid content is returned as errors, not thrown.</summary>
    /// <param name="name">The history's name, for reports.</param>
    /// <param name="text">The whole file.</param>
    /// <param name="failedCas">The meaning of a failed compare-and-set, or null for the format's
    /// convention.</param>
    public static HistoryFile Read(string name, string text, FailedCas? failedCas = null) =>
        TryRead(name, new StringReader(text), failedCas, isBuffering: false)
        ?? TryRead(name, new StringReader(text), failedCas, isBuffering: true)!;

    /// <summary>
    /// Reads a history from a stream, which may be gzip-compressed. Invalid content is returned as errors,
    /// not thrown. The text is streamed, and a file whose events are out of order is read twice.
    /// </summary>
    /// <param name="name">The history's name, for reports.</param>
    /// <param name="bytes">The stream, which is left open.</param>
    /// <param name="failedCas">The meaning of a failed compare-and-set, or null for the format's
    /// convention.</param>
    /// <exception cref="InvalidDataException">The stream has a gzip header but is corrupt or
    /// truncated.</exception>
    /// <exception cref="DecoderFallbackException">The text is not UTF-8.</exception>
    public static HistoryFile Read(string name, Stream bytes, FailedCas? failedCas = null)
    {
        long start = bytes.CanSeek ? bytes.Position : 0;
        HistoryFile? file = TryRead(name, InputText.Read(bytes), failedCas, isBuffering: !bytes.CanSeek);
        if (file is not null)
        {
            return file;
        }

        bytes.Position = start;
        return TryRead(name, InputText.Read(bytes), failedCas, isBuffering: true)!;
    }

    /// <summary>
    /// Reads a history from a <see cref="TextReader"/>. Invalid content is returned as errors, not thrown. All events
    /// are buffered, because they may be out of order.
    /// </summary>
    /// <param name="name">The history's name, for reports.</param>
    /// <param name="text">The reader, positioned at the start of the file.</param>
    /// <param name="failedCas">The meaning of a failed compare-and-set, or null for the format's
    /// convention.</param>
    public static HistoryFile Read(string name, TextReader text, FailedCas? failedCas = null) =>
        TryRead(name, text, failedCas, isBuffering: true)!;

    /// <summary>Reads the file. Returns null if its events are out of order and were not buffered.</summary>
    private static HistoryFile? TryRead(string name, TextReader text, FailedCas? failedCas, bool isBuffering)
    {
        List<HistoryProblem> problems = [];
        LineSource lines = new(text, problems);
        HistoryFormat format = FormatOf(lines);
        if (WrongFileDetector.Recognize(lines.BufferedText) is { } other)
        {
            return new HistoryFile(format, [], [other with { Line = other.Line + lines.LineNumber }]);
        }

        List<History> histories = [];
        EventPairing pairing = new(problems);
        EventOrder events = new(pairing, problems, isBuffering);
        bool isOldLog = false;
        switch (format)
        {
            case HistoryFormat.Plume
            or HistoryFormat.SessionText
            or HistoryFormat.DbcopJson
            or HistoryFormat.DbcopText:
                histories.Add(ReadSessions(format, name, lines, problems));
                break;
            case HistoryFormat.JepsenLog:
                isOldLog = JepsenLog.Read(lines, events, problems);
                break;
            case HistoryFormat.Edn:
                ReadData(lines, events, histories, problems, failedCas);
                break;
            default:
                ReadLines(lines, events, histories, problems, failedCas);
                break;
        }

        if (lines.Problem is { } unreadable)
        {
            return new HistoryFile(format, histories, [unreadable]);
        }

        if (!events.TryFinish())
        {
            return null;
        }

        if (pairing.HasOperations || histories.Count == 0)
        {
            FailedCas convention = isOldLog
                ? FailedCas.ObservedDifference
                : DefaultFailedCas(format, pairing);
            histories.Add(pairing.ToHistory(name, failedCas ?? convention));
        }

        if (problems.Count == 0 && histories.TrueForAll(history => history.Operations.Count == 0))
        {
            problems.Add(new HistoryProblem(1, 1, "the file contains no client operations"));
        }

        return new HistoryFile(format, histories, problems);
    }

    private static HistoryFormat FormatOf(LineSource lines) =>
        DbcopHistory.IsJson(lines.BufferedText) ? HistoryFormat.DbcopJson
        : DbcopHistory.IsText(lines.BufferedText) ? HistoryFormat.DbcopText
        : DetectFormat(lines.FirstLine);

    private static History ReadSessions(
        HistoryFormat format,
        string name,
        LineSource lines,
        List<HistoryProblem> problems
    ) =>
        format switch
        {
            HistoryFormat.Plume => PlumeText.Read(name, lines, problems),
            HistoryFormat.SessionText => SessionText.Read(name, lines, problems),
            HistoryFormat.DbcopJson => DbcopHistory.ReadJson(name, lines, problems),
            _ => DbcopHistory.ReadText(name, lines, problems),
        };

    private static FailedCas DefaultFailedCas(HistoryFormat format, EventPairing pairing) =>
        format == HistoryFormat.EventsJsonl && pairing.HasBareTimeouts
            ? FailedCas.ObservedDifference
            : FailedCas.DidNotHappen;

    /// <summary>Detects the format from the first non-blank line.</summary>
    private static HistoryFormat DetectFormat(string first)
    {
        if (first.Length == 0)
        {
            return HistoryFormat.Jsonl;
        }

        // An object that spans several lines is not JSON Lines. The streaming EDN path reads it as JSON.
        if (StartsObject(first) && (first[^1] == '}' || first.Length >= LongLineLength))
        {
            HashSet<string> keys = JsonPreview.KeysOf(first);
            return keys.Contains("history") ? HistoryFormat.CasesJsonl
                : keys.Contains("i") ? HistoryFormat.EventsJsonl
                : HistoryFormat.Jsonl;
        }

        return first[0] is '{' or '[' or '(' or ';' or '#' ? HistoryFormat.Edn
            : PlumeText.Matches(first) ? HistoryFormat.Plume
            : SessionText.Matches(first) ? HistoryFormat.SessionText
            : HistoryFormat.JepsenLog;
    }

    private static bool StartsObject(ReadOnlySpan<char> text) =>
        text is ['{', .. var inside] && inside.TrimStart() is ['"', ..] or ['}', ..];

    private static void ReadLines(
        LineSource lines,
        EventOrder events,
        List<History> histories,
        List<HistoryProblem> problems,
        FailedCas? failedCas
    )
    {
        StringPool words = new();
        while (lines.ReadLine() is { } line)
        {
            DatumReader reader = new(
                line,
                0,
                line.Length,
                lines.LineNumber,
                firstColumn: 1,
                isJson: true,
                words
            );
            if (!reader.MoveToNext())
            {
                continue;
            }

            Datum? map = reader.Read();
            if (map is not null && reader.MoveToNext())
            {
                reader.Fail("unexpected text after the JSON object: write one object per line");
            }

            if (reader.Problem is { } problem)
            {
                problems.Add(problem);
            }
            else
            {
                AddEventOrHistory(map!, events, histories, problems, failedCas);
            }
        }
    }

    /// <summary>Adds a top-level value, which is either one event or a whole history.</summary>
    private static void AddEventOrHistory(
        Datum map,
        EventOrder events,
        List<History> histories,
        List<HistoryProblem> problems,
        FailedCas? failedCas
    )
    {
        if (map.Kind == DatumKind.Map && map["history"] is { Kind: DatumKind.List } items)
        {
            histories.Add(ReadEmbeddedHistory(map, items, problems, failedCas));
        }
        else
        {
            events.Add(map);
        }
    }

    private static History ReadEmbeddedHistory(
        Datum map,
        Datum items,
        List<HistoryProblem> problems,
        FailedCas? failedCas
    )
    {
        EventPairing pairing = new(problems);
        EventOrder events = new(pairing, problems, isBuffering: true);
        foreach (Datum item in items.Items)
        {
            events.Add(item);
        }

        events.TryFinish();
        string name = map["id"]?.ToName() ?? $"line {map.Line}";
        return pairing.ToHistory(name, failedCas ?? FailedCas.DidNotHappen);
    }

    private static void ReadData(
        LineSource lines,
        EventOrder events,
        List<History> histories,
        List<HistoryProblem> problems,
        FailedCas? failedCas
    )
    {
        (string text, TextReader following) = lines.GetRemainingText();
        ReadOnlySpan<char> start = text.AsSpan().TrimStart();
        bool isJson = StartsObject(start is ['[', .. var inside] ? inside.TrimStart() : start);
        DatumReader reader = new(text, 0, text.Length, 1, 1, isJson, new StringPool(), following);
        bool isInside = reader.TryEnterList();
        while (reader.MoveToNext())
        {
            if (isInside && (reader.TrySkip(']') || reader.TrySkip(')')))
            {
                isInside = reader.TryEnterList();
                continue;
            }

            if (problems.Count >= ReadLimits.ProblemsMax)
            {
                return;
            }

            if (reader.Read() is not { } map)
            {
                break;
            }

            AddEventOrHistory(map, events, histories, problems, failedCas);
            if (isJson)
            {
                reader.TrySkip(',');
            }
        }

        if (isInside && reader.Problem is null)
        {
            reader.Fail("the list of events is never closed");
        }

        if (reader.Problem is { } problem)
        {
            problems.Add(problem);
        }
    }
}
