using System.Text.Json;

namespace Simulation.Import.Tests;

/// <summary>
/// A span with its children, which can be written in each format. Times are milliseconds into the trace.
/// </summary>
internal sealed record TestSpan(
    string Service,
    string Name,
    string Kind,
    double Start,
    double End,
    params TestSpan[] Children
)
{
    private const long EpochMicroseconds = 1_700_000_000_000_000;

    public IReadOnlyList<(string Key, string Value)> Tags { get; init; } = [];

    public string Instance { get; init; } = "one";

    /// <summary>More resource attributes, which only OTLP is written with.</summary>
    public IReadOnlyList<(string Key, string Value)> Resource { get; init; } = [];

    public bool Fails { get; init; }

    /// <summary>Whether the span starts a new trace and only links to its parent.</summary>
    public bool IsLinked { get; init; }

    public static TestSpan Server(
        string service,
        string name,
        double start,
        double end,
        params TestSpan[] children
    ) => new(service, name, "server", start, end, children);

    /// <summary>Returns a client span of the parent's service.</summary>
    public static TestSpan Client(string name, double start, double end, params TestSpan[] children) =>
        new("", name, "client", start, end, children);

    /// <summary>Returns a call to a traced service, with half a millisecond of network time each way.</summary>
    public static TestSpan Call(
        string service,
        string name,
        double start,
        double end,
        params TestSpan[] children
    ) =>
        Client("GET", start, end, Server(service, name, start + 0.5, end - 0.5, children))
            .With("server.address", service);

    /// <summary>Returns one OTLP document per span. A trace starts every 100 ms.</summary>
    public static IEnumerable<string> OtlpLines(IEnumerable<TestSpan> traces) =>
        Flatten(traces)
            .Select(row =>
            {
                static object Attribute((string Key, string Value) tag) =>
                    new { key = tag.Key, value = new { stringValue = tag.Value } };
                var span = new
                {
                    traceId = row.Trace,
                    spanId = row.Id,
                    parentSpanId = row.Span.IsLinked ? "" : row.Parent?.Id ?? "",
                    links = row.Span.IsLinked
                        ? new[] { new { traceId = row.Parent!.Trace, spanId = row.Parent.Id } }
                        : [],
                    name = row.Span.Name,
                    kind = Array.IndexOf(
                        ["", "internal", "server", "client", "producer", "consumer"],
                        row.Span.Kind
                    ),
                    startTimeUnixNano = $"{row.Start}000",
                    endTimeUnixNano = $"{row.Start + row.Duration}000",
                    attributes = row.Span.Tags.Select(Attribute),
                    status = new { code = row.Span.Fails ? 2 : 0 },
                };
                object[] resource =
                [
                    Attribute(("service.name", row.Service)),
                    Attribute(("service.instance.id", row.Span.Instance)),
                    .. (row.Span.Service.Length > 0 ? row : row.Parent!).Span.Resource.Select(Attribute),
                ];
                return JsonSerializer.Serialize(
                    new
                    {
                        resourceSpans = new[]
                        {
                            new
                            {
                                resource = new { attributes = resource },
                                scopeSpans = new[] { new { spans = new[] { span } } },
                            },
                        },
                    }
                );
            });

    public static string Otlp(IEnumerable<TestSpan> traces) => string.Join('\n', OtlpLines(traces)) + "\n";

    public static string Jaeger(IEnumerable<TestSpan> traces) =>
        JsonSerializer.Serialize(
            new
            {
                data = Flatten(traces)
                    .GroupBy(row => row.Trace, StringComparer.Ordinal)
                    .Select(trace => new
                    {
                        traceID = trace.Key,
                        spans = trace.Select(row => new
                        {
                            traceID = row.Trace,
                            spanID = row.Id,
                            operationName = row.Span.Name,
                            references = row.Parent is null
                                ? []
                                : new[]
                                {
                                    new
                                    {
                                        refType = "CHILD_OF",
                                        traceID = row.Trace,
                                        spanID = row.Parent.Id,
                                    },
                                },
                            startTime = row.Start,
                            duration = row.Duration,
                            tags = row
                                .Span.Tags.Append((Key: "span.kind", Value: row.Span.Kind))
                                .Select(tag => new { key = tag.Key, value = (object)tag.Value })
                                .Append(new { key = "error", value = (object)row.Span.Fails }),
                            processID = row.Id,
                        }),
                        processes = trace.ToDictionary(
                            row => row.Id,
                            row => new
                            {
                                serviceName = row.Service,
                                tags = new[] { new { key = "hostname", value = row.Span.Instance } },
                            },
                            StringComparer.Ordinal
                        ),
                    }),
            }
        );

    /// <summary>Returns Zipkin v2 JSON, in which a server span shares the id of its client span.</summary>
    public static string Zipkin(IEnumerable<TestSpan> traces)
    {
        static Row Owner(Row row) =>
            row is { Span.Kind: "server", Parent.Span.Kind: "client" } ? row.Parent : row;
        return JsonSerializer.Serialize(
            Flatten(traces)
                .Select(row => new
                {
                    traceId = row.Trace,
                    id = Owner(row).Id,
                    parentId = Owner(row).Parent is { } parent ? Owner(parent).Id : null,
                    kind = row.Span.Kind.ToUpperInvariant(),
                    name = row.Span.Name,
                    timestamp = row.Start,
                    duration = row.Duration,
                    localEndpoint = new { serviceName = row.Service, ipv4 = row.Span.Instance },
                    tags = (
                        row.Span.Fails ? row.Span.Tags.Append((Key: "error", Value: "")) : row.Span.Tags
                    ).ToDictionary(tag => tag.Key, tag => tag.Value, StringComparer.Ordinal),
                })
        );
    }

    public TestSpan With(string key, string value) => this with { Tags = [.. Tags, (key, value)] };

    public TestSpan Failing() => this with { Fails = true };

    private static List<Row> Flatten(IEnumerable<TestSpan> traces)
    {
        List<Row> rows = [];
        void Add(TestSpan span, Row? parent, int index)
        {
            string trace = parent is null || span.IsLinked ? $"{rows.Count + 1:x32}" : parent.Trace;
            long start = EpochMicroseconds + (index * 100_000L) + (long)(span.Start * 1000);
            Row row = new(
                span,
                parent,
                span.Service.Length > 0 ? span.Service : parent!.Service,
                trace,
                $"{rows.Count + 1:x16}",
                start,
                (long)((span.End - span.Start) * 1000)
            );
            rows.Add(row);
            Array.ForEach(span.Children, child => Add(child, row, index));
        }

        foreach ((int index, TestSpan root) in traces.Index())
        {
            Add(root, null, index);
        }

        return rows;
    }

    private sealed record Row(
        TestSpan Span,
        Row? Parent,
        string Service,
        string Trace,
        string Id,
        long Start,
        long Duration
    );
}
