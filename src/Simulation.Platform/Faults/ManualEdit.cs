using Akka.Actor;
using Simulation.Components;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Platform.Clusters;
using Simulation.Platform.Delivery;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>manual-edit</c> fault.</summary>
internal sealed record ManualEditOptions : IValidatedOptions, IVersionSource, IComponentTarget
{
    [Option("The gitops component whose cluster is edited without a commit.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The fields to change in the cluster, such as 'web.replicas: 2' or 'web.version: v1'.")]
    public required IReadOnlyList<KeyValuePair<string, string>> Set { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() =>
        Set.Select(DesiredState.Validate).OfType<string>().Select(misfit => ("set", misfit));

    /// <inheritdoc/>
    IEnumerable<(string Deployment, string Version)> IVersionSource.VersionsIn(ScenarioOutline scenario) =>
        scenario.Components.GetValueOrDefault(Component) is GitOpsOptions delivery
            ? DesiredState.VersionsIn(delivery.Cluster, Set)
            : [];
}

/// <summary>Edits deployments directly in the cluster, bypassing the Git repository.</summary>
internal sealed class ManualEdit(ManualEditOptions options) : Fault
{
    /// <summary>The catalogue entry for the <c>manual-edit</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ManualEditOptions>(
            "manual-edit",
            "Edits deployments directly in the cluster, bypassing the Git repository.",
            options => new ManualEdit(options)
        ) with
        {
            Class = FaultClass.Store,
            IsOneOff = true,
            ComponentKind = GitOps.Kind.Name,
        };

    /// <inheritdoc/>
    public override string Target => string.Join(" ", options.Set.Select(one => $"{one.Key}: {one.Value}"));

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new(
            "the cluster accepted none of the edits",
            "edit an existing deployment while the control plane is up"
        );

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        ProcessRef? console = GitOps.FindConsole(context.World, options.Component);
        if (console is null)
        {
            return;
        }

        FaultEffect.Tally changed = context.Effect.Of("deployment changed", "deployments changed");
        foreach ((string deployment, DesiredDeployment wanted) in DesiredState.Resolve(options.Set))
        {
            console.Tell(new Edit(deployment, wanted) { Changed = changed }, ActorRefs.NoSender);
        }
    }

    /// <summary>Does nothing. The edit remains until a sync reverts it.</summary>
    public override void Heal(FaultContext context) { }
}
