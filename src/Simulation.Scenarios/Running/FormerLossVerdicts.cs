using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Measuring;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Reports both counts if an expectation on <c>lost_writes</c> had another verdict in earlier releases, which did not
/// record conflicts.
/// </summary>
internal static class FormerLossVerdicts
{
    /// <summary>Returns the result with a note for each such expectation.</summary>
    public static RunResult AddNotes(RunResult result, ScenarioCell cell, RunFacts facts)
    {
        (PlannedExpectation Planned, ExpectationOutcome Outcome)[] checks =
        [
            .. cell
                .Expectations.Zip(result.Expectations)
                .Where(one => one.First.Expectation is Expectation.Compare { Metric.Metric: "lost_writes" }),
        ];
        if (
            checks.Length == 0
            || facts.Records.SelectMany(record => record.Stores).All(store => store.Truth.Conflicts is null)
        )
        {
            return result;
        }

        RunFacts former = facts with { Audit = facts.Audit?.WithoutConflicts() };
        WorkloadOutcome[] workloads =
        [
            .. result.Workloads.Zip(
                facts.Records,
                (workload, record) =>
                    workload with
                    {
                        LostWrites = LostWritesOf(record, former.Audit) ?? workload.LostWrites,
                    }
            ),
        ];
        var measurements = new RunMeasurements(former, result.Models, workloads, result.Slos);
        return result with
        {
            Notes =
            [
                .. result.Notes,
                .. from check in checks
                let before = ClaimJudge.Apply(
                    ExpectationChecker.Check(cell, former, measurements, check.Planned),
                    result
                )
                where before.Judgement != check.Outcome.Judgement
                select $"'{before.That}' counts {check.Outcome.Was}, but earlier releases counted {before.Was}. "
                    + "See 'simlab explain lost-writes'.",
            ],
        };
    }

    private static IReadOnlyList<Operation>? LostWritesOf(WorkloadRecord record, WriteAudit? audit)
    {
        if (audit is not null || record is not { IsKept: true, Truth: { Conflicts: not null } truth })
        {
            return audit?.LossesOf(record.History.Name).Select(finding => finding.Origin).ToArray();
        }

        var fates = new WriteFates(
            record.Whole.Operations.Count,
            truth,
            record.LiveReplicas,
            record.SurvivingReplicas
        )
        {
            Conflicts = null,
        };
        foreach (Operation operation in record.History.Lend())
        {
            fates.Add(operation);
        }

        return fates.Lost;
    }
}
