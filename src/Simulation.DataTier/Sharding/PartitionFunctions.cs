using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Histories;

namespace Simulation.DataTier.Sharding;

/// <summary>The state machine functions that the map controller uses to measure ranges.</summary>
internal static class PartitionFunctions
{
    /// <summary>
    /// Returns the key count and median key of a partition, or of the whole shard if the argument is nil. The
    /// median is nil with fewer than two keys.
    /// </summary>
    public static StateFunction Measure { get; } = new MeasurePart();

    private sealed class MeasurePart : StateFunction
    {
        public override bool IsRead => true;

        public override Value Answer(KvStateMachine state, KvRequest request)
        {
            Value part = request.Argument;
            string[] keys =
            [
                .. state
                    .Registers.Select(register => register.Key)
                    .Where(key =>
                        part.IsNil
                        || new KeyRange(part.Items[0].AsText!, part.Items[1].AsText, 0).Contains(key)
                    )
                    .Order(StringComparer.Ordinal),
            ];
            return Value.Of(
                Value.Of(keys.Length),
                keys.Length < 2 ? Value.Nil : Value.Of(keys[keys.Length / 2])
            );
        }
    }
}

/// <summary>
/// A query or scan of specific partitions. The shard's server filters out the keys of other partitions.
/// </summary>
/// <param name="parts">The partitions to read.</param>
internal sealed class PartitionQuery(PartitionSet parts) : StateFunction
{
    /// <inheritdoc/>
    public override string? Name => null;

    /// <inheritdoc/>
    public override bool IsRouted => true;

    /// <inheritdoc/>
    public override bool IsRead => true;

    /// <summary>
    /// Returns the partitions that a request reads, or null if it is not a partition query.
    /// </summary>
    public static PartitionSet? PartsOf(KvRequest request) => (request.OfState as PartitionQuery)?.Parts;

    /// <inheritdoc/>
    public override Value Answer(KvStateMachine state, KvRequest request) => state.AnswerClient(request);

    /// <inheritdoc/>
    public override KeyScan Restrict(KeyScan scan) => parts.Restrict(scan);

    private PartitionSet Parts => parts;
}
