using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Testing;

namespace Simulation.Real.Tests;

/// <summary>Confirms on real servers the answers that the tests of the product models expect.</summary>
public sealed class KeyCallTests
{
    private const string RedisCas = """
        if (redis.call('GET', KEYS[1]) or 'nil') ~= ARGV[1] then return nil end
        if ARGV[2] == 'nil' then return redis.call('DEL', KEYS[1]) end
        return redis.call('SET', KEYS[1], unpack(ARGV, 2))
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [SlowFact]
    public async Task Redis_gives_the_answers_of_the_table()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Redis, folder);
        using RedisConnection redis = await RedisConnection.Open(
            new IPEndPoint(IPAddress.Loopback, server.Port),
            Cancellation
        );

        await AssertAnswers(call => Call(redis, call));
    }

    [SlowFact]
    public async Task Etcd_gives_the_answers_of_the_table()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Etcd, folder);
        using HttpEndpoint etcd = new(new IPEndPoint(IPAddress.Loopback, server.Port), 1);

        await AssertAnswers(call => Call(etcd, call));
    }

    private static async Task AssertAnswers(Func<KeyCall, Task<string>> play)
    {
        IEnumerable<KeyCall> random = Enumerable.Range(1, 10).SelectMany(seed => KeyCall.Generate(seed, 60));
        foreach (KeyCall call in KeyCall.Basic.Concat(random).Concat(KeyCall.Expiring))
        {
            if (call.Verb != "wait")
            {
                Assert.Equal(call, call with { Answer = await play(call) });
                continue;
            }

            // This row expires after all the others, and after etcd's next scan.
            await play(new("put", "timer", "ok", "1", TtlSeconds: 5));
            for (int poll = 0; await play(new("get", "timer", "")) != KeyCall.Nil; poll++)
            {
                Assert.True(poll < 300, "the row never expired");
                await Task.Delay(100, Cancellation);
            }
        }
    }

    private static async Task<string> Call(RedisConnection redis, KeyCall call)
    {
        string[] ttl = call.TtlSeconds == 0 ? [] : ["EX", $"{call.TtlSeconds}"];
        string[] command = call switch
        {
            { Verb: "get" } => ["GET", call.Key],
            { Verb: "put" } => ["SET", call.Key, call.Value, .. ttl],
            { Verb: "delete" } => ["DEL", call.Key],
            { Verb: "add" } => ["INCRBY", call.Key, call.Value],
            { Expected: KeyCall.Nil, Value: not KeyCall.Nil } => ["SET", call.Key, call.Value, "NX", .. ttl],
            _ => ["EVAL", RedisCas, "1", call.Key, call.Expected, call.Value, .. ttl],
        };
        RedisReply reply = await redis.SendCommand(command);
        string? value = reply.Value.IsNil ? reply.Text : reply.Value.ToString();
        return reply.Error is not null ? "refused"
            : call.Verb is "get" or "add" ? value ?? KeyCall.Nil
            : value is null ? "mismatch"
            : "ok";
    }

    private static async Task<string> Call(HttpEndpoint etcd, KeyCall call)
    {
        byte[] key = Encoding.UTF8.GetBytes(call.Key);
        if (call.Verb is "get" or "add")
        {
            JsonNode? row = (await Post(etcd, "kv/range", new { key }))["kvs"]?[0];
            string held = row is null
                ? KeyCall.Nil
                : Encoding.UTF8.GetString(Convert.FromBase64String((string)row["value"]!));
            return call.Verb == "get" ? held : await Add(etcd, key, held, call.Value);
        }

        JsonNode? lease =
            call.TtlSeconds == 0
                ? null
                : (await Post(etcd, "lease/grant", new { TTL = call.TtlSeconds }))["ID"];
        object change =
            call.Value == KeyCall.Nil
                ? new { request_delete_range = new { key } }
                : new
                {
                    request_put = new
                    {
                        key,
                        value = Encoding.UTF8.GetBytes(call.Value),
                        lease = (string?)lease ?? "0",
                    },
                };
        object[] compare =
            call.Verb != "cas" ? []
            : call.Expected == KeyCall.Nil
                ?
                [
                    new
                    {
                        key,
                        target = "CREATE",
                        create_revision = 0,
                    },
                ]
            :
            [
                new
                {
                    key,
                    target = "VALUE",
                    value = Encoding.UTF8.GetBytes(call.Expected),
                },
            ];
        JsonNode reply = await Post(etcd, "kv/txn", new { compare, success = new[] { change } });
        return (bool?)reply["succeeded"] == true ? "ok" : "mismatch";
    }

    /// <summary>Writes the sum and keeps the key's lease, because etcd has no increment.</summary>
    private static async Task<string> Add(HttpEndpoint etcd, byte[] key, string held, string amount)
    {
        if (KeyCall.Sum(held, amount) is not { } sum)
        {
            return "refused";
        }

        await Post(
            etcd,
            "kv/put",
            new
            {
                key,
                value = Encoding.UTF8.GetBytes(sum),
                ignore_lease = held != KeyCall.Nil,
            }
        );
        return sum;
    }

    private static async Task<JsonNode> Post(HttpEndpoint etcd, string path, object body)
    {
        HttpResult result = await etcd.Send(
            "POST",
            "/v3/" + path,
            JsonSerializer.Serialize(body),
            TimeSpan.FromSeconds(30)
        );
        Assert.True(result.IsSuccess, result.Body);
        return JsonNode.Parse(result.Body)!;
    }
}
