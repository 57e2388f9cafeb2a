using System.ComponentModel;
using Simulation.Kernel.Options;

namespace Simulation.Components.Placement;

/// <summary>How a component chooses nodes for its replicas.</summary>
public enum PlacementRule
{
    /// <summary>Replicas are spread as evenly as possible across clouds, then regions, then zones.</summary>
    Spread,

    /// <summary>Replicas follow the order of the nodes and ignore failure domains.</summary>
    InOrder,

    /// <summary>Each shard of a database has dedicated nodes, and its replicas are spread.</summary>
    Dedicated,
}

/// <summary>The settings of a component's <c>placement</c> key.</summary>
[DefaultProperty(nameof(Rule))]
public sealed record PlacementOptions : IValidatedOptions
{
    /// <summary>The end of the help text of every <c>placement</c> key.</summary>
    internal const string Choices =
        ": spread (the default; across clouds, regions and zones), in-order, or {across: zone} to require a "
        + "separate node, zone, region or cloud for each.";

    [Option(
        "spread balances replicas across clouds, then regions, then zones, like Kafka's rack awareness. in-order "
            + "takes nodes in topology or hash ring order. dedicated is like spread, but gives each shard of a "
            + "database its own nodes. 'placement: in-order' is short for this key."
    )]
    public PlacementRule Rule { get; init; }

    [Option(
        "Requires each replica to be in a different node, zone, region or cloud. The scenario is rejected if there "
            + "are too few. off: replicas share a failure domain when they have to."
    )]
    public FailureDomain? Across { get; init; }

    /// <summary>Whether spread groups also avoid each other's nodes, as shards do if they can.</summary>
    internal bool SeparatesGroups
    {
        get => field && Rule == PlacementRule.Spread;
        init;
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Rule == PlacementRule.InOrder && Across is not null)
        {
            yield return ("across", "in-order placement ignores failure domains: remove 'rule' or 'across'");
        }
    }
}
