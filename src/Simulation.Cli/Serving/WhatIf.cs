using Simulation.Cli.Learning;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Reports.Playbacks;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Cli.Serving;

/// <summary>Repeats one run with changes and more faults, in this process, and stores nothing.</summary>
internal static class WhatIf
{
    /// <summary>Answers a request. Invalid input is returned as the only problem.</summary>
    /// <param name="onProgress">Receives the completed percentage.</param>
    public static Rerun Run(
        ILaboratory laboratory,
        RerunRequest request,
        Action<int> onProgress,
        Func<bool> isCancelled
    )
    {
        try
        {
            ExerciseWhatIf? exercise = request.Exercise is { } name ? new(Exercise.Find(name)!) : null;
            exercise?.Check(request);
            WhatIfScenario scenario = new(laboratory, request);
            if (request.Action == RerunAction.Vary)
            {
                return new(null, "", [])
                {
                    Search = WhatIfSearch.Run(laboratory, scenario.Text, onProgress, isCancelled),
                };
            }

            Rerun description = Describe(scenario, request, exercise, isCancelled);
            if (request.Action == RerunAction.Describe)
            {
                return description;
            }

            RunWishes options = new()
            {
                NamesObserved = true,
                RecordsTopology = true,
                Recovery = RecoveryChecks.All,
                Progress = fraction => onProgress((int)(fraction * 100)),
                IsCancelled = isCancelled,
            };
            if (scenario.Planned.Run(options) is not { } run)
            {
                return Refuse("the run was cancelled");
            }

            IEnumerable<string> ofFaults = WarningsOf(run, scenario.Cell.Faults, request.Faults.Count);
            return description with
            {
                Playback = PlaybackJson.Write(run),
                Problems = [.. scenario.Warnings.Concat(ofFaults).Select(Redaction.Mask)],
            };
        }
        catch (CommandFailure failure)
        {
            return Refuse(failure.Message) with { RefusedPath = failure.ScenarioPath };
        }
    }

    private static Rerun Describe(
        WhatIfScenario scenario,
        RerunRequest request,
        ExerciseWhatIf? exercise,
        Func<bool> isCancelled
    )
    {
        (string written, string resolved) = scenario.Prune();
        return new(null, Redaction.WithReferences(resolved), [])
        {
            Scenario = exercise?.WriteAnswer(scenario)
                ?? Redaction.WithReferences(request.IsResolved ? StoredRun.ResolvedNote + written : written),
            Settings =
                request.IsResolved || request.OmitsSettings
                    ? null
                    : SettingsJson.Write(scenario, exercise, isCancelled),
        };
    }

    /// <summary>Returns the reasons why a comparison with the original run could mislead.</summary>
    private static IEnumerable<string> WarningsOf(
        RunResult run,
        IReadOnlyList<PlannedFault> faults,
        int addedCount
    )
    {
        PlannedFault[] own = [.. faults.SkipLast(addedCount)];
        PlannedFault[] added = [.. faults.TakeLast(addedCount)];
        foreach (FaultOutcome fault in run.Faults.Where(fault => added.Any(one => one.Id == fault.Id)))
        {
            if (fault.Status == FaultStatus.NotApplied)
            {
                yield return $"fault '{fault.Id}' had no effect, because {fault.Reason}";
            }
        }

        foreach (PlannedFault fault in own.Where(fault => fault.EndsUpon is not null))
        {
            FaultOutcome? outcome = run.Faults.FirstOrDefault(one => one.Id == fault.Id);
            if (added.Any(one => outcome?.IsInForce(one.At, SimTime.MaxValue) == true))
            {
                yield return $"'{fault.Id}' ends upon {fault.EndsUpon}, so its times and targets can change too";
            }
        }

        if (
            own.Length > 0
            && added.MinBy(fault => fault.At) is { } first
            && own.All(fault => first.At < fault.At)
        )
        {
            yield return $"'{first.Id}' is now the first fault, which can change what RPO and RTO measure";
        }
    }

    private static Rerun Refuse(string problem) => new(null, "", [Redaction.Mask(problem)]);
}
