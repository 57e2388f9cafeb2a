using Simulation.Experiments.Lab;

namespace Simulation.Experiments.Runs;

/// <summary>One run of a batch. Its functions are called on any thread.</summary>
/// <param name="Run">The run, which gives the progress label and the isolation.</param>
/// <param name="Execute">Executes the run and keeps what its caller needs.</param>
internal sealed record BatchItem(PlannedRun Run, Action<RunContext> Execute)
{
    /// <summary>Returns false to skip or cancel this run. Once false, it must stay false.</summary>
    public Func<bool> IsWanted { get; init; } = () => true;

    /// <summary>Returns a short verdict on the finished run for the progress bar, or null.</summary>
    public Func<string?> Summarize { get; init; } = () => null;
}

/// <summary>What a <see cref="BatchRunner"/> gives to a run.</summary>
/// <param name="Options">The callbacks for progress and cancellation, which the run must be executed with.</param>
/// <param name="HasIdleCore">Returns whether a core is currently idle.</param>
internal sealed record RunContext(RunWishes Options, Func<bool> HasIdleCore);

/// <summary>The progress of all batches of a <see cref="BatchRunner"/>.</summary>
/// <param name="Done">The number of finished runs.</param>
/// <param name="Fraction">The sum of the completed fractions of the active runs.</param>
/// <param name="Total">The expected number of runs.</param>
/// <param name="Label">The latest verdict or an active run's label. Null means that the batch has ended.</param>
internal readonly record struct BatchProgress(int Done, double Fraction, int Total, string? Label);
