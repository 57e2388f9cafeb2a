using Simulation.Import.Model;

namespace Simulation.Import.Traces;

/// <summary>The role of a span, as in OpenTelemetry.</summary>
internal enum SpanKind : byte
{
    Internal,
    Client,
    Producer,
    Server,
    Consumer,
}

/// <summary>How a span ended. A rejected request, such as HTTP 404, counts as a success of the service.</summary>
internal enum Outcome : byte
{
    Success,
    Failure,
    Timeout,
}

/// <summary>The process that emitted a span.</summary>
/// <param name="Service">The service's name.</param>
/// <param name="Instance">An identifier of the replica, or an empty string.</param>
/// <param name="Deployment">The Kubernetes workload's name, or null.</param>
/// <param name="Namespace">The Kubernetes namespace, or null.</param>
internal sealed record Resource(string Service, string Instance, string? Deployment, string? Namespace)
{
    /// <summary>The resource of spans that name no service.</summary>
    public static readonly Resource Unknown = new("unknown", "", null, null);

    /// <summary>The value of <c>service.namespace</c>, or null.</summary>
    public string? ServiceNamespace { get; init; }

    /// <summary>The service's name before a namespace or workload separated it from others, or null.</summary>
    public string? ShortName { get; init; }

    /// <summary>The deployment environment, such as staging, or null.</summary>
    public string? Environment { get; init; }

    /// <summary>The cloud, region and zone, or null if the resource has none of them.</summary>
    public Location? Location { get; init; }
}

/// <summary>A reference to a span in any trace.</summary>
internal sealed record SpanLink(ulong TraceId, ulong SpanId);

/// <summary>A span in any input format, without its attributes. Times are nanoseconds since 1970.</summary>
internal sealed class Span
{
    public required ulong TraceId { get; init; }

    public required ulong Id { get; init; }

    /// <summary>The parent's id, or zero for a root.</summary>
    public required ulong ParentId { get; init; }

    public required long Start { get; init; }

    public required long End { get; init; }

    public required SpanKind Kind { get; init; }

    public required Outcome Outcome { get; init; }

    public required Operation Operation { get; init; }

    /// <summary>The links. A batch has one for each of its messages.</summary>
    public IReadOnlyList<SpanLink> Links { get; init; } = [];

    /// <summary>A hash of the URL or statement, which distinguishes a retry from a call with other arguments.</summary>
    public uint ArgumentHash { get; init; }

    /// <summary>Whether the span declares that it repeats an earlier attempt.</summary>
    public bool IsResend { get; init; }

    /// <summary>The probability with which the trace was sampled: 0 if not recorded, and NaN if rate-limited.</summary>
    public float SamplingProbability { get; init; }

    public Resource Resource { get; set; } = Resource.Unknown;

    public Span? Parent { get; set; }

    public Span? FirstChild { get; set; }

    public Span? NextSibling { get; set; }

    public string Service => Resource.Service;

    public long Duration => End - Start;

    public bool IsOutgoing => Kind is SpanKind.Client or SpanKind.Producer;

    public bool IsIncoming => Kind is SpanKind.Server or SpanKind.Consumer;
}
