using Simulation.Applications.Amqp.Routing;
using Simulation.Applications.Amqp.Wire;

namespace Simulation.Applications.Amqp.Sessions;

/// <summary>Handles a channel's methods of the classes <c>exchange</c> and <c>queue</c>.</summary>
internal sealed class TopologyMethods(AmqpChannel channel)
{
    private VirtualHost Host => channel.Host;

    public void DeclareExchange(AmqpReader reader)
    {
        (string name, string type) = (NotDefault(reader.FirstName()), reader.ShortString());
        (bool isPassive, bool isDurable, bool autoDeletes, bool isInternal, bool noWait) = reader.Bits();
        var declared = new Exchange(Host.Name, name, type, isDurable, autoDeletes, reader.Table())
        {
            Id = channel.Node.NextId(),
            IsInternal = isInternal,
        };
        if (!isPassive)
        {
            declared.Validate();
            if (Host.FindExchange(name) is { } existing)
            {
                existing.RequireEquivalent(declared);
            }
            else
            {
                RefuseReserved(name);
                Host.Add(declared);
                Store(declared);
            }
        }

        Host.RequireExchange(name);
        Reply(new AmqpWriter(Method.ExchangeDeclareOk), noWait);
    }

    public void DeleteExchange(AmqpReader reader)
    {
        string name = NotDefault(reader.FirstName());
        (bool ifUnused, bool noWait, _, _, _) = reader.Bits();
        RefuseReserved(name);
        if (Host.FindExchange(name) is { } exchange)
        {
            if (ifUnused && Host.HasBindings(exchange))
            {
                throw AmqpException.Precondition($"{exchange.Label} in use");
            }

            Host.Delete(exchange);
        }

        Reply(new AmqpWriter(Method.ExchangeDeleteOk), noWait);
    }

    public void DeclareQueue(AmqpReader reader)
    {
        string name = reader.FirstName();
        (bool isPassive, bool isDurable, bool isExclusive, bool autoDeletes, bool noWait) = reader.Bits();
        if (name.StartsWith(ChannelConsumers.ReplyQueue, StringComparison.Ordinal))
        {
            int consumers =
                name == ChannelConsumers.ReplyQueue || Host.ReplyConsumers.ContainsKey(name)
                    ? 1
                    : channel.RequireQueue(name).ConsumerCount;
            Reply(new AmqpWriter(Method.QueueDeclareOk).ShortString(name).Long(0).Long(consumers), noWait);
            return;
        }

        var declared = new QueueDefinition(
            Host.Name,
            name,
            isDurable && !isExclusive,
            autoDeletes,
            reader.Table()
        )
        {
            Id = channel.Node.NextId(),
            Owner = isExclusive ? channel.Session : null,
        };
        channel.LastQueue = isPassive ? name : Declare(declared);
        BrokerQueue queue = channel.RequireQueue(channel.LastQueue);
        queue.Touch();
        Reply(
            new AmqpWriter(Method.QueueDeclareOk)
                .ShortString(channel.LastQueue)
                .Long(queue.ReadyCount)
                .Long(queue.ConsumerCount),
            noWait
        );
    }

    public void PurgeQueue(AmqpReader reader)
    {
        BrokerQueue queue = channel.RequireQueue(channel.ReadQueueName(reader));
        (int count, bool noWait) = (queue.ReadyCount, reader.Bit());
        queue.Purge();
        Reply(new AmqpWriter(Method.QueuePurgeOk).Long(count), noWait);
    }

    public void DeleteQueue(AmqpReader reader)
    {
        BrokerQueue? queue = FindQueue(channel.ReadQueueName(reader));
        (bool ifUnused, bool ifEmpty, bool noWait, _, _) = reader.Bits();
        switch (queue)
        {
            case { Definition.IsQuorum: true } when ifUnused || ifEmpty:
                throw new AmqpException(
                    ReplyCode.NotImplemented,
                    "quorum queues have no if-unused or if-empty"
                );
            case { ReadyCount: > 0 } when ifEmpty:
                throw AmqpException.Precondition($"{queue.Definition.Label} not empty");
            case { ConsumerCount: > 0 } when ifUnused:
                throw AmqpException.Precondition($"{queue.Definition.Label} in use");
            case not null:
                Host.Delete(queue);
                break;
        }

        Reply(new AmqpWriter(Method.QueueDeleteOk).Long(queue?.ReadyCount ?? 0), noWait);
    }

