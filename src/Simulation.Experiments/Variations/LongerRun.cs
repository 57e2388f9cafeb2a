using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Time;
using Simulation.Measurement.Recovery;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Variations;

/// <summary>
/// Takes the RTO from a longer repeat if a run ends too soon after a fault to show a slight overload. Continuing the
/// first run would move its windows and its audit of the final state.
/// </summary>
internal sealed class LongerRun(ILaboratory laboratory, ScenarioSource source, PlannedRun planned)
{
    private const string Rto = "rto";

    private readonly ScenarioCell _cell = planned.Scenario!;

    /// <summary>Returns the run with the RTO that counts, or null if the repeat is cancelled.</summary>
    public RunResult? Confirm(RunResult run, RunWishes options)
    {
        int[] open =
        [
            .. from one in _cell.Expectations.Zip(run.Expectations).Index()
            where one.Item.First.File is null && IsOpen(run, one.Item.Second, options.Recovery)
            select one.Index,
        ];
        if (
            open is []
            || run.StoppedBecause is not null
            || run.Offences.Count > 0
            || Plan(open) is not { } longer
        )
        {
            return run;
        }

        RunWishes quiet = new()
        {
            IsCancelled = options.IsCancelled,
            OnWorldCreated = options.OnWorldCreated,
            NamesObserved = options.NamesObserved,
            IsStored = options.IsStored,
            RecordsCauses = false,
            SkipsRepeat = true,
        };
        return longer.Run(quiet) is { } repeat
            ? Merge(run with { Offences = repeat.Offences }, repeat, open)
            : null;
    }

    private static bool IsOpen(RunResult run, ExpectationOutcome check, RecoveryChecks checks) =>
        check is { Claim: { Metric: Rto, Bounds: Bounds.Upper, Divisor: null }, Objection: Objection.None }
        && (
            check.Judgement == Judgement.Held
                ? checks == RecoveryChecks.All
                : check.Judgement == Judgement.Unknown
                    && run.Recoveries.Any(one => one.TimeAtLeast is not null)
        )
        && run.Faults.SelectMany(fault => fault.Activations)
            .Any(one =>
                one.Start >= check.WindowStart
                && one.Start < check.WindowEnd
                && one.Start + RecoveryTime.OnsetWindow > SimTime.Zero + run.Duration
            );

    private static RunResult Merge(RunResult run, RunResult repeat, int[] open)
    {
        ExpectationOutcome[] checks = [.. run.Expectations];
        foreach ((int index, ExpectationOutcome longer) in open.Zip(repeat.Expectations))
        {
            if ((longer.Judgement, longer.Was) != (checks[index].Judgement, checks[index].Was))
            {
                checks[index] = checks[index].WithValue(longer.Observed, longer.Was) with
                {
                    Judgement = longer.Judgement,
                    Because = longer.Because,
                    Objection = longer.HeldOnlyInModel ? Objection.Gap : Objection.None,
                    LongerRun = repeat.Duration,
                };
            }
        }

        HeadlineOutcome Update(HeadlineOutcome value) =>
            value.Claim.Metric == Rto
            && repeat.Headlines.Concat(repeat.TableHeadlines).FirstOrDefault(one => one.Key == value.Key)
                is { } longer
                ? value with
                {
                    Value = longer.Value,
                    Text = longer.Text,
                    IsLowerBound = longer.IsLowerBound,
                    HasFailed = longer.HasFailed,
                    Real = longer.Real,
                    IsInDoubt = longer.IsInDoubt,
                }
                : value;

        return Array.TrueForAll(checks, one => one.LongerRun is null)
            ? run
            : run with
            {
                Expectations = checks,
                Headlines = [.. run.Headlines.Select(Update)],
                TableHeadlines = [.. run.TableHeadlines.Select(Update)],
                Recoveries = [.. run.Recoveries.Select(one => WithTimeOf(repeat, one))],
            };
    }

    private static RecoveryOutcome WithTimeOf(RunResult repeat, RecoveryOutcome recovery) =>
        repeat.Recoveries.FirstOrDefault(one =>
            (one.Fault, one.Workload) == (recovery.Fault, recovery.Workload)
        )
            is { } longer
            ? longer with
            {
                LostWrites = recovery.LostWrites,
                LossSplit = recovery.LossSplit,
                Point = recovery.Point,
                AreAllLossesKnown = recovery.AreAllLossesKnown,
            }
            : recovery;

    /// <summary>Returns the repeat, which checks only some expectations. Null if the load ends early.</summary>
    private PlannedRun? Plan(int[] open)
    {
        StretchedScenario stretched = new(
            planned with
            {
                Scenario = _cell with { Expectations = [.. open.Select(index => _cell.Expectations[index])] },
            }
        );
        return
            stretched.IsLoadedToTheEnd
            && laboratory
                .Load(
                    DerivedRuns.SourceOf(
                        source with
                        {
                            Metrics = [],
                        },
                        stretched.WithLongerRun(RecoveryTime.OnsetWindow).Without("check")
                    )
                )
                .Runs
                is [var longer]
            ? longer
            : null;
    }
}
