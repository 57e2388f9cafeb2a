using System.Globalization;
using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Messaging;
using Simulation.Messaging.Logs;
using Simulation.Platform.Clusters;
using Simulation.Platform.ModelRegistry;
using Simulation.Platform.Pipelines.Dags;
using Simulation.Platform.Pipelines.Streams;

namespace Simulation.Platform.Pipelines;

/// <summary>
/// A data pipeline: either a streaming job like Flink's, or a DAG of steps such as a training workflow.
/// </summary>
internal static class Pipeline
{
    /// <summary>The catalogue entry for the <c>pipeline</c> component.</summary>
    public static ComponentKind Kind { get; } = new PipelineDefinition();

    /// <summary>Returns the named stream, or null if the component is not one.</summary>
    internal static StreamLayout? FindStreamLayout(World world, string component) =>
        world.Installed<StreamLayout>(PartName(component));

    internal static string PartName(string component) => "stream " + component;
}

/// <summary>Defines <c>kind: pipeline</c>.</summary>
internal sealed class PipelineDefinition : ModelDefinition<PipelineOptions>
{
    public override string Name => "pipeline";

    public override string Summary =>
        "A streaming job like Flink's, with event-time windows and checkpoints, or a DAG of steps "
        + "such as a training workflow.";

    public override IReadOnlyList<string> Events =>
        [
            StreamMaster.JobStartedEvent,
            StreamMaster.JobFailedEvent,
            CheckpointScheduler.BegunEvent,
            CheckpointScheduler.CompletedEvent,
            CheckpointScheduler.FailedEvent,
            DagMaster.StepDoneEvent,
            DagMaster.StepFailedEvent,
            DagMaster.WorkerLostEvent,
            DagMaster.RunTriggeredEvent,
        ];

    public override RecoveryMarks RecoveryEvents => new() { Decided = [StreamMaster.JobStartedEvent] };

    public override IReadOnlyList<string> Roles => ["master", "worker", "sink"];

    public override bool HoldsData => false;

    internal override bool SyncsOwnState => true;

