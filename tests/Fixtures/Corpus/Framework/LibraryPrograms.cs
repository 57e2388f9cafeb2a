using System.Diagnostics;
using System.Linq.Expressions;
using System.Net;
using System.Net.Sockets;
using Corpus.Library;

namespace Corpus;

/// <summary>What a library keeps in static fields.</summary>
public static class LibraryPrograms
{
    public static async Task StaticTimer()
    {
        var first = CoarseClock.Ticks;
        WriteLine($"ticks: {await Eventually(() => CoarseClock.Ticks >= first + 3)}");
    }

    public static async Task BackgroundThread()
    {
        WriteLine($"job {await Worker.Submit().WaitAsync(Limit)}");
        Pause();
        WriteLine($"job {await Worker.Submit().WaitAsync(Limit)}");
    }

    public static async Task DelayLoop()
    {
        var item = Unique();
        Batcher.Pending.Enqueue(item);
        WriteLine($"flushed: {await Eventually(() => Batcher.Flushed.Contains(item))}");
        Pause();
        WriteLine($"items: {Batcher.Flushed.Count}");
    }

    public static async Task SharedHttpClient()
    {
        await using var app = await Serve(app => app.MapGet("/", (HttpContext http) => http.Connection.Id));
        Connections.Http.BaseAddress = app.Address();
        var first = await Connections.Http.GetStringAsync("/");
        Pause();
        WriteLine($"same connection: {first == await Connections.Http.GetStringAsync("/")}");
    }

    public static async Task ConnectionPool()
    {
        WriteLine($"idle: {Connections.Idle}");
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await Connections.Send((IPEndPoint)listener.LocalEndpoint, 1);
        Pause();
        await Connections.Send((IPEndPoint)listener.LocalEndpoint, 2);
        using var accepted = await listener.AcceptTcpClientAsync().WaitAsync(Limit);
        var bytes = new byte[2];
        await accepted.GetStream().ReadExactlyAsync(bytes).AsTask().WaitAsync(Limit);
        WriteLine($"received: {Join(bytes)}; idle: {Connections.Idle}");
    }

    public static void IdGenerator()
    {
        WriteLine($"{Ids<string>.Next()} {Ids<int>.Next()} {Ids<Uri>.Next()}");
        Pause();
        WriteLine($"{Ids<string>.Next()} {Ids<int>.Next()}");
    }

    public static void InstanceId()
    {
        var directory = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), "instances"));
        var path = Path.Combine(directory.FullName, Instance.Id.ToString());
        WriteLine($"registered before: {File.Exists(path)}");
        File.WriteAllText(path, "up");
        Pause();
        WriteLine($"stable: {path.EndsWith(Instance.Id.ToString())}; new: {Instance.Id != Guid.NewGuid()}");
    }

    public static void StartTime()
    {
        var (before, timestamp, tenant) = (DateTime.UtcNow, Stopwatch.GetTimestamp(), Unique());
        Environment.SetEnvironmentVariable("CORPUS_TENANT", tenant);
        Pause();
        WriteLine(
            $"started on first use: {Instance.Started >= before && Instance.StartedTimestamp >= timestamp}"
        );
        WriteLine($"not in the future: {Instance.Started <= DateTime.UtcNow}");
        WriteLine($"own tenant: {Instance.Tenant == tenant}");
    }

    public static void SentinelInExpression()
    {
        Expression<Func<object>> read = () => Sentinel.Missing;
        WriteLine($"compiled by the library: {Sentinel.Compiled() == Sentinel.Missing}");
        WriteLine($"compiled here: {read.Compile()() == Sentinel.Missing}");
        WriteLine($"interpreted: {read.Compile(preferInterpretation: true)() == Sentinel.Missing}");
        WriteLine($"reflection: {typeof(Sentinel).GetField("Missing").GetValue(null) == Sentinel.Missing}");
    }

    public static void StaticEventSource()
    {
        WriteLine(
            $"enabled: {Telemetry.Log.IsEnabled()}; error: {Telemetry.Log.ConstructionException?.Message}"
        );
        var listener = new EventRecorder("Corpus-Library");
        Pause();
        Telemetry.Log.Sent("hello");
        Pause();
        WriteLine($"events: {Join(listener.Names)}");
    }

    public static void StaticActivitySource()
    {
        WriteLine($"listeners: {Telemetry.Activities.HasListeners()}");
        var stopped = ActivityRecorder.Listen("Corpus.Library");
        Pause();
        Telemetry.Activities.StartActivity("send")?.Dispose();
        Pause();
        WriteLine($"activities: {Join(stopped.Select(activity => activity.OperationName))}");
    }
}
