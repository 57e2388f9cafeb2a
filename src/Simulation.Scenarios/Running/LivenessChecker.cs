using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Checks that every workload is served again within the deadline after all faults have healed.</summary>
internal static class LivenessChecker
{
    /// <summary>Returns one outcome per workload that has work left, or none without <c>liveness:</c>.</summary>
    public static IEnumerable<ExpectationOutcome> Check(ScenarioCell cell, RunFacts facts)
    {
        if (cell.Options.Liveness is not { } liveness)
        {
            return [];
        }

        SimTime heal = SimTime.Zero + liveness.HealAt;
        SimTime deadline = heal + liveness.MustProgressWithin;
        bool IsOver(WorkloadRecord record) =>
            !record.History.Lend().Any(one => one.Invoked >= heal)
            && (
                record.Requests.IsOfJob
                    ? !facts.Script!.UnfinishedJobs.Contains(record.History.Name, StringComparer.Ordinal)
                    : facts.LoadPeriodOf(record).End <= heal
            );

        WorkloadRecord[] active = [.. facts.Records.Where(record => !IsOver(record))];
        return from record in active is [] ? facts.Records : active
            select Check(cell, liveness, record) with
            {
                Claim = Claim.GoodService with { Workload = record.History.Name },

                // A gap that ends before the deadline still leaves time for progress.
                Evidence = new(deadline, deadline),
            };
    }

    /// <summary>Checks the workload as a whole, and then each kind of operation on each shard.</summary>
    private static ExpectationOutcome Check(
        ScenarioCell cell,
        LivenessOptions liveness,
        WorkloadRecord record
    )
    {
        ExpectationOutcome whole = CheckAnyOperation(cell, liveness, record.History);
        if (whole.Judgement != Judgement.Held || liveness.AnyOperation)
        {
            return whole;
        }

        SimTime heal = SimTime.Zero + liveness.HealAt;
        SimTime deadline = heal + liveness.MustProgressWithin;
        RequestProgress? stuck = RequestProgress
            .Of(record, new Window(heal, deadline))
            .Where(one => one.Judgement != Judgement.Held)
            .MaxBy(one => (one.Judgement == Judgement.Failed, one.Failures));
        if (stuck is null)
        {
            return whole;
        }

        bool hasFailed = stuck.Judgement == Judgement.Failed;
        ExpectationOutcome outcome = WithDelay(whole, stuck.FirstAnswer, heal) with
        {
            Judgement = stuck.Judgement,
            Because =
                $"All faults healed at {heal}, but no {stuck.Name} succeeded in time, and {stuck.Failures} failed."
                + (
                    hasFailed ? ""
                    : stuck.LacksEvidence
                        ? " That is too few to decide, so extend the load or raise its rate."
                    : " None was sent near the deadline, so extend the load or raise its rate."
                ),
            At = hasFailed ? deadline : null,
        };
        return stuck.LacksEvidence ? outcome.WithoutData(outcome.Because) : outcome;
    }

    private static ExpectationOutcome CheckAnyOperation(
        ScenarioCell cell,
        LivenessOptions liveness,
        History history
    )
    {
        SimTime heal = SimTime.Zero + liveness.HealAt;
        SimTime deadline = heal + liveness.MustProgressWithin;
        bool sentRequest = false;
        SimTime? first = null;
        foreach (Operation operation in history.Operations)
        {
            bool isAfter = operation.Invoked >= heal;
            sentRequest |= isAfter && operation.Invoked < deadline;
            if (isAfter && operation.IsAnswered && !(first <= operation.Completed))
            {
                first = operation.Completed;
            }
        }

        Judgement judgement =
            first <= deadline ? Judgement.Held
            : sentRequest ? Judgement.Failed
            : Judgement.Unknown;
        ExpectationOutcome outcome = new(
            $"{history.Name} makes progress within {liveness.MustProgressWithin} of {liveness.HealAt}",
            cell.File,
            cell.LivenessLine,
            IsWarning: false,
            judgement,
            "",
            Explain(judgement, history, heal),
            judgement == Judgement.Failed ? deadline : null
        );
        return judgement == Judgement.Held ? outcome : WithDelay(outcome, first, heal);
    }

    private static ExpectationOutcome WithDelay(ExpectationOutcome outcome, SimTime? first, SimTime heal) =>
        outcome.WithValue(first is { } time ? ObservedValue.Of(time - heal) : null, otherwise: "never");

    private static string Explain(Judgement judgement, History history, SimTime heal) =>
        judgement switch
        {
            Judgement.Held => "",
            Judgement.Failed =>
                $"All faults healed at {heal}, but no operation of {history.Name} succeeded in time.",
            _ => $"{history.Name} sent no requests between {heal} and the deadline.",
        };
}
