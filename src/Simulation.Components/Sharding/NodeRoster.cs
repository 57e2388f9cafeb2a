using Simulation.Kernel.Faults;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Sharding;

/// <summary>The roster of a ring or a cache, in which each shard is one node.</summary>
internal sealed class NodeRoster : ShardRoster
{
    private readonly List<Place> _places;

    /// <summary>Creates the roster of the initial nodes.</summary>
    /// <param name="places">The locations of the initial nodes.</param>
    public NodeRoster(IReadOnlyList<Place> places)
        : base(places.Count)
    {
        _places = [.. places];
        SplitRefusal = "a new node takes keys from all others, so one node cannot be split";
    }

    /// <summary>Returns why the nodes at some locations are too few, or null if they are enough.</summary>
    public Func<IReadOnlyList<Place>, FaultShortfall?> CheckRemaining { get; init; } = _ => null;

    public Place PlaceOf(int shard) => _places[shard];

    public override FaultShortfall? FindObstacle(ShardCommand command) =>
        base.FindObstacle(command)
        ?? (
            command.Operation == ShardOperation.Remove
                ? CheckRemaining([.. Live.Where(one => one != command.Shard).Select(PlaceOf)])
                : null
        );

    /// <summary>Records a change. A new node goes to the region, and then the zone, with the fewest nodes.</summary>
    public override int Apply(ShardCommand command)
    {
        if (command.Operation == ShardOperation.Add)
        {
            _places.Add(
                _places
                    .Distinct()
                    .MinBy(place =>
                        (
                            Live.Count(one => _places[one].Region == place.Region),
                            Live.Count(one => _places[one] == place)
                        )
                    )!
            );
        }

        return base.Apply(command);
    }
}
