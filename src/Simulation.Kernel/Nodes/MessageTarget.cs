using Akka.Actor;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// Holds the process fields that every message delivery reads. A base class places them at the start of the
/// object, next to the most used references, for cache locality.
/// </summary>
public abstract class MessageTarget : MinimalActorRef
{
    private int _hashCode;

    private protected MessageTarget() { }

    /// <summary>The zero-based index of the process, in deployment order.</summary>
    public int Index { get; private protected init; }

    /// <summary>The index of the node's location in the topology.</summary>
    internal int PlaceIndex { get; private protected init; }

    /// <summary>
    /// A negative generation number that identifies the current process of a slot, or 0 outside a slot.
    /// </summary>
    internal int SlotGeneration { get; private protected set; }

    /// <summary>Whether the process currently accepts messages. The node updates this when its state changes.</summary>
    internal bool IsListening { get; set; }

    /// <summary>
    /// Whether messages must go through the Akka mailbox because the process uses other Akka features.
    /// </summary>
    internal bool NeedsMailbox { get; set; }

    /// <summary>Whether messages may cost CPU time, at the node's rate or at the process's own.</summary>
    internal bool HasMessageCost { get; set; }

    /// <inheritdoc/>
    public override bool Equals(object? obj) =>
        obj is MessageTarget ? ReferenceEquals(this, obj) : base.Equals(obj);

    /// <summary>Returns Akka's hash code, which would otherwise hash each name in the path at every call.</summary>
    public override int GetHashCode() => _hashCode != 0 ? _hashCode : _hashCode = base.GetHashCode();
}
