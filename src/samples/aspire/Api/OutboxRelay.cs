/// <summary>Publishes the messages in the outbox, and retries until the broker has them.</summary>
sealed class OutboxRelay(Orders orders, ILogger<OutboxRelay> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        using PeriodicTimer timer = new(TimeSpan.FromMilliseconds(500));
        while (await timer.WaitForNextTickAsync(stopping))
        {
            try
            {
                await orders.DrainOutbox();
            }
            catch (Exception failure)
            {
                log.LogWarning("The outbox was not drained: {Reason}", failure.Message);
            }
        }
    }
}
