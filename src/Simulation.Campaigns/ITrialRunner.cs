namespace Simulation.Campaigns;

/// <summary>Runs the trials of one campaign for a slot, one at a time.</summary>
internal interface ITrialRunner : IDisposable
{
    /// <summary>Runs the trials of a lease. A trial that hangs or crashes also gets a result.</summary>
    /// <param name="trials">The trial numbers.</param>
    /// <param name="isSuspect">Whether a trial may crash its process, and so must not run in this
    /// one.</param>
    /// <returns>One result for each trial, in the same order.</returns>
    /// <exception cref="OperationCanceledException">The runner was disposed during the call.</exception>
    TrialResult[] Run(IReadOnlyList<int> trials, bool isSuspect);
}