    public void BindExchange(AmqpReader reader) =>
        Bind(Host.RequireExchange(NotDefault(reader.FirstName())), reader, Method.ExchangeBindOk);

    public void BindQueue(AmqpReader reader)
    {
        (string name, string emptyKey) = ReadBoundQueue(reader);
        Bind(channel.RequireQueue(name).Definition, reader, Method.QueueBindOk, emptyKey);
    }

    public void UnbindExchange(AmqpReader reader) =>
        Unbind(Host.FindExchange(NotDefault(reader.FirstName())), reader, Method.ExchangeUnbindOk);

    public void UnbindQueue(AmqpReader reader)
    {
        (string name, string emptyKey) = ReadBoundQueue(reader);
        Unbind(FindQueue(name)?.Definition, reader, Method.QueueUnbindOk, emptyKey);
    }

    private static string NotDefault(string exchange) =>
        exchange.Length > 0
            ? exchange
            : throw new AmqpException(
                ReplyCode.AccessRefused,
                "operation not permitted on the default exchange"
            );

    private static void RefuseReserved(string name)
    {
        if (name.StartsWith("amq.", StringComparison.Ordinal))
        {
            throw new AmqpException(
                ReplyCode.AccessRefused,
                $"name '{name}' contains reserved prefix 'amq.*'"
            );
        }
    }

    /// <summary>Creates a queue unless it exists, and returns its name.</summary>
    private string Declare(QueueDefinition declared)
    {
        RefuseReserved(declared.Name);
        declared.Validate();
        if (Host.FindQueue(declared.Name)?.Definition is { } existing)
        {
            existing.RequireOwner(declared.Owner);
            existing.RequireEquivalent(declared);
            return existing.Name;
        }

        QueueDefinition named =
            declared.Name.Length > 0
                ? declared
                : declared with
                {
                    Name = Host.Broker.GenerateName("amq.gen-"),
                };
        Host.Add(named, []);
        Store(named);
        return named.Name;
    }

    private BrokerQueue? FindQueue(string name) =>
        Host.FindQueue(name) is null ? null : channel.RequireQueue(name);

    /// <summary>
    /// Returns the queue of a binding, and the meaning of an empty routing key. Without a name, both are the last
    /// declared queue, as in <c>expand_routing_key_shortcut</c> of rabbit_channel.
    /// </summary>
    private (string Name, string EmptyKey) ReadBoundQueue(AmqpReader reader) =>
        reader.FirstName() is { Length: > 0 } name ? (name, "") : (channel.LastQueue, channel.LastQueue);

    private void Bind(Definition target, AmqpReader reader, Method reply, string emptyKey = "")
    {
        Exchange source = Host.RequireExchange(NotDefault(reader.ShortString()));
        (string key, bool noWait, FieldTable arguments) = (
            reader.ShortString(),
            reader.Bit(),
            reader.Table()
        );
        if (
            source.Type == "headers"
            && arguments.Find("x-match") is not (null or "all" or "any" or "all-with-x" or "any-with-x")
        )
        {
            throw AmqpException.Precondition("invalid x-match field value");
        }

        var binding = new Binding(
            channel.Node.NextId(),
            source,
            target,
            key is "" ? emptyKey : key,
            arguments
        );
        if (Host.TryAdd(binding) && target.IsStored)
        {
            channel.Node.Store(binding.Id, binding);
        }

        Reply(new AmqpWriter(reply), noWait);
    }

    private void Unbind(Definition? target, AmqpReader reader, Method reply, string emptyKey = "")
    {
        (Exchange? source, string key) = (
            Host.FindExchange(NotDefault(reader.ShortString())),
            reader.ShortString()
        );

        // queue.unbind has no such field.
        bool noWait = reply == Method.ExchangeUnbindOk && reader.Bit();
        if (source is not null && target is not null)
        {
            Host.Delete(new Binding(0, source, target, key is "" ? emptyKey : key, reader.Table()));
        }

        Reply(new AmqpWriter(reply), noWait);
    }

    private void Store(Definition definition)
    {
        if (definition.IsStored)
        {
            channel.Node.Store(definition.Id, definition);
        }
    }

    private void Reply(AmqpWriter method, bool noWait) =>
        channel.Node.AfterSync(() => channel.Reply(method, noWait));
}
