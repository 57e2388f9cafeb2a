using System.Diagnostics;
using System.Net.Sockets;
using System.Text;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Real.Adapters;

/// <summary>
/// The adapter for RabbitMQ, based on the official .NET client. Like a simulated producer, it republishes a
/// message until the broker confirms it.
/// </summary>
/// <remarks>Source: RabbitMQ .NET client guide 7, and documentation, "Publisher Confirms".</remarks>
internal sealed class RabbitAdapter(AdapterSettings setting) : Adapter
{
    private const string MarkerQueue = "simlab_allowed";
    private static readonly TimeSpan BackoffMin = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan BackoffMax = TimeSpan.FromSeconds(1);

    /// <summary>How long a started server may take to serve requests after it opens its port.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);

    private readonly SemaphoreSlim _connectLock = new(1);
    private IConnection? _connection;
    private IChannel? _channel;

    /// <summary>Whether the adapter has a connection that is not known to be broken.</summary>
    public bool IsConnected => _connection?.IsOpen == true;

    private (string Own, string Aside) QueueNames => QueueDeclaration.QueueNamesFor(setting.Prefix);

    /// <summary>
    /// Returns whether an exception is a broker or network failure, as opposed to a bug in simlab.
    /// </summary>
    public static bool IsBrokerFailure(Exception failure) =>
        failure
            is OperationInterruptedException
                or BrokerUnreachableException
                or AlreadyClosedException
                or RabbitMQClientException
                or SocketException
                or IOException
                or OperationCanceledException
                or ObjectDisposedException
                or TimeoutException;

    /// <summary>Creates a connection factory with automatic recovery turned off.</summary>
    public static ConnectionFactory CreateFactory(AdapterSettings setting) =>
        new()
        {
            HostName = setting.Address.Address.ToString(),
            Port = setting.Address.Port,
            UserName = setting.Options.User ?? "guest",
            Password = setting.Password ?? "guest",
            AutomaticRecoveryEnabled = false,
            TopologyRecoveryEnabled = false,
            RequestedHeartbeat = TimeSpan.FromSeconds(60),
        };

    /// <inheritdoc/>
    public override async Task Prepare()
    {
        QueueDeclaration shape = setting.Queue
            ?? throw new InvariantViolation("RabbitMQ can only replace a queue");
        if (shape.DeadLetterQueue is { } deadLetter)
        {
            await RunAdmin(channel => DeclareQueue(channel, QueueNames.Aside, deadLetter));
        }

        await RunAdmin(channel => DeclareQueue(channel, QueueNames.Own, shape));
    }

    /// <inheritdoc/>
    public override Task OpenConnections() => RunAdmin(_ => Task.CompletedTask);

    /// <inheritdoc/>
    public override Task<Answer> Execute(Demand demand) => Send(demand, Publish);

    /// <summary>
    /// Publishes a message repeatedly until it is confirmed or the producer's timeout expires.
    /// </summary>
    public async Task<Answer> Send(
        Demand demand,
        Func<byte[], CancellationToken, Task<PublishResult>> publish
    )
    {
        Invariant.That(demand.Function == KvFunction.Enqueue);
        byte[] body = Encoding.UTF8.GetBytes(demand.Argument.ToString());
        long startedAt = Stopwatch.GetTimestamp();
        TimeSpan deadline = setting.Timeout.ToTimeSpan();
        TimeSpan attemptTimeout = setting.PublishTimeout.ToTimeSpan();
        TimeSpan pause = BackoffMin;
        bool mayBeEnqueued = false;
        while (true)
        {
            TimeSpan left = deadline - Stopwatch.GetElapsedTime(startedAt);
            if (left <= TimeSpan.Zero)
            {
                return mayBeEnqueued
                    ? Answer.Lost("not confirmed in time")
                    : Answer.Refused("not confirmed in time");
            }

            using CancellationTokenSource attempt = new(left < attemptTimeout ? left : attemptTimeout);
            PublishResult result = await publish(body, attempt.Token);
            if (result == PublishResult.Confirmed)
            {
                return Answer.Succeeded();
            }

            mayBeEnqueued |= result != PublishResult.NotEnqueued;
            await Task.Delay(pause);
            pause = pause * 2 < BackoffMax ? pause * 2 : BackoffMax;
        }
    }

    /// <inheritdoc/>
    public override async Task<IReadOnlyDictionary<string, Value>> ReadAll()
    {
        List<Value> all = [];
        foreach (
            string queue in setting.Queue?.DeadLetterQueue is null
                ? [QueueNames.Own]
                : new[] { QueueNames.Own, QueueNames.Aside }
        )
        {
            await RunAdmin(async channel =>
            {
                // With automatic acknowledgement, a broken connection would make a stored message look lost.
                while (await channel.BasicGetAsync(queue, autoAck: false) is { } delivery)
                {
                    all.Add(ValueOf(delivery.Body));
                    await channel.BasicAckAsync(delivery.DeliveryTag, multiple: false);
                }
            });
        }

        return new Dictionary<string, Value>(StringComparer.Ordinal)
        {
            [QueueDeclaration.Key] = Value.Of([.. all]),
        };
    }

