using Simulation.Components;
using Simulation.Components.Scrapes;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Services;
using Simulation.Services.Options;

namespace Simulation.Platform.Monitoring;

/// <summary>
/// A server that scrapes services, evaluates rules and sends alert notifications, like Prometheus and
/// Alertmanager. Its data is delayed and can have gaps.
/// </summary>
internal static class Monitoring
{
    /// <summary>The event emitted when a notification is sent. The detail lists the firing alerts.</summary>
    public const string Paged = AlertEvents.Paged;

    /// <summary>The event emitted when a query starts to fail. The detail is its name and the cause.</summary>
    internal const string RuleFailed = "rule-failed";

    /// <summary>The event emitted for each annotation of an alert that fires.</summary>
    internal const string Annotation = "alert-annotation";

    /// <summary>The catalogue entry for the <c>monitoring</c> component.</summary>
    public static ComponentKind Kind { get; } = new MonitoringDefinition();

    /// <summary>Declares a query that another component will send, so that the server keeps its samples.</summary>
    internal static void AddExternalQuery(World world, string name, string query) =>
        world.Installed<List<string>>(ExternalQueriesKey(name))!.Add(query);

    internal static string ExternalQueriesKey(string name) => "external-queries/" + name;
}

/// <summary>Defines <c>kind: monitoring</c>.</summary>
internal sealed class MonitoringDefinition : ModelDefinition<MonitoringOptions>
{
    public override string Name => "monitoring";

    public override string Summary =>
        "Scrapes services, evaluates rules and sends alerts, like Prometheus and Alertmanager.";

    public override IReadOnlyList<string> Events =>
        [
            AlertEvents.Fired,
            AlertEvents.Resolved,
            Monitoring.Paged,
            Service.OutOfMemory,
            Monitoring.RuleFailed,
            Monitoring.Annotation,
        ];

    public override bool HoldsData => false;

    internal override bool SyncsOwnState => true;

    public override bool RaisesAlerts => true;

    public override IReadOnlyList<QueryTerm> QueryTerms => ScrapedSeries.Terms;

    public override IReadOnlyList<ComponentMetric> Metrics => MonitoringMeters.DeclaredMetrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.EventCount("alerts fired", "alert-fired").Listed(),
            Headline.Total("pages", "pages"),
            Headline.Total("failed scrapes", "scrape-failures").Charted(),
            Headline.Max("max time series", "series").Charted("time series"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [MonitoringReport.BuildTable];

    public override bool Supports(
        MonitoringOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => false;

    public override IReadOnlyList<string> Dependencies(MonitoringOptions options) => options.Targets;

    public override int DefaultNodeCount(WrittenOptions written) => 1;

    public override string? CheckDependency(
        MonitoringOptions options,
        string dependency,
        object dependencyOptions
    ) =>
        dependencyOptions is ServiceOptions
            ? null
            : $"'{dependency}' is not a service, and only services can be scraped";

    public override IEnumerable<TextMistake> CheckQueries(
        MonitoringOptions options,
        ScenarioOutline outline
    ) => MonitoringQueries.FindLabelMistakes(options, outline);

    public override Component Deploy(ComponentDeployment deployment, MonitoringOptions options)
    {
        World world = deployment.World;
        Component[] jobs =
        [
            .. options.Targets.Select(job => PodDiscovery.Watch(world, deployment.Find(job))),
        ];
        Node node = options.RunsOn is { } home
            ? world.Topology.Find(home)!
            : world.Topology.AddNode(
                $"{deployment.Name}-0",
                new Place("", deployment.Name, ""),
                isDedicated: true
            );
        var labels = new HighCardinalityLabel();
        world.Install(HighCardinalityLabel.KeyOf(deployment.Name), labels);
        List<string> externalQueries = [];
        world.Install(Monitoring.ExternalQueriesKey(deployment.Name), externalQueries);
        ProcessRef server = world.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
            new MonitoringServer(deployment.Name, options, jobs, labels, externalQueries)
        );
        return new Component(
            deployment.Name,
            $"scrapes {string.Join(" ", options.Targets)} every {options.Scrape}",
            [server],
            jobs[0].Truth
        )
        {
            Holders = [],
        };
    }
}
