namespace Simulation.Tiers;

/// <summary>
/// Marks tests that can fail on a busy machine, because they depend on real timeouts or latencies. <c>.ci/run</c> runs
/// them in the stage <c>real-time</c>, after all other work has ended. The slow ones belong to
/// <c>.ci/run integration</c>.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class RealTimeAttribute() : MarkAttribute("real-time");
