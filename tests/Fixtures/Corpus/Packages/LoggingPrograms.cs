using System.Collections.Concurrent;
using NLog.Targets;
using NLog.Targets.Wrappers;
using Serilog;
using Serilog.Configuration;
using Serilog.Context;
using Serilog.Core;
using Serilog.Events;

namespace Corpus;

/// <summary>Serilog and NLog.</summary>
public static class LoggingPrograms
{
    public static async Task SerilogStaticLogger()
    {
        WriteLine($"enabled: {Log.IsEnabled(LogEventLevel.Fatal)}");
        var sink = new Sink();
        Log.Logger = new LoggerConfiguration()
            .Enrich.FromLogContext()
            .WriteTo.Sink((ILogEventSink)sink)
            .CreateLogger();
        using var tenant = LogContext.PushProperty("Tenant", "north");
        await Task.Delay(50);
        Log.Information("Sold {Count}", 3);
        Pause();
        WriteLine(Join(sink.Events.Select(entry => $"{entry.RenderMessage()} {entry.Properties["Tenant"]}")));
    }

    public static async Task SerilogBatches()
    {
        var sink = new Sink();
        var options = new BatchingOptions
        {
            EagerlyEmitFirstEvent = false,
            BufferingTimeLimit = TimeSpan.FromMilliseconds(50),
        };
        Log.Logger = new LoggerConfiguration().WriteTo.Sink(sink, options).CreateLogger();
        Pause();
        Log.Information("first");
        Log.Information("second");
        await Eventually(() => sink.Events.Count >= 2);
        WriteLine(Join(sink.Events.Select(entry => entry.RenderMessage())));
    }

    public static async Task SerilogRequests()
    {
        var sink = new Sink();
        await using var app = await Serve(
            app =>
            {
                app.UseSerilogRequestLogging();
                app.MapGet("/stock", () => "3");
            },
            builder =>
                builder.Services.AddSerilog(logger =>
                    logger
                        .MinimumLevel.Override("Microsoft", LogEventLevel.Fatal)
                        .WriteTo.Sink((ILogEventSink)sink)
                )
        );
        Pause();
        await app.Client().GetStringAsync("/stock");
        await Eventually(() => !sink.Events.IsEmpty);
        Pause();
        WriteLine(
            Join(
                sink.Events.Select(entry =>
                    $"{entry.Properties["RequestPath"]} {entry.Properties["StatusCode"]}"
                )
            )
        );
    }

    public static async Task NLogAsyncTarget()
    {
        WriteLine($"configured: {NLog.LogManager.Configuration is not null}");
        var (target, owner) = (new MemoryTarget { Layout = "${message} ${gdc:owner}" }, Unique());
        var configuration = new NLog.Config.LoggingConfiguration();
        configuration.AddRuleForAllLevels(new AsyncTargetWrapper("async", target));
        NLog.LogManager.Configuration = configuration;
        NLog.GlobalDiagnosticsContext.Set("owner", owner);
        Pause();
        NLog.LogManager.GetLogger("Shop").Info("sold");
        await Eventually(() => target.Logs.Count > 0);
        Pause();
        WriteLine(Join(target.Logs).Replace(owner, "here"));
    }

    private sealed class Sink : ILogEventSink, IBatchedLogEventSink
    {
        public ConcurrentQueue<LogEvent> Events { get; } = new();

        public void Emit(LogEvent entry) => Events.Enqueue(entry);

        public Task EmitBatchAsync(IReadOnlyCollection<LogEvent> batch)
        {
            batch.ToList().ForEach(Emit);
            return Task.CompletedTask;
        }
    }
}
