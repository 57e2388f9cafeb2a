using System.Runtime.ExceptionServices;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Experiments.Runs;

/// <summary>Executes the runs of several scenarios as one batch, and writes their results.</summary>
internal sealed class ScenarioRuns(BatchRunner runner, RunSettings settings)
{
    /// <summary>Executes runs until all have finished, the user interrupts or a limit is reached.</summary>
    /// <param name="scenarios">The scenarios to run.</param>
    /// <param name="report">
    /// Receives the outcome of each scenario, in order, which includes any exception of its runs. It returns the exit
    /// code. If a run is stuck in user code, another thread calls it, and this method never returns.
    /// </param>
    /// <exception cref="CommandFailure">The results cannot be written.</exception>
    public ExitCode Execute(
        IReadOnlyList<LoadedScenario> scenarios,
        Func<IReadOnlyList<CompletedScenario>, ExitCode> report
    )
    {
        List<ScenarioWork> works = [];
        runner.Stop.Recovery = new(runner.AbandonRun, () => report(Complete(works, bug: null)));
        ExceptionDispatchInfo? bug;
        try
        {
            foreach (LoadedScenario scenario in scenarios)
            {
                works.Add(new ScenarioWork(runner.Stop, settings, scenario, works.Count));
            }

            runner.ExpectedCount += scenarios.Sum(one => one.Runs.Count + one.FurtherRuns.Count);
            bug = runner.Execute([.. works.SelectMany(work => work.Items)]) ?? JudgeFurtherSeeds(works);
        }
        catch
        {
            works.ForEach(work => work.Discard());
            throw;
        }
        finally
        {
            runner.Stop.Recovery = null;
        }

        return report(Complete(works, bug));
    }

    /// <summary>
    /// Runs the further seeds, and repeats the written ones that need explanations. If a further seed is to be shown,
    /// its complete runs replace the first seed's.
    /// </summary>
    private ExceptionDispatchInfo? JudgeFurtherSeeds(List<ScenarioWork> works)
    {
        BatchItem[] further =
        [
            .. works.SelectMany(work => work.Further.ItemsAfter(work.Results).Concat(work.Repeats)),
        ];
        ExceptionDispatchInfo? bug = further is [] ? null : runner.Execute(further, BatchRunner.JobsThatFit);
        for (int index = 0; index < works.Count && bug is null && !settings.IsVerdictOnly; index++)
        {
            if (works[index].Further.FindOtherShown() is { } shown)
            {
                ScenarioWork repeat = new(
                    runner.Stop,
                    settings with
                    {
                        IsFailFast = false,
                    },
                    shown,
                    works.Count + index,
                    works[index]
                );
                bug = runner.Execute([.. repeat.Items]);
                if (repeat.Results.Count == shown.Runs.Count)
                {
                    (works[index], repeat) = (repeat, works[index]);
                }

                repeat.Discard();
            }
        }

        return bug;
    }

    private static List<CompletedScenario> Complete(List<ScenarioWork> works, ExceptionDispatchInfo? bug)
    {
        try
        {
            List<CompletedScenario> completed = works.ConvertAll(work => work.Complete());

            // The caller reports the bug of a run after the results, but no other bug may be lost.
            if (completed.TrueForAll(one => one.Failure is null or CommandFailure))
            {
                bug?.Throw();
            }

            return completed;
        }
        finally
        {
            works.ForEach(work => work.Discard());
        }
    }
}
