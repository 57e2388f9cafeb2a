using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Networking;

namespace Simulation.Services.Dissemination;

/// <summary>A set element that is broadcast to all nodes.</summary>
/// <param name="Key">The key of the set.</param>
/// <param name="Item">The value, which is unique within the set.</param>
/// <param name="Operation">The operation that added it.</param>
internal sealed record Element(string Key, Value Item, int Operation)
{
    /// <summary>The element's key in the ground truth, which tracks each element separately.</summary>
    public string Name => $"{Key}/{Item}";

    /// <summary>The serialized size in bytes.</summary>
    public long SizeBytes => Payload.Number + Payload.Of(Key, Item);
}

/// <summary>Carries elements to another node.</summary>
internal sealed record Gossip(Element[] Elements) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Elements, element => element.SizeBytes);
}

/// <summary>Acknowledges elements and reports which of them the receiver already had.</summary>
internal sealed record GossipAck(Element[] Elements, bool[] WereKnown) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => (Payload.Number + 1) * Elements.Length;
}
