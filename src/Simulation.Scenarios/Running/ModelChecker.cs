using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Checks histories against the consistency models that a scenario names.</summary>
internal static class ModelChecker
{
    /// <summary>The number of search steps per second of budget, which is the same on every machine.</summary>
    private const long StepsPerSecond = 1_000_000;

    private const string NoDataReason = "the target stores no data, so reads cannot return what was written";

    /// <summary>
    /// The small step budget for models that are checked only to name the observed consistency. If it runs out,
    /// the result says "at least" the strongest model that held.
    /// </summary>
    private const long ObservedModelSteps = 100_000;

    private static readonly SimDuration DefaultBudget = 30.Seconds;

    /// <summary>Returns one verdict for each model that <c>check:</c> or an expectation requests.</summary>
    public static IReadOnlyList<ModelOutcome> Check(ScenarioCell cell, RunFacts facts, JudgeNotes notes)
    {
        List<CheckRequest> asked = RequestedChecks(cell);
        return
        [
            .. facts.Records.SelectMany(record =>
                asked
                    .Where(request => request.Workload == record.History.Name)
                    .SelectMany(request =>
                        ModelsOf(request, record).Select(model => (model, request.Options))
                    )
                    .DistinctBy(pair => pair.model)
                    .GroupBy(pair => pair.Options, pair => pair.model)
                    .SelectMany(group => Check(record, [.. group], group.Key with { Notes = notes }))
                    .Select(outcome => outcome with { IsWarning = !cell.Requires(outcome) })
            ),
        ];
    }

