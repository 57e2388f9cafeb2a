using Simulation.Checkers;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Format;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Has histories judged against the consistency models that a scenario names.</summary>
internal static class ModelJudge
{
    /// <summary>How many search steps a second of budget pays for, on every machine.</summary>
    private const long StepsPerSecond = 1_000_000;

    private const string NothingSucceeded = "no operation succeeded, so that nothing is shown";

    private const string NothingKept = "who was asked keeps no data, so that a read finds nothing";

    /// <summary>
    /// How many steps a search may take for a name alone, which nobody should wait for: where that is not enough,
    /// what is observed is called at least as strong as what was found.
    /// </summary>
    private const long StepsForNames = 100_000;

    private static readonly SimDuration UsualBudget = 30.Seconds;

    /// <summary>All verdicts asked for under <c>check:</c> or by an expectation, each once.</summary>
    public static IReadOnlyList<ModelOutcome> Judge(ScenarioCell cell, RunFacts facts, JudgeNotes notes)
    {
        List<Question> asked = Asked(cell);
        return
        [
            .. facts.Records.SelectMany(record =>
                asked
                    .Where(question => question.Workload == record.History.Name)
                    .SelectMany(question =>
                        Models(question, record)
                            .Select(model => (model, question.Options, question.IsWarning))
                    )
                    .DistinctBy(pair => pair.model)
                    .GroupBy(pair => (pair.Options, pair.IsWarning), pair => pair.model)
                    .SelectMany(group =>
                        Judge(record, [.. group], group.Key.Options with { Notes = notes })
                            .Select(outcome => outcome with { IsWarning = group.Key.IsWarning })
                    )
            ),
        ];
    }

    /// <summary>
    /// The verdicts by which a history is called: those asked for, and one on each other model that speaks
    /// about it. None where no model was asked for.
    /// </summary>
    /// <param name="record">The workload.</param>
    /// <param name="asked">The verdicts on its history.</param>
    /// <param name="notes">What the judges share.</param>
    public static IReadOnlyList<ModelOutcome> Complete(
        WorkloadRecord record,
        IReadOnlyList<ModelOutcome> asked,
        JudgeNotes notes
    )
    {
        if (asked.Count == 0)
        {
            return [];
        }

        JudgeOptions options = new()
        {
            ConfigurationsMax = StepsForNames,
            HasEvidence = false,
            Notes = notes,
        };
        IReadOnlyList<ConsistencyModel> open =
        [
            .. ConsistencyModels
                .For(record.Whole, options)
                .Where(model => !asked.Any(outcome => Settles(outcome, model))),
        ];
        return [.. asked, .. open.Count == 0 ? [] : Judge(record, open, options)];
    }

    /// <summary>Whether a verdict on one model is one on another, too.</summary>
    private static bool Settles(ModelOutcome outcome, ConsistencyModel model)
    {
        ConsistencyModel asked = ConsistencyModels.Find(outcome.Model)!;
        return asked == model
            || (outcome.Judgement == Judgement.Held && ConsistencyModels.Implies(asked, model))
            || (outcome.Judgement == Judgement.Failed && ConsistencyModels.Implies(model, asked));
    }

    /// <summary>
    /// Whether a scenario names a model whose checker needs a workload's whole history in memory. Those of messages
    /// read it once, in order.
    /// </summary>
    public static bool IsSearched(ScenarioCell cell, string workload) =>
        Asked(cell)
            .Exists(question =>
                question.Workload == workload
                && ConsistencyModels.Find(question.Model)?.Scope != ModelScope.Messages
            );

    private static List<Question> Asked(ScenarioCell cell) =>
        [
            .. cell.Options.Check.SelectMany(check =>
                check.Models.Select(model => new Question(
                    check.History,
                    model,
                    OptionsOf(check),
                    check.Severity == Severity.Warn
                ))
            ),
            .. cell.Expectations.SelectMany(expectation =>
                Models(expectation.Expectation)
                    .Select(claim => new Question(
                        claim.Workload,
                        claim.Model,
                        OptionsOf(null),
                        // A broken model is then what is expected, not what failed.
                        IsWarning: expectation.Expectation is Expectation.IsNotModel
                    ))
            ),
        ];

    private static IReadOnlyList<ConsistencyModel> Models(Question question, WorkloadRecord record) =>
        question.Model == ConsistencyModels.AllOfThem
            ? ConsistencyModels.For(record.Whole, question.Options)
            :
            [
                ConsistencyModels.Find(question.Model)
                    ?? throw new InvariantViolation("the model was checked"),
            ];

    private static IEnumerable<(string Workload, string Model)> Models(Expectation expectation) =>
        expectation switch
        {
            Expectation.IsModel claim => [(claim.Workload, claim.Model)],
            Expectation.IsNotModel claim => [(claim.Workload, claim.Model)],
            Expectation.Satisfies claim => claim.Models.Select(model => (claim.Workload, model)),
            _ => [],
        };

    private static IEnumerable<ModelOutcome> Judge(
        WorkloadRecord record,
        IReadOnlyList<ConsistencyModel> models,
        JudgeOptions options
    )
    {
        bool isEmpty = !record.Whole.Operations.Any(operation =>
            operation.Outcome == Histories.Outcome.Succeeded
        );
        bool isReadOnce = models.All(model => model.Scope == ModelScope.Messages);
        return Checkers
            .Judge.CheckAll(isReadOnce ? record.Told : record.Told.InMemory(), models, options)
            .Select(found =>
                Outcome(
                    record.History.Name,
                    found.Model.Name,
                    found.Verdict switch
                    {
                        Verdict.Holds when isEmpty => new Verdict.Undecided(NothingSucceeded),
                        Verdict.Violated when !record.IsKept => new Verdict.Undecided(NothingKept),
                        Verdict.Violated violated => violated with
                        {
                            Operations = record.OfClients(violated.Operations),
                        },
                        _ => found.Verdict,
                    }
                )
            );
    }

    /// <summary>What an entry of <c>check:</c> allows, or what is usual.</summary>
    private static JudgeOptions OptionsOf(CheckOptions? check) =>
        new()
        {
            ConfigurationsMax = Math.Max(
                1,
                (check?.Budget ?? UsualBudget).Nanoseconds / (1.Seconds.Nanoseconds / StepsPerSecond)
            ),
            StalenessMax = check?.MaxAge,
            VersionsMax = check?.MaxVersions,
        };

    private static ModelOutcome Outcome(string workload, string model, Verdict verdict) =>
        verdict switch
        {
            Verdict.Holds => new ModelOutcome(workload, model, Judgement.Held, "", "", []),
            Verdict.Undecided undecided => new ModelOutcome(
                workload,
                model,
                Judgement.Unknown,
                "",
                undecided.Reason,
                []
            ),
            Verdict.Violated violated => new ModelOutcome(
                workload,
                model,
                Judgement.Failed,
                violated.Anomaly,
                violated.Because,
                violated.Operations
            ),
            _ => throw new InvariantViolation("every verdict has a case"),
        };

    private sealed record Question(string Workload, string Model, JudgeOptions Options, bool IsWarning);
}
