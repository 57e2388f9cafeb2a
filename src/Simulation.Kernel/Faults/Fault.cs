using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>
/// A failure that can be injected into a world and later healed. Faults may overlap, so healing must undo
/// only the fault's own changes and restore normal behavior.
/// </summary>
public abstract class Fault
{
    /// <summary>A short description of the fault's target. Valid after <see cref="Inject"/>.</summary>
    public abstract string Target { get; }

    /// <summary>
    /// Whether the fault can cause a leader change. If so, its effect summary reports leader changes.
    /// </summary>
    public virtual bool ReachesLeaders => true;

    /// <summary>
    /// The nodes that stay down or paused until this fault is healed. If the scenario gives the fault no end, data that
    /// exists only on these nodes is lost.
    /// </summary>
    public virtual IReadOnlyList<Node> NodesDownUntilHealed => [];

    /// <summary>
    /// The shortfall if the fault has counted no effect. If null, a fault that has checked its target with
    /// <see cref="FaultActivation"/> was applied and harmless, and any other fault was not applied.
    /// </summary>
    internal virtual FaultShortfall? ShortfallWithoutEffect => null;

    /// <summary>Starts the fault. Called once for each activation.</summary>
    public abstract void Inject(FaultContext context);

    /// <summary>Ends the most recent activation.</summary>
    public abstract void Heal(FaultContext context);

    /// <summary>
    /// Returns the network links that the most recent activation cuts or degrades, for the topology diagram. Returns
    /// an empty list if the fault does not target links.
    /// </summary>
    public virtual IReadOnlyList<FaultedLink> LinksIn(World world) => [];

    /// <summary>
    /// Returns whether the most recent activation is over although it was not healed, as a completed restart is.
    /// Reports then stop blaming it for failures.
    /// </summary>
    internal virtual bool IsFinished(World world) => false;

    /// <summary>Returns the paths that the most recent activation affects, or null if it targets none.</summary>
    internal virtual FaultedPaths? PathsIn(World world) =>
        LinksIn(world) is { Count: > 0 } links
            ? new FaultedPaths(
                (source, target) =>
                    links.Any(link =>
                        (link.From.Contains(source) && link.To.Contains(target))
                        || (!link.IsOneWay && link.From.Contains(target) && link.To.Contains(source))
                    ),
                links.All(link => link.IsCut)
            )
            : null;

    /// <summary>
    /// Returns how the work that the fault started has ended, such as <c>completed at 71.2s</c>, for the effect
    /// summary. Returns an empty string if the fault starts no such work.
    /// </summary>
    /// <param name="world">The world that the fault was injected into.</param>
    /// <param name="runEnd">The end of the run. Later events do not count.</param>
    public virtual string DescribeOutcome(World world, SimTime runEnd) => "";
}
