using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;

namespace Simulation.Components.Sharding;

/// <summary>A requested addition or removal of one node.</summary>
internal sealed record NodeChange(int Shard, bool Joins, Bandwidth Rate, MoveProgress Progress);

/// <summary>Adds and removes the nodes of a ring or a cache, one at a time, as an operator who never fails.</summary>
/// <param name="role">The role of a process from the time when it starts to join until it has left.</param>
internal abstract class NodeResharder(World world, string component, NodePool pool, string role)
    : IReshardable
{
    private const string Begun = "resharding-begun";
    private const string Done = "resharding-done";

    private readonly Queue<NodeChange> _changes = new();
    private readonly long[] _requests = new long[pool.Nodes.Count];
    private readonly CountSeries _keysMoved = world.Metrics.Counts(component, "keys-moved");

    public static IReadOnlyList<string> Events { get; } = [Begun, Done];

    public int ShardCount { get; private set; } = pool.Members.Count;

    public bool IsResharding => _changes.Count > 0;

    public MoveProgress LatestProgress { get; private set; } = null!;

    public NodePool Pool => pool;

    /// <summary>The process on each node of the pool.</summary>
    public IReadOnlyList<ProcessRef> Processes { get; set; } = [];

    protected World World => world;

    protected string ComponentName => component;

    /// <summary>Returns whether a node is a member or is joining.</summary>
    public bool IsActive(Node node) =>
        pool.Members.Any(shard => pool.Nodes[shard] == node)
        || (_changes.TryPeek(out NodeChange? change) && pool.Nodes[change.Shard] == node);

    /// <summary>Counts a request that a node has served, for the report.</summary>
    public void CountRequest(int shard) => _requests[shard]++;

    /// <summary>Checks all but a removal, which depends on how the changes before it end.</summary>
    public FaultShortfall? FindObstacle(ShardCommand command) =>
        command.Operation switch
        {
            ShardOperation.Add when ShardCount == pool.Nodes.Count => new(
                $"'{component}' has reached its limit of {ShardCount} nodes",
                "repeat the fault less often"
            ),
            ShardOperation.Split => pool.FindObstacle(command),
            _ => null,
        };

    public int AddShard(Bandwidth rate)
    {
        Request(ShardCount, joins: true, rate);
        return ShardCount - 1;
    }

    public void RemoveShard(int shard, Bandwidth rate) => Request(shard, joins: false, rate);

    /// <summary>Starts a change, which must end with <see cref="Finish"/> or <see cref="Abandon"/>.</summary>
    protected abstract void Begin(NodeChange change);

    protected int[] MembersAfter(NodeChange change) =>
        change.Joins ? [.. pool.Members, change.Shard] : [.. pool.Members.Where(one => one != change.Shard)];

    protected void Finish(long keysMoved)
    {
        NodeChange change = _changes.Peek();
        pool.Members = MembersAfter(change);
        _keysMoved.Add(keysMoved);
        change.Progress.Finish();
        world.Happenings.Report(Done, Processes[change.Shard], "");
        End();
    }

    /// <inheritdoc cref="MoveProgress.Abandon"/>
    protected void Abandon(string reason)
    {
        _changes.Peek().Progress.Abandon(reason);
        End();
    }

    private void Request(int shard, bool joins, Bandwidth rate)
    {
        LatestProgress = new MoveProgress(
            world,
            component,
            $"{(joins ? "add" : "remove")} shard {shard} ({pool.Nodes[shard].Name})",
            () => _requests[..ShardCount]
        );
        ShardCount += joins ? 1 : 0;
        _changes.Enqueue(new NodeChange(shard, joins, rate, LatestProgress));
        if (_changes.Count == 1)
        {
            BeginNext();
        }
    }

    private void BeginNext()
    {
        if (!_changes.TryPeek(out NodeChange? change))
        {
            return;
        }

        if (!change.Joins && pool.FindObstacle(new(ShardOperation.Remove, change.Shard)) is { } obstacle)
        {
            change.Progress.Skip(obstacle.Reason, obstacle.Remedy);
            End();
            return;
        }

        ProcessRef process = Processes[change.Shard];
        process.Node.IsImplicit = false;
        if (change.Joins && process.IsAlive)
        {
            world.Roles.Take(process, role);
        }

        world.Happenings.Report(Begun, process, change.Progress.Change);
        Begin(change);
    }

    private void End()
    {
        int shard = _changes.Dequeue().Shard;
        if (!pool.Members.Contains(shard))
        {
            world.Roles.Take(Processes[shard], "");
        }

        BeginNext();
    }
}
