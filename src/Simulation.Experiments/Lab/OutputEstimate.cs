using Simulation.Components.Workloads;
using Simulation.Kernel.Randomness;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Lab;

/// <summary>Estimates the size of a scenario's results folder before the scenario runs.</summary>
/// <remarks>
/// The constants come from a three-node Raft store. Scenarios with more messages per operation write up to ten
/// times as many bytes of events.
/// </remarks>
internal static class OutputEstimate
{
    private const double WarningBytes = 1e9;
    private const long LargeResultBytes = 100_000_000;
    private const double EventBytesPerOperation = 260;
    private const double EventBytesPerNodeSecond = 670;

    /// <summary>The response time assumed for a closed-loop client.</summary>
    private const double ResponseSeconds = 0.002;

    private const int ThinkSamples = 32;

    private const string LeanAdvice = "Add 'report: {store: lean}' to the scenario, or use --store lean";

    /// <summary>Warns if the results are likely to exceed 1 GB.</summary>
    public static void Warn(Action<string> warn, string file, LoadedScenario scenario, StorageChoice storage)
    {
        double bytes = EstimateBytes(scenario, storage);
        if (bytes >= WarningBytes)
        {
            string size = Figures.Size((long)Math.Min(bytes, 1L << 62));
            string remedy = scenario.Runs.All(storage.IsLean)
                ? storage.Events is null
                    ? "Run it with --events scenes."
                    : "Run it without --events all."
                : LeanAdvice + ", to compress the history and limit the event log.";
            warn($"warning: {file} may write about {size} of results, or more. {remedy}");
        }
    }

    /// <summary>Suggests lean results if a results folder with everything in it exceeds 100 MB.</summary>
    public static void SuggestLean(
        Action<string> warn,
        string folder,
        LoadedScenario scenario,
        StorageChoice storage
    )
    {
        if (storage.Store is not null || scenario.Runs.All(storage.IsLean))
        {
            return;
        }

        long bytes = new DirectoryInfo(folder)
            .EnumerateFiles("*", SearchOption.AllDirectories)
            .Sum(file => file.Length);
        if (bytes > LargeResultBytes)
        {
            warn(
                $"note: {folder} takes {Figures.Size(bytes)}. {LeanAdvice}, to compress the history "
                    + "and limit the event log. simlab recreates the events when they are needed."
            );
        }
    }

    /// <summary>Returns the estimated size of the histories and event logs of all runs.</summary>
    public static double EstimateBytes(LoadedScenario scenario, StorageChoice storage) =>
        scenario.Runs.Sum(run =>
            (storage.IsLean(run) ? 0 : EstimateOperations(run) * HistoryFiles.BytesPerOperation)
            + (
                storage.EventsOf(run) == EventsKept.All
                    ? EventBytes(run)
                    : Math.Min(EventBytes(run), storage.EventBytesMax(run) ?? 0)
            )
        );

    /// <summary>Returns the estimated size of a run's complete event log.</summary>
    public static long EventBytes(PlannedRun run)
    {
        if (run.Scenario is not { } cell)
        {
            return 0;
        }

        double nodes = cell.Options.Topology.Regions.Sum(region => (double)region.Value.Nodes.Count);
        double bytes =
            (EstimateOperations(run) * EventBytesPerOperation)
            + (nodes * SecondsOf(cell) * EventBytesPerNodeSecond);
        return (long)Math.Min(bytes, 1L << 62);
    }

    private static double SecondsOf(ScenarioCell cell) => cell.Options.Duration.Nanoseconds / 1e9;

    private static double EstimateOperations(PlannedRun run) =>
        run.Scenario is { } cell
            ? cell.Workloads.Sum(workload => EstimateOperations(workload, SecondsOf(cell)))
            : 0;

    private static double EstimateOperations(WorkloadOptions workload, double runSeconds)
    {
        if (workload.Only.Count > 0)
        {
            return workload.Only.Count;
        }

        double left = Math.Max(runSeconds - (workload.Starts.Nanoseconds / 1e9), 0);
        left = Math.Min(left, workload.Lasts?.Nanoseconds / 1e9 ?? left);
        if (workload.Think is { } think)
        {
            RandomStream random = new(0);
            double pause = Enumerable.Range(0, ThinkSamples).Average(_ => think.Draw(random) / 1e9);
            double clients = Math.Max(workload.Clients.Sum(group => (double)group.Value), 1);
            return clients * left / (pause + ResponseSeconds);
        }

        double rate = workload.Rate?.PerSecond ?? 0;
        double operations = 0;
        foreach (LoadStage stage in workload.Stages)
        {
            double duration = stage.For.Nanoseconds / 1e9;
            double used = Math.Min(duration, left);
            double reached = rate + ((stage.To.PerSecond - rate) * used / duration);
            operations += (rate + reached) / 2 * used;
            (rate, left) = (reached, left - used);
        }

        return operations + (rate * left);
    }
}
