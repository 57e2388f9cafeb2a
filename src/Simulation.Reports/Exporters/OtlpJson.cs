using System.Globalization;
using System.Text;
using Simulation.Histories;
using Simulation.Histories.Writing;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Traces;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Exporters;

/// <summary>
/// Exports a run's operations as OTLP JSON client spans, with child spans for traced requests. Simulated time
/// starts at the Unix epoch.
/// </summary>
/// <remarks>
/// Sources: OpenTelemetry Protocol 1.x, JSON Protobuf encoding (hexadecimal ids, times as strings);
/// OpenTelemetry, "OTLP File Exporter" (JSON Lines).
/// </remarks>
internal static class OtlpJson
{
    private const int SpanKindServer = 2;
    private const int SpanKindClient = 3;
    private const int StatusOk = 1;
    private const int StatusError = 2;
    private const int LineBytesMax = 500_000;

    /// <summary>
    /// Returns one export request per line. Requests are split because the Collector's file receiver
    /// truncates lines at 1 MiB.
    /// </summary>
    public static string Write(RunResult run)
    {
        StringBuilder text = new();
        foreach (WorkloadOutcome workload in run.Workloads)
        {
            List<object?> spans = [];
            long length = 0;
            foreach (JsonMap span in Spans(run, workload))
            {
                long own = Encoding.UTF8.GetByteCount(JsonText.Line(span));
                if (spans.Count > 0 && length + own > LineBytesMax)
                {
                    text.Append(JsonText.Line(ExportRequest([ResourceSpans(run, workload, spans)])));
                    spans = [];
                    length = 0;
                }

                spans.Add(span);
                length += own;
            }

            text.Append(JsonText.Line(ExportRequest([ResourceSpans(run, workload, spans)])));
        }

        return text.ToString();
    }

    /// <summary>
    /// Returns a single request body for <c>POST /v1/traces</c>, with one resource per workload.
    /// </summary>
    public static string WriteRequest(RunResult run) =>
        JsonText.Write(
            ExportRequest(
                run.Workloads.Select(workload => ResourceSpans(run, workload, Spans(run, workload)))
            )
        );

    private static JsonMap ExportRequest(IEnumerable<object?> resources) =>
        new JsonMap().With("resourceSpans", resources);

    private static IEnumerable<JsonMap> Spans(RunResult run, WorkloadOutcome workload) =>
        workload
            .History.Operations.Select(operation => OperationSpan(run, workload.Name, operation))
            .Concat(TracedSpans(run, workload));

    private static JsonMap ResourceSpans(
        RunResult run,
        WorkloadOutcome workload,
        IEnumerable<object?> spans
    ) =>
        new JsonMap()
            .With(
                "resource",
                new JsonMap().With(
                    "attributes",
                    new List<object?>
                    {
                        Attribute("service.name", workload.Name),
                        Attribute("simlab.run", run.Id),
                        Attribute("simlab.scenario", run.Scenario),
                    }
                )
            )
            .With(
                "scopeSpans",
                new List<object?>
                {
                    new JsonMap().With("scope", new JsonMap().With("name", "simlab")).With("spans", spans),
                }
            );

    private static JsonMap OperationSpan(RunResult run, string workload, Operation operation)
    {
        ulong id = Trace.Hash($"{run.Id}/{workload}/{operation.Index}");
        SimTime end = operation.Completed ?? SimTime.Zero + run.Duration;
        List<object?> attributes =
        [
            Attribute("simlab.process", operation.Process.ToString(CultureInfo.InvariantCulture)),
            Attribute("simlab.outcome", HistoryJsonl.TypeOf(operation.Outcome)),
            Attribute("simlab.argument", operation.Argument.ToString()),
            Attribute("simlab.result", operation.Result.ToString()),
        ];
        JsonMap status = new JsonMap().With(
            "code",
            operation.Outcome == Outcome.Succeeded ? StatusOk : StatusError
        );
        return new JsonMap()
            .With("attributes", attributes)
            .With("endTimeUnixNano", FormatTime(end))
            .With("kind", SpanKindClient)
            .With("name", OperationWords.Title(operation))
            .With("spanId", Figures.Hash(id))
            .With("startTimeUnixNano", FormatTime(operation.Invoked))
            .With("status", operation.Error is null ? status : status.With("message", operation.Error))
            .With("traceId", Figures.Hash(run.Fingerprint) + Figures.Hash(id));
    }

    private static IEnumerable<JsonMap> TracedSpans(RunResult run, WorkloadOutcome workload) =>
        RequestTrace
            .Of(run)
            .Where(trace => trace.Workload == workload.Name)
            .SelectMany(trace => trace.Spans.Select(span => ChildSpan(run, trace, span)));

    /// <summary>Converts a child span of a traced request.</summary>
    private static JsonMap ChildSpan(RunResult run, RequestTrace trace, SpanOutcome span)
    {
        ulong root = Trace.Hash($"{run.Id}/{trace.Workload}/{trace.Operation.Index}");
        ulong parent = span.Parent is { } number ? IdOf(run, number) : root;
        return new JsonMap()
            .With("attributes", new List<object?> { Attribute("simlab.process", span.Place) })
            .With("endTimeUnixNano", FormatTime(span.End ?? SimTime.Zero + run.Duration))
            .With("kind", span.IsCall ? SpanKindClient : SpanKindServer)
            .With("name", span.IsCall ? $"ask {span.Place}" : span.Place)
            .With("parentSpanId", Figures.Hash(parent))
            .With("spanId", Figures.Hash(IdOf(run, span.Number)))
            .With("startTimeUnixNano", FormatTime(span.Begin))
            .With(
                "status",
                span.Status == "ok"
                    ? new JsonMap().With("code", StatusOk)
                    : new JsonMap().With("code", StatusError).With("message", span.Status)
            )
            .With("traceId", Figures.Hash(run.Fingerprint) + Figures.Hash(root));
    }

    private static ulong IdOf(RunResult run, int span) => Trace.Hash($"{run.Id}/span/{span}");

    private static string FormatTime(SimTime time) => time.Nanoseconds.ToString(CultureInfo.InvariantCulture);

    private static JsonMap Attribute(string key, string value) =>
        new JsonMap().With("key", key).With("value", new JsonMap().With("stringValue", value));
}
