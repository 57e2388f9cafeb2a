using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;

namespace Simulation.Services.Dissemination;

/// <summary>
/// A node that stores sets, accepts new elements from clients and spreads them. It acknowledges an addition
/// once it is synced locally, and serves reads from its local state.
/// </summary>
internal abstract class Broadcaster(BroadcastTracker tracker) : Process
{
    private readonly Dictionary<string, List<Value>> _itemsByKey = new(StringComparer.Ordinal);
    private readonly HashSet<(string Key, Value Item)> _knownElements = [];
    private readonly Queue<(long Ticket, ProcessRef Client, int Operation)> _repliesAwaitingSync = new();
    private DiskLog<Element> _log = null!;

    /// <inheritdoc/>
    public override string Describe() => $"{_knownElements.Count} elements";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("replica");
        _log = Disk.OpenLog<Element>("elements", size: element => element.SizeBytes);
        Element[] recovered = [.. _log.Sound()];
        foreach (Element element in recovered)
        {
            TryAdd(element);
        }

        tracker.Restart(Address.Node, recovered);
        OnRecovered(recovered);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request:
                Serve(source, request);
                break;
            case Gossip gossip:
                OnGossip(source, gossip);
                break;
            case GossipAck ack:
                OnAck(source, ack);
                break;
            default:
                throw new InvariantViolation($"a broadcast node received an unexpected message: {message}");
        }
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        while (
            _repliesAwaitingSync.TryPeek(out (long Ticket, ProcessRef Client, int Operation) waiting)
            && waiting.Ticket <= ticket
        )
        {
            _repliesAwaitingSync.Dequeue();
            Send(waiting.Client, KvReply.Done(waiting.Operation));
        }
    }

    /// <summary>Called at start-up with the elements recovered from disk.</summary>
    protected abstract void OnRecovered(IReadOnlyList<Element> recovered);

    /// <summary>Spreads new elements. The source is null if they came from a client.</summary>
    protected abstract void Spread(Element[] added, ProcessRef? source);

    /// <summary>Handles an acknowledgement from another node.</summary>
    protected abstract void OnAck(ProcessRef source, GossipAck ack);

    /// <summary>Whether this node acknowledges the elements it receives.</summary>
    protected abstract bool SendsAcks { get; }

    /// <summary>Sends elements to another node.</summary>
    protected void SendElements(ProcessRef target, Element[] elements)
    {
        tracker.CountMessage();
        Send(target, new Gossip(elements));
    }

    private void OnGossip(ProcessRef source, Gossip gossip)
    {
        bool[] wereKnown = new bool[gossip.Elements.Length];
        var added = new List<Element>(gossip.Elements.Length);
        for (int index = 0; index < wereKnown.Length; index++)
        {
            Element element = gossip.Elements[index];
            wereKnown[index] = !TryAdd(element);
            if (wereKnown[index])
            {
                tracker.CountRedundant();
            }
            else
            {
                tracker.RecordReceived(Address.Node, element, isFromPeer: true);
                _log.Append(element);
                added.Add(element);
            }
        }

        if (SendsAcks)
        {
            tracker.CountMessage();
            Send(source, new GossipAck(gossip.Elements, wereKnown));
        }

        if (added.Count > 0)
        {
            Disk.Sync();
            Spread([.. added], source);
        }
    }

    private void Serve(ProcessRef client, KvRequest request)
    {
        switch (request.Function)
        {
            case KvFunction.ReadSet:
                Value all = Value.Of([.. _itemsByKey.GetValueOrDefault(request.Key) ?? []]);
                Send(client, KvReply.Done(request.Operation, all));
                break;
            case KvFunction.AddElement:
                var element = new Element(request.Key, request.Argument, request.Operation);
                if (TryAdd(element))
                {
                    tracker.RecordReceived(Address.Node, element, isFromPeer: false);
                    _log.Append(element);
                    Spread([element], source: null);
                }

                _repliesAwaitingSync.Enqueue((Disk.Sync(), client, request.Operation));
                break;
            default:
                Send(client, KvReply.Refused(request.Operation, "a broadcast has sets only"));
                break;
        }
    }

    /// <summary>Adds an element to its set. Returns false if it was already there.</summary>
    private bool TryAdd(Element element)
    {
        if (!_knownElements.Add((element.Key, element.Item)))
        {
            return false;
        }

        if (!_itemsByKey.TryGetValue(element.Key, out List<Value>? items))
        {
            items = [];
            _itemsByKey.Add(element.Key, items);
        }

        items.Add(element.Item);
        return true;
    }
}
