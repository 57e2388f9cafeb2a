using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>The work of a resource in an interval.</summary>
/// <param name="Start">The start of the interval.</param>
/// <param name="End">The end of the interval.</param>
/// <param name="Before">The totals at its start.</param>
/// <param name="After">The totals at its end.</param>
internal readonly record struct ResourceInterval(
    SimTime Start,
    SimTime End,
    ResourceReading Before,
    ResourceReading After
)
{
    public double Seconds => (End - Start).TotalSeconds;

    public double BusySeconds => (After.BusyNanoseconds - Before.BusyNanoseconds) / 1e9;

    public double BlockedSeconds => (After.BlockedNanoseconds - Before.BlockedNanoseconds) / 1e9;

    public double OfferedSeconds => (After.OfferedNanoseconds - Before.OfferedNanoseconds) / 1e9;

    public double Offered => After.Offered - Before.Offered;

    /// <summary>The mean number of jobs that arrived at another replica, or null if none was compared.</summary>
    public double? OfferedToPeer { get; init; }

    public double Started => After.Started - Before.Started;
}

/// <summary>Remembers when each resource was full, without affecting the run.</summary>
internal sealed class ResourceHistory(World world, FaultFootprints faults, SimTime loadEnd)
{
    /// <summary>The utilization from which a resource is full.</summary>
    private const double FullFrom = 0.9;

    /// <summary>The mean utilization above which a resource is worth naming.</summary>
    private const double BusyFrom = 0.7;

    /// <summary>The share of a resource's utilization below which its peers are much less busy.</summary>
    private const double UnevenBelow = 0.7;

    private readonly List<Track> _running = [];
    private readonly List<Track> _everFull = [];

    /// <summary>Half a second, unless the run would then have fewer than 20 or more than 200 samples.</summary>
    private readonly SimDuration _interval = new(
        Math.Clamp(500_000_000, loadEnd.Nanoseconds / 200, loadEnd.Nanoseconds / 20)
    );
    private SimTime _sampledAt;
    private int _knownCount;

    /// <summary>The busiest of the resources whose process has ended.</summary>
    private Track? _busiestEnded;

    /// <summary>The resources that were full at some time.</summary>
    public IReadOnlyList<Track> EverFull => _everFull;

    /// <summary>The resource with the highest mean utilization, or null if none was busy.</summary>
    public BusiestResource? Busiest =>
        BusiestOf(_running) is { Resource: var resource } track
            ? new(
                resource.Kind,
                resource.Owner,
                resource.Location ?? (resource.Node ?? resource.Process!.Node).Name,
                resource.Setting,
                Math.Min(track.Utilization, 1)
            )
            {
                PeerUtilization = UtilizationOfIdlerPeers(track),
            }
            : null;

    /// <summary>Reads all resources if a sample is due. Most calls return immediately.</summary>
    public void Poll()
    {
        SimTime now = world.Loop.Now;
        if (now - _sampledAt <= _interval || now > loadEnd)
        {
            return;
        }

        // Locks have no size, and reading them would start costly measurements.
        IEnumerable<Resource> added = world
            .Resources!.Skip(_knownCount)
            .Concat(_sampledAt == SimTime.Zero ? world.Topology.Resources() : []);
        _running.AddRange(added.Where(one => one.Size > 0).Select(one => new Track(one)));
        _knownCount = world.Resources!.Count;
        if (_running.Exists(HasEnded))
        {
            _busiestEnded = BusiestOf(_running.Where(HasEnded));
            _running.RemoveAll(HasEnded);
        }

        List<(Track Track, double Offered)> reachable = [];
        foreach (Track track in _running)
        {
            ResourceInterval interval = new(_sampledAt, now, track.Last, track.Resource.Read());
            track.Last = interval.After;
            track.SampledSeconds += interval.Seconds;
            track.Usual = faults.FirstStart is null
                ? new(SimTime.Zero, now, default, interval.After)
                : track.Usual;

            // A replica that gets no more work after a fault may be down or cut off.
            if (interval.Offered > 0 || faults.FirstStart is null || interval.After.Offered == 0)
            {
                reachable.Add((track, interval.Offered));
            }

            if (
                interval.BusySeconds >= FullFrom * track.Resource.Size * interval.Seconds
                && track.Resource.IsLive
            )
            {
                _everFull.AddRange(track.Full.Count == 0 ? [track] : []);
                track.Full.Add(interval);
            }
        }

        CompareWithPeers(reachable, now);
        _sampledAt = now;
    }

