using Simulation.Kernel.Time;

namespace Simulation.Platform.Delivery;

/// <summary>The result of a canary analysis.</summary>
internal enum AnalysisVerdict
{
    /// <summary>The analysis is still running.</summary>
    Open,

    /// <summary>The new version passed.</summary>
    Good,

    /// <summary>The new version failed.</summary>
    Bad,
}

/// <summary>
/// Counts the measurements of a canary analysis. Without measurements it stays undecided, unless it has an
/// error limit.
/// </summary>
internal sealed class AnalysisRun(AnalysisOptions options, SimTime begin)
{
    private int _successCount;
    private int _failureCount;
    private int _errorCount;
    private bool _isQueryPending;

    /// <summary>The time of the next query.</summary>
    public SimTime NextQueryAt { get; private set; } = begin + options.Every;

    public AnalysisVerdict Verdict =>
        _failureCount > options.Failures || _errorCount > options.Errors ? AnalysisVerdict.Bad
        : _successCount + _failureCount >= options.Count ? AnalysisVerdict.Good
        : AnalysisVerdict.Open;

    /// <summary>Records that a query was sent. An unanswered previous query counts as an error.</summary>
    public void OnQuerySent(SimTime now)
    {
        _errorCount += _isQueryPending ? 1 : 0;
        _isQueryPending = true;
        NextQueryAt = now + options.Every;
    }

    /// <summary>Records whether a measurement passed. Null means that the query returned no data.</summary>
    public void RecordResult(bool? isGood)
    {
        _isQueryPending = false;
        _errorCount = isGood is null ? _errorCount + 1 : 0;
        _successCount += isGood == true ? 1 : 0;
        _failureCount += isGood == false ? 1 : 0;
    }
}
