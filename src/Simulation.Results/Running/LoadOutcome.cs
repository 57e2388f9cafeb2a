using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>
/// The measurements that show whether a run kept up with its load. They cover the time after the warm-up.
/// </summary>
/// <param name="Length">The measured time.</param>
/// <param name="Workloads">The workloads that sent requests.</param>
/// <param name="Slos">The SLOs that counted requests.</param>
/// <param name="Resources">The resources that were used.</param>
/// <param name="Backlogs">The work that components finish after they have replied.</param>
internal sealed record LoadOutcome(
    SimDuration Length,
    IReadOnlyList<WorkloadLoad> Workloads,
    IReadOnlyList<SloLoad> Slos,
    IReadOnlyList<ResourceLoad> Resources,
    IReadOnlyList<BacklogLoad> Backlogs
)
{
    /// <summary>The components that the load reaches and that have no running process at the end.</summary>
    public IReadOnlyList<string> LostComponents { get; init; } = [];

    /// <summary>The names of the nodes that have a process.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];
}

/// <summary>The mean length of a queue in each third of the measured time.</summary>
internal readonly record struct QueueTrend(double First, double Middle, double Last)
{
    /// <summary>The mean over the whole measured time.</summary>
    public double Mean => (First + Middle + Last) / 3;
}

/// <summary>The client-side measurements of a workload.</summary>
/// <param name="Name">The workload's name.</param>
/// <param name="Requests">The number of requests that started.</param>
/// <param name="Errors">The number of requests that were refused or got no reply.</param>
/// <param name="Aborted">The number of transactions that were aborted against the client's will.</param>
/// <param name="P50">The median latency of the answered requests, or null if there were none.</param>
/// <param name="P99">The 99th percentile of those latencies.</param>
/// <param name="InFlight">The requests in flight, computed from their mean latency by Little's law.</param>
internal sealed record WorkloadLoad(
    string Name,
    long Requests,
    long Errors,
    long Aborted,
    SimDuration? P50,
    SimDuration? P99,
    QueueTrend InFlight
)
{
    /// <summary>The number of arrivals. One of a scripted workload can make any number of requests.</summary>
    public long Arrivals { get; init; } = Requests;

    /// <summary>The numbers of arrivals that have an outcome, and of those that failed.</summary>
    public (long All, long Failed) Decided { get; init; } = (Requests, Errors);

    /// <summary>The fraction of the arrivals that failed, or whose message was never delivered.</summary>
    public double ErrorRate =>
        Math.Min(1, (Decided.Failed + (UndeliveredRate * (Requests - Errors))) / Math.Max(1, Decided.All));

    /// <summary>The successful requests whose writes were lost, by component.</summary>
    public IReadOnlyList<WriteLoss> Losses { get; init; } = [];

    /// <summary>The fraction of the successful requests whose message was never delivered.</summary>
    public double UndeliveredRate => Losses.Where(loss => loss.IsUndelivered).Sum(loss => loss.Rate);

    /// <summary>The route or name of the service endpoint that the workload calls, or null if there is none.</summary>
    public string? Endpoint { get; init; }

    /// <summary>The most frequent error, or null if there was none.</summary>
    public string? TopError { get; init; }
}

/// <summary>The acknowledged writes of a workload that one component lost.</summary>
/// <param name="Rate">The fraction of the workload's successful requests that this affected.</param>
/// <param name="IsUndelivered">
/// True if the writes were dropped or dead-lettered on the way to a consumer. False if a store lost them, for example
/// in write conflicts.
/// </param>
internal sealed record WriteLoss(string Component, double Rate, bool IsUndelivered);

/// <summary>The number of requests that an SLO counted, and of those that were bad.</summary>
internal sealed record SloLoad(string Name, long Requests, long Bad);

/// <summary>The use of one resource.</summary>
/// <param name="Component">The component that owns the resource, or null if it belongs to the topology.</param>
/// <param name="Kind">The kind of resource, such as <c>workers</c>.</param>
/// <param name="Location">Its node, shard or link.</param>
/// <param name="Setting">The scenario key that determines its throughput.</param>
/// <param name="Size">The number of jobs that it can serve at once, or 0 if it has only a queue.</param>
internal sealed record ResourceLoad(
    string? Component,
    string Kind,
    string Location,
    string Setting,
    double Size
)
{
    /// <summary>The name of its node, or null for a link.</summary>
    public string? Node { get; init; }

    /// <summary>The fraction of the time for which its servers were occupied.</summary>
    public double Utilization { get; init; }

    /// <summary>The utilization without the time that was spent waiting for other components.</summary>
    public double OwnUtilization { get; init; }

    /// <summary>
    /// The lowest utilization among the component's running resources of this kind, or null if the topology owns it.
    /// </summary>
    public double? LeastPeerUtilization { get; init; }

    /// <summary>
    /// The utilization of the least busy shard's busiest replica, or null unless several shards have their own CPUs.
    /// </summary>
    public double? LeastShardUtilization { get; init; }

    /// <summary>
    /// The key that accounts for the high load of this shard, with its fraction of all requests, or null.
    /// </summary>
    public (string Key, double Share)? HotKey { get; init; }

    /// <summary>Whether all clients already send each request to a random replica.</summary>
    public bool DoClientsRoam { get; init; }

    /// <summary>Whether no workload's mix has a read, a query or a scan.</summary>
    public bool DoClientsOnlyWrite { get; init; }

    /// <summary>For locks, the fraction of the time for which the hottest key was locked. Otherwise 0.</summary>
    public double HottestKeyUtilization { get; init; }

    /// <summary>The number of jobs that it accepted.</summary>
    public long Jobs { get; init; }

    /// <summary>The jobs that it started to serve, divided by those that arrived.</summary>
    public double StartedShare { get; init; } = 1;

    /// <summary>The jobs that waited for it.</summary>
    public QueueTrend Queue { get; init; }

    /// <summary>Whether workers stay busy while they wait for this resource.</summary>
    public bool DelaysWorkers { get; init; }

    /// <summary>The components on the resource's node, with their leader roles. Empty if a component owns it.</summary>
    public IReadOnlyList<string> Tenants { get; init; } = [];
}

/// <summary>A gauge of unfinished work, such as consumer lag.</summary>
/// <param name="Metric">The gauge's name.</param>
/// <param name="Level">The gauge, summed over its labels.</param>
/// <param name="Writes">The number of client writes that could have reached the component.</param>
internal sealed record BacklogLoad(string Component, string Metric, QueueTrend Level, long Writes);
