using System.Globalization;
using System.Text;
using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Reports;
using Simulation.Results.Problems;
using Simulation.Results.Running;

namespace Simulation.Cli.Output;

/// <summary>Formats the verdicts of <c>simlab check</c> as text.</summary>
internal static class VerdictText
{
    /// <summary>Returns one line per verdict and an explanation of each distinct violation.</summary>
    public static string Format(IReadOnlyList<CheckedHistory> histories)
    {
        StringBuilder text = new();
        foreach (CheckedHistory one in histories)
        {
            if (one.Verdicts.Count == 1)
            {
                AppendVerdict(text, one, one.Verdicts[0]);
            }
            else
            {
                AppendTable(text, one);
            }

            if (one.Note is { } note)
            {
                AppendIndented(text, note);
            }
        }

        return VisibleText.Of(text.ToString());
    }

    private static void AppendVerdict(StringBuilder text, CheckedHistory one, ModelVerdict found)
    {
        string name = one.Name;
        string model = $"{found.Model.Name} {one.Axioms}".TrimEnd();
        switch (found.Verdict)
        {
            case Verdict.Holds:
                text.Append($"{name}: {model} ({one.Outcomes}){FewReads(one)}\n");
                break;
            case Verdict.Undecided undecided:
                text.Append($"{name}: unknown whether {model} ({one.Outcomes}): {undecided.Reason}\n");
                break;
            case Verdict.Violated violated:
                text.Append($"{name}: not {model}, {violated.Anomaly} ({one.Outcomes})\n");
                AppendViolation(text, violated, one.HasTimes);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(found), found.Verdict, "no such verdict");
        }
    }

    private static void AppendTable(StringBuilder text, CheckedHistory one)
    {
        string observed =
            one.StrongestObserved.Count > 0
                ? "observed " + string.Join(" + ", one.StrongestObserved.Select(model => model.Name))
            : one.FirstViolation is null ? "unknown whether any requested model holds"
            : one.Verdicts.Any(found => found.Verdict is Verdict.Undecided)
                ? "each requested model is violated or unknown"
            : "none of the requested models holds";
        observed += one.Axioms.IsNone ? "" : $"; every model {one.Axioms}";
        text.Append($"{one.Name}: {observed} ({one.Outcomes}){FewReads(one)}\n");
        int width = one.Verdicts.Max(found => found.Model.Name.Length);
        foreach (ModelVerdict found in one.Verdicts)
        {
            text.Append($"  {found.Model.Name.PadRight(width)}  {FormatCell(found.Verdict)}\n");
        }

        IEnumerable<Verdict.Violated> distinct = one
            .Verdicts.Select(found => found.Verdict)
            .OfType<Verdict.Violated>()
            .DistinctBy(violated => (violated.Anomaly, violated.Because));
        foreach (Verdict.Violated violated in distinct)
        {
            text.Append($"  {violated.Anomaly}:\n");
            AppendViolation(text, violated, one.HasTimes);
        }
    }

    private static string FewReads(CheckedHistory one) =>
        one.StrongestObserved.Count > 0 && ReadCounts.DescribeFew(one.Reads) is { } few
            ? $", with {few}"
            : "";

    private static string FormatCell(Verdict verdict) =>
        verdict switch
        {
            Verdict.Holds => "holds",
            Verdict.Violated violated => "violated  " + violated.Anomaly,
            Verdict.Undecided undecided => "unknown   " + undecided.Reason,
        };

    private static void AppendViolation(StringBuilder text, Verdict.Violated violated, bool hasTimes)
    {
        AppendIndented(
            text,
            string.Join('\n', violated.Because.TrimEnd('\n').Split('\n').Select(Prose.Sentence))
        );
        foreach (Operation operation in violated.Operations)
        {
            AppendIndented(text, FormatOperation(operation, hasTimes));
        }
    }

    private static void AppendIndented(StringBuilder text, string lines)
    {
        foreach (string line in lines.TrimEnd('\n').Split('\n'))
        {
            text.Append("    ").Append(line).Append('\n');
        }
    }

    private static string FormatOperation(Operation operation, bool hasTimes)
    {
        string start = hasTimes ? operation.Invoked.ToString() : $"event {operation.InvokedOrder}";
        string end =
            operation.Completed is not { } completed ? "no response"
            : hasTimes ? completed.ToString()
            : completed.Nanoseconds.ToString(CultureInfo.InvariantCulture);
        string times = Prose.WithShortTimes($"{start}..{end}");
        return $"process {operation.Process}: {OperationWords.Of(operation)}   {times}";
    }
}
