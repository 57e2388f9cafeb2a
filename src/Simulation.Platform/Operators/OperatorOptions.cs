using Simulation.Components;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Extensions;
using Simulation.Components.Placement;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Reconciling;

namespace Simulation.Platform.Operators;

/// <summary>The options of an <c>operator</c> component.</summary>
internal sealed record OperatorOptions : IValidatedOptions, IVersionSource
{
    [Option(
        "The deployment that serves as the template for members, such as shop.db. It must have "
            + "'replicas: 0'.",
        Names = NameKind.Component
    )]
    public required string Runs { get; init; }

    [Option(
        "The nodes that can run the operator, given by node, zone, region or cloud.",
        Default = "all nodes",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option("The kind of custom resource that the operator manages.")]
    public string Resource { get; init; } = "stateful-group";

    [Option("The custom resources that users create, change and delete over time.")]
    public IReadOnlyList<WantedGroup> Objects { get; init; } = [];

    [Option(
        "The number of operator instances. With more than one, they elect a leader through a lease.",
        Min = "1",
        Max = "10"
    )]
    public int Replicas { get; init; } = 1;

    [Option("The lease timings with which several instances elect a leader.")]
    public LeaderElectionOptions LeaderElection { get; init; } = new();

    [Option("How to place the operator's own replicas" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    [Option("The maximum number of concurrent reconciliations.", Min = "1", Max = "1000")]
    public int Workers { get; init; } = 1;

    [Option("The interval at which all objects are reconciled, even if they have not changed.", Min = "1s")]
    public SimDuration Resync { get; init; } = 36_000.Seconds;

    [Option(
        "How the operator reads objects. cache: from its watch cache, which may be stale. server: it "
            + "first reads the object from the store and waits for its cache to catch up."
    )]
    public OperatorReads Reads { get; init; }

    [Option(
        "Whether each batch of writes starts with a conditional update of the custom resource. The whole "
            + "batch then fails after a concurrent change."
    )]
    public bool Fencing { get; init; }

    [Option("The time to back up a group's data before it is deleted.", Min = "0s")]
    public SimDuration Backup { get; init; } = 30.Seconds;

    [Option(
        "A custom reconciler written in C#.",
        Default = "the built-in reconciler for groups with volumes"
    )]
    public ReconcilerOptions? Reconciler { get; init; }

    [Option("A bug to plant for testing checkers: none, edge-triggered or ignore-lease.")]
    public PlantedOperatorBug Planted { get; init; }

    /// <summary>The cluster's name.</summary>
    internal string Cluster => Runs[..Math.Max(0, Runs.LastIndexOf('.'))];

    /// <summary>The deployment's name in the cluster.</summary>
    internal string Deployment => Runs[(Runs.LastIndexOf('.') + 1)..];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        foreach (IGrouping<string, WantedGroup> same in Objects.GroupBy(one => one.Name))
        {
            WantedGroup[] inOrder = [.. same.OrderBy(one => one.From)];
            if (inOrder.Zip(inOrder.Skip(1)).Any(pair => pair.First.Until > pair.Second.From))
            {
                yield return ("objects", $"'{same.Key}' has entries whose times overlap");
            }
        }

        if (LeaderElection != new LeaderElectionOptions() && Replicas == 1)
        {
            yield return (
                "leader-election",
                "'leader-election' needs 'replicas' of 2 or more, because a single instance uses no lease"
            );
        }

        if (Planted == PlantedOperatorBug.IgnoreLease && Replicas == 1)
        {
            yield return (
                "planted",
                "ignore-lease needs 'replicas' of 2 or more, because a single instance uses no lease"
            );
        }
    }

    /// <inheritdoc/>
    IEnumerable<(string Deployment, string Version)> IVersionSource.VersionsIn(ScenarioOutline scenario) =>
        Objects.Select(group => (Runs, group.Version));
}

/// <summary>The desired state of a group during a period.</summary>
internal sealed record WantedGroup : IValidatedOptions
{
    [Option(
        "The group's name. A later entry with the same name updates the group, or recreates it if it was "
            + "deleted."
    )]
    public required string Name { get; init; }

    [Option("The number of members.", Min = "0", Max = "1000")]
    public int Members { get; init; } = 3;

    [Option("The version that the members run.")]
    public string Version { get; init; } = "v1";

    [Option("The time at which the group is created or updated.", Min = "0s")]
    public SimDuration From { get; init; }

    [Option("The time at which the group is deleted. If off, it is never deleted.")]
    public SimDuration? Until { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Until <= From)
        {
            yield return ("until", "'until' must be later than 'from'");
        }
    }
}

/// <summary>The options under an operator's <c>reconciler</c> key.</summary>
internal sealed record ReconcilerOptions : IValidatedOptions
{
    [Option("The full name of a class that implements IReconciler.")]
    public required string Type { get; init; }

    [Option("The path of the assembly that contains the class, relative to the working directory.")]
    public required string Assembly { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (UserClass<IReconciler>.Problem(Type, Assembly) is { } problem)
        {
            yield return problem;
        }
    }
}

/// <summary>The source from which an operator reads objects.</summary>
internal enum OperatorReads
{
    /// <summary>The watch cache, which may be stale.</summary>
    Cache,

    /// <summary>The watch cache, confirmed by a read from the store.</summary>
    Server,
}

/// <summary>Bugs that can be planted in an operator.</summary>
internal enum PlantedOperatorBug
{
    /// <summary>No planted bug.</summary>
    None,

    /// <summary>Reconciles only on watch events, and ignores the objects that existed at startup.</summary>
    EdgeTriggered,

    /// <summary>Keeps reconciling after losing the leader lease.</summary>
    IgnoreLease,
}
