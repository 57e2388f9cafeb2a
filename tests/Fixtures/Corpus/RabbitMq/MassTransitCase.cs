using System.Threading.Channels;
using MassTransit;

namespace Corpus;

public record Placed(int Id);

public record Question(int Number);

public record Answer(int Number);

/// <summary>Uses publish, retries, faults, a quorum queue, and request and response.</summary>
internal static class MassTransitCase
{
    public static async Task<string[]> RunAsync(Uri broker)
    {
        var seen = Channel.CreateUnbounded<string>();
        Task Record(string text) => seen.Writer.WriteAsync(text).AsTask();
        IBusControl bus = Bus.Factory.CreateUsingRabbitMq(rabbit =>
        {
            rabbit.Host(broker);
            rabbit.ReceiveEndpoint("orders", endpoint =>
            {
                endpoint.UseMessageRetry(retry => retry.Immediate(1));
                endpoint.Handler<Placed>(one =>
                    one.Message.Id % 5 == 0
                        ? throw new InvalidOperationException()
                        : Record($"handled {one.Message.Id}")
                );
                endpoint.Handler<Question>(one => one.RespondAsync(new Answer(one.Message.Number + 1)));
            });
            rabbit.ReceiveEndpoint("faults", endpoint =>
            {
                endpoint.SetQuorumQueue(3);
                endpoint.Handler<Fault<Placed>>(one => Record($"fault {one.Message.Message.Id}"));
            });
        });
        await bus.StartAsync(TimeSpan.FromSeconds(60));
        await bus.PublishBatch(Enumerable.Range(0, 10).Select(id => new Placed(id)));
        List<string> lines = await seen.Reader.ReadAllAsync().Take(10).ToListAsync();
        lines.Add(
            $"{(await bus.CreateRequestClient<Question>().GetResponse<Answer>(new Question(1))).Message}"
        );
        await bus.StopAsync();
        return
        [
            "masstransit: " + string.Join(", ", lines.Order(StringComparer.Ordinal)),
            .. await new Script(broker, "masstransit").RunAsync("count orders; count orders_error"),
        ];
    }
}
