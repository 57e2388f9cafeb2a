using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;

namespace Simulation.Measurement.Recovery;

/// <summary>How the last copy of a lost write disappeared.</summary>
/// <param name="Time">When it disappeared.</param>
/// <param name="Replica">The number of the node that held it.</param>
/// <param name="Successor">The write that the node showed next, or null if the node was lost permanently.</param>
internal sealed record Disappearance(SimTime Time, int Replica, int? Successor);

/// <summary>
/// Finds the last copy of each lost write in the ground truth. A write also lives on in the writes that replaced it.
/// </summary>
internal sealed class Disappearances
{
    private readonly HashSet<int> _trackedWrites;
    private readonly ILookup<int, NodeOutage> _outagesByNode;
    private readonly Dictionary<(int Replica, string Key), int> _visibleWrites = [];
    private readonly Dictionary<int, Disappearance> _lastDisappearances = [];
    private readonly HashSet<(int Write, int Replaced)> _isReplacement = [];
    private readonly List<(int Write, int Replaced)> _replacements = [];

    private Disappearances(IReadOnlyList<Operation> lost, IReadOnlyList<NodeOutage> outages)
    {
        _trackedWrites = [.. lost.Select(write => write.Index)];
        _outagesByNode = outages.ToLookup(outage => outage.Node);
    }

    /// <summary>Returns the disappearances by operation index. A write that no replica showed has none.</summary>
    /// <param name="isWinner">Tests for a kept write, which can replace a lost one only by winning a conflict.</param>
    public static IReadOnlyDictionary<int, Disappearance> Of(
        IReadOnlyList<Operation> lost,
        GroundTruth truth,
        IReadOnlyList<NodeOutage> outages,
        Func<int, bool> isWinner
    )
    {
        var search = new Disappearances(lost, outages);
        IEnumerable<Applied> changes = truth.Merged is { } merged
            ? search.WithOwnKeys(merged.Log)
            : truth.Log.Between(0, truth.Log.Count);
        foreach (Applied change in changes)
        {
            search.Apply(change, isWinner);
        }

        search.Finish();
        return search._lastDisappearances;
    }

    /// <summary>Gives each merged update a key of its own, because no update replaces another.</summary>
    private IEnumerable<Applied> WithOwnKeys(AppliedLog merged) =>
        from change in merged.Between(0, merged.Count)
        let write = change.IsAcceptance ? change.Write : change.Replaced
        where _trackedWrites.Contains(write)
        select change with
        {
            Key = GroundTruth.MergedKey(change.Key, write),
            Write = change.IsAcceptance ? write : Applied.Nothing,
        };

    private void Apply(Applied change, Func<int, bool> isWinner)
    {
        (int, int) replacement = (change.Write, change.Replaced);
        if (
            change.IsAcceptance
            && _trackedWrites.Contains(change.Replaced)
            && !isWinner(change.Write)
            && _isReplacement.Add(replacement)
        )
        {
            _replacements.Add(replacement);
            _trackedWrites.Add(change.Write);
        }

        if (
            _visibleWrites.Remove((change.Replica, change.Key), out int before)
            && !_isReplacement.Contains((change.Write, before))
        )
        {
            // What a restart reveals to be gone was lost when the node stopped.
            NodeOutage? restart = _outagesByNode[change.Replica]
                .FirstOrDefault(outage =>
                    outage.Start <= change.Time && (outage.End ?? change.Time) == change.Time
                );
            KeepLater(before, new Disappearance(restart?.Start ?? change.Time, change.Replica, change.Write));
        }

        if (change.Write != Applied.Nothing && _trackedWrites.Contains(change.Write))
        {
            _visibleWrites[(change.Replica, change.Key)] = change.Write;
            _lastDisappearances.Remove(change.Write);
        }
    }

    private void Finish()
    {
        foreach (((int replica, _), int write) in _visibleWrites.OrderBy(copy => copy.Key.Replica))
        {
            if (_outagesByNode[replica].LastOrDefault() is { IsPermanent: true } outage)
            {
                KeepLater(write, new Disappearance(outage.Start, replica, Successor: null));
            }
        }

        for (int index = _replacements.Count - 1; index >= 0; index--)
        {
            if (_lastDisappearances.TryGetValue(_replacements[index].Write, out Disappearance? ofReplacement))
            {
                KeepLater(_replacements[index].Replaced, ofReplacement);
            }
        }
    }

    private void KeepLater(int write, Disappearance candidate)
    {
        if (!_lastDisappearances.TryGetValue(write, out Disappearance? known) || candidate.Time > known.Time)
        {
            _lastDisappearances[write] = candidate;
        }
    }
}
