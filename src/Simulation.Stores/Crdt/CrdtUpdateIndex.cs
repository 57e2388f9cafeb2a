using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Crdt;

/// <summary>
/// Maps CRDT updates, identified by actor and count, to history operations for the ground truth. All replicas
/// share one instance. A state's latest operation is reported as the visible write, and all of its updates go to
/// <see cref="GroundTruth.Merged"/>, which decides whether they survive.
/// </summary>
internal sealed class CrdtUpdateIndex(StoreDeployment deployment)
{
    private readonly Dictionary<
        (string Key, long Actor),
        (string MergedKey, List<int> Operations)
    > _updates = [];
    private readonly Dictionary<(int Node, string Key), (VectorClock Seen, int Shown)> _visibleByNodeKey = [];
    private readonly List<(int Node, string Key)> _reportedKeys = [];

    /// <summary>Records the operation behind an actor's next update of a key.</summary>
    public void RecordUpdate(string key, long actor, int operation)
    {
        if (!_updates.ContainsKey((key, actor)))
        {
            _updates.Add((key, actor), (GroundTruth.MergedKey(key, actor), []));
        }

        _updates[(key, actor)].Operations.Add(operation);
    }

    /// <summary>Reports the updates of a key that are now visible at a replica.</summary>
    public void ReportState(Node node, string key, VectorClock seen)
    {
        if (!_visibleByNodeKey.TryGetValue((node.Index, key), out (VectorClock Seen, int Shown) last))
        {
            last = (VectorClock.Empty, Applied.Nothing);
            _reportedKeys.Add((node.Index, key));
        }

        (VectorClock before, int shown) = last;
        ReportMerged(node, key, before, seen);
        bool includesPrevious = seen.CompareTo(before) is ClockOrder.After or ClockOrder.Equal;
        if (!includesPrevious)
        {
            int latest = LatestOperation(key, seen);
            _visibleByNodeKey[(node.Index, key)] = (seen, latest);
            Report(node, key, latest, shown, isAcceptance: false);
            return;
        }

        foreach (ClockEntry entry in seen.Entries)
        {
            for (long count = before.CountOf(entry.Actor); count < entry.Count; count++)
            {
                int taken = _updates[(key, entry.Actor)].Operations[(int)count];
                int next = LaterOf(shown, taken);
                Report(node, key, next, next == taken ? shown : taken, isAcceptance: true);
                shown = next;
            }
        }

        _visibleByNodeKey[(node.Index, key)] = (seen, shown);
    }

    /// <summary>Reports a replica's whole state after a restart.</summary>
    /// <param name="node">The replica's node.</param>
    /// <param name="seenOf">Returns the visible updates of a key. Only previously reported keys are
    /// queried.</param>
    public void Replace(Node node, Func<string, VectorClock> seenOf)
    {
        foreach ((int owner, string key) in _reportedKeys)
        {
            if (owner == node.Index)
            {
                ReportState(node, key, seenOf(key));
            }
        }
    }

    /// <summary>Reports the updates that a replica gained, and those that it lost, for example in a restart.</summary>
    private void ReportMerged(Node node, string key, VectorClock before, VectorClock seen)
    {
        GroundTruth truth = deployment.Truth;
        GroundTruth merged = truth.Merged ??= new GroundTruth
        {
            HomesOf = truth.HomesOf is { } homesOf ? name => homesOf(truth.StoreKeyOf(name)) : null,
        };
        SimTime now = deployment.World.Loop.Now;
        foreach (ClockEntry entry in seen.Entries)
        {
            (string mergedKey, List<int> operations) = _updates[(key, entry.Actor)];
            for (int count = (int)before.CountOf(entry.Actor); count < entry.Count; count++)
            {
                merged.Apply(
                    now,
                    node.Index,
                    mergedKey,
                    operations[count],
                    Applied.Nothing,
                    isAcceptance: true
                );
            }
        }

        foreach (ClockEntry entry in before.Entries)
        {
            (string mergedKey, List<int> operations) = _updates[(key, entry.Actor)];
            for (int count = (int)entry.Count - 1; count >= seen.CountOf(entry.Actor); count--)
            {
                int previous = count == 0 ? Applied.Nothing : operations[count - 1];
                merged.Apply(now, node.Index, mergedKey, previous, operations[count], isAcceptance: false);
            }
        }
    }

    /// <summary>Returns the later operation. Call ids count down from <see cref="Applied.Nothing"/>.</summary>
    private static int LaterOf(int one, int other) =>
        one < 0 && other < 0 ? Math.Min(one, other) : Math.Max(one, other);

    private int LatestOperation(string key, VectorClock seen)
    {
        int latest = Applied.Nothing;
        foreach (ClockEntry entry in seen.Entries)
        {
            List<int> operations = _updates[(key, entry.Actor)].Operations;
            for (int count = 0; count < entry.Count; count++)
            {
                latest = LaterOf(latest, operations[count]);
            }
        }

        return latest;
    }

    private void Report(Node node, string key, int write, int replaced, bool isAcceptance) =>
        deployment.Truth.Apply(deployment.World.Loop.Now, node.Index, key, write, replaced, isAcceptance);
}
