using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures the number and age of stale reads and queries.</summary>
internal static class StalenessMeasurement
{
    /// <summary>Reads of values that were already replaced.</summary>
    public static MetricReading? StaleReads(RunEvidence run, MetricQuery question) =>
        AreReadsChecked(run, question) ? Count(run, question, StaleReadsIn(run, question), IsRead) : null;

    /// <summary>The age of what each read returned.</summary>
    public static MetricReading? Staleness(RunEvidence run, MetricQuery question) =>
        AreReadsChecked(run, question)
            ? AgeSamples(run, question, StaleReadsIn(run, question), IsRead)
            : null;

    /// <summary>Counts the multi-key queries that returned a stale result for any key.</summary>
    public static MetricReading? StaleQueries(RunEvidence run, MetricQuery question) =>
        Count(run, question, Filter(run, question, workload => workload.StaleQueries), IsQuery);

    /// <summary>Returns how long each query's result had been out of date.</summary>
    public static MetricReading QueryStaleness(RunEvidence run, MetricQuery question) =>
        AgeSamples(run, question, Filter(run, question, workload => workload.StaleQueries), IsQuery);

    /// <summary>The stalest read of a window.</summary>
    public static FailureExample? FindExample(RunEvidence run, MetricQuery question) =>
        StaleReadsIn(run, question)
            .OrderByDescending(stale => stale.Age.Nanoseconds)
            .Select(ToExample)
            .FirstOrDefault();

    /// <summary>Returns whether requests read one key.</summary>
    public static bool IsRead(string function) => function == Functions.Read;

    /// <summary>Returns whether requests read many keys.</summary>
    public static bool IsQuery(string function) => function is Functions.Query or Functions.Scan;

    /// <summary>Returns the number of stale responses, or null if no response could have been stale.</summary>
    private static MetricReading.Total? Count(
        RunEvidence run,
        MetricQuery question,
        IEnumerable<(Operation Read, SimDuration Age)> stale,
        Func<string, bool> isIncluded
    )
    {
        int count = stale.Count();
        return count > 0 || run.Count(question, kind => isIncluded(kind.Function)).Answered > 0
            ? new(count)
            : null;
    }

    private static FailureExample ToExample((Operation Read, SimDuration Age) stale) =>
        new(
            $"For example, client {stale.Read.Process} read {stale.Read.Key} = {stale.Read.Result} "
                + $"at {stale.Read.Completed}, {stale.Age} after a newer value had been acknowledged.",
            stale.Read.Completed
        )
        {
            Key = stale.Read.Key,
        };

    /// <summary>Returns false for transactional workloads, whose reads are not checked for staleness.</summary>
    private static bool AreReadsChecked(RunEvidence run, MetricQuery question) =>
        run.WorkloadsOf(question).All(workload => workload.AreReadsJudged);

    private static IEnumerable<(Operation Read, SimDuration Age)> StaleReadsIn(
        RunEvidence run,
        MetricQuery question
    ) => Filter(run, question, workload => workload.StaleReads);

    private static IEnumerable<(Operation Read, SimDuration Age)> Filter(
        RunEvidence run,
        MetricQuery question,
        Func<WorkloadOutcome, IEnumerable<(Operation Read, SimDuration Age)>> stale
    ) =>
        from pair in run.Facts.Records.Zip(run.Workloads)
        where question.Matches("workload", pair.Second.Name)
        from read in stale(pair.Second)
        where question.Window.Contains(read.Read.Invoked)
        where RunEvidence.MatchesFilters(pair.First, read.Read, question)
        select read;

    /// <summary>Returns the staleness of every response in the window, with zero for fresh ones.</summary>
    private static MetricReading.Samples AgeSamples(
        RunEvidence run,
        MetricQuery question,
        IEnumerable<(Operation Read, SimDuration Age)> stale,
        Func<string, bool> isIncluded
    )
    {
        const int PageLength = 1_024;
        long[] ages = [.. stale.Select(read => read.Age.Nanoseconds).Order()];
        int answers = run.Count(question, kind => isIncluded(kind.Function)).Answered;
        int fresh = Math.Max(0, answers - ages.Length);
        long[] PageOf(int page) =>
            [
                .. Enumerable
                    .Range(page * PageLength, Math.Min(PageLength, fresh + ages.Length - (page * PageLength)))
                    .Select(index => index < fresh ? 0 : ages[index - fresh]),
            ];
        return new(new PagedList<long>(fresh + ages.Length, PageLength, PageOf)) { AreSorted = true };
    }
}
