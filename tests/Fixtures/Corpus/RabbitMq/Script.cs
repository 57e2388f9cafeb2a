using System.Text;
using System.Threading.Channels;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using RabbitMQ.Client.Exceptions;

namespace Corpus;

/// <summary>Runs the steps of a case with RabbitMQ.Client 7. cases.txt describes their syntax.</summary>
internal sealed class Script(Uri broker, string name)
{
    private readonly Dictionary<char, IConnection> _connections = [];
    private readonly Dictionary<string, IChannel> _channels = [];
    private readonly Channel<(string Source, string Text)> _events = Channel.CreateUnbounded<(
        string,
        string
    )>();
    private string _current = "a";
    private string _generatedName = "";
    private IDictionary<string, object> _lastHeaders;
    private string[] _words;

    /// <summary>The KEY=VALUE words of the current step.</summary>
    private Dictionary<string, object> Table =>
        _words
            .Select(word => word.Split('='))
            .Where(pair => pair.Length == 2)
            .ToDictionary(pair => pair[0], pair => Parse(pair[1]));

    public async Task<string[]> RunAsync(string steps)
    {
        List<string> lines = [];
        foreach (string step in steps.Split(';', StringSplitOptions.TrimEntries))
        {
            _words = step.Replace("$", name + ".").Replace("@", _generatedName).Replace("~", "").Split(' ');
            if (await TryStepAsync() is { } outcome)
            {
                lines.Add($"{name}: {step} -> {outcome.Replace(name + ".", "$")}");
            }
        }

        await Task.WhenAll(_connections.Values.Select(one => one.AbortAsync()));
        return [.. lines];
    }

    private static object Parse(string text) =>
        int.TryParse(text, out int number) ? number
        : bool.TryParse(text, out bool flag) ? flag
        : text.StartsWith('[') ? text.Trim('[', ']').Split(',').Select(Parse).ToList()
        : text;

    /// <summary>Formats a field. Omits the headers that RabbitMQ 3 and 4 do not both set.</summary>
    private static string Format(object value) =>
        value switch
        {
            byte[] text => Encoding.UTF8.GetString(text),
            AmqpTimestamp => "time",
            long number => $"{number}L",
            List<object> items => $"[{string.Join(' ', items.Select(Format))}]",
            IDictionary<string, object> table => string.Join(
                ',',
                table
                    .Where(one => !one.Key.StartsWith("x-last-death") && one is not ("x-delivery-count", 0L))
                    .Select(one => $"{one.Key}={Format(one.Value)}")
                    .Order(StringComparer.Ordinal)
            ),
            _ => $"{value}",
        };

    private bool Has(string flag) => _words.Skip(1).Contains(flag);

    private string Option(string key) =>
        _words.FirstOrDefault(word => word.StartsWith(key + ":"))?[(key.Length + 1)..];

    private async Task<string> TryStepAsync()
    {
        IChannel channel = null;
        try
        {
            switch (_words)
            {
                case ["on", var other]:
                    _current = other;
                    return null;
                case ["sleep", var milliseconds]:
                    await Task.Delay(int.Parse(milliseconds));
                    return null;
                case ["await", var count]:
                    return await AwaitEventsAsync(int.Parse(count));
                case ["disconnect"]:
                    _connections.Remove(_current[0], out IConnection connection);
                    await connection.AbortAsync();
                    return null;
                default:
                    channel = await OpenAsync();
                    Task step = Start(channel);
                    await step;
                    return (step as Task<string>)?.Result;
            }
        }
        catch (BrokerUnreachableException)
        {
            return "unreachable";
        }
        catch (Exception error) when (error is OperationInterruptedException or OperationCanceledException)
        {
            ShutdownEventArgs reason = (error as OperationInterruptedException)?.ShutdownReason
                ?? channel?.CloseReason;
            return $"error {reason?.ReplyCode} // {reason?.ReplyText}";
        }
    }

