using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Faults;

/// <summary>The way in which a fault fell short, ordered by how far it got.</summary>
internal enum ShortfallKind
{
    NotApplied,
    MissedByChance,
    Unfinished,
}

/// <summary>Why a fault did not take place in full. An applied fault has no shortfall.</summary>
/// <param name="Reason">The cause, as a lower-case clause.</param>
/// <param name="Remedy">The change that would make the fault take place, as a lower-case imperative.</param>
/// <param name="Kind">How far the fault got.</param>
internal sealed record FaultShortfall(
    string Reason,
    string Remedy,
    ShortfallKind Kind = ShortfallKind.NotApplied
)
{
    /// <summary>The shortfall of a fault whose random draws affected nothing.</summary>
    public static FaultShortfall ByChance { get; } =
        new("its random draws affected nothing", "run more seeds", ShortfallKind.MissedByChance);

    /// <summary>Returns the shortfall of an action, such as <c>the rollout</c>, that is still in progress.</summary>
    public static FaultShortfall Unfinished(string action) =>
        new(
            $"{action} was still in progress at the end of the run",
            "start it earlier or increase 'duration'",
            ShortfallKind.Unfinished
        );

    /// <summary>Returns <see cref="ByChance"/> for a probability below 100%, and otherwise null.</summary>
    public static FaultShortfall? IfRandom(Ratio probability) => probability == Ratio.One ? null : ByChance;
}
