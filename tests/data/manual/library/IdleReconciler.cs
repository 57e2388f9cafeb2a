using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;

namespace Manual;

/// <summary>The smallest reconciler. It writes nothing and waits for the next change.</summary>
public sealed class IdleReconciler : IReconciler
{
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer) => null;
}
