using System.Threading.Channels;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;
using Simulation.Real.Adapters;

namespace Simulation.Real.Loads;

/// <summary>A consumer of a real queue that behaves like a simulated consumer.</summary>
/// <param name="number">The consumer's index in its group.</param>
/// <param name="options">The group's options.</param>
/// <param name="brokers">The broker nodes. Each consumer starts at a different one.</param>
/// <param name="random">The random source for processing times.</param>
/// <param name="clock">The run's clock.</param>
/// <param name="recorder">Records deliveries and metrics.</param>
internal sealed class RealConsumer(
    int number,
    ConsumersOptions options,
    IReadOnlyList<AdapterSettings> brokers,
    RandomStream random,
    RealClock clock,
    ConsumerRecorder recorder
) : IDisposable
{
    /// <summary>The reconnection delay, which matches the official client's default.</summary>
    private static readonly TimeSpan ReconnectDelay = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);

    private CancellationTokenSource _stopSource = new();
    private Task _runTask = Task.CompletedTask;
    private volatile TaskCompletionSource? _resumeSignal;

    /// <summary>Stops completing messages until <see cref="Resume"/> is called.</summary>
    public void Pause() => _resumeSignal = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Resume() => _resumeSignal?.TrySetResult();

    public void Start()
    {
        _stopSource.Dispose();
        _stopSource = new CancellationTokenSource();
        CancellationToken stopping = _stopSource.Token;
        _runTask = Task.Run(() => Run(stopping));
    }

    /// <summary>Stops the consumer immediately, as if its process had died.</summary>
    public Task Kill()
    {
        _stopSource.Cancel();
        return _runTask;
    }

    /// <inheritdoc/>
    public void Dispose() => _stopSource.Dispose();

    private async Task Run(CancellationToken stopping)
    {
        for (int attempt = number; !stopping.IsCancellationRequested; attempt++)
        {
            try
            {
                await Consume(brokers[attempt % brokers.Count], stopping);
            }
            catch (Exception failure) when (RabbitAdapter.IsBrokerFailure(failure))
            {
                // Reconnect to the next broker after the delay.
            }

            await Task.Delay(ReconnectDelay, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task Consume(AdapterSettings setting, CancellationToken stopping)
    {
        IConnection connection = await RabbitAdapter.CreateFactory(setting).CreateConnectionAsync(stopping);
        var deliveries = Channel.CreateUnbounded<Delivery>();
        List<Delivery> all = [];
        try
        {
            IChannel channel = await connection.CreateChannelAsync(cancellationToken: stopping);
            if (options.Prefetch is { } prefetch)
            {
                await channel.BasicQosAsync(0, (ushort)prefetch, global: false, stopping);
            }

            var consumer = new AsyncEventingBasicConsumer(channel);
            consumer.ReceivedAsync += async (_, received) =>
            {
                Delivery one = new(
                    received.DeliveryTag,
                    RabbitAdapter.ValueOf(received.Body),
                    recorder.Begin(number)
                );
                all.Add(one);
                if (received.Redelivered)
                {
                    recorder.Count("redeliveries");
                }

                if (options.Settle == SettleRule.Before)
                {
                    one.IsSettling = channel.IsOpen;
                    await channel.BasicAckAsync(received.DeliveryTag, multiple: false, stopping);
                    recorder.End(one.Operation, Outcome.Succeeded, one.Value, null);
                }

                deliveries.Writer.TryWrite(one);
            };
            channel.ChannelShutdownAsync += (_, _) =>
            {
                deliveries.Writer.TryComplete();
                return Task.CompletedTask;
            };
            string queue = QueueDeclaration.QueueNamesFor(setting.Prefix).Own;

            // RabbitMQ 4.3 cancels a quorum queue's consumer that times out, and leaves its channel open.
            consumer.UnregisteredAsync += (_, _) =>
                channel.IsOpen
                    ? channel.BasicConsumeAsync(queue, autoAck: false, consumer, stopping)
                    : Task.CompletedTask;
            await channel.BasicConsumeAsync(queue, autoAck: false, consumer, stopping);
            await foreach (Delivery one in deliveries.Reader.ReadAllAsync(stopping))
            {
                await ProcessDelivery(channel, one, stopping);
            }
        }
        finally
        {
            // The client raises a shorter timeout of its own to 5 s.
            await connection
                .AbortAsync(CancellationToken.None)
                .WaitAsync(CloseTimeout, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            EndUnsettled([.. all], stopping.IsCancellationRequested ? "killed" : "connection lost");
        }
    }

    /// <summary>The broker requeues unacknowledged messages, so only an ack in flight is indeterminate.</summary>
    private void EndUnsettled(Delivery[] deliveries, string reason)
    {
        foreach (Delivery one in deliveries)
        {
            recorder.End(one.Operation, one.IsSettling ? Outcome.Lost : Outcome.Refused, Value.Nil, reason);
        }
    }

    private async Task ProcessDelivery(IChannel channel, Delivery one, CancellationToken stopping)
    {
        await clock.WaitUntil(clock.Now + new SimDuration(options.Work.Draw(random)), stopping);
        await (_resumeSignal?.Task ?? Task.CompletedTask).WaitAsync(stopping);
        bool isPoison = options.IsPoison(one.Value);
        if (!isPoison)
        {
            recorder.Count("done");
        }
        else if (options.OnPoison is PoisonRule.Skip or PoisonRule.DeadLetter)
        {
            recorder.Count(options.OnPoison == PoisonRule.Skip ? "skipped" : "dead-letters");
        }

        if (options.Settle == SettleRule.Before)
        {
            return;
        }

        if (isPoison && options.OnPoison != PoisonRule.Skip)
        {
            bool isRequeued = options.OnPoison != PoisonRule.DeadLetter;
            one.IsSettling = !isRequeued && channel.IsOpen;
            await channel.BasicRejectAsync(one.Tag, requeue: isRequeued, stopping);
            recorder.End(
                one.Operation,
                isRequeued ? Outcome.Refused : Outcome.Succeeded,
                isRequeued ? Value.Nil : one.Value,
                isRequeued ? "returned" : null
            );
            return;
        }

        one.IsSettling = channel.IsOpen;
        await channel.BasicAckAsync(one.Tag, multiple: false, stopping);
        recorder.End(one.Operation, Outcome.Succeeded, one.Value, null);
    }

    /// <summary>A message that the broker delivered to this consumer.</summary>
    private sealed record Delivery(ulong Tag, Value Value, RealOperation Operation)
    {
        /// <summary>Whether an ack or a final reject may have been sent.</summary>
        public bool IsSettling { get; set; }
    }
}
