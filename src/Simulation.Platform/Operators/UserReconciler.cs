using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Extensions;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Operators;

/// <summary>Wraps a user's reconciler, and ends the run if its requeues keep simulated time from advancing.</summary>
internal sealed class UserReconciler(IReconciler inner) : IReconciler
{
    private const int ImmediateRequeuesMax = 100_000;

    private SimTime _lastReconcileAt;
    private int _immediateRequeues;

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Now != _lastReconcileAt)
        {
            (_lastReconcileAt, _immediateRequeues) = (view.Now, 0);
        }

        SimDuration? delay = inner.Reconcile(key, view, writer);
        if (delay <= SimDuration.Zero && ++_immediateRequeues > ImmediateRequeuesMax)
        {
            throw new UserCodeException(
                inner.GetType(),
                "keeps returning a delay of zero or less, so simulated time cannot advance; "
                    + "return a positive delay, or null to wait for the next change"
            );
        }

        return delay;
    }
}
