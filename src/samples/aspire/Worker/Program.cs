using System.Text.Json;
using Npgsql;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

var builder = Host.CreateApplicationBuilder(args);
builder.AddNpgsqlDataSource("orders");
builder.AddRabbitMQClient("bus");

var host = builder.Build();
var database = host.Services.GetRequiredService<NpgsqlDataSource>();
IChannel channel = await host.Services.GetRequiredService<IConnection>().CreateChannelAsync();
await channel.QueueDeclareAsync("orders", durable: true, exclusive: false, autoDelete: false);

var consumer = new AsyncEventingBasicConsumer(channel);
consumer.ReceivedAsync += async (_, message) =>
{
    try
    {
        // A message can arrive twice, so the insert is idempotent.
        await using var ship = database.CreateCommand(
            "insert into shipments values ($1) on conflict do nothing"
        );
        ship.Parameters.AddWithValue(JsonSerializer.Deserialize<long>(message.Body.Span));
        await ship.ExecuteNonQueryAsync();
        await channel.BasicAckAsync(message.DeliveryTag, multiple: false);
    }
    catch (NpgsqlException)
    {
        await Task.Delay(TimeSpan.FromSeconds(1));
        await channel.BasicNackAsync(message.DeliveryTag, multiple: false, requeue: true);
    }
};
await channel.BasicConsumeAsync("orders", autoAck: false, consumer);
await host.RunAsync();
