using Simulation.Components.Queues.State;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>The state of a broker from its start to its end, without its connections.</summary>
internal sealed class Broker(IBrokerNode node, MessageLedger ledger)
{
    private readonly OrderedDictionary<string, VirtualHost> _hosts = new(StringComparer.Ordinal);
    private readonly Queue<Action> _deferred = new();

    public IBrokerNode Node => node;

    public MessageLedger Ledger => ledger;

    public IEnumerable<BrokerQueue> Queues => _hosts.Values.SelectMany(host => host.Queues);

    /// <summary>Returns the shorter of two delays, where null means never.</summary>
    public static SimDuration? Sooner(SimDuration? one, SimDuration? other) =>
        one is null || other < one ? other : one;

    /// <summary>Returns a virtual host, and creates it on first use.</summary>
    public VirtualHost HostOf(string name) =>
        _hosts.GetValueOrDefault(name) ?? (_hosts[name] = new VirtualHost(this, name));

    /// <summary>Returns a name that the broker has never generated before.</summary>
    public string GenerateName(string prefix) => $"{prefix}{node.NextId():D22}";

    /// <summary>Postpones an action until <see cref="RunDeferred"/>, because queues are not reentrant.</summary>
    public void Defer(Action action) => _deferred.Enqueue(action);

    public void RunDeferred()
    {
        while (_deferred.TryDequeue(out Action? action))
        {
            action();
        }
    }

    /// <summary>Removes the messages and queues that have expired.</summary>
    public void Expire()
    {
        Array.ForEach([.. Queues.Where(queue => queue.DueIn <= SimDuration.Zero)], queue => queue.Expire());
        RunDeferred();
    }

    /// <summary>Restores the stored values, ordered by ID. Returns the number of lost messages.</summary>
    /// <param name="trueTime">The time at which losses are reported.</param>
    public int Recover(IReadOnlyList<object> stored, SimTime trueTime)
    {
        ILookup<long, HeldMessage> messages = stored
            .OfType<StoredMessage>()
            .ToLookup(one => one.Queue.Id, one => one.Held);
        QueueDefinition[] queues = [.. stored.OfType<QueueDefinition>()];
        int lost = ledger.Reconcile(
            [.. queues.SelectMany(queue => messages[queue.Id]).Select(held => (AmqpMessage)held.Message)],
            trueTime
        );
        foreach (Exchange exchange in stored.OfType<Exchange>())
        {
            HostOf(exchange.Host).Add(exchange);
        }

        foreach (QueueDefinition queue in queues)
        {
            HostOf(queue.Host).Add(queue, [.. messages[queue.Id]]);
        }

        foreach (Binding binding in stored.OfType<Binding>())
        {
            HostOf(binding.Source.Host).TryAdd(binding);
        }

        RunDeferred();
        return lost;
    }
}