    public override IReadOnlyList<ComponentMetric> Metrics =>
        [.. StreamMeters.DeclaredMetrics, .. DagMeters.DeclaredMetrics];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("records missing from results", "missing").AsAnomaly(),
            Headline.Total("records counted twice", "repeated").AsAnomaly(),
            Headline.Total("late records dropped", "late"),
            Headline.P50("p50 result delay", "result-delay").Leading(),
            Headline.Max("max source lag", "lag").Leading().Charted("source lag"),
            Headline.Total("job restarts", "restarts"),
            Headline.Max("longest finished step", "step-time"),
            Headline.Max("most work lost with a worker", "work-lost"),
            Headline.Mean("mean busy workers", "working").Charted("busy workers"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [StreamTable.BuildTable, DagTable.BuildTable];

    public override bool Supports(
        PipelineOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => false;

    public override ClientLanguage RequiredApi(PipelineOptions options, string dependency) =>
        options.Of == dependency ? ClientLanguage.Messages : ClientLanguage.Keys;

    public override IReadOnlyList<WriteFlow> WriteFlows(PipelineOptions options, string name) =>
        options is { Of: { } input, Into: { } output }
            ? [WriteFlow.Relay(input, output) with { IsAggregation = true }]
            : [];

    public override int DefaultNodeCount(WrittenOptions written) => written.Count("parallel") ?? 4;

    internal override ComponentSizing Sizing(PipelineOptions options) =>
        MinimumNodes(options) is { } need
            ? new(IsScalable: true) { Minimum = need.Count }
            : ComponentSizing.WithoutServers;

    public override string? CheckConflict(PipelineOptions options, PipelineOptions other) =>
        options.Model is { } model && model == other.Model
            ? $"another pipeline already trains versions for '{model}': remove 'model' from one of " + "them"
            : null;

    public override IReadOnlyList<ComponentCount> ResourceCounts(PipelineOptions options, int nodes)
    {
        if (options.Mode == PipelineMode.Stream)
        {
            long workers = options.ToStreamSetting().Parallelism;
            return [new(CountedResource.StreamChannels, "parallel", workers * workers)];
        }

        var steps = new ComponentCount(CountedResource.Steps, "steps", options.Steps.Count);
        return options.Cluster is null
            ? [steps]
            :
            [
                steps,
                new(CountedResource.Processes, "steps", options.Steps.Sum(step => (long)step.Value.Workers)),
                new(CountedResource.PodSlots, "steps", nodes * steps.Count),
            ];
    }

    /// <summary>
    /// Returns the number of nodes needed. All workers of a step run at once, each on its own node.
    /// </summary>
    public override NodeNeed? MinimumNodes(PipelineOptions options)
    {
        int most = options.Steps.Select(step => step.Value.Workers).DefaultIfEmpty(1).Max();
        return options.Cluster is not null
            ? null
            : new NodeNeed(options.RunsOn, most, $"{most} workers of a step");
    }

    public override IReadOnlyList<string> Dependencies(PipelineOptions options) =>
        [
            .. new[] { options.Checkpoint?.Into, options.Of, options.Into, options.Cluster, options.Model }
                .OfType<string>()
                .Distinct(),
        ];

    public override string? CheckDependency(
        PipelineOptions options,
        string dependency,
        object dependencyOptions
    )
    {
        if (dependency == options.Cluster && dependencyOptions is not ClusterOptions)
        {
            return $"'{dependency}' is not a cluster: 'cluster' must name a cluster component";
        }

        if (dependency == options.Model && dependencyOptions is not RegistryOptions)
        {
            return $"'{dependency}' is not a model registry: 'model' must name a model-registry component";
        }

        return dependencyOptions switch
        {
            MessageBrokerOptions { Mode: not BrokerMode.Log } =>
                $"'{dependency}' is a queue, which deletes consumed messages: a stream needs a log that it can "
                    + "replay",
            MessageBrokerOptions { AddPartitions: not null } when dependency == options.Of =>
                $"'{dependency}' has 'add-partitions', but partition discovery in a stream is not modelled: remove it",
            ClusterOptions or RegistryOptions or PipelineOptions when options.Mode == PipelineMode.Stream =>
                $"'{dependency}' does not accept writes: 'into' must name a kv-store",
            ClusterOptions cluster => FindMismatch(options, dependency, cluster),
            RegistryOptions { Drift.Then: not DriftAnswer.Retrain }
                when options.Trigger == PipelineTrigger.Drift =>
                $"'{dependency}' never requests a new version: set 'drift: {{then: retrain}}' on it",
            _ => null,
        };
    }

    private static string? FindMismatch(PipelineOptions options, string name, ClusterOptions cluster)
    {
        List<string> misfits = [];
        foreach ((string step, StepOptions own) in options.Steps)
        {
            if (own.Spot && cluster.Spot.Count == 0)
            {
                misfits.Add($"'{step}' needs spot nodes, but '{name}' has none: list them under its 'spot'");
            }

            if (
                own.Requests?.Cpu.Thousandths > cluster.Nodes.Cpu.Thousandths
                || own.Requests?.Memory.Bytes > cluster.Nodes.Memory.Bytes
            )
            {
                misfits.Add(
                    $"a pod of '{step}' requests more than a node has: "
                        + $"{cluster.Nodes.Cpu} cores and {cluster.Nodes.Memory}"
                );
            }
        }

        return misfits.Count == 0 ? null : string.Join("; ", misfits);
    }

    public override Component Deploy(ComponentDeployment deployment, PipelineOptions options)
    {
        Node[] nodes = deployment.World.Topology.ServersIn(options.RunsOn);
        return options.Mode == PipelineMode.Stream
            ? DeployStream(deployment, options, nodes)
            : DeploySteps(deployment, options, nodes);
    }

    private static Component DeployStream(
        ComponentDeployment deployment,
        PipelineOptions options,
        Node[] nodes
    )
    {
        World world = deployment.World;
        LogLayout? broker = options.Of is { } of ? PartitionedLog.Find(world, of) : null;
        Component? store = options.Checkpoint?.Into is { } into ? deployment.Find(into) : null;
        StreamSetting setting = options.ToStreamSetting();
        var layout = new StreamLayout(world, deployment.Name, setting, store, broker)
        {
            ResultStore = options.Into is { } target ? deployment.Find(target) : null,
        };
        for (int number = 0; number < setting.Parallelism; number++)
        {
            int worker = number;
            Node node = nodes[worker % nodes.Length];
            int round = worker / nodes.Length;
            string suffix = round == 0 ? "" : string.Create(CultureInfo.InvariantCulture, $".{round + 1}");
            layout.Workers.Add(
                world.Deploy(node, $"{deployment.Name}@{node.Name}{suffix}", () =>
                    new StreamWorker(worker, layout)
                )
            );
        }

        Node master = FirstNodeIn(world, options.MasterOn) ?? nodes[0];
        layout.Master = world.Deploy(master, $"{deployment.Name}.master@{master.Name}", () =>
            new StreamMaster(layout)
        );
        Node sink = FirstNodeIn(world, options.SinkOn) ?? nodes[^1];
        layout.Sink = world.Deploy(sink, $"{deployment.Name}.sink@{sink.Name}", () => new StreamSink(layout));
        world.Install(Pipeline.PartName(deployment.Name), layout);
        return new Component(
            deployment.Name,
            string.Create(
                CultureInfo.InvariantCulture,
                $"{setting.Parallelism} worker{(setting.Parallelism == 1 ? "" : "s")} "
                    + $"on {options.Of ?? "generated data"}"
            ),
            layout.Workers,
            deployment.Truth
        );
    }

    /// <summary>Deploys the master, and workers on each node or as pods of a cluster.</summary>
    private static Component DeploySteps(
        ComponentDeployment deployment,
        PipelineOptions options,
        Node[] nodes
    )
    {
        World world = deployment.World;
        var layout = new DagLayout(world, deployment.Name, options.Steps)
        {
            IsTriggered = options.Trigger == PipelineTrigger.Drift,
            Registry = options.Model is { } model ? deployment.Find(model).Replicas[0] : null,
        };
        if (options.Cluster is { } cluster)
        {
            layout.DeployInCluster(ClusterControl.Find(world, cluster)!);
        }
        else
        {
            layout.DeployOnNodes(nodes);
        }

        Node master = FirstNodeIn(world, options.MasterOn) ?? layout.Cluster?.Servers[0].Node ?? nodes[0];
        layout.Master = world.Deploy(master, $"{deployment.Name}.master@{master.Name}", () =>
            new DagMaster(layout)
        );
        if (layout.IsTriggered)
        {
            ModelEnvironment.Find(world, options.Model!)!.Trainer = layout.Master;
        }

        return new Component(
            deployment.Name,
            $"steps {string.Join(", ", options.Steps.Select(step => step.Key))}",
            layout.Workers,
            deployment.Truth
        );
    }

    private static Node? FirstNodeIn(World world, string? place) =>
        place is null ? null : world.Topology.Nodes.First(node => !node.IsClient && node.IsIn(place));
}
