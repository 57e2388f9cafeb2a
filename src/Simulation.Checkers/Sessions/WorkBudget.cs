using Simulation.Kernel;

namespace Simulation.Checkers.Sessions;

/// <summary>
/// Limits the time and memory of one check of a log. Work is counted in visits to the log's steps, so the verdict is
/// the same on every machine. As in the other checkers, work that is linear in the size of the history is free.
/// </summary>
/// <param name="log">The log to check.</param>
/// <param name="searchSteps">The budget, in the unit of <see cref="JudgeOptions.ConfigurationsMax"/>.</param>
internal sealed class WorkBudget(SessionLog log, long searchSteps)
{
    /// <summary>The budget of each trial while a counterexample is shrunk, in search steps.</summary>
    public const long StepsPerTrial = 20_000;

    private const int VisitsPerSearchStep = 32;
    private const int FreeVisitsPerStep = 512;
    private const int FreeEdgesPerStep = 4;

    /// <summary>The limit on edges beyond the free ones under any budget. They take about 250 MB.</summary>
    private const int MaxEdges = 4_000_000;

    private long _edges;

    /// <summary>The number of visits so far.</summary>
    public long Visits { get; private set; }

    public bool IsExhausted =>
        (Visits - ((long)FreeVisitsPerStep * log.Count)) / VisitsPerSearchStep > searchSteps
        || _edges - ((long)FreeEdgesPerStep * log.Count) > Math.Min(searchSteps, MaxEdges);

    /// <summary>The explanation of the unknown verdict if the budget is exhausted.</summary>
    public string Reason => $"ordering {log.Count} reads and writes exceeds the budget";

    /// <summary>Charges visits, and edges that stay in memory.</summary>
    public void Spend(long visits, int edges = 0)
    {
        RunCancellation.ThrowIfRequested();
        Visits += visits;
        _edges += edges;
    }
}
