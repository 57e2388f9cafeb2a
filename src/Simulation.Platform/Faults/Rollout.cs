using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Delivery;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>rollout</c> fault.</summary>
internal sealed record RolloutFaultOptions : IVersionSource, IComponentTarget
{
    [Option("The deployment to update, such as shop.web.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The version to roll out. Deployments start with v1.")]
    public string Version { get; init; } = "v2";

    /// <inheritdoc/>
    IEnumerable<(string Deployment, string Version)> IVersionSource.VersionsIn(ScenarioOutline scenario) =>
        [(Component, Version)];
}

/// <summary>Starts a rolling update of a deployment to another version.</summary>
internal sealed class Rollout(RolloutFaultOptions options) : Fault
{
    private readonly List<Start> _starts = [];

    /// <summary>The catalogue entry for the <c>rollout</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RolloutFaultOptions>(
            "rollout",
            "Starts a rolling update of a deployment to another version.",
            options => new Rollout(options)
        ) with
        {
            Class = FaultClass.Store,
            CompletionNames =
            [
                DeploymentReconciler.CompletedEvent,
                DeploymentReconciler.StuckEvent,
                DeliveryChecker.AbortedEvent,
            ],
            ComponentKind = Cluster.PodsKind.Name,
            MayStallIn = options => ((RolloutFaultOptions)options).Component,
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (
            ClusterControl.FindByDeployment(context.World, options.Component) is not var (cluster, deployment)
        )
        {
            return;
        }

        string version = options.Version;
        var key = new ObjectKey(Deployment.KindName, deployment);
        bool isUnchanged = cluster.FindCommitted(key) is Deployment current && current.Version == version;
        bool lacksImage = cluster.MissingImages.Contains($"{deployment}:{version}");
        _starts.Add(new Start(cluster, deployment, context.World.Loop.Now, isUnchanged, lacksImage));
        bool exists = cluster.Edit(key, known => ((Deployment)known) with { Version = version });
        context.Effect.Of("rollout started", "rollouts started").Add(exists ? 1 : 0);
        int index = _starts.Count - 1;
        context.Activation.TrackAction(end => OutcomeOf(_starts[index], context.World, end).Shortfall);
    }

    /// <summary>Does nothing. The new version remains.</summary>
    public override void Heal(FaultContext context) { }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) =>
        _starts is not [.., var last] || OutcomeOf(last, world, world.Loop.Now).IsCompleted;

    /// <inheritdoc/>
    public override string DescribeOutcome(World world, SimTime runEnd) =>
        Outcomes.Join(
            _starts.Select(
                (start, index) =>
                    OutcomeOf(start, world, index + 1 < _starts.Count ? _starts[index + 1].Time : runEnd)
            )
        );

    private ActionOutcome OutcomeOf(Start start, World world, SimTime end)
    {
        ILookup<string, Happening> events = Outcomes.Events(world, start.Cluster, start.Time, end);
        string? TimeOf(string name) => Outcomes.TimeOf(events[name], $"{start.Deployment} {options.Version}");
        if (TimeOf(DeploymentReconciler.CompletedEvent) is { } completed)
        {
            return new(true, $"completed at {completed}");
        }

        string? replaced = events[DeploymentReconciler.CompletedEvent]
            .Where(one => one.Detail.StartsWith(start.Deployment + " ", StringComparison.Ordinal))
            .Select(one =>
                $"replaced by {one.Detail[(start.Deployment.Length + 1)..]} at {Outcomes.Format(one.Time)}"
            )
            .FirstOrDefault();
        string stuck = TimeOf(DeploymentReconciler.StuckEvent) is { } deadline
            ? $"stuck at {deadline} and "
            : "";
        if (TimeOf(DeliveryChecker.AbortedEvent) is { } aborted)
        {
            return new(false, $"{stuck}aborted at {aborted}");
        }

        // A scenario that withholds the image asks for a rollout that ends at its progress deadline.
        bool hasFailedAsWritten = start.LacksImage && stuck.Length > 0;
        string unchanged = $"the version was already {options.Version}";
        return start.IsUnchanged && stuck.Length == 0
                ? new(true, unchanged, new(unchanged, "set another 'version'"))
            : replaced is not null ? new(false, stuck + replaced)
            : new(
                false,
                stuck + "unfinished at the end of the run",
                hasFailedAsWritten ? null : FaultShortfall.Unfinished("the rollout")
            );
    }

    /// <summary>One activation. <c>IsUnchanged</c> means that the deployment already had the version.</summary>
    private sealed record Start(
        ClusterControl Cluster,
        string Deployment,
        SimTime Time,
        bool IsUnchanged,
        bool LacksImage
    );
}
