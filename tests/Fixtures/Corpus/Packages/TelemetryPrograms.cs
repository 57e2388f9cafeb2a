using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using OpenTelemetry;
using OpenTelemetry.Context.Propagation;
using OpenTelemetry.Exporter;
using OpenTelemetry.Logs;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;

namespace Corpus;

/// <summary>OpenTelemetry.</summary>
public static class TelemetryPrograms
{
    private static readonly ActivitySource Source = new("Shop");

    public static async Task BatchedSpans()
    {
        WriteLine($"listeners: {Source.HasListeners()}");
        var exporter = new SpanExporter();
        var provider = Sdk.CreateTracerProviderBuilder()
            .AddSource("Shop")
            .AddProcessor(new BatchActivityExportProcessor(exporter, scheduledDelayMilliseconds: 50))
            .Build();
        Pause();
        using (Source.StartActivity("order"))
        {
            Source.StartActivity("pay").Dispose();
        }
        await Eventually(() => exporter.Spans.Count >= 2);
        Pause();
        WriteLine(Join(exporter.Spans.Select(span => span.DisplayName)));
        GC.KeepAlive(provider);
    }

    public static void Metrics()
    {
        var metrics = new List<Metric>();
        var provider = Sdk.CreateMeterProviderBuilder()
            .AddMeter("Shop")
            .AddRuntimeInstrumentation()
            .AddInMemoryExporter(metrics)
            .Build();
        Pause();
        new Meter("Shop").CreateCounter<long>("orders").Add(3);
        Pause();
        provider.ForceFlush();
        foreach (var point in metrics.Single(metric => metric.Name == "orders").GetMetricPoints())
        {
            WriteLine($"orders: {point.GetSumLong()}");
        }
        WriteLine($"runtime metrics: {metrics.Count(metric => metric.Name == "dotnet.gc.collections")}");
    }

    public static void Logs()
    {
        var records = new List<LogRecord>();
        var factory = LoggerFactory.Create(logging =>
            logging.AddOpenTelemetry(options => options.AddInMemoryExporter(records))
        );
        using var activity = new Activity("order").Start();
        factory.CreateLogger("Shop").LogWarning("Sold {Count}", 3);
        Pause();
        WriteLine($"{records.Single().Body}; in trace: {records.Single().TraceId == activity.TraceId}");
    }

    public static void DefaultPropagator()
    {
        WriteLine(Propagators.DefaultTextMapPropagator.GetType().Name);
        var propagator = new BaggagePropagator();
        Sdk.SetDefaultTextMapPropagator(propagator);
        Pause();
        WriteLine($"own: {Propagators.DefaultTextMapPropagator == propagator}");
    }

    public static async Task HttpInstrumentation()
    {
        var exporter = new SpanExporter();
        await using var app = await Serve(
            app => app.MapGet("/", () => Baggage.GetBaggage("tenant")),
            builder => builder.Services.AddOpenTelemetry().WithTracing(exporter.TraceHttp)
        );
        Pause();
        Baggage.SetBaggage("tenant", "north");
        WriteLine(await app.Client().GetStringAsync("/"));
        await exporter.Report(2);
    }

    public static async Task OtlpExport()
    {
        var bodies = new ConcurrentQueue<string>();
        await using var collector = await Serve(app =>
            app.MapPost("/v1/traces", async (HttpRequest request) =>
                bodies.Enqueue(await new StreamReader(request.Body).ReadToEndAsync())
            )
        );
        using var provider = Sdk.CreateTracerProviderBuilder()
            .AddSource("Shop")
            .AddOtlpExporter(options =>
            {
                options.Endpoint = new Uri(collector.Address(), "/v1/traces");
                options.Protocol = OtlpExportProtocol.HttpProtobuf;
                options.BatchExportProcessorOptions.ScheduledDelayMilliseconds = 50;
            })
            .Build();
        Pause();
        var name = Unique();
        Source.StartActivity(name).Dispose();
        await Eventually(() => !bodies.IsEmpty);
        Pause();
        WriteLine($"own span in each request: {Join(bodies.Select(body => body.Contains(name)))}");
    }
}

internal sealed class SpanExporter : BaseExporter<Activity>
{
    public ConcurrentQueue<Activity> Spans { get; } = new();

    public override ExportResult Export(in Batch<Activity> batch)
    {
        foreach (var span in batch)
        {
            Spans.Enqueue(span);
        }
        return ExportResult.Success;
    }

    public void TraceHttp(TracerProviderBuilder tracing) =>
        tracing
            .AddAspNetCoreInstrumentation()
            .AddHttpClientInstrumentation()
            .AddProcessor(new SimpleActivityExportProcessor(this));

    public async Task Report(int expected)
    {
        await Eventually(() => Spans.Count >= expected);
        Pause();
        WriteLine(
            Join(Spans.Select(span => $"{span.Kind} {span.DisplayName}").Order(StringComparer.Ordinal))
        );
        WriteLine($"traces: {Spans.DistinctBy(span => span.TraceId).Count()}");
    }
}