    /// <summary>
    /// Returns the requested verdicts plus those of all other applicable models, which together determine the
    /// observed consistency. Returns none if no model was requested.
    /// </summary>
    /// <param name="asked">The requested verdicts.</param>
    /// <param name="notes">The intermediate results that checkers share.</param>
    public static IReadOnlyList<ModelOutcome> CheckRemainingModels(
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
            ConfigurationsMax = ObservedModelSteps,
            HasEvidence = false,
            Notes = notes,
        };
        IReadOnlyList<ConsistencyModel> undecided =
        [
            .. ConsistencyModels
                .For(record.Whole, options)
                .Where(model => !asked.Any(outcome => Decides(outcome, model))),
        ];
        return [.. asked, .. undecided.Count == 0 ? [] : Check(record, undecided, options)];
    }

    /// <summary>Returns whether a verdict on one model also decides another model.</summary>
    private static bool Decides(ModelOutcome outcome, ConsistencyModel model)
    {
        ConsistencyModel asked = ConsistencyModels.Find(outcome.Model)!;
        return asked == model
            || (
                (outcome.Judgement == Judgement.Held || outcome.Check.LacksEvidence)
                && ConsistencyModels.Implies(asked, model)
            )
            || (outcome.Judgement == Judgement.Failed && ConsistencyModels.Implies(model, asked));
    }

    /// <summary>
    /// Returns whether a requested model needs the workload's whole history in memory. Messaging models read it
    /// in a single pass.
    /// </summary>
    public static bool NeedsHistoryInMemory(ScenarioCell cell, string workload) =>
        RequestedChecks(cell)
            .Exists(request =>
                request.Workload == workload
                && ConsistencyModels.Find(request.Model)?.Scope != ModelScope.Messages
            );

    /// <summary>Returns whether the scenario asks for a delivery guarantee, which needs the write audit.</summary>
    public static bool RequestsDelivery(ScenarioCell cell) =>
        RequestedChecks(cell)
            .Exists(request =>
                DeliveryVerdicts.IsDeliveryModel(ConsistencyModels.Find(request.Model)?.Name ?? "")
            );

    /// <summary>Returns whether the scenario checks a workload's history for eventual consistency.</summary>
    public static bool RequestsEventual(ScenarioCell cell, string workload) =>
        RequestedChecks(cell)
            .Exists(request =>
                request.Workload == workload
                && (
                    request.Model == ConsistencyModels.AllOfThem
                    || IsEventual(ConsistencyModels.Find(request.Model)?.Name)
                )
            );

    /// <summary>Returns whether a model only requires replicas to converge.</summary>
    public static bool IsEventual(string? model) => model is "eventual" or "strong-eventual";

    /// <summary>Returns whether the clients' final reads of one of some keys differ.</summary>
    public static bool HasDifferentFinalReads(WorkloadRecord record, IReadOnlySet<string> keys) =>
        keys.Count > 0
        && Checkers.Judge.Check(
            record.Checked.InMemory(),
            "eventual",
            new JudgeOptions { DivergedKeys = keys }
        ) is Verdict.Violated;

    private static List<CheckRequest> RequestedChecks(ScenarioCell cell) =>
        [
            .. cell.Options.Check.SelectMany(check =>
                check.Models.Select(model => new CheckRequest(check.History, model, OptionsOf(check)))
            ),
            .. cell.Expectations.SelectMany(expectation =>
                expectation
                    .Expectation.NamedModels()
                    .Select(claim => new CheckRequest(claim.Workload, claim.Model, OptionsOf(null)))
            ),
        ];

    private static IReadOnlyList<ConsistencyModel> ModelsOf(CheckRequest request, WorkloadRecord record) =>
        request.Model == ConsistencyModels.AllOfThem
            ? ConsistencyModels.For(record.Whole, request.Options)
            :
            [
                ConsistencyModels.Find(request.Model)
                    ?? throw new InvariantViolation("the model was checked"),
            ];

    private static IEnumerable<ModelOutcome> Check(
        WorkloadRecord record,
        IReadOnlyList<ConsistencyModel> models,
        JudgeOptions options
    )
    {
        options = options with { DivergedKeys = record.DivergedKeys };
        bool isReadOnce = models.All(model => model.Scope == ModelScope.Messages);
        History history = isReadOnce ? record.Checked : record.Checked.InMemory();
        IReadOnlyList<ModelVerdict> verdicts = Checkers.Judge.CheckAll(history, models, options);
        if (
            verdicts.Any(found => found is { Model.Scope: ModelScope.Messages, Verdict: not Verdict.Holds })
            && DeliveryVerdicts.WithoutExpiredSends(record) is { } retained
        )
        {
            verdicts = Checkers.Judge.CheckAll(retained, models, options);
        }

        IReadOnlyList<ModelVerdict> strict = CasMismatches.Recheck(record, history, verdicts, options);
        return verdicts
            .Select(found =>
                strict.FirstOrDefault(
                    one => one.Model == found.Model && one.Verdict is Verdict.Violated,
                    found
                )
            )
            .Select(found => WithFinalReads(found, ConvergenceOf(record.Final, options)))
            .Select(found =>
                ToOutcome(
                    record.History.Name,
                    found.Model.Name,
                    found.Verdict switch
                    {
                        Verdict.Holds when !record.Evidence.HasSuccess => new Verdict.Undecided(
                            HistoryEvidence.NoSuccess
                        ),
                        Verdict.Violated when !record.IsKept => new Verdict.Undecided(NoDataReason),
                        Verdict.Violated violated => violated with
                        {
                            Operations = record.OfClients(violated.Operations),
                        },
                        _ => found.Verdict,
                    }
                ) with
                {
                    HasUncheckedMismatches = strict.Any(one =>
                        one.Model == found.Model && one.Verdict is Verdict.Undecided
                    ),
                }
            )
            .Select(outcome => DeliveryVerdicts.Combine(WithEvidence(outcome, record), record));
    }

    /// <summary>Final reads show that replicas converge, but not that they do so within <c>max-age</c>.</summary>
    private static Verdict? ConvergenceOf(FinalState? final, JudgeOptions options) =>
        final is not { Convergence: null or Verdict.Holds } || options.StalenessMax is null
            ? final?.Convergence
            : new Verdict.Undecided(
                "final reads cannot show when the replicas of a class converged; remove max-age"
            );

    /// <summary>Lets a class's final reads decide on convergence, unless the history has a violation.</summary>
    private static ModelVerdict WithFinalReads(ModelVerdict found, Verdict? verdict) =>
        verdict is not null
        && found.Verdict is not Verdict.Violated
        && (verdict is Verdict.Holds ? found.Model.Name == "eventual" : IsEventual(found.Model.Name))
            ? found with
            {
                Verdict = verdict,
            }
            : found;

    /// <summary>Returns a verdict with the reads that it rests on. A pass without evidence becomes unknown.</summary>
    private static ModelOutcome WithEvidence(ModelOutcome outcome, WorkloadRecord record)
    {
        // Final reads test convergence, but they overlap no write and no fault.
        HistoryEvidence evidence =
            record.Final is { } final && !IsEventual(outcome.Model) ? final.ClientEvidence : record.Evidence;
        ConsistencyModel model = ConsistencyModels.Find(outcome.Model)!;
        return outcome.Judgement != Judgement.Held ? outcome
            : (evidence.WhyUntested(model) ?? WhyUnwritten(record)) is { } reason
                ? outcome with
                {
                    Check = outcome.Check.WithoutData(reason),
                    Reads = evidence.ReadsFor(model),
                }
            : outcome with
            {
                Reads = evidence.ReadsFor(model),
                RestsOnRequests = evidence.ReadsFor(model) is not null && !IsEventual(outcome.Model),
            };
    }

    /// <summary>A class whose writes never return satisfies every model without storing anything.</summary>
    private static string? WhyUnwritten(WorkloadRecord record) =>
        record.Class is null
        || record.Whole.Lend().Any(one => one is { OnlyReads: false, Outcome: Outcome.Succeeded })
            ? null
            : $"{record.Class} acknowledged no write; fix the cause of the failures, or run longer";

    /// <summary>Returns the checker options for an entry of <c>check:</c>, or the defaults for null.</summary>
    private static JudgeOptions OptionsOf(CheckOptions? check) =>
        new()
        {
            ConfigurationsMax = Math.Max(
                1,
                (check?.Budget ?? DefaultBudget).Nanoseconds / (1.Seconds.Nanoseconds / StepsPerSecond)
            ),
            StalenessMax = check?.MaxAge,
            VersionsMax = check?.MaxVersions,
        };

    private static ModelOutcome ToOutcome(string workload, string model, Verdict verdict) =>
        verdict switch
        {
            Verdict.Holds => new ModelOutcome(workload, model, Judgement.Held, "", "", []),
            Verdict.Undecided { LacksEvidence: true } undecided
                when ToOutcome(workload, model, new Verdict.Holds()) is var held => held with
            {
                Check = held.Check.WithoutData(undecided.Reason),
            },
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
        };

    private sealed record CheckRequest(string Workload, string Model, JudgeOptions Options);
}
