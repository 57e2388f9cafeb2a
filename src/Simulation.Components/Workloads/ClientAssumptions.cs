using Simulation.Kernel.Topologies;

namespace Simulation.Components.Workloads;

/// <summary>Reports the defaults of a workload's clients that have decided the outcome of a request.</summary>
/// <param name="notes">The run's notes.</param>
/// <param name="plan">The workload.</param>
internal sealed class ClientAssumptions(RunNotes notes, WorkloadPlan plan)
{
    private ModelAssumption? _lateReplies;
    private ModelAssumption? _resends;

    /// <summary>Counts a reply that a client accepted although it had already given up that attempt.</summary>
    /// <param name="current">The attempt that the client is making.</param>
    /// <param name="answered">The attempt that the reply answers; null for the first.</param>
    public void CountIfLate(int current, int? answered)
    {
        if (current == (answered ?? 0))
        {
            return;
        }

        _lateReplies ??= notes.Assume(
            "attempt-timeout",
            $"Clients of '{plan.Name}' accepted a late reply to an attempt that they had retried. If yours ignore "
                + "it, as HTTP clients do, write 'retry.attempt-timeout'."
        );
        _lateReplies.Count++;
    }

    /// <summary>Counts a refused connection that a client hid from its application.</summary>
    public void CountResend()
    {
        _resends ??= notes.Assume(
            "fail-fast",
            $"Clients of '{plan.Name}' silently sent a request again after a refused connection, as database drivers "
                + "do. If yours report an error, set 'fail-fast: true'."
        );
        _resends.Count++;
    }
}