    /// <summary>Returns the number of messages in the dead-letter queue.</summary>
    public async Task<long> CountDeadLetters()
    {
        long count = 0;
        if (setting.Queue?.DeadLetterQueue is not null)
        {
            await RunAdmin(async channel => count = await channel.MessageCountAsync(QueueNames.Aside));
        }

        return count;
    }

    /// <inheritdoc/>
    public override async Task<string> GetProductName()
    {
        string version = "";
        await RunAdmin(channel =>
        {
            version = _connection?.ServerProperties?["version"] is byte[] versionBytes
                ? Encoding.UTF8.GetString(versionBytes)
                : "";
            return Task.CompletedTask;
        });
        return "RabbitMQ " + version;
    }

    /// <inheritdoc/>
    public override async Task Remove()
    {
        await RunAdmin(channel => channel.QueueDeleteAsync(QueueNames.Own));
        await RunAdmin(channel => channel.QueueDeleteAsync(QueueNames.Aside));
    }

    /// <inheritdoc/>
    public override async Task<bool> IsAllowed()
    {
        try
        {
            await using IConnection connection = await CreateFactory(setting).CreateConnectionAsync();
            await using IChannel channel = await connection.CreateChannelAsync();
            await channel.QueueDeclarePassiveAsync(MarkerQueue);
            return true;
        }
        catch (OperationInterruptedException)
        {
            // The marker queue does not exist.
            return false;
        }
        catch (Exception failure) when (IsBrokerFailure(failure))
        {
            throw UnreachableError(failure);
        }
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        if (_connection is { } connection)
        {
            _connection = null;
            await connection.AbortAsync();
            await connection.DisposeAsync();
        }
    }

    /// <summary>Parses a message body of the form <c>[producer, number]</c>.</summary>
    public static Value ValueOf(ReadOnlyMemory<byte> body)
    {
        string[] parts = Encoding.UTF8.GetString(body.Span).Trim('[', ']').Split(',');
        return Value.Of([
            .. parts.Select(part =>
                Value.Of(long.Parse(part, System.Globalization.CultureInfo.InvariantCulture))
            ),
        ]);
    }

    private static async Task DeclareQueue(IChannel channel, string name, QueueDeclaration shape) =>
        await channel.QueueDeclareAsync(
            name,
            durable: true,
            exclusive: false,
            autoDelete: false,
            arguments: shape.ArgumentsFor(name[..name.LastIndexOf('.')])
        );

    /// <summary>Publishes a message once and waits for the broker to confirm it.</summary>
    public async Task<PublishResult> Publish(byte[] body, CancellationToken deadline)
    {
        IChannel channel;
        try
        {
            channel = await OpenChannel(deadline);
        }
        catch (Exception failure) when (IsBrokerFailure(failure))
        {
            return PublishResult.NotEnqueued;
        }

        try
        {
            var properties = new BasicProperties { Persistent = true };

            // Without 'mandatory', the broker also confirms a message that it routed to no queue.
            await channel.BasicPublishAsync("", QueueNames.Own, mandatory: true, properties, body, deadline);
            return PublishResult.Confirmed;
        }
        catch (PublishException rejection)
        {
            return rejection.IsReturn ? PublishResult.NotEnqueued : PublishResult.Nacked;
        }
        catch (Exception failure) when (IsBrokerFailure(failure))
        {
            return PublishResult.NoResponse;
        }
    }

    /// <summary>Returns the channel that all messages share, and reopens it if necessary.</summary>
    private async Task<IChannel> OpenChannel(CancellationToken deadline)
    {
        await _connectLock.WaitAsync(deadline);
        try
        {
            if (_connection?.IsOpen != true)
            {
                _connection = await CreateFactory(setting).CreateConnectionAsync(deadline);
            }

            if (_channel?.IsOpen != true)
            {
                CreateChannelOptions options = new(
                    publisherConfirmationsEnabled: true,
                    publisherConfirmationTrackingEnabled: true,
                    outstandingPublisherConfirmationsRateLimiter: null
                );
                _channel = await _connection.CreateChannelAsync(options, deadline);
            }

            return _channel;
        }
        finally
        {
            _connectLock.Release();
        }
    }

    /// <summary>
    /// Runs an administrative request. A failure is reported as a problem with the scenario.
    /// </summary>
    private async Task RunAdmin(Func<IChannel, Task> action)
    {
        long startedAt = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                await action(await OpenChannel(CancellationToken.None));
                return;
            }
            catch (Exception failure) when (IsBrokerFailure(failure))
            {
                if (!setting.MayBeStarting || Stopwatch.GetElapsedTime(startedAt) > StartTimeout)
                {
                    throw UnreachableError(failure);
                }
            }

            await Task.Delay(BackoffMin);
        }
    }

    private RealSystemException UnreachableError(Exception failure) =>
        new("nodes", $"AMQP request to {setting.Address} failed: {failure.Message}");
}
