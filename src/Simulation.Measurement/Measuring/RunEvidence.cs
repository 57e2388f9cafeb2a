using Simulation.Histories;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Recovery;
using Simulation.Results.Running;
using Simulation.Results.Slo;

namespace Simulation.Measurement.Measuring;

/// <summary>The filters and time window with which a metric is measured.</summary>
/// <param name="Filters">The filters, sorted by key.</param>
/// <param name="Window">The part of the run.</param>
internal readonly record struct MetricQuery(IReadOnlyList<(string Key, string Value)> Filters, Window Window)
{
    /// <summary>The filter key that says whether a script's calls or its requests count.</summary>
    public const string UnitKey = "of";

    public const string Calls = "calls";
    public const string Requests = "requests";

    /// <summary>The only workloads that can match, or null for all.</summary>
    public IReadOnlyList<string>? Workloads { get; init; }

    /// <summary>Whether a run of a script's function counts, instead of each of its calls.</summary>
    public bool CountsRequests => !Matches(UnitKey, Calls);

    /// <summary>Returns whether the query has a filter with a key.</summary>
    public bool Has(string key) => Filters.Any(filter => filter.Key == key);

    /// <summary>Returns the value of the filter with a key, or null if there is none.</summary>
    public string? ValueOf(string key) => Filters.FirstOrDefault(filter => filter.Key == key).Value;

    /// <summary>Returns whether a label value passes the filters.</summary>
    public bool Matches(string key, string value)
    {
        if (Workloads is not null && key == "workload" && !Workloads.Contains(value, StringComparer.Ordinal))
        {
            return false;
        }

        for (int index = 0; index < Filters.Count; index++)
        {
            if (Filters[index].Key == key && Filters[index].Value != value)
            {
                return false;
            }
        }

        return true;
    }
}

/// <summary>The recorded and derived data from which metrics are computed.</summary>
/// <param name="Facts">The run's recorded data.</param>
/// <param name="Workloads">The workload outcomes, in the order of the records.</param>
/// <param name="Slos">The SLO outcomes.</param>
internal sealed record RunEvidence(
    RunFacts Facts,
    IReadOnlyList<WorkloadOutcome> Workloads,
    IReadOnlyList<SloOutcome> Slos
)
{
    /// <summary>The RPO and RTO of the faults.</summary>
    public RecoveryMeasurer Recoveries { get; } = new(Facts, Workloads);

    /// <summary>Returns the outcomes of the workloads that match the filters.</summary>
    public IEnumerable<WorkloadOutcome> WorkloadsOf(MetricQuery question) =>
        Workloads.Where(workload => question.Matches("workload", workload.Name));

    /// <summary>Returns the records of the workloads that match the filters.</summary>
    public IEnumerable<WorkloadRecord> RecordsOf(MetricQuery question) =>
        Facts.Records.Where(record => question.Matches("workload", record.History.Name));

    /// <summary>Returns why the lost writes of the selected workloads are not all known, or null if they are.</summary>
    public string? WhyLossesAreUnknown(MetricQuery question) =>
        WorkloadsOf(question).All(workload => workload.AreAllLossesKnown) ? null
        : RecordsOf(question)
            .Select(one => one.WhyClassLossesAreUnknown ?? one.Stored?.UnknownBecause)
            .OfType<string>()
            .FirstOrDefault()
            is { } reason
            ? reason
        : RecordsOf(question).Any(record => record.Truth is null) ? UnknownReasons.LossesNotRecorded
        : WorkloadsOf(question).Select(one => Facts.Audit?.WhyIncomplete(one.Name)).OfType<string>().First();

    /// <summary>Selects the matching calls or requests of each workload that were sent in the window.</summary>
    public IEnumerable<RequestSelection> Select(MetricQuery question) =>
        RecordsOf(question).Select(record => Select(record, question, question.CountsRequests));

    /// <summary>Selects a workload's matching calls or requests that were sent in the window.</summary>
    /// <param name="record">The workload.</param>
    /// <param name="question">The filters and the window.</param>
    /// <param name="ofRequests">Whether a run of a script's function counts, instead of each of its calls.</param>
    public static RequestSelection Select(WorkloadRecord record, MetricQuery question, bool ofRequests)
    {
        RequestLog log = record.Requests;
        bool areCalls = !ofRequests || log.AreCalls;
        RequestSelection all = (areCalls ? log.CallTable : log.Table).In(question.Window.Periods);

        // The workload's own name for its operations matches all of them. A run has no other name.
        string? function = question.Matches("op", record.OperationName) ? null : question.ValueOf("op");
        string? region = question.ValueOf("region");
        return function is null && region is null
            ? all
            : all.Where(kind =>
                (function is null || (areCalls && kind.Function == function))
                && (region ?? kind.Region) == kind.Region
            );
    }

    /// <summary>Counts the matching operations that were invoked in the window.</summary>
    /// <param name="question">The filters and the window.</param>
    /// <param name="includes">A further condition, or null.</param>
    public RequestTally Count(MetricQuery question, Func<RequestKind, bool>? includes = null)
    {
        RequestTally tally = default;
        foreach (RequestSelection selection in Select(question))
        {
            tally += (includes is null ? selection : selection.Where(includes)).Count();
        }

        return tally;
    }

    /// <summary>Returns the matching operations that were invoked in the window, workload by workload.</summary>
    public IEnumerable<TimedRequest> InvokedOperations(MetricQuery question) =>
        Select(question).SelectMany(selection => selection.Requests);

    /// <summary>Reads a workload's matching calls from its history, for a caller that needs keys or errors.</summary>
    public static IEnumerable<Operation> CallsOf(WorkloadRecord record, MetricQuery question) =>
        question
            .Window.Parts.SelectMany(part => record.History.InvokedIn(part.Start, part.End))
            .Where(operation =>
                MatchesFilters(record, operation, question) && !record.IsAbandoned(operation)
            );

    /// <summary>
    /// Returns whether an operation matches the <c>op</c> and <c>region</c> filters. Ignores the window.
    /// </summary>
    public static bool MatchesFilters(WorkloadRecord record, Operation operation, MetricQuery question) =>
        (question.Matches("op", operation.Function) || question.Matches("op", record.OperationName))
        && question.Matches("region", record.RegionOfProcess[operation.Process]);
}
