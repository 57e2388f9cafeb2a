using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// The context of a <see cref="ShardMapController"/> for one Raft term. Its timers do nothing after the term.
/// </summary>
/// <param name="replica">The leader of the map's Raft group.</param>
/// <param name="propose">Appends a ledger to the group's log.</param>
/// <param name="isConfirmed">Returns whether a majority has answered the leader recently.</param>
internal sealed class ShardMapControllerTerm(
    IProcessContext replica,
    Action<MapLedger> propose,
    Func<bool> isConfirmed
) : IProcessContext
{
    private bool _hasEnded;

    /// <summary>Whether a majority has answered the leader within an election timeout.</summary>
    public bool IsLeadershipConfirmed => isConfirmed();

    /// <inheritdoc/>
    public ProcessRef Address => replica.Address;

    /// <inheritdoc/>
    public World World => replica.World;

    /// <inheritdoc/>
    public SimTime Now => replica.Now;

    /// <inheritdoc/>
    public Disk Disk => replica.Disk;

    /// <inheritdoc/>
    public RandomStream Random => replica.Random;

    /// <summary>Appends a ledger to the group's log.</summary>
    public void Propose(MapLedger ledger) => propose(ledger);

    /// <summary>Ends the term, because the replica is no longer the leader.</summary>
    public void End() => _hasEnded = true;

    /// <inheritdoc/>
    public void Send(ProcessRef target, object message) => replica.Send(target, message);

    /// <inheritdoc/>
    public bool IsCongested(ProcessRef target) => replica.IsCongested(target);

    /// <inheritdoc/>
    public ProcessTimer CreateTimer(string name, Action due) => replica.CreateTimer(name, () =>
        {
            if (!_hasEnded)
            {
                due();
            }
        });

    /// <inheritdoc/>
    public void Announce(string happening, string detail = "") => replica.Announce(happening, detail);

    /// <inheritdoc/>
    public void TakeRole(string role) => replica.TakeRole(role);
}
