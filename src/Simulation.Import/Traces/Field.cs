namespace Simulation.Import.Traces;

/// <summary>The JSON properties that are read from OTLP, Jaeger and Zipkin v2 documents.</summary>
internal enum Field
{
    Unknown,

    /// <summary>A wrapper whose value leads to spans, such as <c>resourceSpans</c> or <c>data</c>.</summary>
    Container,
    Spans,
    Resource,
    Processes,
    ProcessId,
    ServiceName,
    LocalEndpoint,
    RemoteEndpoint,
    Address,
    Port,
    TraceId,
    SpanId,
    ParentId,
    TraceState,
    Name,
    Kind,
    StartNanoseconds,
    EndNanoseconds,
    StartMicroseconds,
    DurationMicroseconds,
    Attributes,
    Key,
    Value,
    Status,
    Code,
    Message,
    Events,
    References,
    ReferenceType,
    ZipkinV1Annotations,
    AspireResources,
}

/// <summary>Maps property names to fields. The formats do not use one name for different things.</summary>
internal static class Fields
{
    public static readonly Utf8Table<Field> ByName = new(
        new (Field Field, string Names)[]
        {
            (
                Field.Container,
                "resourceSpans resource_spans batches scopeSpans scope_spans data result trace traces"
            ),
            (Field.Container, "instrumentationLibrarySpans instrumentation_library_spans hits _source"),
            (Field.Spans, "spans"),
            (Field.Resource, "resource process"),
            (Field.Processes, "processes"),
            (Field.ProcessId, "processID"),
            (Field.ServiceName, "serviceName"),
            (Field.LocalEndpoint, "localEndpoint"),
            (Field.RemoteEndpoint, "remoteEndpoint"),
            (Field.Address, "ipv4 ipv6"),
            (Field.Port, "port"),
            (Field.TraceId, "traceId traceID trace_id"),
            (Field.SpanId, "spanId spanID span_id id"),
            (Field.ParentId, "parentSpanId parentSpanID parent_span_id parentId"),
            (Field.TraceState, "traceState trace_state"),
            (Field.Name, "name operationName"),
            (Field.Kind, "kind"),
            (Field.StartNanoseconds, "startTimeUnixNano start_time_unix_nano"),
            (Field.EndNanoseconds, "endTimeUnixNano end_time_unix_nano"),
            (Field.StartMicroseconds, "startTime timestamp"),
            (Field.DurationMicroseconds, "duration"),
            (Field.Attributes, "attributes tags fields"),
            (Field.Events, "events logs annotations"),
            (Field.Key, "key"),
            (Field.Value, "value stringValue intValue boolValue doubleValue"),
            (Field.Value, "string_value int_value bool_value double_value"),
            (Field.Status, "status"),
            (Field.Code, "code"),
            (Field.Message, "message"),
            (Field.References, "links references"),
            (Field.ReferenceType, "refType"),
            (Field.ZipkinV1Annotations, "binaryAnnotations"),
            (Field.AspireResources, "resources"),
        }.SelectMany(row => row.Names.Split(' ').Select(name => (name, row.Field)))
    );
}
