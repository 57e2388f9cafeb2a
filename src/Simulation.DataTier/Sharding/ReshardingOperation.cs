using Simulation.Components.Sharding;
using Simulation.Kernel.Quantities;

namespace Simulation.DataTier.Sharding;

/// <summary>The changes that an operator requests at one instant, which are planned and carried out together.</summary>
internal sealed class ReshardingOperation(ReshardingRequest first, MoveProgress progress)
{
    private readonly List<ReshardingRequest> _changes = [first];

    public IReadOnlyList<ReshardingRequest> Changes => _changes;

    /// <summary>The first change, which is the only one unless it copies keys to add or remove a shard.</summary>
    public ReshardingRequest First => _changes[0];

    public MoveProgress Progress => progress;

    /// <summary>Whether a controller has read the changes, so that none can be added.</summary>
    public bool IsClosed { get; set; }

    /// <summary>The rate of the whole copy. Each change's rate applies to an equal part of the bytes.</summary>
    public Bandwidth Rate =>
        _changes.Count == 1
            ? First.Rate
            : new((long)Math.Round(1 / _changes.Average(one => 1.0 / one.Rate.BytesPerSecond)));

    /// <summary>Adds a change. Returns false if it needs a separate operation.</summary>
    public bool TryInclude(ReshardingRequest change, MoveProgress changeProgress)
    {
        if (
            IsClosed
            || changeProgress.Requested != progress.Requested
            || !CanCombine(First)
            || !CanCombine(change)
        )
        {
            return false;
        }

        _changes.Add(change);
        progress.Include(changeProgress);
        return true;
    }

    private static bool CanCombine(ReshardingRequest change) =>
        change is { Kind: ShardChange.Add or ShardChange.Remove or ShardChange.Split, IsInPlace: false };
}
