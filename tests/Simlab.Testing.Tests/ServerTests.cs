using System.Net.Sockets;
using Npgsql;
using RabbitMQ.Client;

namespace Simlab.Testing.Tests;

public sealed class ServerTests
{
    [SlowFact]
    public async Task A_body_reaches_real_servers_and_follows_a_failover()
    {
        Requirement.Linux("real servers");
        Requirement.Installed("postgres", Directory.Exists("/usr/lib/postgresql") ? "postgres" : null);
        Requirement.Installed("redis", File.Exists("/usr/bin/redis-server") ? "redis" : null);

        await Simulate.Run(1, static async lab =>
        {
            string database = lab.Postgres("db", replicas: 2, "synchronous_mode: true");
            string[] cache = lab.Redis("cache").Split(':');
            lab.Faults.Crash("db-1", at: TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(1));

            await Query(database, "create table orders as select 42 number");
            await Task.Delay(TimeSpan.FromSeconds(40));
            Assert.Equal(42, await Query(database, "delete from orders returning number"));

            using var redis = new TcpClient(cache[0], int.Parse(cache[1]));
            await redis.GetStream().WriteAsync("PING\r\n"u8.ToArray());
            using var replies = new StreamReader(redis.GetStream());
            Assert.Equal("+PONG", await replies.ReadLineAsync());
        });
    }

    [SlowFact]
    public Task A_body_finds_only_its_persistent_message_after_a_crash_of_RabbitMQ() =>
        Simulate.Run(1, static async lab =>
        {
            var factory = new ConnectionFactory { Uri = new Uri(lab.RabbitMq("bus")) };

            // A classic queue does not sync, so the message is safe only after the write-back at 30 s.
            lab.Faults.Crash("bus", at: TimeSpan.FromSeconds(40), TimeSpan.FromSeconds(1));
            await using IConnection connection = await factory.CreateConnectionAsync();
            await using IChannel channel = await connection.CreateChannelAsync();
            await channel.QueueDeclareAsync("jobs", durable: true, exclusive: false, autoDelete: false);
            await channel.BasicPublishAsync(
                "",
                "jobs",
                false,
                new BasicProperties { Persistent = true },
                new byte[1]
            );
            await channel.BasicPublishAsync("", "jobs", new byte[1]);

            // The client notices the power failure at its next heartbeat, and then recovers.
            await Task.Delay(TimeSpan.FromSeconds(110));

            Assert.Equal(1u, await channel.MessageCountAsync("jobs"));
        });

    private static async Task<object?> Query(string database, string sql)
    {
        await using var source = NpgsqlDataSource.Create(database);
        await using NpgsqlCommand command = source.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }
}
