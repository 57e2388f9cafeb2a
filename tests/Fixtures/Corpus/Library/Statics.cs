using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Tracing;
using System.Linq.Expressions;
using System.Net;
using System.Net.Sockets;

namespace Corpus.Library;

public static class CoarseClock
{
    private static int _ticks;
    private static readonly Timer Timer = new(_ => Interlocked.Increment(ref _ticks), null, 20, 20);

    public static int Ticks => Volatile.Read(ref _ticks);
}

public static class Worker
{
    private static readonly BlockingCollection<TaskCompletionSource<int>> Jobs = [];

    static Worker() => new Thread(Work) { IsBackground = true }.Start();

    public static Task<int> Submit()
    {
        var job = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        Jobs.Add(job);
        return job.Task;
    }

    private static void Work()
    {
        var done = 0;
        foreach (var job in Jobs.GetConsumingEnumerable())
        {
            job.SetResult(++done);
        }
    }
}

public static class Batcher
{
    public static readonly ConcurrentQueue<string> Pending = new();
    public static readonly ConcurrentQueue<string> Flushed = new();

    static Batcher() => _ = Task.Run(Flush);

    private static async Task Flush()
    {
        while (true)
        {
            await Task.Delay(20);
            while (Pending.TryDequeue(out var item))
            {
                Flushed.Enqueue(item);
            }
        }
    }
}

public static class Connections
{
    public static readonly HttpClient Http = new();
    private static readonly ConcurrentBag<TcpClient> Pool = [];

    public static int Idle => Pool.Count;

    public static async Task Send(IPEndPoint server, byte value)
    {
        if (!Pool.TryTake(out var client))
        {
            client = new TcpClient();
            await client.ConnectAsync(server);
        }
        await client.GetStream().WriteAsync(new[] { value });
        Pool.Add(client);
    }
}

public static class Instance
{
    public static readonly Guid Id = Guid.NewGuid();
    public static readonly DateTime Started = DateTime.UtcNow;
    public static readonly long StartedTimestamp = Stopwatch.GetTimestamp();
    public static readonly string Tenant = Environment.GetEnvironmentVariable("CORPUS_TENANT");

    // With a static constructor, the fields are set on first use and not earlier.
    static Instance() { }
}

public static class Ids<T>
{
    private static long _last;

    public static long Next() => Interlocked.Increment(ref _last);
}

public static class Sentinel
{
    public static readonly object Missing = new();
    public static readonly Func<object> Compiled = Expression
        .Lambda<Func<object>>(Expression.Field(null, typeof(Sentinel), nameof(Missing)))
        .Compile();
}

[EventSource(Name = "Corpus-Library")]
public sealed class Telemetry : EventSource
{
    public static readonly Telemetry Log = new();
    public static readonly ActivitySource Activities = new("Corpus.Library");

    [Event(1)]
    public void Sent(string message) => WriteEvent(1, message);
}
