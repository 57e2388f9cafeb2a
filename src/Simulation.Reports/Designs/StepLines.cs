using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Results.Problems;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Formats the explanation of a script's failed check as aligned lines.</summary>
internal static class StepLines
{
    private const string Gap = "  ";
    private const int TextWidthMin = 24;

    /// <summary>Returns the anomalies and the steps, each after a line feed. The text is empty for null.</summary>
    public static string Text(ScriptExplanation? explanation) =>
        explanation is null
            ? ""
            : string.Concat(
                explanation
                    .Anomalies.Select(one => $"{one}")
                    .Concat(Of(explanation, width: null))
                    .Select(line => "\n" + line)
            );

    /// <summary>
    /// Returns the main steps in the order in which they returned. To fit a width, it drops the durations, a request
    /// that all lines share, the file name, and then text.
    /// </summary>
    public static IReadOnlyList<string> Of(ScriptExplanation explanation, int? width)
    {
        ExplainedStep[] steps = [.. MainSteps(explanation)];
        string[] Column(string heading, Func<ExplainedStep, string> format, bool isNumber = false)
        {
            string[] cells = [heading, .. steps.Select(format)];
            int length = cells.Max(text => text.Length);
            return Array.ConvertAll(cells, text => isNumber ? text.PadLeft(length) : text.PadRight(length));
        }

        string[] times = Column("ended", step => TimeOf(step.End), isNumber: true);
        string[] requests = Column("request", step => step.Request);
        string[] texts = Column("call", step => step.Text);
        string[] sites = Column("line", step => $"{FileName.Last(explanation.File)}:{PositionOf(step)}");
        string[] positions = Column("line", step => ":" + PositionOf(step));
        int Excess(string[][] columns) =>
            columns.Sum(one => one[0].Length + Gap.Length) - Gap.Length - (width ?? int.MaxValue);
        string[][] start = steps.All(one => one.Request == steps[0].Request) ? [times] : [times, requests];
        string[][][] layouts =
        [
            [times, requests, texts, Column("took", DurationOf, isNumber: true), sites],
            [.. start, texts, sites],
            [.. start, texts, positions],
        ];
        if (explanation.IsOfReplicas && Excess(layouts[^1]) > 0)
        {
            int textWidth = Math.Max(TextWidthMin, texts[0].Length - Excess(layouts[^1]));
            return WithOmissions(steps, row => Wrap(layouts[^1], row, textWidth));
        }

        string[][] layout = Array.Find(layouts, one => Excess(one) <= 0)
            ??
            [
                .. start,
                Column("call", step =>
                    Shorten(step.Text, Math.Max(TextWidthMin, texts[0].Length - Excess(layouts[^1])))
                ),
                positions,
            ];
        return WithOmissions(steps, row =>
            [string.Join(Gap, layout.Select(column => column[row])).TrimEnd()]
        );
    }

    /// <summary>Returns the mark for the steps that are left out before a step.</summary>
    public static string OmissionBefore(ExplainedStep step) =>
        $"({Figures.Some(step.OmittedBefore, "step")} omitted)";

    public static string TimeOf(SimTime time) =>
        (time.Nanoseconds / 100_000 / 10_000m).ToString("0.0000's'", CultureInfo.InvariantCulture);

    /// <summary>Returns how long a step took, or an empty string if it took no time.</summary>
    public static string DurationOf(ExplainedStep step) =>
        step.End == step.Start ? "" : Figures.Length(step.End - step.Start);

    public static string PositionOf(ExplainedStep step) => $"{step.Site.Line}:{step.Site.Column}";

    /// <summary>Returns the steps other than details. The details of replicas count as omitted.</summary>
    private static IEnumerable<ExplainedStep> MainSteps(ScriptExplanation explanation)
    {
        int omitted = 0;
        foreach (ExplainedStep step in explanation.Steps)
        {
            omitted += step.OmittedBefore;
            if (step.Role != StepRole.Detail)
            {
                yield return step with
                {
                    OmittedBefore = omitted,
                };
                omitted = 0;
            }
            else if (explanation.IsOfReplicas)
            {
                omitted++;
            }
        }
    }

    /// <summary>Returns the lines of the heading, which is row 0, and those of each step.</summary>
    private static List<string> WithOmissions(ExplainedStep[] steps, Func<int, IEnumerable<string>> linesOf)
    {
        List<string> lines = [.. linesOf(0)];
        string indent = "...".PadLeft(TimeOf(steps[^1].End).Length) + Gap;
        foreach ((int index, ExplainedStep step) in steps.Index())
        {
            if (step.OmittedBefore > 0)
            {
                lines.Add(indent + OmissionBefore(step));
            }

            lines.AddRange(linesOf(index + 1));
        }

        return lines;
    }

    /// <summary>Continues a long call on further lines, because any of its values can be the evidence.</summary>
    /// <param name="columns">The columns, of which the last two have the calls and their positions.</param>
    private static IEnumerable<string> Wrap(string[][] columns, int row, int length)
    {
        string start = string.Concat(columns[..^2].Select(column => column[row] + Gap));
        (string rest, string position) = (Redaction.Mask(columns[^2][row].TrimEnd()), columns[^1][row]);
        while (rest.Length > 0)
        {
            int end =
                rest.Length <= length ? rest.Length
                : rest.LastIndexOfAny([' ', ','], length - 1) is > 0 and var gap ? gap + 1
                : length - (char.IsLowSurrogate(rest[length]) ? 1 : 0);
            yield return (start + rest[..end].PadRight(length) + Gap + position).TrimEnd();
            (start, rest, position) = (new string(' ', start.Length), rest[end..].TrimStart(), "");
        }
    }

    /// <summary>Removes the middle of a call, because its end has the outcome.</summary>
    private static string Shorten(string text, int length)
    {
        text = Redaction.Mask(text);
        int Whole(int cut) => cut < text.Length && char.IsLowSurrogate(text[cut]) ? cut - 1 : cut;
        return text.Length <= length
            ? text
            : $"{text[..Whole(length - 3 - (length / 3))]}...{text[Whole(text.Length - (length / 3))..]}";
    }
}
