using Simulation.Kernel.Faults;
using Simulation.Language.Swarms;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Scenarios.Evidence;

/// <summary>Finds the faults that a scenario asks for, but that did not take place in a run.</summary>
internal static class FaultPreconditions
{
    /// <summary>Returns the values of <see cref="RunResult.UnmetPreconditions"/>, in file order.</summary>
    public static IReadOnlyList<ExpectationOutcome> UnmetIn(ScenarioCell cell, RunResult run) =>
        [
            .. cell
                .Faults.Where(IsRequired)
                .Select(fault => Check(cell, run, fault))
                .Append(CheckSwarm(cell, run))
                .OfType<ExpectationOutcome>(),
        ];

    /// <summary>Returns whether a pass needs a fault to take place.</summary>
    public static bool IsRequired(PlannedFault fault) =>
        !fault.IsOptional && !SwarmExpansion.IsDrawn(fault.Id, fault.Kind.Name);

    /// <summary>Returns a warning for each unfinished action that counts because the scenario observes it.</summary>
    public static IEnumerable<string> StallsIn(ScenarioCell cell, RunResult run) =>
        from fault in cell.Faults
        where IsRequired(fault)
        join action in run.Faults on fault.Id equals action.Id
        where
            action.Status == FaultStatus.Unfinished
            && !NamesCompletion(cell, run, action)
            && ObservesStall(cell, fault)
        select $"Fault {fault.Id} did not finish: {action.Reason}. The verdicts cover only the part that took place.";

    private static ExpectationOutcome? Check(ScenarioCell cell, RunResult run, PlannedFault fault)
    {
        ExpectationOutcome Missed(string what, string reason, string remedy) =>
            Unmet(
                cell,
                $"fault {fault.Id}{EvidenceRule.TakesPlace}",
                fault.Line,
                $"Fault {fault.Id} {what}: {(reason.Length > 0 ? reason : "it affected nothing")}. To get a verdict, "
                    + $"{(remedy.Length > 0 ? remedy : "check its target and time")}. "
                    + "To accept this, set 'optional: true' on the fault."
            );

        return run.Faults.FirstOrDefault(one => one.Id == fault.Id) switch
        {
            null when run.StoppedBecause is not null => Missed(
                "was not applied",
                "the run stopped before it started",
                "start it earlier"
            ),
            { Status: FaultStatus.NotApplied } idle => Missed("was not applied", idle.Reason, idle.Remedy),
            { Status: FaultStatus.Unfinished } action
                when !NamesCompletion(cell, run, action) && !ObservesStall(cell, fault) => Missed(
                "did not finish",
                action.Reason,
                action.Remedy
            ),
            { Status: FaultStatus.MissedByChance } missed => Missed(
                "was not applied",
                missed.Reason,
                missed.Remedy
            ) with
            {
                IsWarning = true,
            },
            _ => null,
        };
    }

    /// <summary>One seed may draw no fault, but a swarm that cannot draw any tests nothing.</summary>
    private static ExpectationOutcome? CheckSwarm(ScenarioCell cell, RunResult run)
    {
        if (
            cell.Options.Swarm is not { } swarm
            || swarm.Chance is { Millionths: 0 }
            || run.Faults.Any(fault =>
                fault.Status is FaultStatus.Applied or FaultStatus.Unfinished
                && SwarmExpansion.IsDrawn(fault.Id, fault.Kind)
            )
        )
        {
            return null;
        }

        bool canDraw = RunCoverage.PossibleFaults(cell).Skip(cell.Faults.Count).Any();
        return Unmet(
            cell,
            "the swarm applies a fault",
            cell.Written?.EntryOf("swarm")?.Key.Span.Line ?? 0,
            canDraw
                ? "The swarm applied no fault. Run more seeds, or list kinds in 'swarm.faults' that fit this design."
                : "The swarm can draw no fault for this design. List other kinds in 'swarm.faults'."
        ) with
        {
            IsWarning = canDraw,
        };
    }

    /// <summary>
    /// Returns whether an expectation or an entry of <c>reached</c> names the end of an action. That a rollout was
    /// never aborted says nothing about its end, so <c>never</c> counts only for the event of success.
    /// After another action has succeeded, that event and the metrics say nothing about this one.
    /// </summary>
    private static bool NamesCompletion(ScenarioCell cell, RunResult run, FaultOutcome action)
    {
        string? success = action.CompletionNames is [var first, ..] ? first : null;
        bool hasOtherSucceeded = run.Happenings.Any(one => one.Name == success);
        return cell.Reached.Any(required =>
                required.Name == success ? !hasOtherSucceeded : action.CompletionNames.Contains(required.Name)
            )
            || cell.Expectations.Any(planned =>
                planned.Expectation switch
                {
                    Expectation.Never never => never.EventName == success,
                    Expectation.Compare claim => !hasOtherSucceeded
                        && action.CompletionNames.Contains(
                            claim.Metric.Metric.Split('.')[^1].Replace('_', '-')
                        ),
                    _ => false,
                }
            );
    }

    /// <summary>
    /// Returns whether the scenario names a metric or event of the component in which an action may be meant to get
    /// stuck, of its parts or of its owner. <see cref="NamesCompletion"/> decides for the events of the action's end.
    /// </summary>
    private static bool ObservesStall(ScenarioCell cell, PlannedFault fault)
    {
        if (fault.Kind.MayStallIn?.Invoke(fault.Options) is not { } target)
        {
            return false;
        }

        string root = ComponentGraph.RootOf(cell.Components, target);
        PlannedComponent[] own =
        [
            .. cell.Components.Where(one => one.Name == target || one.Parent == target || one.Name == root),
        ];
        bool IsOwnEvent(string name) =>
            !fault.Kind.CompletionNames.Contains(name)
            && own.Any(one => one.Events.Contains(name, StringComparer.Ordinal));
        bool IsOwnMetric(MetricCall? call) =>
            call is not null && own.Any(one => one.Name == cell.OwnerOf(call));
        return cell.Reached.Any(required => IsOwnEvent(required.Name))
            || cell.Expectations.Any(planned =>
                planned.Expectation switch
                {
                    Expectation.Never never => IsOwnEvent(never.EventName),
                    Expectation.Compare claim => IsOwnMetric(claim.Metric) || IsOwnMetric(claim.Divisor),
                    _ => false,
                }
            );
    }

    private static ExpectationOutcome Unmet(ScenarioCell cell, string claim, int line, string because) =>
        new(claim, cell.File, line, IsWarning: false, Judgement.Unknown, "", because, At: null);
}
