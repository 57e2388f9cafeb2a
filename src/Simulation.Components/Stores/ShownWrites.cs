using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>
/// Tracks which write is visible for each key at a replica, and reports every change to the ground truth. It
/// survives the replica's crashes, so it can report what a restart lost.
/// </summary>
internal sealed class ShownWrites(StoreDeployment deployment, Node node)
{
    private readonly Dictionary<string, int> _writeByKey = new(StringComparer.Ordinal);
    private readonly List<string> _keys = [];
    private GroundTruth _truth = deployment.Truth;

    /// <summary>The recorder for a store that resolves conflicts, which must report all of its choices.</summary>
    internal ConflictRecorder Conflicts => field ??= new ConflictRecorder(deployment);

    private SimTime Time => deployment.World.Loop.Now;

    /// <summary>Reports that a write is now visible for a key, unless it already was.</summary>
    /// <param name="write">The write's operation, or <see cref="Applied.Nothing"/>.</param>
    /// <param name="isAcceptance">See <see cref="GroundTruth.Apply"/>.</param>
    /// <param name="followed">
    /// The write that an accepted write follows, or null for the previously visible one.
    /// </param>
    public void Show(string key, int write, bool isAcceptance, int? followed = null)
    {
        bool isKnown = _writeByKey.TryGetValue(key, out int shown);
        int replaced = isKnown ? shown : Applied.Nothing;
        if (replaced == write)
        {
            return;
        }

        if (!isKnown)
        {
            if (_keys.Count == 0)
            {
                deployment.Ownership?.Subscribe(OnTransfer);
            }

            _keys.Add(key);
        }

        _writeByKey[key] = write;
        if (Owns(key))
        {
            _truth.Apply(Time, node.Index, key, write, followed ?? replaced, isAcceptance);
        }
        else if (isAcceptance)
        {
            _truth.AcceptedByFormerOwners.Add((key, write));
        }
    }

    /// <summary>
    /// Reports that the replica accepted a write that is ordered before a later one. Does nothing unless the later
    /// write is still visible.
    /// </summary>
    public void Precede(string key, int write, int later)
    {
        if (_writeByKey.TryGetValue(key, out int shown) && shown == later && Owns(key))
        {
            _truth.Apply(Time, node.Index, key, later, write, isAcceptance: true);
        }
    }

    /// <summary>Reports a write that has just changed a key, even if it overwrote its own earlier copy.</summary>
    internal void ShowChange(string key, int write, bool isAcceptance)
    {
        if (isAcceptance)
        {
            Precede(key, write, later: write);
        }

        Show(key, write, isAcceptance);
    }

    /// <inheritdoc cref="GroundTruth.CounterShardKey"/>
    internal static string CounterShardKey(string key, int owner, int incarnation) =>
        GroundTruth.CounterShardKey(key, owner, incarnation);

    /// <summary>Returns a tracker for a second state of the replica, which stays out of the ground truth.</summary>
    internal ShownWrites Detached() =>
        new(deployment with { Truth = new GroundTruth(), Ownership = null }, node);

    /// <summary>Adds a copy on shared storage, which has reported elsewhere so far, to a store's survivors.</summary>
    internal void SurviveIn(GroundTruth store)
    {
        _truth = store;
        store.SurvivingStorage = [.. store.SurvivingStorage, node.Index];
        foreach (string key in _keys.Where(Owns))
        {
            store.Apply(Time, node.Index, key, _writeByKey[key], Applied.Nothing, isAcceptance: false);
        }
    }

    /// <summary>Returns whether no fault cuts the path between the replica and another process.</summary>
    internal bool Connects(ProcessRef replica, ProcessRef other) =>
        deployment.World.Network.Connects(replica, other);

    /// <summary>Reports that the replica rolled back these writes, which it had acknowledged as primary.</summary>
    public void RollBack(IReadOnlyCollection<int> writes) => _truth.RollBack(Time, writes);

    /// <summary>Reports that a restart or rollback replaced the replica's whole state.</summary>
    /// <param name="writeOf">
    /// Returns the write that is now visible for a key, or <see cref="Applied.Nothing"/>.
    /// </param>
    /// <param name="keys">The keys of the new state, in a deterministic order.</param>
    public void Replace(Func<string, int> writeOf, IEnumerable<string> keys)
    {
        foreach (string key in keys)
        {
            Show(key, writeOf(key), isAcceptance: false);
        }

        foreach (string key in _keys)
        {
            if (_writeByKey[key] != writeOf(key))
            {
                Show(key, writeOf(key), isAcceptance: false);
            }
        }
    }

    private bool Owns(string key) => deployment.Ownership?.Owns(key) != false;

    private void OnTransfer(KeySelector keys, bool isGained)
    {
        foreach (
            string key in keys(_keys)
                .Where(key => _writeByKey.GetValueOrDefault(key, Applied.Nothing) != Applied.Nothing)
        )
        {
            (int write, int replaced) = isGained
                ? (_writeByKey[key], Applied.Nothing)
                : (Applied.Nothing, _writeByKey[key]);
            _truth.Apply(Time, node.Index, key, write, replaced, isAcceptance: false);
        }
    }
}
