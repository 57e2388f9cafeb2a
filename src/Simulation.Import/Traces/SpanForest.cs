using Simulation.Import.Input;

namespace Simulation.Import.Traces;

/// <summary>
/// The spans of a capture, without duplicates and linked into trees, in an order that is independent of the
/// input's.
/// </summary>
internal sealed class SpanForest
{
    /// <summary>The maximum nesting of spans.</summary>
    public const int DepthMax = 200;

    private const long LinkToleranceNanoseconds = 5_000_000;

    private readonly Span[] _spans;
    private readonly UInt128[] _keys;
    private readonly ImportLog _log;

    public SpanForest(List<Span> spans, ImportLog log)
    {
        _log = log;
        _spans = [.. spans];
        _keys = Array.ConvertAll(_spans, span => new UInt128(span.TraceId, span.Id));
        Array.Sort(_keys, _spans);
        RemoveDuplicates();
        for (int index = SpanCount - 1; index >= 0; index--)
        {
            Span span = _spans[index];
            TraceCount += index == 0 || _spans[index - 1].TraceId != span.TraceId ? 1 : 0;
            span.Parent = FindParent(index);
            if (span.Parent is null)
            {
                Roots.Add(span);
            }
            else
            {
                (span.NextSibling, span.Parent.FirstChild) = (span.Parent.FirstChild, span);
            }
        }

        log.Count(Irregularity.CyclicSpans, SpanCount - CutDeepSpans());
        AddBatchedMessages();
        Duration = SpanCount == 0 ? 0 : Spans.Max(span => span.End) - Spans.Min(span => span.Start);
    }

    public int SpanCount { get; private set; }

    public int TraceCount { get; }

    /// <summary>The nanoseconds from the start of the first span to the end of the last.</summary>
    public long Duration { get; }

    public List<Span> Roots { get; } = [];

    public IEnumerable<Span> Spans => _spans.Take(SpanCount);

    /// <summary>Orders the spans that share an id. A client comes before its server, and a longer copy first.</summary>
    private static int Compare(Span left, Span right) =>
        (left.Kind, right.Duration, left.Start, right.ParentId, right.Outcome).CompareTo(
            (right.Kind, left.Duration, right.Start, left.ParentId, left.Outcome)
        )
            is not 0
                and var order
            ? order
        : ReferenceEquals(left.Resource, right.Resource) && ReferenceEquals(left.Operation, right.Operation)
            ? 0
        : string.CompareOrdinal($"{left.Resource}{left.Operation}", $"{right.Resource}{right.Operation}");

    /// <summary>Returns whether a record only adds tags or annotations to a Zipkin span with the same id.</summary>
    private static bool IsLateData(Span span) => span is { Kind: SpanKind.Internal, Duration: 0 };

    private void RemoveDuplicates()
    {
        for (int start = 0, end; start < _spans.Length; start = end)
        {
            UInt128 key = _keys[start];
            for (end = start + 1; end < _spans.Length && _keys[end] == key; )
            {
                end++;
            }

            // In Zipkin, a client span and its server spans share an id.
            HashSet<(SpanKind, Resource)>? seen = end - start > 1 ? [] : null;
            _spans.AsSpan(start..end).Sort(Compare);
            bool hasKind = _spans[end - 1].Kind != SpanKind.Internal;
            for (int index = start; index < end; index++)
            {
                if (
                    !(hasKind && IsLateData(_spans[index]))
                    && seen?.Add((_spans[index].Kind, _spans[index].Resource)) != false
                )
                {
                    (_keys[SpanCount], _spans[SpanCount]) = (key, _spans[index]);
                    SpanCount++;
                }
            }
        }

        _log.Count(Irregularity.DuplicateSpans, _spans.Length - SpanCount);
    }

    private IEnumerable<Span> TargetsOf(Span span) =>
        span.Links.Select(link => Find(link.TraceId, link.SpanId, span)).OfType<Span>();

