using Simulation.Checkers.Convergence;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Recovery;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures convergence after each heal in a window, and under the faults that never heal.</summary>
internal static class ReplicaDisagreements
{
    /// <summary>Replicas that have differed for less than this are waiting for writes in flight.</summary>
    private static readonly SimDuration OpenMin = 1.Seconds;

    /// <summary>Adds the faults of a window to the convergence from its start.</summary>
    public static Convergence.After AddTo(Convergence.After fromStart, RunEvidence run, Window window)
    {
        RunFacts facts = run.Facts;
        bool reachesEnd = facts.Records.All(record => window.End >= record.End);
        (SimTime Start, SimTime? End)[] faults = PeriodsOfFaults(facts);

        // A window that starts at a heal asks about that one.
        Window[] calm = faults.Any(fault => fault.End == window.Start)
            ? []
            :
            [
                .. CalmPeriods(faults)
                    .Where(one => one.Start > window.Start && (reachesEnd || one.Start < window.End)),
            ];
        SimTime? lasting = reachesEnd
            ? facts
                .Faults.Where(fault => fault is { TouchedNothing: false, End: null })
                .Min(fault => (SimTime?)fault.Start)
            : null;
        if (calm.Select(one => (SimTime?)one.Start).Append(lasting).Min() is not { } first)
        {
            return fromStart;
        }

        SimTime lastChange = faults.Max(fault => fault.End ?? fault.Start);
        long[] heals = [.. calm.Select(one => one.Start.Nanoseconds)];
        SimDuration delay = fromStart.Delay;
        (SimDuration open, SimDuration usual) = (SimDuration.Zero, SimDuration.Zero);
        foreach (
            (SimTime start, SimTime? end) in facts
                .Records.SelectMany(record => record.Shards)
                .DistinctBy(shard => shard.Truth)
                .SelectMany(shard => Find(shard.Truth.Contents, shard.LiveReplicas, first))
        )
        {
            int next =
                Array.BinarySearch(heals, start.Nanoseconds) is var found && found < 0 ? ~found : found;
            for (; next < calm.Length && !(end <= calm[next].Start); next++)
            {
                SimDuration length = (end ?? facts.WorldEnd).NotAfter(calm[next].End) - calm[next].Start;
                delay = length > delay ? length : delay;
            }

            SimDuration age = facts.WorldEnd - start.NotBefore(lastChange);
            bool isOpen =
                end is null
                && reachesEnd
                && (lasting is not null || start <= lastChange)
                && facts.WorldEnd - start >= OpenMin;
            open = isOpen && age > open ? age : open;
            usual = start >= lastChange && end - start is { } lag && lag > usual ? lag : usual;
        }

        return fromStart with
        {
            Delay = delay,
            OpenFor = open,
            UsualLag = usual,
        };
    }

    /// <summary>Returns the time until the replicas had caught up with an instant, or null if they never did.</summary>
    public static SimDuration? DelayFrom(ShardRecord shard, SimTime from)
    {
        SimDuration? untilEqual = ConvergenceTime.Measure(shard.Truth, from, shard.LiveReplicas).Longest;
        if (untilEqual < OpenMin)
        {
            return untilEqual;
        }

        SimTime?[] ends =
        [
            .. Find(shard.Truth.Contents, shard.LiveReplicas, from)
                .Where(one => one.Start <= from)
                .Select(one => one.End),
        ];
        return ends.Contains(null) ? null : ends.Append(from).Max() - from;
    }

    /// <summary>Returns all activations by their start. A fault's last also ends when its action is done.</summary>
    private static (SimTime Start, SimTime? End)[] PeriodsOfFaults(RunFacts facts) =>
        [
            .. facts
                .Faults.Where(fault => !fault.TouchedNothing)
                .SelectMany(FaultTimeline.ActivationsOf, (fault, one) =>
                    (one.Start, End: one.End ?? facts.EndOf(fault))
                )
                .OrderBy(one => one.Start),
        ];

    /// <summary>Returns the periods from each heal that leaves only lasting faults until the next fault.</summary>
    /// <param name="faults">The activations of all faults, ordered by their start.</param>
    private static IEnumerable<Window> CalmPeriods((SimTime Start, SimTime? End)[] faults)
    {
        SimTime? healed = null;
        foreach ((SimTime start, SimTime? end) in faults)
        {
            if (healed <= start)
            {
                yield return new(healed.Value, start);
                healed = null;
            }

            healed = end is null || healed > end ? healed : end;
        }

        if (healed is { } last)
        {
            yield return new(last, SimTime.MaxValue);
        }
    }

    /// <summary>Returns each period in which a key's replicas differed. A null end is never.</summary>
    private static IEnumerable<(SimTime Start, SimTime? End)> Find(
        GroundTruth truth,
        IReadOnlyList<int> replicas,
        SimTime from
    )
    {
        Dictionary<string, Copies> byKey = new(StringComparer.Ordinal);
        Copies CopiesOf(string key) =>
            byKey.GetValueOrDefault(key)
            ?? (byKey[key] = new([.. truth.HomesOf?.Invoke(key).Intersect(replicas) ?? replicas]));

        int before = Math.Min(truth.Log.CountUntil(from), truth.Changes.Count);
        foreach (Shown shown in truth.Log.ShownAfter(before))
        {
            CopiesOf(shown.Key).Record(shown.Replica, shown.Write, from);
        }

        foreach (Applied change in truth.Log.Between(before, truth.Changes.Count))
        {
            if (CopiesOf(change.Key).Record(change.Replica, change.Write, change.Time) is { } since)
            {
                yield return (since, change.Time);
            }
        }

        foreach (Copies copies in byKey.Values.Where(copies => copies.DifferSince is not null))
        {
            yield return (copies.DifferSince!.Value, null);
        }
    }

    /// <summary>The writes of the replicas of a key, which under load may never be equal at one instant.</summary>
    private sealed class Copies(int[] replicas)
    {
        private readonly int[] _writes = Array.ConvertAll(replicas, _ => Applied.Nothing);

        /// <summary>The writes that only some replicas have held, each with the time when the first one did.</summary>
        private readonly Queue<(int Write, SimTime First)> _spreading = [];
        private readonly Dictionary<int, HashSet<int>> _holdersByWrite = [];

        public SimTime? DifferSince { get; private set; }

        /// <summary>Records a write. If every replica has now held it, returns when the disagreement began.</summary>
        public SimTime? Record(int replica, int write, SimTime time)
        {
            int index = Array.IndexOf(replicas, replica);
            if (index < 0)
            {
                return null;
            }

            _writes[index] = write;
            SimTime? since = DifferSince;
            if (!_writes.AsSpan().ContainsAnyExcept(write))
            {
                _spreading.Clear();
                _holdersByWrite.Clear();
                DifferSince = null;
                return since;
            }

            bool hasAdvanced = Spread(replica, write, time) && _spreading.Count > 0;
            DifferSince = hasAdvanced ? _spreading.Peek().First : since ?? time;
            return hasAdvanced ? since : null;
        }

        /// <summary>Returns whether a write has reached all replicas, and then forgets all up to it.</summary>
        private bool Spread(int replica, int write, SimTime time)
        {
            if (!_holdersByWrite.TryGetValue(write, out HashSet<int>? holders))
            {
                holders = _holdersByWrite[write] = [];
                _spreading.Enqueue((write, time));
            }

            if (!holders.Add(replica) || holders.Count < replicas.Length)
            {
                return false;
            }

            while (_holdersByWrite.ContainsKey(write))
            {
                _holdersByWrite.Remove(_spreading.Dequeue().Write);
            }

            return true;
        }
    }
}
