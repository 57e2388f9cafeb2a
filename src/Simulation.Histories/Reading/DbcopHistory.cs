using System.Globalization;

namespace Simulation.Histories.Reading;

/// <summary>
/// Reads DBCop histories, which are sessions of register transactions. In JSON, the sessions are at the top
/// level or under <c>data</c>. In text, a transaction looks like <c>[x:=1 y==?]</c>, and <c>---</c> separates
/// sessions.
/// </summary>
internal static class DbcopHistory
{
    private const string ExpectedFormatMessage =
        "expected a DBCop transaction such as "
        + "{\"events\": [{\"Write\": {\"variable\": 0, \"version\": 1}}], \"committed\": true}";

    /// <summary>Returns whether the input is an array of sessions, or an object with one under <c>data</c>.</summary>
    public static bool IsJson(ReadOnlySpan<char> beginning)
    {
        HashSet<string> keys = JsonPreview.KeysOf(beginning);
        return JsonPreview.IsNestedArray(beginning)
            || (keys.Overlaps(["data", "params"]) && !keys.Overlaps(["type", "process", "history"]));
    }

    /// <summary>Returns whether the first line that is not a comment is in DBCop's text format.</summary>
    public static bool IsText(ReadOnlySpan<char> beginning)
    {
        foreach (ReadOnlySpan<char> line in beginning.EnumerateLines())
        {
            ReadOnlySpan<char> text = line.Trim();
            if (!text.IsEmpty && !text.StartsWith("//"))
            {
                return text[0] == '['
                    && text.IndexOfAny('{', '"') < 0
                    && (text.IndexOf(":=") >= 0 || text.IndexOf("==") >= 0);
            }
        }

        return false;
    }

    public static History ReadJson(string name, LineSource lines, List<HistoryProblem> problems)
    {
        (string text, TextReader following) = lines.GetRemainingText();
        DatumReader reader = new(text, 0, text.Length, 1, 1, isJson: true, new StringPool(), following);
        SessionTransactions transactions = new();
        Datum? all = reader.Read();
        if (reader.Problem is { } problem)
        {
            problems.Add(problem);
        }

        Datum? sessions = all?.Kind == DatumKind.Map ? all["data"] : all;
        for (int session = 0; session < (sessions?.Items.Length ?? 0); session++)
        {
            foreach (Datum transaction in sessions!.Items[session].Items)
            {
                if (
                    transaction["events"] is not { Kind: DatumKind.List } events
                    || !events.Items.All(TryAddStep)
                )
                {
                    problems.Add(
                        new HistoryProblem(transaction.Line, transaction.Column, ExpectedFormatMessage)
                    );
                }

                transactions.EndTransaction(
                    session,
                    transaction["committed"] is { Kind: DatumKind.Flag, Text: "false" }
                );
            }
        }

        return transactions.ToHistory(name);

        bool TryAddStep(Datum step)
        {
            Datum? write = step["Write"];
            Datum? access = write ?? step["Read"];
            if (access?["variable"] is not { } variable || access["version"] is not { } version)
            {
                return false;
            }

            transactions.AddStep(write is not null, variable.ToValue(), version.ToValue());
            return true;
        }
    }

    public static History ReadText(string name, LineSource lines, List<HistoryProblem> problems)
    {
        SessionTransactions transactions = new();
        int session = 0;
        while (lines.ReadLine() is { } line)
        {
            ReadOnlySpan<char> text = line.AsSpan().Trim();
            if (text.IsEmpty || text.StartsWith("//"))
            {
                continue;
            }

            if (text.IndexOfAnyExcept('-') < 0)
            {
                session++;
            }
            else if (!TryRead(line, session, transactions))
            {
                problems.Add(
                    new HistoryProblem(
                        lines.LineNumber,
                        1,
                        "expected transactions such as [x:=1 y==2 z==?], with '!' after each one that aborted"
                    )
                );
            }
        }

        return transactions.ToHistory(name);
    }

    private static bool TryRead(string line, int session, SessionTransactions transactions)
    {
        int at = line.IndexOf('[', StringComparison.Ordinal);
        while (at >= 0)
        {
            int end = line.IndexOf(']', at);
            string[] steps =
                end < 0 ? [] : line[(at + 1)..end].Split(' ', StringSplitOptions.RemoveEmptyEntries);
            foreach (string step in steps)
            {
                int sign = step.IndexOf('=', StringComparison.Ordinal);
                bool isWrite = sign > 0 && step[sign - 1] == ':';
                bool isRead = sign > 0 && !isWrite && sign + 1 < step.Length && step[sign + 1] == '=';
                string version =
                    isWrite ? step[(sign + 1)..]
                    : isRead ? step[(sign + 2)..]
                    : "";
                bool isNumber = long.TryParse(version, CultureInfo.InvariantCulture, out long number);
                if (!isNumber && !(isRead && version == "?"))
                {
                    return false;
                }

                string variable = step[..(isWrite ? sign - 1 : sign)];
                transactions.AddStep(isWrite, Value.Of(variable), isNumber ? Value.Of(number) : Value.Nil);
            }

            if (steps.Length == 0)
            {
                return false;
            }

            transactions.EndTransaction(session, isAborted: end + 1 < line.Length && line[end + 1] == '!');
            at = line.IndexOf('[', end);
        }

        return line.Contains('[', StringComparison.Ordinal);
    }
}
