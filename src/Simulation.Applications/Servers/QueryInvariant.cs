using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers;

/// <summary>Collects the evidence for one invariant of a real server.</summary>
internal sealed class QueryInvariant(string name, QueryInvariantOptions options)
{
    public string Name => name;

    public QueryInvariantOptions Options => options;

    /// <summary>The first result that was not as expected, or null if there was none.</summary>
    public (SimTime At, QueryResult Result)? Violation { get; private set; }

    /// <summary>The lines that say which transactions wrote the rows of the violation.</summary>
    public IReadOnlyList<string> Writers { get; set; } = [];

    /// <summary>Why the query gave no result at the end of the run, or null if it did.</summary>
    public string? FinalError { get; private set; } = "it did not run";

    /// <summary>Records a result. An error proves nothing, because a table may not exist yet.</summary>
    public void Record(QueryResult result, SimTime time, bool isFinal)
    {
        FinalError = isFinal ? result.Error : FinalError;
        bool holds = options.Expected is null ? result.Rows.Count == 0 : result.Matches(options.Expected);
        if (result.Error is null && !holds)
        {
            Violation ??= (time, result);
        }
    }
}
