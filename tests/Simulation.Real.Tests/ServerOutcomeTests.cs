using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using static Simulation.Real.Tests.TestAdapters;

namespace Simulation.Real.Tests;

/// <summary>How the errors of etcd, Redis and RabbitMQ are recorded.</summary>
public sealed class ServerOutcomeTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [SlowFact]
    public async Task Etcd_refuses_a_large_request_but_a_quota_error_is_indeterminate()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(
            RealLanguage.Etcd,
            folder,
            "quota-backend-bytes=4000000"
        );
        AdapterSettings setting = Setting(RealLanguage.Etcd, server.Port);
        await using EtcdAdapter adapter = new(setting with { ValueSize = new ByteSize(100_000) });
        await using EtcdAdapter oversized = new(setting with { ValueSize = new ByteSize(1_600_000) });
        await adapter.Prepare();

        AssertError(Outcome.Refused, "request is too large", await oversized.Execute(Write(1)));
        Assert.Equal(Answer.Succeeded(), await adapter.Execute(Read));

        Answer answer = Answer.Succeeded();
        for (int value = 0; value < 2_000 && answer.Error?.Contains("space") != true; value++)
        {
            answer = await adapter.Execute(Write(value));
        }

        AssertError(Outcome.Lost, "database space exceeded", answer);
    }

    [Theory]
    [InlineData("""{"message": "etcdserver: too many requests"}""", Outcome.Refused)]
    [InlineData("""{"message": "etcdserver: request timed out"}""", Outcome.Lost)]
    [InlineData("<html>too many requests</html>", Outcome.Lost)]
    [InlineData("[]", Outcome.Lost)]
    [InlineData("", Outcome.Lost)]
    public void An_unknown_etcd_error_is_indeterminate(string body, Outcome outcome) =>
        Assert.Equal(outcome, EtcdErrors.Classify(503, body).Outcome);

    [SlowFact]
    public async Task A_command_that_Redis_rejects_is_refused_and_has_no_effect()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Redis, folder);
        AdapterSettings setting = Setting(RealLanguage.Redis, server.Port);
        await using RedisAdapter adapter = new(setting);
        await adapter.Prepare();
        using RedisConnection admin = await RedisConnection.Open(setting.Address, Cancellation);

        foreach (
            (string name, string code) in new[]
            {
                ("maxmemory", "OOM"),
                ("min-replicas-to-write", "NOREPLICAS"),
            }
        )
        {
            await admin.SendCommand("CONFIG", "SET", name, "1");
            AssertError(Outcome.Refused, code, await adapter.Execute(Write(1)));
            AssertError(
                Outcome.Refused,
                code,
                await adapter.Execute(Write(1) with { Function = KvFunction.Cas })
            );
            await admin.SendCommand("CONFIG", "SET", name, "0");
        }

        Assert.Equal(Answer.Succeeded(), await adapter.Execute(Read));

        // A script that fails after a write keeps the write.
        RedisReply reply = await admin.SendCommand(
            "EVAL",
            "redis.call('SET', 'test:k0', 7) error('late')",
            "0"
        );
        Assert.Equal(Outcome.Lost, RedisErrors.Classify(reply.Error!).Outcome);
        Assert.Equal(Value.Of(7), (await adapter.Execute(Read)).Result);
    }

    [Theory]
    [InlineData("READONLY You can't write against a read only replica.", Outcome.Refused)]
    [InlineData("LOADING Redis is loading the dataset in memory", Outcome.Refused)]
    [InlineData("ERR Connection timed out", Outcome.Lost)]
    [InlineData("BUSYKEY", Outcome.Lost)]
    public void An_unknown_Redis_error_is_indeterminate(string error, Outcome outcome) =>
        Assert.Equal(outcome, RedisErrors.Classify(error).Outcome);

    [Theory]
    [InlineData("redis_version:7.0.15\r\nredis_mode:standalone\r\n", "Redis 7.0.15")]
    [InlineData("redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.1.0\r\n", "Valkey 9.1.0")]
    public void Valkey_is_reported_under_its_own_name(string info, string product) =>
        Assert.Equal(product, RedisAdapter.ProductOf(info));

    [SlowFact]
    public async Task A_RabbitMQ_nack_is_indeterminate_and_an_unroutable_message_is_not_confirmed()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Rabbitmq, folder);
        Dictionary<string, object?> arguments = new()
        {
            ["x-max-length"] = 1,
            ["x-overflow"] = "reject-publish",
        };
        await using RabbitAdapter adapter = new(
            Setting(RealLanguage.Rabbitmq, server.Port) with
            {
                Queue = new QueueDeclaration(arguments, null),
                Timeout = 1.Seconds,
            }
        );
        await adapter.OpenConnections();
        byte[] body = "[0,1]"u8.ToArray();

        Assert.Equal(PublishResult.NotEnqueued, await adapter.Publish(body, Cancellation));
        await adapter.Prepare();
        Assert.Equal(PublishResult.Confirmed, await adapter.Publish(body, Cancellation));
        Assert.Equal(PublishResult.Nacked, await adapter.Publish(body, Cancellation));

        Answer answer = await adapter.Send(Write(2) with { Function = KvFunction.Enqueue }, (message, _) =>
            adapter.Publish(message, Cancellation)
        );
        Assert.Equal(Outcome.Lost, answer.Outcome);
        Assert.Single((await adapter.ReadAll())[QueueDeclaration.Key].Items.ToArray());
    }

    [Fact]
    public void The_RabbitMQ_client_does_not_recover_connections_by_itself() =>
        Assert.False(RabbitAdapter.CreateFactory(Setting(RealLanguage.Rabbitmq, 1)).AutomaticRecoveryEnabled);
}
