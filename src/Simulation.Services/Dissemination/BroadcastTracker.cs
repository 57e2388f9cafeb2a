using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Dissemination;

/// <summary>
/// Records when each node learns each element, for the metrics and ground truth. It survives node crashes.
/// </summary>
internal sealed class BroadcastTracker(World world, string component, GroundTruth truth)
{
    private readonly Dictionary<string, SimTime> _firstAddedAt = new(StringComparer.Ordinal);
    private readonly Dictionary<int, List<Element>> _visibleByNode = [];
    private readonly CountSeries _messageCount = world.Metrics.Counts(component, "messages");
    private readonly CountSeries _redundantCount = world.Metrics.Counts(component, "redundant");
    private readonly SampleSeries _propagationTimes = world.Metrics.Samples(component, "propagation");

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.Count("messages", MetricUnit.Count, "Messages sent between nodes."),
        ComponentMetric.Count(
            "redundant",
            MetricUnit.Count,
            "Elements received by a node that already had them."
        ),
        ComponentMetric.Samples(
            "propagation",
            MetricUnit.Duration,
            "The time from an element's first addition until another node receives it."
        ),
    ];

    /// <summary>Counts a message between nodes.</summary>
    public void CountMessage() => _messageCount.Add();

    /// <summary>Counts an element that its receiver already had.</summary>
    public void CountRedundant() => _redundantCount.Add();

    /// <summary>Records that a node has learned an element.</summary>
    /// <param name="isFromPeer">Whether the element came from another node and not from a client.</param>
    public void RecordReceived(Node node, Element element, bool isFromPeer)
    {
        SimTime now = world.Loop.Now;
        string name = element.Name;
        bool isFirst = _firstAddedAt.TryAdd(name, now);
        if (isFromPeer && !isFirst)
        {
            _propagationTimes.Record(now - _firstAddedAt[name]);
        }

        VisibleAt(node).Add(element);
        truth.Apply(now, node.Index, name, element.Operation, Applied.Nothing, isAcceptance: !isFromPeer);
    }

    /// <summary>Records that a node restarted with only the elements on its disk.</summary>
    public void Restart(Node node, IReadOnlyCollection<Element> recovered)
    {
        var names = recovered.Select(element => element.Name).ToHashSet(StringComparer.Ordinal);
        foreach (Element element in VisibleAt(node).Where(element => !names.Contains(element.Name)))
        {
            truth.Apply(
                world.Loop.Now,
                node.Index,
                element.Name,
                Applied.Nothing,
                element.Operation,
                isAcceptance: false
            );
        }

        _visibleByNode[node.Index] = [.. recovered];
    }

    private List<Element> VisibleAt(Node node)
    {
        if (!_visibleByNode.TryGetValue(node.Index, out List<Element>? shown))
        {
            shown = [];
            _visibleByNode.Add(node.Index, shown);
        }

        return shown;
    }
}
