using Simulation.Reports.Files;
using Simulation.Reports.Traces;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Exporters;

/// <summary>A format that exports one run to another tool.</summary>
/// <param name="Name">The value of <c>--to</c> that selects it.</param>
/// <param name="File">The default file name.</param>
/// <param name="Summary">A one-line description that names the tool.</param>
/// <param name="Write">Formats a run and its trace.</param>
internal sealed record RunExporter(
    string Name,
    string File,
    string Summary,
    Func<RunResult, IReadOnlyList<TraceLine>, string> Write
)
{
    /// <summary>The data that the format contains, which decides the stored files that it is exported from.</summary>
    internal ExportedData Data { get; init; } = ExportedData.Operations;

    /// <summary>
    /// For metrics, returns the export given the text of the stored <see cref="File"/>, the name of the design, and the
    /// only workload to keep or null.
    /// </summary>
    internal Func<string, string, string?, string>? Select { get; init; }
}

/// <summary>The data of a run that an export format contains.</summary>
internal enum ExportedData
{
    /// <summary>The operations of each workload's own clients, with the spans and faults.</summary>
    Operations,

    /// <summary>The whole histories, as a checker needs them.</summary>
    Histories,

    /// <summary>The event log.</summary>
    Events,

    /// <summary>The metrics, which every result stores in the export's own format.</summary>
    Metrics,
}

/// <summary>The export formats of <c>simlab export</c>.</summary>
internal static class RunExporterCatalog
{
    /// <summary>All formats.</summary>
    public static IReadOnlyList<RunExporter> All { get; } =
    [
        new("shiviz", "shiviz.log", "a ShiViz log, for a space-time diagram of messages", (_, trace) =>
            ShiVizLog.Write(trace)
        )
        {
            Data = ExportedData.Events,
        },
        new("jepsen", "history.edn", "an EDN history for Jepsen, Knossos and Elle", (run, _) =>
            JepsenEdn.Write(run)
        )
        {
            Data = ExportedData.Histories,
        },
        new("otlp", "otlp.json", "spans for the OpenTelemetry Collector's file receiver", (run, _) =>
            OtlpJson.Write(run)
        ),
        new("otlp-request", "otlp-request.json", "spans as one request body for POST /v1/traces", (run, _) =>
            OtlpJson.WriteRequest(run)
        ),
        new(
            "openmetrics",
            "openmetrics.txt",
            "metrics for promtool tsdb create-blocks-from openmetrics",
            (run, _) => OpenMetricsText.Write([run])
        )
        {
            Data = ExportedData.Metrics,
            Select = OpenMetricsText.Select,
        },
        new(
            "chrome-trace",
            "trace.json",
            "a trace for chrome://tracing and Perfetto, with one row per client",
            (run, _) => ChromeTrace.Write(run)
        ),
        new("csv", "metrics.csv", "a CSV table with one metric per row", (run, _) => MetricsCsv.Write([run]))
        {
            Data = ExportedData.Metrics,
            Select = MetricsCsv.Select,
        },
    ];
}
