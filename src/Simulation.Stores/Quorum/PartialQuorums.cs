using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Quorum;

/// <summary>Finds the reads and writes of a store whose quorums need not overlap.</summary>
/// <remarks>
/// A request states only its own level. So all replicas share a record of the levels that clients have used, and a
/// store whose quorums all overlap has neither weak reads nor late writes.
/// </remarks>
internal sealed class PartialQuorums(QuorumOptions options, RingView ring, IReadOnlyList<Node> nodes)
{
    private readonly List<OperationLevel> _readLevels = [];
    private readonly List<OperationLevel> _writeLevels = [];
    private readonly Dictionary<
        (OperationLevel Read, OperationLevel Write, Node Coordinator, int Copies),
        bool
    > _canMiss = [];

    /// <summary>Records the level of a client's request.</summary>
    public void Record(KvRequest request)
    {
        (List<OperationLevel> levels, OperationLevel? used) = KvFunctions.IsRead(request.Function)
            ? (_readLevels, ReadLevelOf(request))
            : (_writeLevels, WriteLevelOf(request));
        if (used is { } level && !levels.Contains(level))
        {
            levels.Add(level);
        }
    }

    /// <summary>Returns whether a read can miss a write that was acknowledged in its coordinator's region.</summary>
    public bool IsWeak(KvRequest read, Node coordinator)
    {
        foreach (OperationLevel write in _writeLevels)
        {
            if (ReadLevelOf(read) is { } level && CanMiss(level, write, read.Key, coordinator))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether a read in the region of a write's coordinator can miss that write.</summary>
    public bool CanBeMissed(KvRequest write, Node coordinator)
    {
        foreach (OperationLevel read in _readLevels)
        {
            if (CanMiss(read, WriteLevelOf(write), write.Key, coordinator))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns null for a serial read, which Paxos orders.</summary>
    private OperationLevel? ReadLevelOf(KvRequest read) =>
        options.Rules.SerialLevelOf(read) is null
            ? read.Consistency?.ReadLevel ?? options.DefaultReadLevel
            : null;

    private OperationLevel WriteLevelOf(KvRequest write) =>
        write.Consistency?.WriteLevel ?? options.DefaultWriteLevel;

    private bool CanMiss(OperationLevel read, OperationLevel write, string key, Node coordinator)
    {
        PreferenceLists lists = ring.Current;
        if (!_canMiss.TryGetValue((read, write, coordinator, lists.Copies), out bool canMiss))
        {
            int[] owners = [.. lists.OwnersOf(key)];
            int index = Math.Max(
                0,
                nodes.ToList().FindIndex(node => node.Place.Region == coordinator.Place.Region)
            );
            canMiss = QuorumRule
                .Of(read, owners, lists.RegionOf, index)
                .CanMiss(QuorumRule.Of(write, owners, lists.RegionOf, index), owners);
            _canMiss.Add((read, write, coordinator, lists.Copies), canMiss);
        }

        return canMiss;
    }
}
