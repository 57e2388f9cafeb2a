using System.Buffers;

namespace Simulation.Histories.Reading;

/// <summary>
/// Recognizes files that are often passed instead of a history, so that one clear error can be reported.
/// </summary>
internal static class WrongFileDetector
{
    private static readonly SearchValues<char> YamlKeyCharacters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_- "
    );

    /// <summary>
    /// Returns an error if the text is a scenario or other YAML, or null if it may be a history.
    /// </summary>
    public static HistoryProblem? Recognize(ReadOnlySpan<char> beginning)
    {
        if (beginning.IndexOf(JepsenLog.LoggerName) >= 0)
        {
            // This is a Jepsen log, whatever its first lines look like.
            return null;
        }

        int number = 0;
        HistoryProblem? found = null;
        foreach (ReadOnlySpan<char> line in beginning.EnumerateLines())
        {
            number++;
            ReadOnlySpan<char> text = line.Trim();
            if (text.StartsWith("scenario:") || line.StartsWith("duration:"))
            {
                return new HistoryProblem(
                    number,
                    1,
                    "this is a scenario, not a history: run it with 'simlab run', then check the "
                        + "history.jsonl in its results"
                );
            }

            bool isBlank =
                text.IsEmpty || text is "#" or "---" || text.StartsWith("# ") || text.StartsWith("##");
            if (!isBlank && found is null)
            {
                if (!IsYaml(text))
                {
                    return null;
                }

                found = new HistoryProblem(
                    number,
                    1,
                    "this is YAML, not a history: expected one JSON event per line, EDN or a Jepsen log"
                );
            }
        }

        return found;
    }

    /// <summary>Returns whether a line starts with a YAML key and a colon.</summary>
    private static bool IsYaml(ReadOnlySpan<char> line)
    {
        int colon = line.IndexOf(':');
        return colon > 0
            && char.IsAsciiLetter(line[0])
            && line[..colon].IndexOfAnyExcept(YamlKeyCharacters) < 0
            && (colon == line.Length - 1 || line[colon + 1] == ' ');
    }
}
