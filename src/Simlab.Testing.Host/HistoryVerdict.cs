using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Results.Running;

namespace Simlab.Testing.Host;

/// <summary>Checks a history that a test body has recorded.</summary>
internal static class HistoryVerdict
{
    /// <summary>Returns the verdict on a history against a consistency model.</summary>
    /// <param name="name">The history's name.</param>
    /// <param name="model">The model's name or alias.</param>
    /// <param name="events">The events, one line of JSON each.</param>
    public static ExpectationOutcome Of(string name, string model, string events)
    {
        var held = new ExpectationOutcome(
            $"history({name}) is {model}",
            "",
            0,
            IsWarning: false,
            Judgement.Held,
            "",
            "",
            At: null
        );
        return Check(name, model, events) switch
        {
            Verdict.Violated violated => held with
            {
                Judgement = Judgement.Failed,
                Was = violated.Anomaly,
                Because = string.Join(
                    '\n',
                    violated.Operations.Select(Describe).Prepend(violated.Because.TrimEnd())
                ),
                At = violated.Operations.Max(operation => operation.Completed),
            },
            Verdict.Undecided undecided => held with
            {
                Judgement = Judgement.Unknown,
                Because = undecided.Reason,
            },
            _ => held,
        };
    }

    private static Verdict Check(string name, string model, string events)
    {
        if (ConsistencyModels.Find(model) is null)
        {
            string? advice = Suggestion.DidYouMean(model, ConsistencyModels.All.Select(one => one.Name));
            return new Verdict.Undecided(
                $"'{model}' is not a consistency model: {advice ?? "try linearizable"}"
            );
        }

        HistoryFile? file = events.Length == 0 ? null : HistoryReader.Read(name, events);
        if (file?.Problems is [var problem, ..])
        {
            return new Verdict.Undecided($"event {problem.Line} is not valid: {problem.Message}");
        }

        return
            file?.Histories is [var history]
            && history.Operations.Any(one => one.Outcome == Outcome.Succeeded)
            ? Judge.Check(history, model, new JudgeOptions())
            : new Verdict.Undecided("no operation succeeded, so there is nothing to check");
    }

    private static string Describe(Operation operation) =>
        $"  process {operation.Process}: {OperationWords.Of(operation)}, "
        + $"{operation.Invoked} to {operation.Completed?.ToString() ?? "no response"}";
}
