using Simulation.Applications.Amqp.Wire;
using Simulation.Components.Queues.State;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>The exchanges, queues and bindings of a virtual host.</summary>
internal sealed class VirtualHost
{
    private static readonly (string Name, string Type)[] BuiltIn =
    [
        ("", "direct"),
        ("amq.direct", "direct"),
        ("amq.fanout", "fanout"),
        ("amq.topic", "topic"),
        ("amq.headers", "headers"),
        ("amq.match", "headers"),
        (TraceExchange, "topic"),
    ];

    private const string TraceExchange = "amq.rabbitmq.trace";

    private readonly OrderedDictionary<string, (Exchange Exchange, List<Binding> Bindings)> _exchanges = new(
        StringComparer.Ordinal
    );
    private readonly OrderedDictionary<string, BrokerQueue> _queues = new(StringComparer.Ordinal);

    public VirtualHost(Broker broker, string name)
    {
        (Broker, Name) = (broker, name);
        foreach ((string exchange, string type) in BuiltIn)
        {
            Add(
                new Exchange(name, exchange, type, IsDurable: true, AutoDeletes: false, [])
                {
                    IsInternal = exchange == TraceExchange,
                }
            );
        }
    }

    public Broker Broker { get; }

    public string Name { get; }

    public IEnumerable<BrokerQueue> Queues => _queues.Values;

    /// <summary>The consumers of direct replies, by their addresses.</summary>
    public Dictionary<string, Action<AmqpMessage>> ReplyConsumers { get; } = new(StringComparer.Ordinal);

    public Exchange? FindExchange(string name) => _exchanges.GetValueOrDefault(name).Exchange;

    public BrokerQueue? FindQueue(string name) => _queues.GetValueOrDefault(name);

    public Exchange RequireExchange(string name) => FindExchange(name) ?? throw NotFound("exchange", name);

    /// <summary>Returns a queue. Throws if it is missing, or exclusive to another connection.</summary>
    public BrokerQueue RequireQueue(string name, object connection)
    {
        BrokerQueue queue = FindQueue(name) ?? throw NotFound("queue", name);
        queue.Definition.RequireOwner(queue.Definition.Owner is null ? null : connection);
        return queue;
    }

    public bool HasBindings(Exchange source) => BindingsOf(source).Count > 0;

    public void Add(Exchange exchange) => _exchanges.TryAdd(exchange.Name, (exchange, []));

    public void Add(QueueDefinition queue, IReadOnlyList<HeldMessage> messages) =>
        _queues[queue.Name] = new BrokerQueue(this, queue, messages);

    /// <summary>Adds a binding. Returns false if the same one exists.</summary>
    public bool TryAdd(Binding binding)
    {
        List<Binding> bindings = BindingsOf(binding.Source);
        bool isNew = !bindings.Exists(binding.IsSameAs);
        if (isNew)
        {
            bindings.Add(binding);
        }

        return isNew;
    }

    public void Delete(Binding binding) => Unbind(binding.Source, binding.IsSameAs);

    public void Delete(BrokerQueue queue)
    {
        _queues.Remove(queue.Definition.Name);
        queue.OnDeleted();
        Forget(queue.Definition);
    }

    public void Delete(Exchange exchange)
    {
        BindingsOf(exchange).ForEach(binding => Broker.Node.Store(binding.Id, null));
        _exchanges.Remove(exchange.Name);
        Forget(exchange);
    }

    /// <summary>Returns the queues that a message reaches, each once.</summary>
    public BrokerQueue[] Route(AmqpMessage message)
    {
        List<string> queues = [];
        HashSet<string> visited = new(StringComparer.Ordinal);
        Queue<string> pending = new([message.Exchange]);
        while (pending.TryDequeue(out string? name))
        {
            if (!visited.Add(name) || FindExchange(name) is not { } exchange)
            {
                continue;
            }

            queues.AddRange(name.Length == 0 ? message.RoutingKeys : []);
            List<Binding> matches = BindingsOf(exchange)
                .FindAll(binding => exchange.Matches(binding, message));
            foreach (Binding binding in matches)
            {
                Action<string> add = binding.Target is Exchange ? pending.Enqueue : queues.Add;
                add(binding.Target.Name);
            }

            if (matches.Count == 0 && exchange.Alternate is { } alternate)
            {
                pending.Enqueue(alternate);
            }
        }

        return [.. queues.Distinct(StringComparer.Ordinal).Select(FindQueue).OfType<BrokerQueue>()];
    }

    /// <summary>Publishes a message to a queue's dead-letter exchange, if it has one.</summary>
    public void DeadLetter(QueueDefinition source, AmqpMessage message, DeathReason reason)
    {
        if (source.DeadLetterExchange is null)
        {
            return;
        }

        AmqpMessage letter = message.ToDeadLetter(source, reason, Broker.Node.UnixSeconds);
        Broker.Defer(() =>
        {
            BrokerQueue[] targets = Route(letter);
            int accepted = targets.Count(queue =>
                !letter.WouldCycleTo(queue.Definition.Name) && queue.TryEnqueue(letter)
            );
            if (source.DeadLettersAtLeastOnce && accepted < Math.Max(1, targets.Length))
            {
                throw new UnsupportedFeatureException(
                    "at-least-once dead-lettering to a missing or full queue"
                );
            }
        });
    }

    private List<Binding> BindingsOf(Exchange source) =>
        _exchanges.GetValueOrDefault(source.Name).Bindings ?? [];

    private void Forget(Definition deleted)
    {
        foreach ((Exchange source, _) in _exchanges.Values)
        {
            Unbind(source, binding => binding.Target.IsSameAs(deleted));
        }

        Broker.Node.Store(deleted.Id, null);
    }

    private void Unbind(Exchange source, Predicate<Binding> matches)
    {
        List<Binding> bindings = BindingsOf(source);
        bindings.FindAll(matches).ForEach(binding => Broker.Node.Store(binding.Id, null));
        if (bindings.RemoveAll(matches) > 0 && bindings.Count == 0 && source.AutoDeletes)
        {
            Broker.Defer(() => Delete(source));
        }
    }

    private AmqpException NotFound(string kind, string name) =>
        new(ReplyCode.NotFound, $"no {kind} '{name}' in vhost '{Name}'");
}
