using Simulation.Experiments.Lab;
using Simulation.Kernel.Determinism;
using Simulation.Language.Shrinking;

namespace Simulation.Experiments.Sweeps;

/// <summary>
/// Shrinks a failing scenario. It accepts the first failing candidate in list order, so the result does not depend on
/// the number of jobs.
/// </summary>
/// <param name="laboratory">Loads the candidates that run in this process.</param>
/// <param name="jobs">The number of candidates to run in parallel, each in a child process.</param>
/// <param name="isStopped">Returns true to stop and keep the smallest scenario so far.</param>
internal sealed class FailureShrinker(ILaboratory laboratory, int jobs, Func<bool> isStopped)
{
    /// <summary>Whether even a single job needs a child process, because only a kill stops stuck user code.</summary>
    public bool HasUserCode { get; init; }

    /// <summary>Returns the smallest scenario found, its outcome, and the number of candidates tried.</summary>
    /// <param name="resolved">The failing scenario, without matrix and parameters.</param>
    /// <param name="original">The outcome of that scenario, whose failure is preserved.</param>
    public (string Text, Tried Outcome, int Trials) Shrink(string resolved, Tried original)
    {
        bool usesProcesses = jobs > 1 || HasUserCode;
        if (usesProcesses)
        {
            // From here on runs are made elsewhere, and this process needs its thread pool itself.
            DeterminismLayer.Release();
        }

        using CandidatePool? pool = usesProcesses ? new CandidatePool(jobs, isStopped) : null;
        Dictionary<string, Tried> failing = new(StringComparer.Ordinal);
        int FindFirstFailing(IEnumerable<string> texts)
        {
            IEnumerable<(string, Tried?)> outcomes = pool?.Run(texts)
                ?? texts.Select(text => (text, Tried.Run(laboratory, text, isStopped)));
            foreach ((int index, (string text, Tried? tried)) in outcomes.Index())
            {
                if (tried is not null && original.Signature!.BreaksTheSame(tried.Signature))
                {
                    failing[text] = tried;
                    return index;
                }
            }

            return -1;
        }

        ScenarioShrinker shrinker = new(FindFirstFailing, isStopped);
        string smallest = shrinker.Shrink(resolved);
        return (smallest, failing.GetValueOrDefault(smallest, original), shrinker.Trials);
    }
}
