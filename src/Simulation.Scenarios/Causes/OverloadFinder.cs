using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>Follows a wait to the resource that was full, and compares its load with its capacity.</summary>
internal sealed class OverloadFinder(
    ProcessGroups groups,
    ResourceHistory history,
    IReadOnlyList<WorkloadCauses> workloads,
    LoadSources sources
)
{
    /// <summary>The ratio from which one measured rate is clearly above another.</summary>
    private const double Tolerance = 1.2;

    /// <summary>The load is uneven if the other replicas get less than this fraction of a full one's.</summary>
    private const double UnevenRatio = 0.75;

    /// <summary>The number of jobs from which a capacity can be measured.</summary>
    private const int JobsMin = 10;

    /// <summary>Adds the full resource and the preceding rise in load, if there are any.</summary>
    public CauseOutcome Explain(CauseOutcome cause, CauseTally tally)
    {
        if (tally.IsProgramError)
        {
            return FollowToDependency(cause, tally);
        }

        if (tally.IsCertain || (cause.QueueOwner is null && !tally.IsUnexplained))
        {
            // A full link keeps replies from a caller, whether or not its server needs the missing replicas.
            if (tally is not { Backlog: null, Caller: not null } || FindFullLink(tally, cause) is null)
            {
                return cause;
            }

            cause = cause with { Condition = null };
        }

        string owner = cause.QueueOwner ?? cause.Component;
        Saturation? full = FindBottleneck(owner, tally, cause);
        owner = full?.Component ?? owner;
        WorkloadCauses[] users = UsersOf(owner);
        LoadChanges load = new([.. users.Select(one => one.Options)]);
        OverloadOutcome? overload = full is null ? null : Describe(full, users);
        ConditionOutcome? condition = cause.Condition
            ?? (
                full is null
                    ? null
                    : new(
                        $"{(full.Track.Resource.Link is null ? owner : full.Name)} was overloaded",
                        full.Intervals[0].Start,
                        cause.Last,
                        IsIntermittent: false
                    )
            );
        string? rise = condition is null
            ? null
            : load.FindRise(condition.Start) ?? load.FindRise(overload?.Start ?? condition.Start);
        bool isOnlyLoad =
            rise is not null && overload is not null && IsDueToLoad(overload, full!.Track.Usual, load);
        return cause with
        {
            Overload = overload,
            Condition = condition is null ? null : condition with { Trigger = rise },
            Fault = isOnlyLoad ? null : cause.Fault,
        };
    }

    /// <summary>Returns the load on a link that was overloaded while the requests waited, or null.</summary>
    private OverloadOutcome? FindFullLink(CauseTally tally, CauseOutcome cause) =>
        FindBottleneck(cause.Component, tally, cause with { Condition = null })
            is { Track.Resource.Link: not null } full
        && Measure(full, users: []) is { Demand: > 1 } load
            ? load
            : null;

    /// <summary>Adds an overload behind a program, which may call its dependencies outside any request.</summary>
    private CauseOutcome FollowToDependency(CauseOutcome cause, CauseTally tally) =>
        (
            from dependency in groups.ReachableFrom(cause.Component).Skip(1)
            let full = FindBottleneck(dependency, tally, cause)
            where full is not null
            let load = Describe(full, UsersOf(dependency))
            where load.Demand > 1
            select cause with
            {
                Overload = load,
                DependencyState = $"its dependency {dependency} was overloaded",
            }
        ).LastOrDefault(cause);

    private WorkloadCauses[] UsersOf(string component) =>
        [
            .. workloads.Where(one =>
                one.Options.Callees.SelectMany(groups.ReachableFrom)
                    .Contains(component, StringComparer.Ordinal)
            ),
        ];

    private OverloadOutcome Describe(Saturation full, WorkloadCauses[] users)
    {
        OverloadOutcome load = Measure(full, users);
        return load with
        {
            Rise = load.IsRetryStorm ? null : sources.Find(full.Component, load, users, full.Track),
            Shared = load.Bytes is null ? FindShared(full, load) : null,
            OperationsPerJob =
                full.Intervals.Sum(one => one.After.Operations - one.Before.Operations)
                / Math.Max(1, full.Intervals.Sum(one => one.Offered)),
        };
    }

    /// <summary>Finds the other shards or replicas that were overloaded for most of the same time.</summary>
    private SharedOverload? FindShared(Saturation full, OverloadOutcome load)
    {
        Resource own = full.Track.Resource;
        (Resource Resource, double Offered)[] all =
        [
            (own, load.Offered),
            .. from track in history.EverFull
            where
                track != full.Track
                && track.Resource.Kind == own.Kind
                && BelongsTo(track.Resource, full.Component)
            let peer = new Saturation(
                full.Component,
                track,
                [.. track.Full.Where(one => one.End > load.Start && one.Start < load.End)]
            )
            where 2 * peer.Seconds > (load.End - load.Start).TotalSeconds
            let other = Measure(peer, users: [])
            where
                other.Offered > load.Capacity
                && Math.Max(other.Capacity / load.Capacity, load.Capacity / other.Capacity) < Tolerance
            select (track.Resource, other.Offered),
        ];
        int shards = all.DistinctBy(one => one.Resource.OwningShard).Count();
        string units = shards > 1 ? $"{shards} shards" : $"{all.Length} replicas";
        return all.Length == 1
            ? null
            : new(
                $"{own.KindPrefix}{units} of {full.Component}",
                all.Min(one => one.Offered),
                all.Max(one => one.Offered)
            );
    }

    /// <summary>Returns whether the planned load is too high, and no fault took capacity or added load.</summary>
    private static bool IsDueToLoad(OverloadOutcome overload, ResourceInterval usual, LoadChanges load)
    {
        double planned =
            usual.Offered
            / usual.Seconds
            * load.MeanRate(overload.Start, overload.End)
            / load.MeanRate(usual.Start, usual.End);
        return double.IsFinite(planned)
            && planned > overload.UsualCapacity
            && overload.UsualCapacity < Tolerance * overload.Capacity
            && overload.Offered / overload.Attempts < Tolerance * planned;
    }

    private static OverloadOutcome Measure(Saturation full, WorkloadCauses[] users)
    {
        // While a queue drains, the resource is still full but no longer overloaded.
        int last = Array.FindLastIndex(full.Intervals, one =>
            one.Offered > one.Started || one.OfferedSeconds > one.Seconds
        );
        double peak = full.Intervals.Max(one => one.After.Waiting);
        last = Array.FindLastIndex(full.Intervals, last < 0 ? full.Intervals.Length - 1 : last, one =>
            Tolerance * one.After.Waiting >= peak
        );
        ResourceInterval[] rising = last < 0 ? full.Intervals : full.Intervals[..(last + 1)];

        // The first interval can have a burst, such as the requests that a stalled link has held.
        rising = rising.Length > 2 ? rising[1..] : rising;
        (Resource resource, ResourceInterval usual) = (full.Track.Resource, full.Track.Usual);
        (SimTime start, SimTime end) = (rising[0].Start, rising[^1].End);
        OverloadOutcome own = new(
            full.Name,
            rising.Sum(one => one.Offered) / rising.Sum(one => one.Seconds),
            resource.Size * Math.Max(0, rising.Sum(one => one.Started)) / rising.Sum(one => one.BusySeconds),
            start,
            end
        )
        {
            Size = resource.Size,
            Backlog = peak,
            StickyWorkload = IsUneven(rising)
                ? Array
                    .Find(users, one => one.StickyTargets.Contains(full.Component, StringComparer.Ordinal))
                    ?.Options.Name
                : null,
            Bytes = resource.Bandwidth is { BytesPerSecond: var rate }
                ? new(rate * DemandIn(rising), rate, IsNetwork: resource.Link is not null)
                : null,
            UsualCapacity =
                usual is { Started: >= JobsMin, BusySeconds: > 0 } && usual.End <= start
                    ? resource.Size * usual.Started / usual.BusySeconds
                    : null,
            Attempts =
                1
                + (
                    users.Sum(one => one.Attempts.RetriesIn(start, end, full.Component))
                    / Math.Max(1.0, users.Sum(one => one.Attempts.RequestsIn(start, end)))
                ),
        };
        return full.Front is null || Measure(full.Front, users) is not { Capacity: > 0 } front ? own
            : own is { Offered: 0, Bytes: null } ? front with { Resource = own.Resource, Size = 1 }
            : own with
            {
                Offered = Math.Max(own.Offered, own.Capacity * front.Offered / front.Capacity),
                Bytes = own.Bytes is { } bytes
                    ? bytes with
                    {
                        Offered = Math.Max(bytes.Offered, bytes.Capacity * front.Offered / front.Capacity),
                    }
                    : null,
                Attempts = Math.Max(own.Attempts, front.Attempts),
            };
    }

    private static bool IsUneven(ResourceInterval[] intervals) =>
        intervals.Sum(one => one.OfferedToPeer ?? one.Offered)
        < UnevenRatio * intervals.Sum(one => one.Offered);

    /// <summary>Returns the work that arrived, as a multiple of the capacity.</summary>
    private static double DemandIn(ResourceInterval[] intervals) =>
        intervals.Sum(one => one.OfferedSeconds) / intervals.Sum(one => one.Seconds);

    private static Node? NodeOf(Resource resource) => resource.Node ?? resource.Process?.Node;

    /// <summary>Prefers the resource behind a pool or behind waiting workers, if it was full about as long.</summary>
    private Saturation? FindBottleneck(string owner, CauseTally tally, CauseOutcome cause)
    {
        SimTime start = cause.Condition?.Start ?? cause.First;
        IEnumerable<string> behind = tally.Backlog?.BlockedOn is { } callee
            ? groups.ReachableFrom(groups.Of(callee).Component)
            : [];
        List<ProcessRef>? replicas = tally is { Backlog: { } queue, SpansShards: false }
            ? groups.Of(queue.Owner).Members
            : null;
        Saturation[] full =
        [
            .. from component in behind.Prepend(owner)
            from track in history.EverFull
            where
                track.Resource.Link is { } link
                    ? link.Any(pair => IsOnPath(pair, tally.Caller, component))
                    : BelongsTo(track.Resource, component)
                        && (
                            component != owner
                            || replicas?.Exists(one => one.Node == NodeOf(track.Resource)) != false
                        )
            let intervals = track.Full.Where(one => one.End > start && one.Start < cause.Last).ToArray()
            where intervals.Length > 0
            select new Saturation(component, track, intervals),
        ];

        // Without a known queue, a resource explains the waits only if it was full for most of their time.
        double seconds = tally.Backlog is null
            ? (cause.Last - start).TotalSeconds
            : full.Select(one => one.Seconds).DefaultIfEmpty().Max();
        Saturation? bottleneck = full.Where(one => 2 * one.Seconds >= seconds)
            .MaxBy(one =>
                (
                    one.Intervals.Sum(part => part.BusySeconds - (2 * part.BlockedSeconds)) > 0,
                    -groups.ReachableFrom(one.Component).Count,
                    one.Track.Resource.DelaysWorkers,
                    one.Intervals.Sum(part => part.Offered)
                )
            );
        if (bottleneck is null)
        {
            return null;
        }

        // A full pool passes on only what is served, so the demand shows in front of it.
        (SimTime first, SimTime last) = (bottleneck.Intervals[0].Start, bottleneck.Intervals[^1].End);
        Saturation? front = full.Where(one =>
                one.Component == owner && one.Intervals[0].Start < last && one.Intervals[^1].End > first
            )
            .Where(one =>
                bottleneck.Component != owner
                || (
                    bottleneck.Track.Resource.DelaysWorkers
                    && one.Track != bottleneck.Track
                    && NodeOf(one.Track.Resource) == NodeOf(bottleneck.Track.Resource)
                )
            )
            .MaxBy(one => one.Intervals.Sum(part => part.Offered));
        return bottleneck with { Front = front };
    }

    /// <summary>Returns whether a link connects a component to a caller, or two of the component's nodes.</summary>
    private bool IsOnPath((Place Source, Place Target) link, ProcessRef? caller, string component)
    {
        HashSet<Place> places =
        [
            .. groups.GroupsOf(component).SelectMany(group => group.Members, (_, one) => one.Node.Place),
        ];
        bool Connects(Place near, Place far) =>
            places.Contains(near) && (places.Contains(far) || far == caller?.Node.Place);
        return Connects(link.Source, link.Target) || Connects(link.Target, link.Source);
    }

    private bool BelongsTo(Resource resource, string component) =>
        resource.Process is { } process ? groups.Of(process).Component == component
        : resource.Component is { } name ? name == component
        : resource.Node?.Processes.Any(one => groups.Of(one).Component == component) == true;

    /// <summary>The intervals in which a resource that a component uses was full.</summary>
    private sealed record Saturation(
        string Component,
        ResourceHistory.Track Track,
        ResourceInterval[] Intervals
    )
    {
        /// <summary>The full pool or workers through which work reaches the resource, or null.</summary>
        public Saturation? Front { get; init; }

        /// <inheritdoc cref="OverloadOutcome.Resource"/>
        public string Name =>
            Track.Resource is var resource && resource.Link is not null
                ? resource.KindPrefix + resource.Location
                : $"{resource.KindPrefix}{Component} on {resource.Location ?? NodeOf(resource)!.Name}";

        public double Seconds => Intervals.Sum(one => one.Seconds);
    }
}
