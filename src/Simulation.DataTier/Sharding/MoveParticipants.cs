using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>Finds the processes that a product's move needs besides the leaders of its shards.</summary>
/// <remarks>A process counts as reachable if it runs and no fault blocks either direction of the path.</remarks>
internal sealed class MoveParticipants(IProcessContext mover, IShardSet shards, MoveRules rules)
{
    private (ProcessRef Address, int Incarnation)? _coordinator;

    /// <summary>
    /// Chooses the coordinator of the next attempt. Returns false if the move needs one and has none.
    /// </summary>
    public bool TryChooseCoordinator(MoveBatch batch)
    {
        if (!rules.RunsOnCoordinator || shards.CoordinatorGroup.Count == 0)
        {
            return true;
        }

        ProcessRef? primary = shards.CoordinatorGroup.FirstOrDefault(one => CanCoordinate(one, batch));
        _coordinator = primary is null ? null : (primary, primary.Incarnation);
        return primary is not null;
    }

    public bool HasLostCoordinator(MoveBatch batch) =>
        _coordinator is var (address, incarnation)
        && (address.Incarnation != incarnation || !CanCoordinate(address, batch));

    /// <summary>Returns an unreachable replica that prevents the switch, or null.</summary>
    public ProcessRef? FindMissingReplica(MoveBatch batch) =>
        rules.SwitchNeedsAllReplicas
            ? ReplicasOf(batch).FirstOrDefault(one => !Reaches(mover.Address, one))
            : null;

    /// <summary>Returns the process from which a target copies the data of a shard.</summary>
    public ProcessRef ChooseSource(int shard, ProcessRef leader, ProcessRef target) =>
        shards
            .ReplicasOf(shard)
            .FirstOrDefault(
                one =>
                    rules.CopiesFromReplica
                    && !ReferenceEquals(one, leader)
                    && Reaches(target, one)
                    && Reaches(mover.Address, one),
                leader
            );

    private bool CanCoordinate(ProcessRef server, MoveBatch batch) =>
        server.IsUp
        && mover.World.Roles.IsLeading(server)
        && ReplicasOf(batch)
            .Where(mover.World.Roles.IsLeading)
            .All(leader => mover.World.Network.Connects(server, leader));

    private IEnumerable<ProcessRef> ReplicasOf(MoveBatch batch) =>
        batch.Sources.Union(batch.Targets).SelectMany(shards.ReplicasOf);

    private bool Reaches(ProcessRef caller, ProcessRef callee) =>
        callee.IsUp && mover.World.Network.Connects(caller, callee);
}