    private Task Start(IChannel channel) =>
        _words switch
        {
            ["connect", ..] => Task.CompletedTask,
            ["version"] => Task.FromResult(Format(_connections[_current[0]].ServerProperties["version"])),
            ["close"] => channel.CloseAsync(),
            ["exchange", var exchange, var type, ..] => channel.ExchangeDeclareAsync(
                exchange,
                type,
                !Has("transient"),
                Has("auto-delete"),
                Table,
                Has("passive"),
                Has("no-wait")
            ),
            ["delete-exchange", var exchange, ..] => channel.ExchangeDeleteAsync(exchange, Has("if-unused")),
            ["link", var source, var key, var target] => channel.ExchangeBindAsync(target, source, key),
            ["unlink", var source, var key, var target] => channel.ExchangeUnbindAsync(target, source, key),
            ["queue", var queue, ..] => DeclareAsync(channel, queue),
            ["count", var queue] => Show(channel.QueueDeclarePassiveAsync(queue), ok =>
                $"{ok.MessageCount} ready, {ok.ConsumerCount} consumers"
            ),
            ["bind", var source, var key, var queue, ..] => channel.QueueBindAsync(queue, source, key, Table),
            ["unbind", var source, var key, var queue, ..] => channel.QueueUnbindAsync(
                queue,
                source,
                key,
                Table
            ),
            ["purge", var queue] => Show(channel.QueuePurgeAsync(queue), count => $"{count}"),
            ["delete", var queue, ..] => Show(
                channel.QueueDeleteAsync(queue, Has("if-unused"), Has("if-empty")),
                count => $"{count}"
            ),
            ["qos", var count, ..] => channel.BasicQosAsync(0, ushort.Parse(count), Has("global")),
            ["send", var queue, var bodies, ..] => PublishAsync(channel, "", queue, bodies),
            ["publish", var exchange, var key, var bodies, ..] => PublishAsync(
                channel,
                exchange,
                key,
                bodies
            ),
            ["consume", var queue, var tag, ..] => ConsumeAsync(channel, queue, tag),
            ["cancel", var tag] => channel.BasicCancelAsync(tag),
            ["get", var queue, ..] => Show(channel.BasicGetAsync(queue, Has("no-ack")), got =>
                got is null ? "empty" : $"{Describe(got)} #{got.DeliveryTag}, {got.MessageCount} left"
            ),
            ["drain", var queue] => DrainAsync(channel, queue),
            ["ack", var tag, ..] => SettleAsync(
                channel,
                channel.BasicAckAsync(ulong.Parse(tag), Has("multiple"))
            ),
            ["nack", var tag, ..] => SettleAsync(
                channel,
                channel.BasicNackAsync(ulong.Parse(tag), Has("multiple"), Has("requeue"))
            ),
            ["reject", var tag, ..] => SettleAsync(
                channel,
                channel.BasicRejectAsync(ulong.Parse(tag), Has("requeue"))
            ),
            ["tx"] => channel.TxSelectAsync(),
            _ => throw new ArgumentException($"unknown step {string.Join(' ', _words)}"),
        };

    private static async Task<string> Show<T>(Task<T> call, Func<T, string> format) => format(await call);

    /// <summary>Makes a round trip after a method that has no reply, so that its error is seen.</summary>
    private static async Task SettleAsync(IChannel channel, ValueTask sending)
    {
        await sending;
        await channel.ExchangeDeclarePassiveAsync("amq.direct");
    }

    private async Task<IChannel> OpenAsync()
    {
        if (_connections.GetValueOrDefault(_current[0]) is not { IsOpen: true } connection)
        {
            var factory = new ConnectionFactory
            {
                Uri = broker,
                AutomaticRecoveryEnabled = Has("recover"),
                RequestedHeartbeat = TimeSpan.FromSeconds(int.Parse(Option("heartbeat") ?? "60")),
            };
            connection = _connections[_current[0]] = await factory.CreateConnectionAsync();
            if (Has("recover"))
            {
                connection.ConnectionShutdownAsync += (_, reason) =>
                    Record("connection", $"closed {reason.ReplyCode}");
                connection.RecoverySucceededAsync += (_, _) => Record("connection", "recovered");
            }
        }

        if (_channels.GetValueOrDefault(_current) is not { IsOpen: true } channel)
        {
            bool confirms = !Has("no-confirms");
            channel = _channels[_current] = await connection.CreateChannelAsync(new(confirms, confirms));
        }

        return channel;
    }

