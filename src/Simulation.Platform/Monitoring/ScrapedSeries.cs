using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Scrapes;
using Simulation.Platform.Clusters;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Services;
using Simulation.Services.Options;
using Shape = System.Collections.Immutable.ImmutableSortedDictionary<string, string[]?>;

namespace Simulation.Platform.Monitoring;

/// <summary>The series that a monitoring server scrapes, and the values that their labels can have.</summary>
internal static class ScrapedSeries
{
    /// <summary>The number of possible instance names above which any name is accepted.</summary>
    private const int InstancesMax = 10_000;

    private static readonly ILookup<string, ExposedSeries> ExposedByName =
        ScrapeMetrics.Unversioned.Series.ToLookup(series => series.Name);

    /// <summary>The series and labels, for <c>explain</c> and the reference.</summary>
    public static IReadOnlyList<QueryTerm> Terms { get; } =
    [
        new("up", "Gauge: 1 if the last scrape of a replica succeeded, otherwise 0."),
        new("requests", "Counter: the requests that a replica answered, by code."),
        new("latency_bucket", "Counter: the requests answered within le seconds, for histogram_quantile."),
        new("latency_sum", "Counter: the total response time in seconds."),
        new("latency_count", "Counter: the number of response times measured."),
        new("busy", "Gauge: the requests being processed."),
        new("queue", "Gauge: the requests waiting for a worker."),
        new("{job}", "Label of every series: a name from 'targets'."),
        new("{instance}", "Label of every series: JOB@NODE, or JOB@NODE.2 for the second replica on a node."),
        new(
            "{version}",
            "Label of every series of a cluster's pods except up: v1, or a version set by a commit, a fault or an "
                + "operator."
        ),
        new(
            "{code}",
            $"Label of requests: {FormatLabelValues("requests")}. code=~\"5..\" also selects server errors."
        ),
        new("{le}", $"Label of latency_bucket: {FormatLabelValues("latency_bucket")}."),
        new("FUNCTION(...)", string.Join(", ", CallParser.Names) + "."),
    ];

    /// <summary>Creates the label check for a server's queries, including the series that its rules record.</summary>
    public static LabelValueCheck CreateLabelCheck(MonitoringOptions options, ScenarioOutline scenario)
    {
        Shape[] targets =
        [
            .. options.Targets.Select(job =>
                Shape.Empty.Add("job", [job]).Add("instance", ListInstances(job, scenario))
            ),
        ];
        ILookup<string, string> versions = scenario
            .Components.Values.Concat(scenario.Faults)
            .OfType<IVersionSource>()
            .SelectMany(source => source.VersionsIn(scenario))
            .ToLookup(one => one.Deployment, one => one.Version);
        Shape[] versioned =
        [
            .. options.Targets.Zip(targets, (job, shape) =>
                ClusterOf(job, scenario) is null
                    ? shape
                    : shape.Add(ScrapeMetrics.VersionLabel, [Cluster.FirstVersion, .. versions[job]])
            ),
        ];
        Dictionary<string, Shape[]> scraped = ExposedByName.ToDictionary(
            series => series.Key,
            series => Array.ConvertAll(versioned, shape => shape.AddRange(OwnLabels(series.Key)))
        );
        scraped.Add(MonitoringQueries.UpMetric, targets);
        var check = new LabelValueCheck(scraped);
        foreach (
            (int index, (string name, Query query)) in MonitoringQueries.GetOrCreate(options).Rules.Index()
        )
        {
            check.AddRecordingRule(name, query, options.Rules[index].Labels);
        }

        return check;
    }

    private static IEnumerable<KeyValuePair<string, string[]?>> OwnLabels(string series) =>
        ExposedByName[series]
            .SelectMany(one => one.Labels)
            .GroupBy(label => label.Key, label => label.Value)
            .Select(label => KeyValuePair.Create<string, string[]?>(label.Key, [.. label]));

    private static string FormatLabelValues(string series) =>
        string.Join(", ", OwnLabels(series).Single().Value!);

    /// <summary>Returns the cluster that runs a target's pods, or null if the target is a plain service.</summary>
    private static (string Name, ClusterOptions Options)? ClusterOf(string job, ScenarioOutline scenario)
    {
        string name = job[..Math.Max(0, job.LastIndexOf('.'))];
        return
            scenario.Components.GetValueOrDefault(name) is ClusterOptions cluster
            && cluster.Deployments.Any(one => $"{name}.{one.Key}" == job)
            ? (name, cluster)
            : null;
    }

    /// <summary>Returns a superset of a target's replica names, or null if there are too many to list.</summary>
    private static string[]? ListInstances(string job, ScenarioOutline scenario)
    {
        List<string> nodes;
        long perNode;
        if (ClusterOf(job, scenario) is var (name, cluster))
        {
            nodes = NodesIn(cluster.RunsOn, scenario.Servers);
            while (nodes.Count < Math.Min(cluster.NodeAutoscaler?.Max ?? 0, InstancesMax + 1))
            {
                nodes.Add($"{name}-node-{nodes.Count + 1}");
            }

            perNode = cluster.Nodes.Pods;
        }
        else
        {
            var service = (ServiceOptions)scenario.Components[job];
            nodes = NodesIn(service.RunsOn, scenario.Servers);
            perNode =
                (((service.Autoscale?.Max ?? service.Replicas ?? 1) - 1L) / Math.Max(1, nodes.Count)) + 1;
        }

        return nodes.Count == 0 || nodes.Count * perNode > InstancesMax
            ? null
            :
            [
                .. Enumerable
                    .Range(1, (int)perNode)
                    .SelectMany(number =>
                        nodes.Select(node => number == 1 ? $"{job}@{node}" : $"{job}@{node}.{number}")
                    ),
            ];
    }

    private static List<string> NodesIn(IReadOnlyList<string> places, IReadOnlyList<NodeSite> servers) =>
        [.. servers.Where(node => places.Count == 0 || places.Any(node.IsIn)).Select(node => node.Name)];
}
