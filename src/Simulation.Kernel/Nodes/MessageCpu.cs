using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Nodes;

/// <summary>Charges a node's <see cref="Node.MessageCost"/>, for one message at a time and in arrival order.</summary>
/// <remarks>Invariant: if the node's cores are limited, the first waiting message is one of their jobs.</remarks>
internal sealed class MessageCpu(EventLoop loop, Node node) : ICoreJob, IEventTarget
{
    private readonly SerialCpu _ownCore = new(loop);
    private readonly Queue<(IEventTarget Target, object? Message, object? Sender, long Tag)> _waiting = new();
    private WorkTotal _work;

    /// <summary>The number of the latest estimate of the completion. Earlier ones are void.</summary>
    private long _estimate;

    /// <summary>Fires an event once a message has been paid for.</summary>
    public void Charge(IEventTarget target, object? message, object? sender, long tag)
    {
        if (node.Processor is not { } cores)
        {
            // Nothing competes for the core, so the delay is known in advance.
            loop.After(_ownCore.Reserve(node.MessageCost), target, message, sender, tag);
            return;
        }

        _work = _work.Plus(node.MessageCost);
        _waiting.Enqueue((target, message, sender, tag));
        if (_waiting.Count == 1)
        {
            cores.Begin(this, node.MessageCost);
        }
    }

    /// <summary>Ends the backlog after a crash. Each event finds that its process is gone.</summary>
    public void Reset()
    {
        _ownCore.Reset();
        Cancel();
        while (_waiting.Count > 0)
        {
            ReleaseFirst();
        }
    }

    public ResourceReading Read() =>
        node.Processor is null
            ? _ownCore.Read()
            : ResourceReading.Of(_work, node.MessageCost * _waiting.Count);

    public void Set(SimDuration after) => loop.After(after, this, null, null, ++_estimate);

    public void Cancel() => _estimate++;

    public bool BelongsTo(Process? process) => false;

    void IEventTarget.Fire(object? message, object? sender, long tag)
    {
        if (tag != _estimate)
        {
            return;
        }

        node.Processor!.End(this);
        ReleaseFirst();
        if (_waiting.Count > 0)
        {
            node.Processor.Begin(this, node.MessageCost);
        }
    }

    private void ReleaseFirst()
    {
        (IEventTarget target, object? message, object? sender, long tag) = _waiting.Dequeue();
        loop.After(SimDuration.Zero, target, message, sender, tag);
    }
}
