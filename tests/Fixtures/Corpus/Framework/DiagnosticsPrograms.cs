using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Corpus;

/// <summary>The framework's registries of listeners.</summary>
public static class DiagnosticsPrograms
{
    public static void OwnActivities()
    {
        var source = new ActivitySource("Shop");
        WriteLine($"listeners: {source.HasListeners()}");
        var stopped = ActivityRecorder.Listen("Shop");
        Pause();
        using (source.StartActivity("order"))
        {
            source.StartActivity("pay").Dispose();
        }
        Pause();
        WriteLine(
            Join(stopped.Select(activity => $"{activity.OperationName}<{activity.Parent?.OperationName}"))
        );
    }

    public static async Task HttpActivities()
    {
        var stopped = ActivityRecorder.Listen("System.Net.Http", "Microsoft.AspNetCore");
        await CallOwnServer();
        await Eventually(() => stopped.Count >= 2);
        Pause();
        WriteLine(Join(stopped.Select(activity => activity.Kind).Order()));
        WriteLine($"traces: {stopped.DistinctBy(activity => activity.TraceId).Count()}");
    }

    public static void IdFormat()
    {
        WriteLine($"{Activity.DefaultIdFormat} {Activity.ForceDefaultIdFormat}");
        Activity.DefaultIdFormat = ActivityIdFormat.Hierarchical;
        Activity.ForceDefaultIdFormat = true;
        var changes = 0;
        Activity.CurrentChanged += (_, _) => changes++;
        Pause();
        WriteLine(new Activity("work").Start().IdFormat);
        Pause();
        WriteLine($"changes: {changes}");
    }

    public static async Task Propagator()
    {
        await using var app = await Serve(app =>
            app.MapGet("/", (HttpRequest request) => request.Headers.ContainsKey("traceparent"))
        );
        using var activity = new Activity("call").Start();
        WriteLine($"propagated: {await app.Client().GetStringAsync("/")}");
        DistributedContextPropagator.Current = DistributedContextPropagator.CreateNoOutputPropagator();
        Pause();
        WriteLine($"propagated: {await app.Client().GetStringAsync("/")}");
    }

    public static void OwnMeter()
    {
        var meter = new Meter("Shop");
        var orders = meter.CreateCounter<long>("orders");
        meter.CreateObservableGauge("stock", () => 7L);
        WriteLine($"enabled: {orders.Enabled}");
        var seen = new ConcurrentQueue<string>();
        var listener = Measure(instrument => instrument.Meter.Name == "Shop", seen);
        Pause();
        orders.Add(3);
        listener.RecordObservableInstruments();
        Pause();
        WriteLine(Join(seen));
    }

    public static async Task HttpMeters()
    {
        var seen = new ConcurrentQueue<string>();
        Measure(instrument => instrument.Name.EndsWith(".request.duration"), seen);
        await CallOwnServer();
        await Eventually(() => seen.Count >= 2);
        Pause();
        WriteLine(Join(seen.Order()));
    }

    public static void OwnDiagnosticListener()
    {
        var own = new DiagnosticListener("Shop");
        WriteLine($"enabled: {own.IsEnabled()}");
        var seen = Subscribe("Shop");
        Pause();
        own.Write("Ordered", 1);
        Pause();
        WriteLine(Join(seen));
    }

    public static async Task HttpDiagnosticListener()
    {
        var seen = Subscribe("HttpHandlerDiagnosticListener");
        await CallOwnServer();
        Pause();
        WriteLine(Join(seen.Order()));
    }

    public static async Task HttpEventSource()
    {
        var listener = new EventRecorder("System.Net.Http");
        await CallOwnServer();
        Pause();
        WriteLine(
            Join(
                listener
                    .Names.Where(name => name is "RequestStart" or "RequestStop" or "ConnectionEstablished")
                    .Order()
            )
        );
    }

    public static void TraceListeners()
    {
        WriteLine(
            $"listeners: {Trace.Listeners.Count}; flush: {Trace.AutoFlush}; indent: {Trace.IndentSize}"
        );
        var text = new StringWriter();
        Trace.Listeners.Add(new TextWriterTraceListener(text));
        (Trace.AutoFlush, Trace.IndentSize) = (true, 2);
        Pause();
        Trace.WriteLine("traced");
        Pause();
        Write(text);
    }

    public static void FirstChanceExceptions()
    {
        var seen = 0;
        AppDomain.CurrentDomain.FirstChanceException += (_, data) =>
            seen += data.Exception is RankException ? 1 : 0;
        Pause();
        WriteLine(Outcome(() => throw new RankException()));
        Pause();
        WriteLine($"seen: {seen}");
    }

    private static async Task CallOwnServer()
    {
        await using var app = await ServeText("hello");
        Pause();
        WriteLine(await app.Client().GetStringAsync("/"));
    }

    private static MeterListener Measure(Func<Instrument, bool> wanted, ConcurrentQueue<string> seen)
    {
        var listener = new MeterListener
        {
            InstrumentPublished = (instrument, self) =>
            {
                if (wanted(instrument))
                {
                    self.EnableMeasurementEvents(instrument);
                }
            },
        };
        listener.SetMeasurementEventCallback<long>(
            (instrument, value, _, _) => seen.Enqueue($"{instrument.Name}={value}")
        );
        listener.SetMeasurementEventCallback<double>((instrument, _, _, _) => seen.Enqueue(instrument.Name));
        listener.Start();
        return listener;
    }

    private static ConcurrentQueue<string> Subscribe(string name)
    {
        var seen = new ConcurrentQueue<string>();
        var events = new Observer<KeyValuePair<string, object>>(pair => seen.Enqueue(pair.Key));
        DiagnosticListener.AllListeners.Subscribe(
            new Observer<DiagnosticListener>(listener =>
            {
                if (listener.Name == name)
                {
                    listener.Subscribe(events);
                }
            })
        );
        return seen;
    }
}
