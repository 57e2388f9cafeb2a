using System.Net.Sockets;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Language.Format;

namespace Simulation.Real.Adapters;

/// <summary>
/// The adapter for Redis and compatible servers. Every key is prefixed with the run's name.
/// </summary>
internal sealed class RedisAdapter : Adapter
{
    private const string MarkerKey = "simlab_allowed";

    /// <summary>An atomic compare-and-set. The empty string represents an absent value.</summary>
    private const string CasScript =
        "if (redis.call('GET',KEYS[1]) or '')==ARGV[1] then redis.call('SET',KEYS[1],ARGV[2]) return 1 end return 0";

    private const int DeleteBatchSize = 500;
    private const int StartTriesMax = 1_000;
    private static readonly TimeSpan StartRetryDelay = TimeSpan.FromMilliseconds(30);

    private static readonly TimeSpan ReplicaTimeout = TimeSpan.FromSeconds(30);

    private readonly AdapterSettings _settings;
    private readonly Task<RedisConnection>?[] _connections;
    private readonly ValuePadding _valuePadding;
    private readonly Lock _gate = new();
    private int _nextConnection;

    public RedisAdapter(AdapterSettings setting)
    {
        _settings = setting;
        _valuePadding = new ValuePadding(setting.ValueSize);
        _connections = new Task<RedisConnection>?[
            Math.Clamp(setting.ClientCount, 1, Math.Max(1, setting.Connections))
        ];
    }

    /// <inheritdoc/>
    public override async Task Prepare()
    {
        RedisReply reply = await RunAdmin("SET", _settings.Prefix, "1", "NX");
        if (reply.Text != "OK")
        {
            throw new RealSystemException("nodes", $"the key '{_settings.Prefix}' already exists");
        }

        if (_settings.Options.Route == RealRoute.Sentinel)
        {
            await AwaitReplicas(_settings.Options.Nodes.Count - 1);
        }
    }

    /// <inheritdoc/>
    public override async Task OpenConnections()
    {
        foreach (
            Task<RedisConnection> connection in Enumerable
                .Range(0, _connections.Length)
                .Select(_ => NextConnection(default))
        )
        {
            await AwaitConnection(connection);
        }
    }

    /// <inheritdoc/>
    public override async Task<Answer> Execute(Demand demand)
    {
        TimeSpan timeout = (demand.Patience ?? _settings.Timeout).ToTimeSpan();
        Task<RedisConnection> taken = NextConnection(timeout);
        RedisConnection connection;
        try
        {
            connection = taken.IsCompletedSuccessfully ? taken.Result : await taken.WaitAsync(timeout);
        }
        catch (Exception failure)
            when (failure
                    is SocketException
                        or TimeoutException
                        or IOException
                        or OperationCanceledException
                        or RealSystemException
            )
        {
            return Answer.Unsent;
        }

        try
        {
            return ToAnswer(await Send(connection, demand).WaitAsync(timeout), demand.Function);
        }
        catch (TimeoutException)
        {
            connection.Retire(timeout);
            return Answer.Late;
        }
        catch (IOException broken)
        {
            return Answer.Lost(broken.Message);
        }
    }

    /// <inheritdoc/>
    public override async Task<IReadOnlyDictionary<string, Value>> ReadAll()
    {
        KvFunction read =
            _settings.Functions.Contains(KvFunction.AddElement) ? KvFunction.ReadSet
            : _settings.Functions.Contains(KvFunction.Enqueue) ? KvFunction.Enqueue
            : KvFunction.Read;
        Dictionary<string, Value> all = new(StringComparer.Ordinal);
        for (int number = 0; number < _settings.KeyCount; number++)
        {
            string key = $"k{number}";
            RedisReply reply = read switch
            {
                KvFunction.ReadSet => await RunAdmin("SMEMBERS", PrefixedKey(key)),
                KvFunction.Enqueue => await RunAdmin("LRANGE", PrefixedKey(key), "0", "-1"),
                _ => await RunAdmin("GET", PrefixedKey(key)),
            };
            all.Add(key, reply.Value);
        }

        return all;
    }

    /// <inheritdoc/>
    public override async Task<string> GetProductName() =>
        ProductOf((await RunAdmin("INFO", "server")).Text ?? "");

    /// <summary>Returns the product and version in an INFO reply. Valkey also reports a Redis version.</summary>
    public static string ProductOf(string info)
    {
        string? Field(string name) =>
            info.Split('\n', StringSplitOptions.TrimEntries)
                .FirstOrDefault(line => line.StartsWith(name + ":", StringComparison.Ordinal))
                ?[(name.Length + 1)..];

        return Field("valkey_version") is { } version
            ? $"Valkey {version}"
            : $"Redis {Field("redis_version")}";
    }

    /// <inheritdoc/>
    public override async Task Remove()
    {
        IEnumerable<string> keys = Enumerable
            .Range(0, _settings.KeyCount)
            .Select(key => PrefixedKey($"k{key}"));
        foreach (string[] batch in keys.Append(_settings.Prefix).Chunk(DeleteBatchSize))
        {
            await RunAdmin(["DEL", .. batch]);
        }
    }

