using Simulation.Components.Products;

namespace Simulation.Messaging.Logs;

/// <summary>The known gap that a leader which was cut off loses fewer writes than a real one.</summary>
internal static class FencedLeaderGap
{
    public static GapCondition Condition { get; } =
        new(
            "A leader that took writes without acks=all was cut off and replaced. A real one can lose more, because "
                + "its followers lag by some milliseconds, and it can need 6 s after a long partition to learn of "
                + "its successor.",
            "Set 'acks: all'",
            GapClaims.Durability,
            run => run.FirstTimeOf(Circumstance.CutOffLeaderReplaced)
        );
}
