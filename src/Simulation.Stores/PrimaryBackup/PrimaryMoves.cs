using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Logs the steps of resharding on a primary.</summary>
internal static class PrimaryMoves
{
    public static MoveEndpoint CreateEndpoint(
        GroupMember self,
        PrimaryRole role,
        Func<MoveStep, ILoggedCommand> toCommand,
        Func<MoveStep, MovedRows?> export
    )
    {
        MoveEndpoint endpoint = null!;
        return endpoint = new(self.Context, () => role.IsServing ? self.Epoch : null, Propose, export);

        void Propose(MoveStep step)
        {
            self.Group.AwaitsKeys &= step.Action != MoveAction.Import;
            OperationLevel? level = LevelOf(step, self, role.Term!);
            role.Term!.Levels.Hold(int.MinValue, level, self.Journal.End + 1, () => endpoint.OnDurable(step));
            role.Propose(toCommand(step), level);
        }
    }

    /// <summary>Returns the write level of a step, or null for the store's.</summary>
    private static OperationLevel? LevelOf(MoveStep step, GroupMember self, PrimaryTerm term) =>
        self.Options switch
        {
            { ElectsByMajority: true, Mode: not ReplicationMode.Sync } => new(LevelKind.Majority),

            // One record represents the whole copy, of which a failover could really lose only the end.
            { Mode: ReplicationMode.Async } when step.Action == MoveAction.Copy => new(
                LevelKind.Count,
                1
                    + term.Backups.Count(backup =>
                        backup is { CanAck: true, Address.IsUp: true }
                        && self.Context.World.Network.Connects(self.Context.Address, backup.Address)
                        && self.Context.World.Network.Connects(backup.Address, self.Context.Address)
                    )
            ),
            _ => null,
        };
}
