using Simulation.Components.Waits;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Causes;

/// <summary>Counts a workload's requests and their retries at each component, by the time of their start.</summary>
/// <param name="groups">Finds the component of a process.</param>
/// <param name="end">The time at which the load ends.</param>
internal sealed class AttemptCounts(ProcessGroups groups, SimTime end)
{
    private const int BucketCount = 100;

    private readonly long[] _requests = new long[BucketCount];
    private readonly Dictionary<string, long[]> _retriesByComponent = new(StringComparer.Ordinal);
    private readonly List<(string Component, SimTime? FailedAt, int Retries, int Repeats)> _calls = [];

    /// <summary>Counts a request that has ended. A call is a retry if the last one to its component failed.</summary>
    public void Add(RequestTimeline request)
    {
        int bucket = BucketOf(request.Start);
        _requests[bucket]++;
        if (!MayHaveRetried(request))
        {
            return;
        }

        _calls.Clear();
        foreach (ref readonly WaitEntry entry in request.Entries)
        {
            string component = groups.Of(entry.Target).Component;
            if (
                entry.Kind == WaitKind.Attempt
                && entry.Failure != OpenWait.Redirected
                && groups.Of(entry.At).Component != component
            )
            {
                AddCall(component, entry);
            }
        }

        // A retry further up repeats the calls that had succeeded too.
        int retriesMax = _calls.Count == 0 ? 0 : _calls.Max(call => call.Retries);
        foreach ((string component, _, _, int repeats) in _calls)
        {
            if (!_retriesByComponent.TryGetValue(component, out long[]? counts))
            {
                _retriesByComponent.Add(component, counts = new long[BucketCount]);
            }

            // The attempts of a client or a mesh at one replica share an entry, but each joins the queue.
            int resent = Math.Max(0, CountQueued(request, component) - repeats - 1);
            counts[bucket] += Math.Max(Math.Min(repeats, retriesMax) + resent, request.RetryCount);
        }
    }

    public long RequestsIn(SimTime from, SimTime to) => Sum(_requests, from, to);

    /// <summary>
    /// Returns the request rate in an interval, without idle or partly used buckets at its ends. If that leaves no
    /// bucket, it averages the whole interval, because a single request is not a sustained rate.
    /// </summary>
    public double RateIn(SimTime from, SimTime to)
    {
        long[] all = _requests[BucketOf(from)..(BucketOf(to) + 1)];
        long[] active = all.AsSpan().Trim(0L).ToArray();
        return (active.Length > 2 ? active[1..^1] : all).DefaultIfEmpty().Average()
            * BucketCount
            / end.TotalSeconds;
    }

    public long RetriesIn(SimTime from, SimTime to, string component) =>
        _retriesByComponent.TryGetValue(component, out long[]? counts) ? Sum(counts, from, to) : 0;

    private static bool MayHaveRetried(RequestTimeline request)
    {
        foreach (ref readonly WaitEntry entry in request.Entries)
        {
            if (entry.Failure is not null)
            {
                return true;
            }
        }

        return request.RetryCount > 0;
    }

    /// <summary>Counts the waits for a service's workers. In a store, one attempt can wait in several queues.</summary>
    private int CountQueued(RequestTimeline request, string component)
    {
        int count = 0;
        foreach (ref readonly WaitEntry entry in request.Entries)
        {
            if (
                entry.Detail is QueueBacklog { WorkersName: "workers", Workers: > 0 } queue
                && groups.Of(queue.Owner) is { HoldsData: false } owner
                && owner.Component == component
            )
            {
                count++;
            }
        }

        return count;
    }

    private void AddCall(string component, WaitEntry entry)
    {
        SimTime? failedAt = entry.Failure is null ? null : entry.End;
        for (int index = 0; index < _calls.Count; index++)
        {
            if (_calls[index] is var last && last.Component == component)
            {
                _calls[index] = (
                    component,
                    failedAt is null && !entry.IsOpen ? null : last.FailedAt ?? failedAt,
                    last.Retries + (last.FailedAt <= entry.Start ? 1 : 0),
                    last.Repeats + 1
                );
                return;
            }
        }

        _calls.Add((component, failedAt, 0, 0));
    }

    private long Sum(long[] counts, SimTime from, SimTime to) =>
        counts[BucketOf(from)..(BucketOf(to) + 1)].Sum();

    private int BucketOf(SimTime time) =>
        (int)Math.Min(BucketCount - 1, time.Nanoseconds / ((end.Nanoseconds / BucketCount) + 1));
}
