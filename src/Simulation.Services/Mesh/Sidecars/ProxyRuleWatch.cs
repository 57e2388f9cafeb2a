namespace Simulation.Services.Mesh.Sidecars;

/// <summary>Reports when a rule of a real proxy would have acted on one caller's tries. It only observes.</summary>
internal abstract class ProxyRuleWatch
{
    /// <summary>Observes a try that is about to go to a replica.</summary>
    public virtual void OnTry(int replica) { }

    /// <summary>Observes the outcome of a try.</summary>
    public virtual void OnOutcome(int replica, bool hasFailed) { }
}