    private Task Record(string source, string text) => _events.Writer.WriteAsync((source, text)).AsTask();

    /// <summary>Waits for a number of events, and then briefly for any that should not come.</summary>
    private async Task<string> AwaitEventsAsync(int count)
    {
        for (int attempt = 0; attempt < 400 && _events.Reader.Count < count; attempt++)
        {
            await Task.Delay(50);
        }

        await Task.Delay(150);
        var events = await _events.Reader.ReadAllAsync().Take(_events.Reader.Count).ToListAsync();
        return string.Join(
            " | ",
            events
                .GroupBy(one => one.Source, one => one.Text)
                .Select(group => $"{group.Key}: {string.Join(' ', group)}")
                .Order(StringComparer.Ordinal)
                .DefaultIfEmpty("nothing")
        );
    }

    private async Task DeclareAsync(IChannel channel, string queue)
    {
        Dictionary<string, object> table = Table;
        if (Has("quorum"))
        {
            table["x-queue-type"] = "quorum";
        }

        _generatedName = await channel.QueueDeclareAsync(
            queue,
            !Has("transient"),
            Has("exclusive"),
            Has("auto-delete"),
            table
        );
    }

    private async Task<string> PublishAsync(IChannel channel, string exchange, string key, string bodies)
    {
        List<string> failures = [];
        foreach (string body in bodies.Split(','))
        {
            var properties = new BasicProperties
            {
                Persistent = !Has("transient"),
                Headers = Has("same-headers") ? _lastHeaders : Table,
                Expiration = Option("ttl"),
                ReplyTo = Option("reply-to"),
                UserId = Option("user"),
                CorrelationId = Option("id"),
                Priority = byte.Parse(Option("priority") ?? "0"),
            };
            try
            {
                byte[] bytes = Encoding.UTF8.GetBytes(body.PadRight(int.Parse(Option("size") ?? "0")));
                await channel.BasicPublishAsync(exchange, key, Has("mandatory"), properties, bytes);
            }
            catch (PublishException error)
            {
                failures.Add($"{body} {(error.IsReturn ? "returned" : "nacked")}");
            }
        }

        return failures.Count == 0 ? null : string.Join(", ", failures);
    }

    private async Task ConsumeAsync(IChannel channel, string queue, string tag)
    {
        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += (_, one) =>
            Record(tag, Describe(one.Body, one.Redelivered, one.BasicProperties));
        if (Has("watch"))
        {
            consumer.UnregisteredAsync += (_, _) => Record(tag, "cancelled");
        }

        await channel.BasicConsumeAsync(queue, Has("no-ack"), tag, false, Has("exclusive"), Table, consumer);
    }

    private async Task<string> DrainAsync(IChannel channel, string queue)
    {
        List<string> messages = [];
        while (await channel.BasicGetAsync(queue, autoAck: true) is { } got)
        {
            messages.Add(Describe(got));
        }

        return string.Join(' ', messages.DefaultIfEmpty("empty"));
    }

    private string Describe(BasicGetResult got) => Describe(got.Body, got.Redelivered, got.BasicProperties);

    private string Describe(
        ReadOnlyMemory<byte> body,
        bool isRedelivered,
        IReadOnlyBasicProperties properties
    )
    {
        _generatedName = properties.ReplyTo ?? _generatedName;
        properties.Headers?.Remove(Constants.PublishSequenceNumberHeader);
        _lastHeaders = properties.Headers;
        string details = Format(properties.Headers) + properties.Expiration + properties.CorrelationId;
        return (body.Length is 0 or > 20 ? $"{body.Length}B" : Encoding.UTF8.GetString(body.Span))
            + (isRedelivered ? "*" : "")
            + (details.Length == 0 ? "" : $"({details})");
    }
}
