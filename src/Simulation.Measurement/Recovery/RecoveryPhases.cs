using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Recovery;

namespace Simulation.Measurement.Recovery;

/// <summary>Splits a recovery time into phases, based on component events.</summary>
internal static class RecoveryPhases
{
    /// <summary>The phase until a component detects the failure.</summary>
    public const string DetectPhase = "detect";

    /// <summary>The phase from detection until a new primary is chosen.</summary>
    public const string DecidePhase = "decide";

    /// <summary>The phase from that decision until the new primary serves and requests are routed to it.</summary>
    public const string MovePhase = "move";

    /// <summary>The remaining time until clients are served.</summary>
    public const string WarmUpPhase = "warm_up";

    /// <summary>The phases of one recovery, in order.</summary>
    /// <param name="happenings">The component events, in time order.</param>
    /// <param name="marks">The events that end each phase.</param>
    /// <param name="faultStart">The start of the fault.</param>
    /// <param name="restored">When clients were served again.</param>
    public static IReadOnlyList<RecoveryPhase> Of(
        IReadOnlyList<Happening> happenings,
        RecoveryMarks marks,
        SimTime faultStart,
        SimTime restored
    )
    {
        SimTime noticed = EndOf(marks.Noticed, happenings, faultStart, restored);
        SimTime decided = EndOf(marks.Decided, happenings, noticed, restored);
        SimTime moved = LastOf(marks.Moved, happenings, decided, restored);
        return
        [
            new RecoveryPhase(DetectPhase, noticed - faultStart),
            new RecoveryPhase(DecidePhase, decided - noticed),
            new RecoveryPhase(MovePhase, moved - decided),
            new RecoveryPhase(WarmUpPhase, restored - moved),
        ];
    }

    /// <summary>Returns the latest of the events, because both the store and its routing must fail over.</summary>
    private static SimTime LastOf(
        IReadOnlyList<string> names,
        IReadOnlyList<Happening> happenings,
        SimTime since,
        SimTime restored
    ) => names.Select(name => EndOf([name], happenings, since, restored)).Append(since).Max();

    private static SimTime EndOf(
        IReadOnlyList<string> names,
        IReadOnlyList<Happening> happenings,
        SimTime since,
        SimTime restored
    )
    {
        foreach (Happening happening in happenings)
        {
            if (happening.Time > restored)
            {
                break;
            }

            if (happening.Time >= since && names.Contains(happening.Name))
            {
                return happening.Time;
            }
        }

        return since;
    }
}
