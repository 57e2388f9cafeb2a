using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>Runs <see cref="CacheAccess.Direct"/> requests on the entries of one cache node.</summary>
internal sealed class DirectEntries(
    CacheLayout layout,
    CacheTable table,
    Leases leases,
    ProcessRef self,
    Action<ProcessRef, object> send
)
{
    private const int RecentMax = 4_096;

    /// <summary>The replies to the latest updates, so that one which the network duplicates applies once.</summary>
    private readonly Dictionary<int, KvReply> _recentReplies = [];
    private readonly Queue<int> _recentOrder = new();

    /// <summary>The order of each recently changed key's last change.</summary>
    private readonly Dictionary<string, long> _copyOrderByKey = new(StringComparer.Ordinal);
    private readonly Queue<(string Key, long Order)> _recentCopies = new();

    private SimTime Now => self.Node.Clock.Now;

    /// <summary>Runs a request, replies, and passes a change to the key's other holders.</summary>
    public void Serve(ProcessRef application, KvRequest request)
    {
        CacheEntry? entry =
            table.Find(request.Key) is { Value.IsAbsent: false } found && Now < found.ExpiresAt
                ? found
                : null;
        if (request.Function == KvFunction.Read)
        {
            send(application, ReplyToRead(request, entry));
            return;
        }

        if (!_recentReplies.TryGetValue(request.Operation, out KvReply? reply))
        {
            _recentReplies.Add(request.Operation, reply = Update(application, request, entry));
            _recentOrder.Enqueue(request.Operation);
            if (_recentOrder.Count > RecentMax)
            {
                _recentReplies.Remove(_recentOrder.Dequeue());
            }
        }

        send(application, reply);
    }

    /// <summary>Stores another holder's change, unless a later one has overtaken it.</summary>
    public void Apply(CacheMessage.Copy copy)
    {
        if (copy.Order > _copyOrderByKey.GetValueOrDefault(copy.Key))
        {
            RecordOrder(copy.Key, copy.Order);
            Store(copy.Key, copy.Value, copy.Reply.Operation, Now + copy.Ttl ?? SimTime.MaxValue);
        }

        send(copy.Application, copy.Reply);
    }

    /// <summary>Returns the reply to a read that has found an entry, or null for a miss.</summary>
    public static KvReply ReplyToRead(KvRequest request, CacheEntry? entry) =>
        new(request.Operation, KvStatus.Done, ReadReply.WithoutVersion(entry?.Value ?? Value.Nil), null, null)
        {
            Lookup = entry is null ? LookupOutcome.Miss : LookupOutcome.Hit,
            Write = entry?.Write,
        };

    private KvReply Update(ProcessRef application, KvRequest request, CacheEntry? entry)
    {
        // The entry holds the expiry, so the value must not.
        KvEffect effect = KvFunctions.Apply(
            entry?.Value ?? Value.Nil,
            request with
            {
                Ttl = SimDuration.Zero,
                Stamp = new(Now, KeyRules.Generic, IsPreloaded: entry is { Value.IsNil: true }),
            }
        );
        KvReply reply = effect.ToReply(request);
        if (!effect.IsChange)
        {
            return reply;
        }

        SimTime? requested =
            request.Function == KvFunction.Increment && entry?.ExpiresAt < SimTime.MaxValue ? entry.ExpiresAt
            : request.Ttl > SimDuration.Zero ? Now + request.Ttl
            : null;
        SimTime expiry = Store(request.Key, effect.Next, request.Operation, requested);
        if (layout.Options.Replicas > 1)
        {
            long order = ++layout.LastCopyOrder;
            RecordOrder(request.Key, order);
            SimDuration? ttl = expiry == SimTime.MaxValue ? null : expiry - Now;
            var copy = new CacheMessage.Copy(request.Key, effect.Next, ttl, order, application, reply);
            foreach (
                ProcessRef holder in layout.ReplicasOf(request.Key).Where(one => !ReferenceEquals(one, self))
            )
            {
                send(holder, copy);
            }
        }

        return reply;
    }

    private void RecordOrder(string key, long order)
    {
        _copyOrderByKey[key] = order;
        _recentCopies.Enqueue((key, order));
        if (
            _recentCopies.Count > RecentMax
            && _recentCopies.Dequeue() is var oldest
            && _copyOrderByKey[oldest.Key] == oldest.Order
        )
        {
            _copyOrderByKey.Remove(oldest.Key);
        }
    }

    /// <summary>Sets or removes an entry, and returns its expiry. A null expiry selects the cache's ttl.</summary>
    private SimTime Store(string key, Value value, int write, SimTime? expiry)
    {
        leases.Revoke(key);
        if (value.IsAbsent)
        {
            table.Remove(key);
            return SimTime.MaxValue;
        }

        CacheEntry entry = table.Set(key, value, Now, loadNanoseconds: 0, write)!;
        entry.ExpiresAt = expiry ?? entry.ExpiresAt;
        return entry.ExpiresAt;
    }
}
