using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Measurement.Facts;

namespace Simulation.Cli.Output;

/// <summary>The verdicts for one history.</summary>
/// <param name="Name">The history's name.</param>
/// <param name="Verdicts">One verdict per model, in catalogue order.</param>
/// <param name="Axioms">The axioms that were added to or removed from all models.</param>
internal sealed record CheckedHistory(string Name, IReadOnlyList<ModelVerdict> Verdicts, AxiomSwitches Axioms)
{
    /// <summary>Whether the operations have timestamps. If not, only the order of events is known.</summary>
    public required bool HasTimes { get; init; }

    /// <summary>The operations on which the verdicts rest.</summary>
    public required OutcomeCounts Outcomes { get; init; }

    /// <summary>The number of reads of written keys, or null if no requested model rests on reads.</summary>
    public int? Reads { get; init; }

    /// <summary>A remark that follows the verdicts, or null.</summary>
    public string? Note { get; init; }

    /// <summary>The first violation, or null.</summary>
    public ModelVerdict? FirstViolation =>
        Verdicts.FirstOrDefault(found => found.Verdict is Verdict.Violated);

    /// <summary>The strongest of the requested models that hold.</summary>
    public IReadOnlyList<ConsistencyModel> StrongestObserved =>
        ConsistencyModels.Strongest([
            .. Verdicts.Where(found => found.Verdict is Verdict.Holds).Select(found => found.Model),
        ]);

    /// <summary>
    /// Checks a history against the named models, or against all applicable ones for <c>all</c>.
    /// </summary>
    public static CheckedHistory Of(History history, IReadOnlyList<string> models, JudgeOptions options)
    {
        IReadOnlyList<ConsistencyModel> requested = models.Contains(ConsistencyModels.AllOfThem)
            ? ConsistencyModels.For(history, options)
            : [.. models.Select(model => ConsistencyModels.Find(model)!).Distinct()];
        IReadOnlyList<ModelVerdict> verdicts = Judge.CheckAll(history, requested, options);
        if (models.Contains(ConsistencyModels.AllOfThem) && verdicts.All(IsUndecided))
        {
            // Specialized workloads, such as bank, have their own models.
            IReadOnlyList<ModelVerdict> special = ConsistencyModels.JudgeSpecial(history, options);
            verdicts = special.Count > 0 ? special : verdicts;
        }

        var evidence = new HistoryEvidence(
            history with
            {
                FailedCas = options.FailedCas ?? history.FailedCas,
            }
        );
        verdicts =
        [
            .. verdicts.Select(found =>
                found.Verdict is Verdict.Holds && evidence.WhyUntested(found.Model) is { } reason
                    ? found with
                    {
                        Verdict = new Verdict.Undecided(reason),
                    }
                    : found
            ),
        ];
        return new CheckedHistory(history.Name, verdicts, options.Axioms)
        {
            HasTimes = history.HasTimes,
            Outcomes = OutcomeCounts.Of(history),
            Reads = verdicts.Max(found => evidence.ReadsFor(found.Model)),
        };
    }

    private static bool IsUndecided(ModelVerdict found) => found.Verdict is Verdict.Undecided;
}
