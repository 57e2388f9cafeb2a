using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Platform.Clusters;
using Simulation.Platform.Monitoring;

namespace Simulation.Platform.Delivery;

/// <summary>
/// A Git repository that defines a cluster's desired state, and a server that syncs the cluster to it. New
/// versions are applied directly, or in canary or blue-green steps that monitoring queries check.
/// </summary>
internal static class GitOps
{
    /// <summary>The catalogue entry for the <c>gitops</c> component.</summary>
    public static ComponentKind Kind { get; } = new GitOpsDefinition();

    /// <summary>Returns the console for manual edits, or null if there is no such component.</summary>
    internal static ProcessRef? FindConsole(World world, string name) =>
        world.Installed<ProcessRef>(ConsolePartName(name));

    internal static string ConsolePartName(string name) => "delivery-console/" + name;
}

/// <summary>Defines <c>kind: gitops</c>.</summary>
internal sealed class GitOpsDefinition : ModelDefinition<GitOpsOptions>
{
    public override string Name => "gitops";

    public override string Summary =>
        "GitOps sync with canary and blue-green rollouts, like Argo CD and Argo Rollouts.";

    public override IReadOnlyList<string> Events => [.. DeliveryChecker.Events, SyncReconciler.RetriedEvent];

    public override bool HoldsData => false;

    public override IReadOnlyList<ComponentMetric> Metrics => DeliveryMeters.DeclaredMetrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("invariant violations", "violations").AsAnomaly(),
            Headline.Total("requests exposed to the release", "exposed").Leading().Charted(),
            Headline.LastEvent("rollout", "rollout-promoted", DeliveryChecker.AbortedEvent),
            Headline.Max("longest rollback", "rollback-time"),
            Headline.LongestAboveZero("longest time out of sync", "drift").Charted("deployments out of sync"),
            Headline.Total("self-heals", "heals"),
            Headline.EventCount("sync results", "synced", "sync-failed", "drift-healed").Listed(),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [DeliveryReport.BuildTable];

    public override bool Supports(
        GitOpsOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => false;

    public override IReadOnlyList<string> Dependencies(GitOpsOptions options) =>
        [options.Cluster, .. options.Analyses.Select(one => one.Value.Monitoring).Distinct()];

    public override int DefaultNodeCount(WrittenOptions written) => 1;

    public override IEnumerable<TextMistake> CheckQueries(GitOpsOptions options, ScenarioOutline outline) =>
        AnalysisQueries.FindMistakes(options, outline);

    public override string? CheckDependency(
        GitOpsOptions options,
        string dependency,
        object dependencyOptions
    )
    {
        if (dependency == options.Cluster)
        {
            return dependencyOptions is ClusterOptions cluster
                ? FindMismatch(options, dependency, cluster)
                : $"'{dependency}' is not a cluster: 'cluster' must name a cluster component";
        }

        return dependencyOptions is MonitoringOptions
            ? null
            : $"'{dependency}' is not a monitoring component, so an analysis cannot query it";
    }

    private static string? FindMismatch(GitOpsOptions options, string name, ClusterOptions cluster)
    {
        Dictionary<string, DeploymentOptions> known = cluster.Deployments.ToDictionary();
        IEnumerable<string> unknown = options.NamedDeployments.Except(known.Keys);
        string all = string.Join(", ", cluster.Deployments.Select(one => one.Key));
        string[] misfits =
        [
            .. unknown.Select(asked => $"'{name}' has no deployment '{asked}': it has {all}"),
            .. options
                .Commits.SelectMany(commit => DesiredState.Resolve(commit.Set))
                .Where(set =>
                    known.GetValueOrDefault(set.Key) is { Service.Memory: null }
                    && options.Versions.Any(one => one.Key == set.Value.Version && one.Value.Leak.Bytes > 0)
                )
                .Select(set =>
                    $"'{set.Value.Version}' leaks memory, but '{name}.{set.Key}' has no memory limit: set "
                    + "'memory' on its service"
                ),
        ];
        return misfits.Length == 0 ? null : string.Join("; ", misfits.Distinct());
    }

    public override Component Deploy(ComponentDeployment deployment, GitOpsOptions options)
    {
        World world = deployment.World;
        string name = deployment.Name;
        ClusterControl cluster = ClusterControl.Find(world, options.Cluster)!;
        foreach ((string version, VersionOptions change) in options.Versions)
        {
            CountSeries exposed = world.Metrics.Counts(name, "exposed", ("version", version));
            cluster.VersionOverrides[version] = first => change.ApplyTo(first) with { Arrivals = exposed };
        }

        Node serverNode = FindOrAddNode(world, options.RunsOn, $"{name}-0");
        Node repositoryNode = FindOrAddNode(world, options.Repository, $"{name}-repository");
        ProcessRef repository = world.Deploy(repositoryNode, $"{name}.repository@{repositoryNode.Name}", () =>
            new GitRepository(options.Commits)
        );
        ProcessRef console = world.Deploy(repositoryNode, $"{name}.console@{repositoryNode.Name}", () =>
            new OperatorConsole(cluster.Servers)
        );
        world.Install(GitOps.ConsolePartName(name), console);
        Dictionary<string, ProcessRef> monitors = options
            .Analyses.Select(one => one.Value.Monitoring)
            .Distinct()
            .ToDictionary(monitor => monitor, monitor => deployment.Find(monitor).Replicas[0]);
        foreach ((_, AnalysisOptions analysis) in options.Analyses)
        {
            Monitoring.Monitoring.AddExternalQuery(world, analysis.Monitoring, analysis.SuccessQuery);
        }

        var initial = InitialManifests.Register(world, cluster, options);
        var meters = new DeliveryMeters(world, name);
        ProcessRef server = world.Deploy(serverNode, $"{name}@{serverNode.Name}", () =>
            new DeliveryServer(name, options, cluster, initial, repository, monitors, meters)
        );
        var checker = new DeliveryChecker(world, name, options, meters, (what, detail) =>
            world.Happenings.Report(what, server, detail)
        );
        cluster.Observers.Add(checker.OnCommitted);
        cluster.EventSources.Add(server.Name);
        return new Component(
            name,
            $"{options.Commits.Count} commits for {options.Cluster}",
            [server],
            deployment.Truth
        )
        {
            Holders = [],
        };
    }

    private static Node FindOrAddNode(World world, string? node, string own) =>
        node is null
            ? world.Topology.AddNode(own, new Place("", own, ""), isDedicated: true)
            : world.Topology.Find(node)!;
}
