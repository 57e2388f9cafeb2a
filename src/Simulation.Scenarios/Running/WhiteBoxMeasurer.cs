using Simulation.Checkers;
using Simulation.Checkers.Sessions;
using Simulation.Checkers.Transactions.Truth;
using Simulation.Histories;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Checks the requested session guarantees and transaction models against the simulator's ground truth.
/// </summary>
internal static class WhiteBoxMeasurer
{
    /// <summary>
    /// Returns an outcome for each such model among the verdicts. Skips components without ground truth, and
    /// models that it cannot decide.
    /// </summary>
    /// <param name="run">The workload's recorded data.</param>
    /// <param name="models">The black-box verdicts, which are based on what the clients observed.</param>
    /// <param name="allVerdicts">Those and the verdicts that only name the observed consistency.</param>
    /// <param name="notes">The intermediate results that checkers share.</param>
    public static IReadOnlyList<WhiteBoxOutcome> Measure(
        WorkloadRecord run,
        IReadOnlyList<ModelOutcome> models,
        IReadOnlyList<ModelOutcome> allVerdicts,
        JudgeNotes notes
    ) =>
        run.Truth is { Changes.Count: > 0 } truth
            ? [.. CheckGuarantees(run, truth, allVerdicts), .. CheckTransactions(run, truth, models, notes)]
            : [];

    private static IEnumerable<WhiteBoxOutcome> CheckGuarantees(
        WorkloadRecord run,
        GroundTruth truth,
        IReadOnlyList<ModelOutcome> models
    )
    {
        Dictionary<string, Judgement> requested = models
            .Where(outcome => WhiteBox.Guarantees.Contains(outcome.Model, StringComparer.Ordinal))
            .ToDictionary(outcome => outcome.Model, outcome => outcome.Judgement, StringComparer.Ordinal);
        if (requested.Count == 0)
        {
            return [];
        }

        IReadOnlyList<IReadOnlyList<GuaranteeBreach>> breaches = WhiteBox.Breaches(
            run.OfOwnKeys,
            run.ByOperation(truth)
        );
        return WhiteBox
            .Guarantees.Select((model, index) => (Model: model, Found: breaches[index]))
            .Where(one => requested.ContainsKey(one.Model))
            .Select(one => new WhiteBoxOutcome(
                one.Model,
                one.Found.Count,
                requested[one.Model],
                one.Found.Count == 0 ? "" : one.Found[0].Because
            ));
    }

    private static IEnumerable<WhiteBoxOutcome> CheckTransactions(
        WorkloadRecord run,
        GroundTruth truth,
        IReadOnlyList<ModelOutcome> models,
        JudgeNotes notes
    )
    {
        IReadOnlyList<ModelVerdict> verdicts = TransactionTruth.Judge(
            run.Whole,
            truth,
            [.. models.Select(outcome => ConsistencyModels.Find(outcome.Model)!)],
            new JudgeOptions { Notes = notes }
        ) ?? [];
        foreach ((ConsistencyModel model, Verdict verdict) in verdicts)
        {
            Judgement clients = models.First(outcome => outcome.Model == model.Name).Judgement;
            if (verdict is Verdict.Violated violated)
            {
                yield return new WhiteBoxOutcome(model.Name, 1, clients, violated.Because)
                {
                    Anomaly = violated.Anomaly,
                };
            }
            else if (verdict is Verdict.Holds)
            {
                yield return new WhiteBoxOutcome(model.Name, 0, clients, "");
            }
        }
    }
}