    /// <inheritdoc/>
    public override async Task<bool> IsAllowed() =>
        (await RunAdmin("EXISTS", MarkerKey)).Value == Value.Of(1);

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        foreach (Task<RedisConnection> opened in _connections.OfType<Task<RedisConnection>>())
        {
            try
            {
                (await opened).Dispose();
            }
            catch (Exception failure)
                when (failure is SocketException or OperationCanceledException or IOException)
            {
                // The connection never opened.
            }
        }
    }

    /// <summary>
    /// Waits until all replicas have synchronized. Sentinel does not promote an empty replica.
    /// </summary>
    private async Task AwaitReplicas(int count)
    {
        RedisReply reply = await RunAdmin("WAIT", $"{count}", $"{ReplicaTimeout.TotalMilliseconds}");
        if (reply.Value != Value.Of(count))
        {
            throw new RealSystemException(
                "nodes",
                $"only {reply.Value} of {count} replicas have synchronized"
            );
        }
    }

    private string PrefixedKey(string key) => $"{_settings.Prefix}:{key}";

    private Task<RedisReply> Send(RedisConnection connection, in Demand demand)
    {
        string key = PrefixedKey(demand.Key);
        string argument =
            demand.Function == KvFunction.Increment
                ? demand.Argument.ToString()
                : _valuePadding.Pad(demand.Argument);
        return demand.Function switch
        {
            KvFunction.Read or KvFunction.ReadCounter => connection.SendCommand("GET", key),
            KvFunction.Write => connection.SendCommand("SET", key, argument),
            KvFunction.Cas => connection.SendCommand(
                "EVAL",
                CasScript,
                "1",
                key,
                demand.Expected.IsNil ? "" : _valuePadding.Pad(demand.Expected),
                argument
            ),
            KvFunction.Increment => connection.SendCommand("INCRBY", key, argument),
            KvFunction.GenerateId => connection.SendCommand("INCR", key),
            KvFunction.AddElement => connection.SendCommand("SADD", key, argument),
            KvFunction.RemoveElement => connection.SendCommand("SREM", key, argument),
            KvFunction.ReadSet => connection.SendCommand("SMEMBERS", key),
            KvFunction.Enqueue => connection.SendCommand("RPUSH", key, argument),
            KvFunction.Dequeue => connection.SendCommand("LPOP", key),
            _ => throw new InvariantViolation("the adapter does not support this operation"),
        };
    }

    private static Answer ToAnswer(in RedisReply reply, KvFunction function) =>
        reply.Error is { } error ? RedisErrors.Classify(error)
        : function == KvFunction.Cas && reply.Value == Value.Of(0) ? Answer.Mismatch(function)
        : function == KvFunction.Dequeue && reply.Value.IsNil ? Answer.Mismatch(function)
        : KvFunctions.IsRead(function) ? Answer.Succeeded(KvFunctions.ReadFrom(reply.Value, function))
        : function is KvFunction.Dequeue or KvFunction.GenerateId ? Answer.Succeeded(reply.Value)
        : Answer.Succeeded();

    /// <summary>
    /// Returns the next connection in round-robin order, and reopens it if it is no longer usable.
    /// </summary>
    private Task<RedisConnection> NextConnection(TimeSpan timeout)
    {
        lock (_gate)
        {
            int index = _nextConnection;
            _nextConnection = (_nextConnection + 1) % _connections.Length;
            bool isUsable =
                _connections[index] is { } known
                && (!known.IsCompleted || (known.IsCompletedSuccessfully && known.Result.IsUsable));
            return isUsable ? _connections[index]! : _connections[index] = OpenConnection(timeout);
        }
    }

    private async Task<RedisConnection> OpenConnection(TimeSpan timeout)
    {
        using CancellationTokenSource deadline = new(timeout == default ? 5.Seconds.ToTimeSpan() : timeout);
        RedisConnection connection = await RedisConnection.Open(_settings.Address, deadline.Token);
        if (_settings.Password is { } password)
        {
            string[] user = _settings.Options.User is { } name ? [name] : [];
            await SendHandshake(connection, ["AUTH", .. user, password], "password-from", deadline.Token);
        }

        if (_settings.Options.Database is { } database)
        {
            await SendHandshake(connection, ["SELECT", database], "database", deadline.Token);
        }

        return connection;
    }

    private static async Task SendHandshake(
        RedisConnection connection,
        string[] command,
        string key,
        CancellationToken deadline
    )
    {
        RedisReply reply = await connection.SendCommand(command).WaitAsync(deadline);
        if (reply.Error is { } error)
        {
            connection.Dispose();
            throw new RealSystemException(key, $"Redis rejected {command[0]}: {error}");
        }
    }

    /// <summary>
    /// Runs an administrative command. A failure is reported as a problem with the scenario.
    /// </summary>
    private async Task<RedisReply> RunAdmin(params string[] command)
    {
        for (int tries = 1; ; tries++)
        {
            bool mayWait = _settings.MayBeStarting && tries < StartTriesMax;
            try
            {
                RedisReply reply = await (await NextConnection(default)).SendCommand(command);
                if (reply.Error is null)
                {
                    return reply;
                }

                if (!mayWait || !reply.Error.StartsWith("LOADING", StringComparison.Ordinal))
                {
                    throw new RealSystemException(
                        reply.Error.StartsWith("NOAUTH", StringComparison.Ordinal)
                            ? "password-from"
                            : "nodes",
                        $"Redis rejected {command[0]}: {reply.Error}"
                    );
                }
            }
            catch (Exception failure)
                when (failure is SocketException or IOException or OperationCanceledException)
            {
                if (!mayWait)
                {
                    throw new RealSystemException(
                        "nodes",
                        $"Redis request to {_settings.Address} failed: {failure.Message}"
                    );
                }
            }

            await Task.Delay(StartRetryDelay);
        }
    }

    private async Task AwaitConnection(Task<RedisConnection> connection)
    {
        try
        {
            await connection;
        }
        catch (Exception failure)
            when (failure is SocketException or IOException or OperationCanceledException)
        {
            throw new RealSystemException(
                "nodes",
                $"cannot connect to Redis at {_settings.Address}: {failure.Message}"
            );
        }
    }
}
