using Simulation.Checkers;
using Simulation.Histories;

namespace Simulation.Cli.Output;

/// <summary>Explains a verdict that differs from that of Knossos, whose registers accept any read of nil.</summary>
internal static class NilReadNote
{
    /// <summary>Returns the note if only reads of nil keep a register from being linearizable, or else null.</summary>
    public static string? Of(History history, CheckedHistory results, JudgeOptions options)
    {
        if (
            results.Verdicts.FirstOrDefault(found =>
                found is { Model.Name: "linearizable", Verdict: Verdict.Violated }
            )
                is not { } violated
            || !history.Lend().All(one => one.Function is Functions.Read or Functions.Write or Functions.Cas)
            || !history.Lend().Any(IsNilRead)
        )
        {
            return null;
        }

        History lenient = history with
        {
            Operations =
            [
                .. history.Operations.Select(one =>
                    IsNilRead(one) ? one with { Outcome = Outcome.Refused } : one
                ),
            ],
        };
        return Judge.CheckAll(lenient, [violated.Model], options)[0].Verdict is Verdict.Holds
            ? "simlab takes a read of nil to mean that the register was empty. Knossos accepts any read of nil, and "
                + "without those reads this history is linearizable. If nil means 'no result', record them as :fail."
            : null;
    }

    private static bool IsNilRead(Operation operation) =>
        operation is { Function: Functions.Read, Outcome: Outcome.Succeeded, Result.IsNil: true };
}
