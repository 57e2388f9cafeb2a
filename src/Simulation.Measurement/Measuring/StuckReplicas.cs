using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Measurement.Measuring;

/// <summary>
/// Finds replicas that stopped following the others. Under load, replicas usually differ by the writes in flight,
/// so convergence is the first time that they agree. That alone would miss a replica that is stuck afterwards.
/// </summary>
internal static class StuckReplicas
{
    /// <summary>A replica that is behind for less than this is waiting for writes in flight.</summary>
    private static readonly SimDuration StallMin = 1.Seconds;

    /// <summary>
    /// Returns the longest time for which a live replica has differed from another on a key without applying
    /// anything to it, as of the end of the window. Time before the last heal does not count. Returns zero if a
    /// fault that began in the window is still active.
    /// </summary>
    public static SimDuration LongestStall(RunEvidence run, MetricQuery query)
    {
        (SimTime start, SimTime end) = (query.Window.Start, query.Window.End);
        SimTime from = run
            .Facts.Faults.Where(fault => fault.Start < end)
            .Select(fault => fault.End ?? (fault.Start > start ? end : start))
            .Append(start)
            .Max();
        SimDuration longest = run.RecordsOf(query)
            .SelectMany(record => from < end ? record.Shards : [])
            .Select(shard => LongestStall(shard.Truth.Contents, shard.LiveReplicas, from, end))
            .DefaultIfEmpty()
            .Max();
        return longest < StallMin ? SimDuration.Zero : longest;
    }

    /// <summary>Returns the longest stall between two times that has not ended by the second.</summary>
    public static SimDuration LongestStall(
        GroundTruth truth,
        IReadOnlyCollection<int> replicas,
        SimTime from,
        SimTime end
    )
    {
        Dictionary<string, Copy[]> byKey = new(StringComparer.Ordinal);
        int first = Math.Min(truth.Log.CountUntil(from), truth.Changes.Count);
        int last = Math.Min(truth.Log.CountUntil(end), truth.Changes.Count);
        foreach (Shown shown in truth.Log.ShownAfter(first))
        {
            Record(CopiesOf(shown.Key), shown.Replica, shown.Write, from);
        }

        foreach (Applied change in truth.Log.Between(first, last))
        {
            Record(CopiesOf(change.Key), change.Replica, change.Write, change.Time);
        }

        return byKey
            .Values.Where(copies => copies.Any(copy => copy.Write != copies[0].Write))
            .SelectMany(copies => copies)
            .Select(copy => end - (copy.DiffersSince ?? end))
            .DefaultIfEmpty()
            .Max();

        Copy[] CopiesOf(string key)
        {
            if (!byKey.TryGetValue(key, out Copy[]? copies))
            {
                IEnumerable<int> homes = truth.HomesOf is { } homesOf
                    ? homesOf(key).Intersect(replicas)
                    : replicas;
                byKey.Add(key, copies = [.. homes.Select(home => new Copy(home, Applied.Nothing, null))]);
            }

            return copies;
        }
    }

    private static void Record(Copy[] copies, int replica, int write, SimTime time)
    {
        if (!Array.Exists(copies, copy => copy.Replica == replica))
        {
            return;
        }

        foreach (ref Copy copy in copies.AsSpan())
        {
            copy =
                copy.Replica == replica || copy.Write == write
                    ? new Copy(copy.Replica, write, null)
                    : copy with
                    {
                        DiffersSince = copy.DiffersSince ?? time,
                    };
        }
    }

    /// <summary>A replica's last write to a key, and when another replica first applied a different one.</summary>
    private readonly record struct Copy(int Replica, int Write, SimTime? DiffersSince);
}