    /// <summary>Adds a delivery for each message of a batch other than the one that is the batch's parent.</summary>
    /// <remarks>These take no time and make no calls, so the consumer's total work stays as it was traced.</remarks>
    private void AddBatchedMessages()
    {
        Span[] consumers =
        [
            .. Spans.Where(span =>
                !span.IsOutgoing
                && span.Parent is { IsOutgoing: true } parent
                && (span.Kind == SpanKind.Consumer || parent.Kind == SpanKind.Producer)
            ),
        ];
        HashSet<(Span?, string, string)> delivered =
        [
            .. consumers.Select(span => (span.Parent, span.Service, span.Operation.Name)),
        ];
        foreach (Span batch in consumers)
        {
            foreach (
                Span producer in TargetsOf(batch)
                    .Where(one => one.IsOutgoing && delivered.Add((one, batch.Service, batch.Operation.Name)))
            )
            {
                producer.FirstChild = new()
                {
                    TraceId = batch.TraceId,
                    Id = batch.Id,
                    ParentId = producer.Id,
                    Start = batch.End,
                    End = batch.End,
                    Kind = batch.Kind,
                    Outcome = batch.Outcome,
                    Operation = batch.Operation,
                    Links = batch.Links,
                    Resource = batch.Resource,
                    Parent = producer,
                    NextSibling = producer.FirstChild,
                };
                _log.NotModelled.Add(
                    $"the batches of {batch.Service}; one message of each has its time and calls"
                );
            }
        }
    }

    private Span? FindParent(int index)
    {
        Span span = _spans[index];
        if (
            span.IsIncoming
            && index > 0
            && _keys[index - 1] == _keys[index]
            && _spans[FirstWithKey(_keys[index])] is { IsOutgoing: true } client
        )
        {
            return client;
        }

        Span? parent = span.ParentId == 0 ? null : Find(span.TraceId, span.ParentId, span);
        if (
            span.Links.Count > 0
            && (
                parent is null
                || (span.Kind == SpanKind.Consumer && parent.Service == span.Service && !parent.IsOutgoing)
            )
        )
        {
            Span[] targets = [.. TargetsOf(span)];
            _log.Count(Irregularity.DanglingLinks, span.Links.Count - targets.Length);
            if (
                targets.Where(one => one != span && IsCausedBy(span, one)).MaxBy(one => one.IsOutgoing) is
                { } linked
            )
            {
                _log.Count(Irregularity.JoinedLinks);
                return linked;
            }
        }

        _log.Count(Irregularity.OrphanSpans, parent is null && span.ParentId != 0 ? 1 : 0);
        return parent;
    }

    /// <summary>
    /// Returns whether a link names the span's cause, and not, for example, the session's previous request.
    /// </summary>
    private static bool IsCausedBy(Span span, Span linked) =>
        span.TraceId == linked.TraceId
        || span.Kind == SpanKind.Consumer
        || (linked.IsOutgoing && !span.IsOutgoing)
        || (span.Start >= linked.Start - LinkToleranceNanoseconds && span.Start <= linked.End);

    /// <summary>Finds a span by id. Of spans that share the id, prefers the server on the child's replica.</summary>
    private Span? Find(ulong traceId, ulong spanId, Span child)
    {
        UInt128 key = new(traceId, spanId);
        (Span? best, int bestScore) = (null, 0);
        for (int index = FirstWithKey(key); index < SpanCount && _keys[index] == key; index++)
        {
            Span candidate = _spans[index];
            int score =
                candidate.Resource == child.Resource ? 2
                : candidate.Service == child.Service ? 1
                : 0;
            (best, bestScore) = score >= bestScore ? (candidate, score) : (best, bestScore);
        }

        return best;
    }

    private int FirstWithKey(UInt128 key)
    {
        int index = _keys.AsSpan(0, SpanCount).BinarySearch(key);
        while (index > 0 && _keys[index - 1] == key)
        {
            index--;
        }

        return index < 0 ? SpanCount : index;
    }

    /// <summary>Detaches the spans below the depth limit, and returns the number of spans that have a root.</summary>
    private int CutDeepSpans()
    {
        int reached = 0;
        Stack<(Span Span, int Depth)> stack = new(Roots.Select(root => (root, 1)));
        while (stack.TryPop(out (Span Span, int Depth) top))
        {
            reached++;
            _log.Count(Irregularity.TooDeepSpans, top.Depth > DepthMax ? 1 : 0);
            for (Span? child = top.Span.FirstChild; child is not null; child = child.NextSibling)
            {
                stack.Push((child, top.Depth + 1));
            }

            top.Span.FirstChild = top.Depth >= DepthMax ? null : top.Span.FirstChild;
        }

        return reached;
    }
}
