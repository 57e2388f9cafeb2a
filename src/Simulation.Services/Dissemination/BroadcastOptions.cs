using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Services.Dissemination;

/// <summary>How an element spreads to the other nodes.</summary>
internal enum SpreadRule
{
    /// <summary>Each node forwards new elements to all its neighbours except the sender.</summary>
    Flood,

    /// <summary>Each node gossips an element to random nodes until enough of them already have it.</summary>
    Rumor,
}

/// <summary>The topology of the overlay network.</summary>
internal enum OverlayShape
{
    /// <summary>Every node is connected to every other node.</summary>
    Full,

    /// <summary>A chain in the order of the nodes.</summary>
    Line,

    /// <summary>A chain whose ends are connected.</summary>
    Ring,

    /// <summary>A grid that is as close to square as possible.</summary>
    Grid,

    /// <summary>A tree with a fixed number of children per node.</summary>
    Tree,
}

/// <summary>Options for a component of kind <c>broadcast</c>.</summary>
internal sealed record BroadcastOptions : IValidatedOptions, IConditionalOptions
{
    private readonly int? _treeDegree;

    [Option(
        "The nodes, zones, regions or clouds that host the component.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option("How an element spreads: to overlay neighbours (flood) or by gossip to random nodes (rumor).")]
    public SpreadRule Spread { get; init; } = SpreadRule.Flood;

    [Option("The overlay topology for 'spread: flood': full, line, ring, grid or tree.")]
    public OverlayShape Overlay { get; init; } = OverlayShape.Grid;

    [Option("The number of children per node with 'overlay: tree'.", Min = "1", Max = "1000")]
    public int TreeDegree
    {
        get => _treeDegree ?? 4;
        init => _treeDegree = value;
    }

    [Option("Whether elements are resent until the neighbour acknowledges them. Requires 'spread: flood'.")]
    public bool Acknowledged { get; init; } = true;

    [Option("How long a flooding node waits for an acknowledgement before it resends.", Min = "1ms")]
    public SimDuration RepeatAfter { get; init; } = 1.Seconds;

    [Option("How often a node gossips its new elements to a random node with 'spread: rumor'.", Min = "1ms")]
    public SimDuration Interval { get; init; } = 100.Milliseconds;

    [Option(
        "With 'spread: rumor', a node stops gossiping an element after this many receivers already had "
            + "it.",
        Min = "1"
    )]
    public int StopAfter { get; init; } = 2;

    [Option("The disk settings of the nodes.")]
    public DiskOptions Disk { get; init; } = new();

    /// <inheritdoc/>
    IEnumerable<OptionCondition> IConditionalOptions.Conditions =>
        [OptionCondition.Requires("'acknowledged: true'", Acknowledged, "repeat-after")];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        var standard = new BroadcastOptions();
        bool isFlood = Spread == SpreadRule.Flood;
        if (!isFlood && (Overlay != standard.Overlay || TreeDegree != standard.TreeDegree))
        {
            yield return ("overlay", "'overlay' and 'tree-degree' require 'spread: flood'");
        }

        if (!isFlood && (!Acknowledged || RepeatAfter != standard.RepeatAfter))
        {
            yield return ("acknowledged", "'acknowledged' and 'repeat-after' require 'spread: flood'");
        }

        if (isFlood && (Interval != standard.Interval || StopAfter != standard.StopAfter))
        {
            yield return ("interval", "'interval' and 'stop-after' require 'spread: rumor'");
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (_treeDegree is not null && Overlay != OverlayShape.Tree)
        {
            yield return (
                "tree-degree",
                "'tree-degree' has no effect without 'overlay: tree': remove it, or set that overlay"
            );
        }
    }
}
