using Simulation.Kernel.Faults;

namespace Simulation.Components.Sharding;

/// <summary>
/// The shards that a component has once all requested changes have finished, and the possible changes.
/// </summary>
internal class ShardRoster(int shards)
{
    private readonly List<int> _live = [.. Enumerable.Range(0, shards)];

    /// <summary>The number of shards so far, including removed ones.</summary>
    public int Count { get; private set; } = shards;

    /// <summary>The shards that have not been removed, in ascending order.</summary>
    public IReadOnlyList<int> Live => _live;

    /// <summary>Why a shard cannot be split, as a lower-case clause, or null if it can.</summary>
    public string? SplitRefusal { get; init; }

    /// <summary>Why a change copies no data, as a lower-case clause, or null if <c>move.rate</c> applies.</summary>
    public string? NoCopyReason { get; init; }

    /// <summary>Whether a split copies no data, although other changes do.</summary>
    public bool SplitsInPlace { get; init; }

    /// <summary>Whether the component can reshard even if only a swarm requests it.</summary>
    public bool FollowsSwarms { get; init; }

    /// <summary>What can stop a change that is possible, and how to avoid that, or null.</summary>
    public FaultShortfall? Risk { get; init; }

    /// <summary>Returns why a change is impossible, or null if it is possible.</summary>
    public virtual FaultShortfall? FindObstacle(ShardCommand command) =>
        command switch
        {
            { Operation: ShardOperation.Split } when SplitRefusal is not null => new(
                SplitRefusal,
                "use 'add-shard'"
            ),
            { Shard: { } shard } when shard >= Count => new(
                $"there is no shard {shard}",
                $"set 'shard' to at most {Count - 1}"
            ),
            { Shard: { } shard } when !_live.Contains(shard) => new(
                $"shard {shard} has already been removed",
                $"use another shard, such as {_live[0]}"
            ),
            { Operation: ShardOperation.Remove } when _live.Count == 1 => new(
                $"shard {command.Shard} is the last one, so its keys have no other owner",
                "add a shard first"
            ),
            _ => null,
        };

    /// <summary>Records a possible change, and returns the shard that it adds or removes.</summary>
    public virtual int Apply(ShardCommand command)
    {
        if (command is { Operation: ShardOperation.Remove, Shard: { } shard })
        {
            _live.Remove(shard);
            return shard;
        }

        _live.Add(Count);
        return Count++;
    }
}
