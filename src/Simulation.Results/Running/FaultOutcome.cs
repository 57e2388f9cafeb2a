using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>A fault of a run and its effect.</summary>
/// <param name="Id">The fault's id in the scenario.</param>
/// <param name="Kind">The name of the fault kind.</param>
/// <param name="Start">The time of injection.</param>
/// <param name="End">The time of repair, or null if the fault lasted to the end of the run.</param>
/// <param name="Target">A short description of the target, such as <c>eu | us</c>.</param>
/// <param name="Effect">A summary of the effect, such as <c>1,284 messages dropped, leader lost at
/// 20.4s</c>.</param>
/// <param name="TouchedNothing">Whether the fault had no effect, which reports show as a warning.</param>
public sealed record FaultOutcome(
    string Id,
    string Kind,
    SimTime Start,
    SimTime? End,
    string Target,
    string Effect,
    bool TouchedNothing
)
{
    /// <summary>The periods in which the fault was active. A null end means the end of the run.</summary>
    public IReadOnlyList<(SimTime Start, SimTime? End)> Activations { get; init; } = [];

    /// <summary>The part of the system that the fault affects. See <see cref="FaultClass"/>.</summary>
    public string Class { get; init; } = FaultClass.Other;

    /// <summary>The signal that triggered the fault, or null if it was scheduled by time.</summary>
    public string? SetOffBy { get; init; }

    /// <summary>The total number of items affected, such as messages, nodes or records.</summary>
    public long Touched { get; init; }

    /// <summary>Whether the fault is an action at one instant, such as a cache flush.</summary>
    internal bool IsOneOff { get; init; }

    /// <summary>Whether the fault is an action that a script starts as it sees fit.</summary>
    internal bool IsAutomation { get; init; }

    /// <summary>Whether it is such an action, and the script did not need it.</summary>
    internal bool IsUnused => IsAutomation && Activations.Count == 0;

    /// <summary>The affected messages, as seen from the target or its first side.</summary>
    internal Direction Direction { get; init; } = Direction.Both;

    /// <summary>What each of <see cref="Activations"/> hit.</summary>
    internal IReadOnlyList<FaultHit> Hits { get; init; } = [];

    /// <summary>When the first activation had restarted all that it stopped, or null if it did not.</summary>
    internal SimTime? RestartEnd => Restarts is [var first, ..] ? first.End : null;

    /// <summary>The activations that restarted all that they stopped, each until the last one ran again.</summary>
    internal IReadOnlyList<(SimTime Start, SimTime? End)> Restarts { get; init; } = [];

    /// <summary>Whether the fault destroyed records on the disks of the nodes that it hit.</summary>
    internal bool DamagesDisks { get; init; }

    /// <summary>The design limits that the run exceeded on the nodes that the fault hit.</summary>
    internal IReadOnlyList<ExceededLimit> ExceededLimits { get; init; } = [];

    /// <summary>Whether the fault took place.</summary>
    internal FaultStatus Status { get; init; } =
        TouchedNothing ? FaultStatus.NotApplied : FaultStatus.Applied;

    /// <summary>Why the fault was not applied or is unfinished, as a lower-case clause. Otherwise empty.</summary>
    internal string Reason { get; init; } = "";

    /// <summary>The change that would make the fault take place, as a lower-case imperative, or empty.</summary>
    internal string Remedy { get; init; } = "";

    /// <summary>The events and metrics that show how the fault's action ended. The first is its success.</summary>
    internal IReadOnlyList<string> CompletionNames { get; init; } = [];

    /// <summary>
    /// Returns whether the fault was active at any time in an interval, including both ends.
    /// </summary>
    public bool IsInForce(SimTime from, SimTime to)
    {
        for (int index = 0; index < Activations.Count; index++)
        {
            if (Activations[index].Start <= to && (Activations[index].End is not { } end || end >= from))
            {
                return true;
            }
        }

        return false;
    }
}
