using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Services.Dissemination;

/// <summary>
/// Periodically pushes new elements to a random node, and stops once enough receivers already have them. This
/// is cheap, but some nodes may never receive an element. Gossip does not resume after a crash.
/// </summary>
/// <remarks>
/// Source: Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987, section 1.4:
/// push, with feedback and counter.
/// </remarks>
internal sealed class RumorMonger(
    BroadcastOptions options,
    int selfIndex,
    IReadOnlyList<ProcessRef> peers,
    BroadcastTracker tracker
) : Broadcaster(tracker)
{
    private readonly OrderedDictionary<(string Key, Value Item), Rumor> _hotRumors = [];
    private ProcessTimer _gossipTimer = null!;

    /// <inheritdoc/>
    protected override bool SendsAcks => true;

    /// <inheritdoc/>
    public override string Describe() => $"{base.Describe()}, {_hotRumors.Count} of them hot";

    /// <inheritdoc/>
    protected override void OnRecovered(IReadOnlyList<Element> recovered) =>
        _gossipTimer = CreateTimer("contact", Gossip);

    /// <inheritdoc/>
    protected override void Spread(Element[] added, ProcessRef? source)
    {
        foreach (Element element in added)
        {
            _hotRumors.TryAdd((element.Key, element.Item), new Rumor(element));
        }

        if (!_gossipTimer.IsSet && peers.Count > 1)
        {
            _gossipTimer.Set(options.Interval);
        }
    }

    /// <inheritdoc/>
    protected override void OnAck(ProcessRef source, GossipAck ack)
    {
        for (int index = 0; index < ack.Elements.Length; index++)
        {
            (string, Value) name = (ack.Elements[index].Key, ack.Elements[index].Item);
            if (
                ack.WereKnown[index]
                && _hotRumors.TryGetValue(name, out Rumor? rumor)
                && ++rumor.RedundantCount == options.StopAfter
            )
            {
                _hotRumors.Remove(name);
            }
        }
    }

    private void Gossip()
    {
        if (_hotRumors.Count == 0)
        {
            return;
        }

        int drawn = Random.NextBelow(peers.Count - 1);
        SendElements(
            peers[drawn < selfIndex ? drawn : drawn + 1],
            [.. _hotRumors.Values.Select(rumor => rumor.Element)]
        );
        _gossipTimer.Set(options.Interval);
    }

    /// <summary>An element that is still being gossiped.</summary>
    private sealed class Rumor(Element element)
    {
        public Element Element => element;

        /// <summary>The number of receivers that already had the element.</summary>
        public int RedundantCount { get; set; }
    }
}
