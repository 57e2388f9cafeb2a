using Simulation.Experiments.Runs;

namespace Simulation.Experiments.Capacity;

/// <summary>Advances several searches one step at a time, so that their runs share the cores.</summary>
internal static class LoadSearches
{
    /// <summary>The fewest further runs that the progress expects of a search that has not ended.</summary>
    private const int RunsLeftMin = 3;

    /// <summary>Runs the searches until all are complete, or the command is stopped.</summary>
    /// <param name="searches">The searches. Null ones are skipped.</param>
    /// <param name="typicalRuns">The usual number of runs of one search, for the progress.</param>
    public static void Run(IEnumerable<ILoadSearch?> searches, DerivedRuns runs, int typicalRuns)
    {
        List<ILoadSearch> all = [.. searches.OfType<ILoadSearch>()];
        int started = 0;
        while (!runs.IsStopped && all.FindAll(search => !search.IsComplete) is { Count: > 0 } open)
        {
            List<IReadOnlyList<DerivedRun>> steps = open.ConvertAll(search => search.NextRuns());
            runs.Runner.ExpectMore(open.Count * Math.Max(typicalRuns - (started / all.Count), RunsLeftMin));
            var outcomes = runs.Run([.. steps.SelectMany(one => one)], (_, result) => LoadSample.Of(result));
            started += outcomes.Count;
            int offset = 0;
            foreach ((ILoadSearch search, IReadOnlyList<DerivedRun> own) in open.Zip(steps))
            {
                search.Record([.. outcomes.Skip(offset).Take(own.Count)]);
                offset += own.Count;
            }
        }
    }
}
