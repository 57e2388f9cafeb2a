using Simulation.Kernel;

namespace Simulation.Components.Stores;

/// <summary>What a service's cache step specifies for its lookup, fill and delete.</summary>
/// <param name="OutwaitsRefusals">
/// Whether the lookup waits for its timeout after a refused connection, as a client does that queues its commands while
/// it reconnects.
/// </param>
/// <param name="AwaitsFill">The step's <c>await-fill</c>, or null if it is not written.</param>
internal readonly record struct CacheStepRules(bool OutwaitsRefusals, bool? AwaitsFill)
{
    /// <summary>Counts a fill or delete without a timely reply, for which its step was assumed not to wait.</summary>
    public static void CountUnawaited(World world) =>
        RunNotes
            .Of(world)
            .State(
                "await-fill",
                "no wait for a cache's fill or delete",
                "A cache did not answer a fill or delete within its timeout, and the request did not wait for "
                    + "it. If your code awaits them, it waits twice for a cache that is down: set 'await-fill: true' "
                    + "on the step."
            )
            .Count++;
}
