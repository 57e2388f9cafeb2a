using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Convergence;

/// <summary>The time that replicas took to converge.</summary>
/// <param name="Divergent">The keys on which replicas disagreed at the start, in ordinal order.</param>
/// <param name="Unresolved">The divergent keys that never converged, in ordinal order.</param>
/// <param name="Longest">The time until the last key first converged. Zero if no key diverged, and null if a
/// key never converged.</param>
internal sealed record ConvergenceResult(
    IReadOnlyList<string> Divergent,
    IReadOnlyList<string> Unresolved,
    SimDuration? Longest
);

/// <summary>
/// Measures from the ground truth how long replicas take to converge after an event, such as a healed
/// partition.
/// </summary>
internal static class ConvergenceTime
{
    /// <summary>
    /// Measures the time until all replicas first hold the same write, for each key on which they disagree at
    /// <paramref name="from"/>. A replica that never had the key counts as holding
    /// <see cref="Applied.Nothing"/>. In a store that merges updates, each actor's updates of a key count as one key.
    /// </summary>
    /// <param name="truth">The writes that each replica applied.</param>
    /// <param name="from">The start time. Changes at exactly this time count as earlier.</param>
    /// <param name="replicas">The replicas that must agree.</param>
    public static ConvergenceResult Measure(
        GroundTruth truth,
        SimTime from,
        IReadOnlyCollection<int> replicas
    )
    {
        truth = truth.Contents;
        ReplicaSet live = new(replicas);
        Dictionary<string, KeyReplicas> byKey = new(StringComparer.Ordinal);
        int before = Math.Min(truth.Log.CountUntil(from), truth.Changes.Count);
        foreach (Shown shown in truth.Log.ShownAfter(before).Where(shown => live.Contains(shown.Replica)))
        {
            ref KeyReplicas? copies = ref CollectionsMarshal.GetValueRefOrAddDefault(byKey, shown.Key, out _);
            copies ??= new KeyReplicas(shown.Key, ReplicasOf(truth, shown.Key, live));
            copies.Record(shown.Replica, shown.Write);
        }

        List<KeyReplicas> divergent = FindDivergent(byKey);
        int unresolvedCount = divergent.Count;
        SimDuration longest = SimDuration.Zero;
        foreach (
            Applied change in truth
                .Log.Between(before, truth.Changes.Count)
                .TakeWhile(_ => unresolvedCount > 0)
        )
        {
            if (
                live.Contains(change.Replica)
                && byKey.GetValueOrDefault(change.Key) is { IsUnresolved: true } copies
            )
            {
                copies.Record(change.Replica, change.Write);
                if (copies.Agree())
                {
                    copies.IsUnresolved = false;
                    unresolvedCount--;
                    longest = change.Time - from;
                }
            }
        }

        string[] unresolved =
        [
            .. divergent.Where(copies => copies.IsUnresolved).Select(copies => copies.Key),
        ];
        return new ConvergenceResult(
            [.. divergent.Select(copies => copies.Key)],
            unresolved,
            unresolved.Length == 0 ? longest : null
        );
    }

    private static int[] ReplicasOf(GroundTruth truth, string key, ReplicaSet live) =>
        truth.HomesOf is { } replicasOf ? [.. replicasOf(key).Where(live.Contains).Distinct()] : live.Numbers;

    /// <summary>Marks the divergent keys as unresolved and returns them in ordinal order.</summary>
    private static List<KeyReplicas> FindDivergent(Dictionary<string, KeyReplicas> byKey)
    {
        // Dictionary order does not matter because the result is sorted.
        List<KeyReplicas> divergent = [.. byKey.Values.Where(copies => !copies.Agree())];
        divergent.Sort((one, other) => string.CompareOrdinal(one.Key, other.Key));
        foreach (KeyReplicas copies in divergent)
        {
            copies.IsUnresolved = true;
        }

        return divergent;
    }

    /// <summary>The write that each replica of a key holds.</summary>
    private sealed class KeyReplicas(string key, int[] replicas)
    {
        private readonly int[] _writeByReplica = CreateEmptyWrites(replicas.Length);

        public string Key => key;

        /// <summary>Whether the replicas have not converged yet.</summary>
        public bool IsUnresolved { get; set; }

        /// <summary>
        /// Records a replica's write. Ignores nodes that hold the key only as a hinted handoff.
        /// </summary>
        public void Record(int replica, int write)
        {
            int index = Array.IndexOf(replicas, replica);
            if (index >= 0)
            {
                _writeByReplica[index] = write;
            }
        }

        public bool Agree() =>
            _writeByReplica.Length == 0 || _writeByReplica.AsSpan().IndexOfAnyExcept(_writeByReplica[0]) < 0;

        private static int[] CreateEmptyWrites(int length)
        {
            int[] shown = new int[length];
            Array.Fill(shown, Applied.Nothing);
            return shown;
        }
    }
}
