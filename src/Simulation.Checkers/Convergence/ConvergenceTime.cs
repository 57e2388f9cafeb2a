using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Convergence;

/// <summary>How long replicas went on disagreeing.</summary>
/// <param name="Divergent">The keys on which they disagreed at the instant, in ordinal order.</param>
/// <param name="Unresolved">Those on which they never agreed afterwards, in ordinal order.</param>
/// <param name="Longest">
/// Until the last key first agreed; zero if none differed, null if one never agreed.
/// </param>
public sealed record ConvergenceResult(
    IReadOnlyList<string> Divergent,
    IReadOnlyList<string> Unresolved,
    SimDuration? Longest
);

/// <summary>
/// Measures how long replicas take to agree after an instant, such as the heal of a partition (white box).
/// </summary>
public static class ConvergenceTime
{
    /// <summary>
    /// For each key on which the replicas disagree at <paramref name="from"/>, the time until all first show
    /// the same write. A replica that never showed a key shows <see cref="Applied.Nothing"/>.
    /// </summary>
    /// <param name="truth">What replicas showed.</param>
    /// <param name="from">The instant; changes at this instant count as before it.</param>
    /// <param name="replicas">The replicas that must agree.</param>
    public static ConvergenceResult Measure(
        GroundTruth truth,
        SimTime from,
        IReadOnlyCollection<int> replicas
    )
    {
        ReplicaSet live = new(replicas);
        Dictionary<string, Copies> byKey = new(StringComparer.Ordinal);
        int before = Math.Min(truth.Log.CountUntil(from), truth.Changes.Count);
        foreach (Shown shown in truth.Log.ShownAfter(before).Where(shown => live.Contains(shown.Replica)))
        {
            ref Copies? copies = ref CollectionsMarshal.GetValueRefOrAddDefault(byKey, shown.Key, out _);
            copies ??= new Copies(shown.Key, Homes(truth, shown.Key, live));
            copies.Show(shown.Replica, shown.Write);
        }

        List<Copies> divergent = Divergent(byKey);
        int openCount = divergent.Count;
        SimDuration longest = SimDuration.Zero;
        foreach (
            Applied change in truth.Log.Between(before, truth.Changes.Count).TakeWhile(_ => openCount > 0)
        )
        {
            if (
                live.Contains(change.Replica)
                && byKey.GetValueOrDefault(change.Key) is { IsOpen: true } copies
            )
            {
                copies.Show(change.Replica, change.Write);
                if (copies.Agree())
                {
                    copies.IsOpen = false;
                    openCount--;
                    longest = change.Time - from;
                }
            }
        }

        string[] unresolved = [.. divergent.Where(copies => copies.IsOpen).Select(copies => copies.Key)];
        return new ConvergenceResult(
            [.. divergent.Select(copies => copies.Key)],
            unresolved,
            unresolved.Length == 0 ? longest : null
        );
    }

    private static int[] Homes(GroundTruth truth, string key, ReplicaSet live) =>
        truth.HomesOf is { } homesOf ? [.. homesOf(key).Where(live.Contains).Distinct()] : live.Numbers;

    /// <summary>The keys that are open from now on, in ordinal order.</summary>
    private static List<Copies> Divergent(Dictionary<string, Copies> byKey)
    {
        // The order of the table does not matter: what it gives is sorted.
        List<Copies> divergent = [.. byKey.Values.Where(copies => !copies.Agree())];
        divergent.Sort((one, other) => string.CompareOrdinal(one.Key, other.Key));
        foreach (Copies copies in divergent)
        {
            copies.IsOpen = true;
        }

        return divergent;
    }

    /// <summary>What the homes of a key show.</summary>
    private sealed class Copies(string key, int[] homes)
    {
        private readonly int[] _shown = Nothing(homes.Length);

        public string Key => key;

        /// <summary>Whether they have yet to agree.</summary>
        public bool IsOpen { get; set; }

        /// <summary>A replica that keeps a write for another until it is back is no home of the key.</summary>
        public void Show(int replica, int write)
        {
            int place = Array.IndexOf(homes, replica);
            if (place >= 0)
            {
                _shown[place] = write;
            }
        }

        public bool Agree() => _shown.Length == 0 || _shown.AsSpan().IndexOfAnyExcept(_shown[0]) < 0;

        private static int[] Nothing(int length)
        {
            int[] shown = new int[length];
            Array.Fill(shown, Applied.Nothing);
            return shown;
        }
    }
}
