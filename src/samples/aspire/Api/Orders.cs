using System.Text.Json;
using Npgsql;
using RabbitMQ.Client;

/// <summary>Stores orders, and announces each one to the worker.</summary>
sealed class Orders(NpgsqlDataSource database, IConnection bus)
{
    public Task CreateTables() =>
        Query(
            """
            create table if not exists orders (id bigint primary key);
            create table if not exists outbox (id bigint primary key);
            create table if not exists shipments (id bigint primary key);
            """
        );

    public Task<object?> Count() => Query("select count(*) from orders");

    /// <summary>The bug: if the second write fails, the order exists but is never shipped.</summary>
    public async Task PlaceWithDualWrite(long id)
    {
        await Query("insert into orders values ($1)", id);
        await Publish(id);
    }

    /// <summary>The fix: one transaction stores both the order and its message.</summary>
    public Task PlaceWithOutbox(long id) =>
        Query("with placed as (insert into orders values ($1)) insert into outbox values ($1)", id);

    /// <summary>Deletes a message only after the broker has confirmed it, so it may be sent twice.</summary>
    public async Task DrainOutbox()
    {
        while (await Query("select min(id) from outbox") is long id)
        {
            await Publish(id);
            await Query("delete from outbox where id = $1", id);
        }
    }

    private async Task Publish(long id)
    {
        await using IChannel channel = await bus.CreateChannelAsync(
            new(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true)
        );
        await channel.QueueDeclareAsync("orders", durable: true, exclusive: false, autoDelete: false);
        await channel.BasicPublishAsync(
            exchange: "",
            routingKey: "orders",
            mandatory: true,
            new BasicProperties { Persistent = true },
            JsonSerializer.SerializeToUtf8Bytes(id)
        );
    }

    private async Task<object?> Query(string sql, long? id = null)
    {
        await using NpgsqlCommand command = database.CreateCommand(sql);
        if (id is not null)
        {
            command.Parameters.AddWithValue(id);
        }

        return await command.ExecuteScalarAsync();
    }
}
