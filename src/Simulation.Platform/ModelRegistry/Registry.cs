using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Platform.Clusters;
using Simulation.Platform.Metering;
using Simulation.Services.Options;

namespace Simulation.Platform.ModelRegistry;

/// <summary>
/// A model registry, like MLflow's: model versions, champion and challenger aliases, and drift monitoring.
/// </summary>
internal static class Registry
{
    /// <summary>
    /// The event emitted when inputs drift from the champion's training data. The detail is the version.
    /// </summary>
    public const string DriftDetected = "drift-detected";

    /// <summary>
    /// The event emitted when labels show that the champion's accuracy has fallen below its tolerance.
    /// </summary>
    public const string QualityLost = "quality-lost";

    /// <summary>The event emitted when the champion alias moves. The detail is the new version.</summary>
    public const string ChampionMoved = "champion-moved";

    /// <summary>The event emitted when the challenger alias moves. The detail is the new version.</summary>
    public const string ChallengerMoved = "challenger-moved";

    /// <summary>The event emitted when a worse or broken challenger is removed from traffic.</summary>
    public const string ChallengerRolledBack = "challenger-rolled-back";

    /// <summary>
    /// The event emitted when a server starts serving a version that it has loaded and warmed up.
    /// </summary>
    public const string VersionServes = "version-serves";

    /// <summary>
    /// The event emitted when a version fails to load on a server. The previous version keeps serving.
    /// </summary>
    public const string VersionFailed = "version-failed";

    /// <summary>The catalogue entry for the <c>model-registry</c> component.</summary>
    public static ComponentKind Kind { get; } = new RegistryDefinition();
}

/// <summary>Defines <c>kind: model-registry</c>.</summary>
internal sealed class RegistryDefinition : ModelDefinition<RegistryOptions>
{
    public override string Name => "model-registry";

    public override string Summary =>
        "A model registry like MLflow's: versions, champion and challenger aliases, and drift "
        + "monitoring.";

    public override IReadOnlyList<string> Events =>
        [
            Registry.ChampionMoved,
            Registry.DriftDetected,
            Registry.QualityLost,
            Registry.VersionFailed,
            Registry.VersionServes,
            Registry.ChallengerMoved,
            Registry.ChallengerRolledBack,
        ];

    public override bool HoldsData => false;

    public override IReadOnlyList<ComponentMetric> Metrics => RegistryMeters.DeclaredMetrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Percentage("accuracy", "right", "answers").Leading().Charted(),
            Headline.Total("canary predictions", "canary-answers"),
            Headline.Total("rollbacks", "rollbacks"),
            Headline.Total("promotions", "promotions"),
            Headline.Max("time to detect drift", "detected-after"),
            Headline.Total("false drift alarms", "false-alarms"),
            Headline.EventCount("model changes", "champion-moved", "challenger-rolled-back").Listed(),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [RegistryReport.BuildTable];

    public override bool Supports(
        RegistryOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => function is KvFunction.Read or KvFunction.Cas && dependencySupports(options.Store, function);

    public override IReadOnlyList<string> Dependencies(RegistryOptions options) =>
        [options.Store, options.Serve];

    public override int DefaultNodeCount(WrittenOptions written) => 1;

    public override string? CheckConflict(RegistryOptions options, RegistryOptions other) =>
        options.Serve == other.Serve
            ? $"'{options.Serve}' already serves the model of another registry"
            : null;

    public override string? CheckDependency(
        RegistryOptions options,
        string dependency,
        object dependencyOptions
    )
    {
        if (dependency != options.Serve)
        {
            return null;
        }

        if (dependencyOptions is not ServiceOptions service || service.Batch is null)
        {
            return $"'{dependency}' cannot serve a model: 'serve' must name a service or deployment with 'batch'";
        }

        if (service.Autoscale is not null)
        {
            return $"'{dependency}' has 'autoscale', which does not account for model load time: remove 'autoscale'";
        }

        long largest = options
            .Versions.Select(version => version.Value)
            .Concat(options.Trained)
            .Max(version => version.Memory.Bytes);
        return service.Memory?.Holds(1, largest) == false
            ? $"the 'memory' of '{dependency}' is too small for the largest version plus one request"
            : null;
    }

    public override Component Deploy(ComponentDeployment deployment, RegistryOptions options)
    {
        World world = deployment.World;
        string name = deployment.Name;
        Component store = deployment.Find(options.Store);
        Component servers = deployment.Find(options.Serve);
        Node node = world.Topology.ServersIn(options.RunsOn)[0];
        var data = new ModelEnvironment(world, name, options);
        var meters = new RegistryMeters(new MeterList(world.Metrics, name));
        ProcessRef registry = world.Deploy(node, $"{name}@{node.Name}", () =>
            new RegistryServer(store, options, data, meters)
        );
        bool isInCluster = ClusterControl.FindByDeployment(world, options.Serve) is not null;
        List<ProcessRef> loaders = [];
        foreach (ProcessRef replica in servers.Replicas)
        {
            var served = new ServedModel(data, options, meters, () => world.Loop.Now);
            served.Slot.InstallFor(world, replica);
            ProcessRef loader = world.Deploy(replica.Node, $"{name}.loader@{replica.Name}", () =>
                new ModelLoader(registry, replica, served, options, data, meters) { IsInPod = isInCluster }
            );
            loaders.Add(loader);
        }

        return new Component(
            name,
            $"{options.Versions.Count} versions, served by {options.Serve}",
            [registry],
            store.Truth
        )
        {
            Holders = store.Holders,
            Applications = loaders,
        };
    }
}
