namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>control-plane-outage</c> fault.</summary>
internal sealed record ControlPlaneOutageOptions;

/// <summary>
/// A fault that takes down the cloud control plane. Restarts and the failovers that depend on it wait until
/// it recovers.
/// </summary>
internal sealed class ControlPlaneOutage : Fault
{
    private int _initialDeferredCount;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ControlPlaneOutageOptions>(
            "control-plane-outage",
            "Takes down the cloud control plane. Node restarts, provisioning for a new primary and "
                + "traffic shifts that do not rely on health checks wait until it recovers.",
            _ => new ControlPlaneOutage()
        ) with
        {
            Class = FaultClass.Place,
        };

    /// <inheritdoc/>
    public override string Target => "the control plane";

    /// <inheritdoc/>
    public override bool ReachesLeaders => false;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        context.Activation.HitNodes([]);
        _initialDeferredCount = context.World.ControlPlane.DeferredCount;
        context.World.ControlPlane.GoOut();
        context.Effect.Of("outage", "outages").Add();
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        int deferred = context.World.ControlPlane.DeferredCount - _initialDeferredCount;
        context.Effect.Of("change deferred", "changes deferred").Add(deferred);
        context.World.ControlPlane.Return();
    }
}