    private static bool HasEnded(Track track) => track.Resource is { Process: not null, IsLive: false };

    /// <summary>A short life says little about a run.</summary>
    private bool IsRepresentative(Track track) =>
        track.SampledSeconds >= (loadEnd - SimTime.Zero).TotalSeconds / 4
        && track.Resource.IsDuplicate?.Invoke() != true;

    /// <summary>Returns the mean utilization of a resource's peers if it is much lower, and otherwise null.</summary>
    private double? UtilizationOfIdlerPeers(Track busiest)
    {
        // The peers of an ended process ran at other times, and may include its successor.
        if (HasEnded(busiest) || busiest.Resource.Owner is not { } component)
        {
            return null;
        }

        Track[] peers =
        [
            .. _running
                .Where(one => one != busiest && one.Resource.Kind == busiest.Resource.Kind)
                .Where(one => one.Resource.Owner == component && IsRepresentative(one)),
        ];

        // Idle standbys would make evenly loaded shards look uneven, so another shard counts by its busiest replica.
        static (int?, string?) ShardOf(Track one) =>
            (one.Resource.OwningShard ?? one.Resource.Process?.Shard, one.Resource.Shard?.Invoke());
        double? mean = peers
            .GroupBy(ShardOf)
            .Where(replicas => replicas.Key != default && replicas.Key != ShardOf(busiest))
            .Average(replicas => (double?)replicas.Max(one => one.Utilization))
            ?? peers.Average(one => (double?)one.Utilization);
        return mean < UnevenBelow * Math.Min(busiest.Utilization, 1) ? mean : null;
    }

    /// <summary>Returns the busiest of some tracks and the ended ones.</summary>
    private Track? BusiestOf(IEnumerable<Track> tracks) =>
        tracks
            .Where(IsRepresentative)
            .Concat(_busiestEnded is null ? [] : [_busiestEnded])
            .Where(track => track.Utilization > BusyFrom)
            .MaxBy(track => track.Utilization);

    /// <summary>Records the load of each full resource's peers, which are the other replicas in its region.</summary>
    private static void CompareWithPeers(List<(Track Track, double Offered)> reachable, SimTime now)
    {
        bool IsFull((Track Track, double Offered) one) => one.Track.Full is [.., var last] && last.End == now;
        if (!reachable.Exists(IsFull))
        {
            return;
        }

        var groups =
            from one in reachable
            let resource = one.Track.Resource
            let component = resource.Owner
            let region = (resource.Node ?? resource.Process?.Node)?.Place.Region
            where component is not null
            group one by (component, resource.Kind, region, resource.OwningShard, resource.Shard?.Invoke());
        foreach (var peers in groups.Select(same => same.ToArray()).Where(same => same.Length > 1))
        {
            double total = peers.Sum(one => one.Offered);
            foreach ((Track track, double offered) in peers.Where(IsFull))
            {
                track.Full[^1] = track.Full[^1] with
                {
                    OfferedToPeer = (total - offered) / (peers.Length - 1),
                };
            }
        }
    }

    /// <summary>The samples of one resource.</summary>
    internal sealed class Track(Resource resource)
    {
        public Resource Resource => resource;

        public ResourceReading Last { get; set; }

        public double SampledSeconds { get; set; }

        /// <summary>The mean utilization since the resource was created.</summary>
        public double Utilization => Last.BusyNanoseconds / 1e9 / (resource.Size * SampledSeconds);

        /// <summary>The work before the first fault.</summary>
        public ResourceInterval Usual { get; set; }

        public List<ResourceInterval> Full { get; } = [];
    }
}
