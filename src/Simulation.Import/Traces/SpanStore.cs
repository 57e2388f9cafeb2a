using Simulation.Import.Input;

namespace Simulation.Import.Traces;

/// <summary>
/// Holds the spans of a capture. Past the limit it keeps half of the traces, chosen by trace id, as often as
/// needed. The result does not depend on the order in which spans are added.
/// </summary>
/// <param name="onlyNamespace">The Kubernetes namespace to keep, or null for all.</param>
/// <param name="spansMax">The maximum number of spans to keep.</param>
/// <param name="log">Receives the counts.</param>
internal sealed class SpanStore(string? onlyNamespace, int spansMax, ImportLog log)
{
    private const int HalvingsMax = 40;

    private readonly Dictionary<Resource, Resource> _resources = [];
    private int _halvings;

    public List<Span> Spans { get; } = [];

    /// <summary>The fraction of the traces that is kept.</summary>
    public double KeptFraction => 1.0 / (1L << _halvings);

    /// <summary>The Kubernetes namespaces of all spans, including those that were left out.</summary>
    public IEnumerable<string> Namespaces =>
        _resources.Keys.Select(resource => resource.Namespace).OfType<string>();

    public void Add(Span span, Resource resource)
    {
        if (!_resources.TryGetValue(resource, out Resource? shared))
        {
            _resources[resource] = shared = resource;
        }

        span.Resource = shared;
        if (onlyNamespace is not null && (shared.Namespace ?? onlyNamespace) != onlyNamespace)
        {
            log.Count(Irregularity.OtherNamespaceSpans);
        }
        else if (IsKept(span))
        {
            Spans.Add(span);
        }

        while (Spans.Count > spansMax)
        {
            if (++_halvings > HalvingsMax)
            {
                throw new ImportException($"a single trace has more than {spansMax:N0} spans; remove it");
            }

            Spans.RemoveAll(other => !IsKept(other));
        }
    }

    private bool IsKept(Span span) => (StableHash.Mix(span.TraceId) & ((1UL << _halvings) - 1)) == 0;
}
