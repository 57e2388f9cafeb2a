namespace Simulation.Reports.SpaceTime;

/// <summary>How closely a record relates to a scene. Smaller values are more relevant.</summary>
/// <param name="Rank">A rank from 0 to <see cref="Focus.Aside"/>.</param>
/// <param name="Distance">The result of <see cref="Focus.Distance"/>.</param>
internal readonly record struct Relevance(int Rank, long Distance);

/// <summary>Keeps the nearest items of each rank, so that a frequent rank cannot displace a rare one.</summary>
/// <param name="capacity">The maximum number of items of one rank.</param>
internal sealed class Shortlist<T>(int capacity)
    where T : class
{
    private readonly PriorityQueue<T, long>[] _farthestFirst = [new(), new(), new()];

    /// <summary>Whether any item was displaced.</summary>
    public bool HasOverflowed { get; private set; }

    /// <summary>The items, in no particular order.</summary>
    public IEnumerable<T> Items =>
        _farthestFirst.SelectMany(rank => rank.UnorderedItems.Select(item => item.Element));

    /// <summary>Adds an item. Returns the displaced item, which may be the new one, or null if all fit.</summary>
    public T? Add(T item, Relevance relevance)
    {
        PriorityQueue<T, long> rank = _farthestFirst[relevance.Rank];
        if (rank.Count < capacity)
        {
            rank.Enqueue(item, -relevance.Distance);
            return null;
        }

        HasOverflowed = true;
        return rank.EnqueueDequeue(item, -relevance.Distance);
    }
}
