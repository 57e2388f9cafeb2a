using Simulation.Components;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Decides whether a node serves requests, in a store whose primaries watch each other.</summary>
/// <param name="context">The node's member of the arbiter.</param>
/// <remarks>Source: "Redis Cluster Specification", "Failure detection" and "Write safety".</remarks>
internal sealed class ClusterState(IProcessContext context, Arbiter arbiter)
{
    private static readonly SimDuration RejoinDelayMax = 5.Seconds;

    private readonly HashSet<int> _silentGroups = [];

    /// <summary>
    /// The shards that are marked as failed, each with the earliest time at which its primary is cleared.
    /// </summary>
    private readonly Dictionary<int, SimTime> _failedGroups = [];
    private readonly Dictionary<int, HashSet<int>> _accusersByGroup = [];
    private SimTime? _rejoinsAt;

    private bool IsInMinority => arbiter.VoteCount - arbiter.CountVotes(_silentGroups) < arbiter.Majority;

    /// <summary>Returns whether the node is or just was in a minority, or knows that a shard has no primary.</summary>
    /// <param name="isPrimary">Whether the node knows of no successor. Only such a node waits after a minority.</param>
    public bool IsDown(bool isPrimary) =>
        IsInMinority || arbiter.CountVotes(_failedGroups.Keys) > 0 || (isPrimary && context.Now < _rejoinsAt);

    /// <summary>Records that this node does not hear a shard's primary.</summary>
    public void OnSilent(int group) => _silentGroups.Add(group);

    /// <summary>Records that the holder of some seats does not hear a shard's primary.</summary>
    public void OnAccused(int group, IReadOnlyList<int> seats)
    {
        if (!_accusersByGroup.TryGetValue(group, out HashSet<int>? accusers))
        {
            _accusersByGroup.Add(group, accusers = []);
        }

        accusers.UnionWith(seats);
        if (arbiter.CountVotes(accusers) >= arbiter.Majority)
        {
            _failedGroups.TryAdd(group, context.Now + (arbiter.Options.ElectionTimeout * 2));
        }
    }

    /// <summary>Records that this node hears a shard's primary.</summary>
    public void OnHeard(int group, bool isNewPrimary)
    {
        bool wasInMinority = IsInMinority;
        _silentGroups.Remove(group);
        if (isNewPrimary || context.Now >= _failedGroups.GetValueOrDefault(group))
        {
            _failedGroups.Remove(group);
        }

        _accusersByGroup.Remove(group);
        if (wasInMinority && !IsInMinority)
        {
            // The delay lets a primary learn that it was replaced before it accepts writes again.
            SimDuration timeout = arbiter.Options.ElectionTimeout;
            _rejoinsAt = context.Now + (timeout < RejoinDelayMax ? timeout : RejoinDelayMax);
        }
    }
}
