using System.Runtime.InteropServices;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.DataTier.Sharding;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// Reports a replica's visible writes to the ground truth. It belongs to the simulator, so it survives the
/// node's crashes.
/// </summary>
internal sealed class ShardTruth(StoreDeployment deployment, Node node)
{
    private readonly ShownWrites _visibleWrites = new(deployment, node);
    private readonly Dictionary<string, long> _lastTimestamps = new(StringComparer.Ordinal);

    /// <summary>The metrics that count the written keys, or null if the database cannot reshard in this run.</summary>
    public ReshardingMetrics? Resharding { get; init; }

    /// <summary>This replica's queue length gauge, or null until it is created.</summary>
    public QueueGauge? Gauge { get; set; }

    /// <summary>
    /// Records that a committed write became visible. A replay after a crash does not count as a new
    /// acceptance.
    /// </summary>
    /// <remarks>Index rows are ignored, because they are not client writes.</remarks>
    public void RecordVisible(string key, KeyVersion version)
    {
        if (!Records.IsTerm(key))
        {
            ref long last = ref CollectionsMarshal.GetValueRefOrAddDefault(
                _lastTimestamps,
                key,
                out bool isKnown
            );
            bool isNew = !isKnown || version.Timestamp > last;
            last = isNew ? version.Timestamp : last;
            _visibleWrites.ShowChange(key, version.Operation, isAcceptance: isNew);
            Resharding?.RecordWrite(key);
        }
    }

    /// <summary>Records the rows that a step of resharding has replaced.</summary>
    public void RecordMoved(ShardState state)
    {
        foreach (string key in state.LastMovedKeys.Where(key => !Records.IsTerm(key)))
        {
            _visibleWrites.Show(key, state.Keys.LatestVersion(key).Operation, isAcceptance: false);
        }
    }

    /// <summary>Records which version a step read.</summary>
    /// <param name="step">The step's index in the transaction.</param>
    /// <param name="source">The operation that wrote the version.</param>
    public void Observe(TransactionId id, int step, int source) =>
        deployment.Truth.Observe(id.Operation, step, source);

    /// <summary>Records that a restart or a snapshot replaced the whole state.</summary>
    public void Replace(VersionedKeys keys) =>
        _visibleWrites.Replace(
            key => keys.LatestVersion(key).Operation,
            keys.Keys.Where(key => !Records.IsTerm(key))
        );
}
