using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Running;

/// <summary>Finds the queues that were shrinking at the end, without affecting the run.</summary>
/// <param name="world">A world that records its resources.</param>
/// <param name="end">The end of the load.</param>
/// <param name="timeout">The wait from which a queue makes requests fail.</param>
internal sealed class BacklogMonitor(World world, SimTime end, SimDuration timeout)
{
    /// <summary>How long before the end the queues are read.</summary>
    private static readonly SimDuration Period = 20.Seconds;

    private readonly Dictionary<Resource, List<Sample>> _samples = new(ReferenceEqualityComparer.Instance);
    private Resource[]? _ofTopology;
    private SimTime _polledAt;
    private SimTime _dueAt;

    /// <summary>The processes that use a long, shrinking queue. Any process may use a link.</summary>
    public IEnumerable<ProcessRef> Draining =>
        from one in _samples
        let queued = one.Value[(one.Value.FindLastIndex(sample => sample.Totals.Waiting <= 0) + 1)..]
        where one.Key.IsLive && queued.Count > 1 && IsDraining(queued)
        from user in UsersOf(one.Key)
        select user;

    /// <summary>Reads the queues at most once a second. Call this at equal intervals.</summary>
    public void Poll()
    {
        SimTime now = world.Loop.Now;

        // The calls of a long run are so far apart that the period would not hold two of them.
        bool isNearEnd = now + Period + (now - _polledAt).Scale(2, 1) >= end;
        _polledAt = now;
        if (!isNearEnd || now < _dueAt || now > end)
        {
            return;
        }

        _dueAt = now + 1.Seconds;
        _ofTopology ??= [.. world.Topology.Resources()];

        // Locks have no size, and reading them would start costly measurements.
        foreach (Resource resource in world.Resources!.Concat(_ofTopology).Where(one => one.Size > 0))
        {
            if (!resource.IsLive)
            {
                _samples.Remove(resource);
            }
            else if (resource.Read() is { Offered: > 0 } totals)
            {
                _samples.TryAdd(resource, []);
                _samples[resource].Add(new(now, totals));
            }
        }
    }

    private IEnumerable<ProcessRef> UsersOf(Resource resource) =>
        resource.Process is { } owner ? [owner] : resource.Node?.Processes ?? world.Processes;

    /// <summary>Returns whether a wait of over the timeout has since been served faster than work arrives.</summary>
    private bool IsDraining(List<Sample> samples)
    {
        // The longest interval has the best estimate of the load, but the service may have resumed only lately.
        Sample last = samples[^1];
        double SecondsSince(Sample from) => (last.Time - from.Time).TotalSeconds;
        double arrivalRate = (last.Totals.Offered - samples[0].Totals.Offered) / SecondsSince(samples[0]);
        bool HasShrunkSince(Sample from)
        {
            double arrived = arrivalRate * SecondsSince(from);
            double started = last.Totals.Started - from.Totals.Started;

            // An overloaded queue also shrinks at times, so the surplus must exceed two standard deviations.
            return from.Totals.Waiting > started / SecondsSince(from) * timeout.TotalSeconds
                && started - arrived > 2 * Math.Sqrt(arrived);
        }

        return arrivalRate > 0 && samples.SkipLast(1).Any(HasShrunkSince);
    }

    private readonly record struct Sample(SimTime Time, ResourceReading Totals);
}
