using Simulation.Components;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Records for the report why a group has no new primary. No process reads it.</summary>
/// <param name="world">The run's world.</param>
/// <param name="name">The name of the store or shard.</param>
/// <param name="group">The members.</param>
/// <param name="hasOperator">Whether an operator promotes a standby, so that elections do not matter.</param>
internal sealed class PromotionObstacles(World world, string name, PrimaryBackupGroup group, bool hasOperator)
{
    private readonly Dictionary<int, string> _obstacleByReplica = [];
    private const int NotesMax = 8;

    private readonly HashSet<RunWarning> _notes = [];
    private SimTime _postponedSince;

    /// <summary>Records why a replica cannot be promoted, and adds a note once no running replica can.</summary>
    /// <param name="replica">The replica's index.</param>
    /// <param name="obstacle">The words that follow the name of its node.</param>
    /// <param name="isPrimaryLost">Whether the arbiter has given up on the primary, even if it still runs.</param>
    public void Report(int replica, string obstacle, bool isPrimaryLost = false)
    {
        if (hasOperator)
        {
            return;
        }

        _obstacleByReplica[replica] = obstacle;
        int[] running =
        [
            .. Enumerable
                .Range(0, group.Replicas.Count)
                .Where(index =>
                    group.Replicas[index].IsListening
                    && !group.IsStorage(index)
                    && !(isPrimaryLost && world.Roles.IsLeading(group.Replicas[index]))
                ),
        ];
        if (running.Length > 0 && running.All(_obstacleByReplica.ContainsKey))
        {
            IEnumerable<string> reasons = running.GroupBy(
                index => _obstacleByReplica[index],
                index => group.Replicas[index].Node.Name,
                (shared, nodes) =>
                    $"{(nodes.Skip(1).Any() ? "each of " : "")}{string.Join(" and ", nodes)} {shared}",
                StringComparer.Ordinal
            );
            string reason = string.Join("; ", reasons);
            RunWarning note = new("no-promotion", $"'{name}' could not promote a standby: {reason}.");
            if (_notes.Count < NotesMax)
            {
                _notes.Add(note);
                RunNotes.Of(world).Add(note);
            }

            Inactions.Of(world).Record(name, "could not promote a standby", reason);
        }
    }

    /// <summary>Records that a replica's promotion starts to wait for the control plane, or still waits.</summary>
    public void ReportPostponed(int replica, bool isFirst)
    {
        _postponedSince = isFirst ? world.Loop.Now : _postponedSince;
        MechanismLog
            .In(world)
            ?.AddPeriod(name, "promotion-postponed", Symptoms.Failures, _postponedSince)
            ?.Text =
                $"the promotion of {group.Replicas[replica].Node.Name} waited for the control plane, which was down";
    }

    /// <summary>Removes the group's notes, because an operator has promoted a standby after all.</summary>
    public void WithdrawNotes()
    {
        foreach (RunWarning note in _notes)
        {
            RunNotes.Of(world).Remove(note);
        }
    }

    /// <summary>Forgets the obstacle of a replica that has found a primary or is being promoted.</summary>
    public void Clear(int replica)
    {
        if (_obstacleByReplica.Count > 0)
        {
            _obstacleByReplica.Remove(replica);
        }
    }
}
