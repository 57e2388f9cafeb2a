using Simulation.Import.Input;
using Simulation.Import.Traces;

namespace Simulation.Import.Requests;

/// <summary>Converts a tree of spans into a tree of requests, looking through the spans inside each service.</summary>
internal sealed class RequestBuilder(ImportLog log)
{
    /// <summary>The waits for a pooled connection in the requests that are being built, innermost last.</summary>
    private readonly List<Span> _acquires = [];

    /// <summary>Returns the request that a root span handles.</summary>
    public Request Build(Span root) => Build(root, null);

    /// <summary>Returns whether a span starts the handling of a new request.</summary>
    private static bool IsEntry(Span span) =>
        span.Parent is not { } parent
        || span.Service != parent.Service
        || (span.IsIncoming && parent.IsOutgoing);

    /// <summary>Adds the nearest entry spans below a span, and returns whether a failed call leads to none.</summary>
    private static bool FindEntries(Span span, List<Span> entries)
    {
        bool hasFailedAttempt = false;
        for (Span? child = span.FirstChild; child is not null; child = child.NextSibling)
        {
            int before = entries.Count;
            if (IsEntry(child))
            {
                entries.Add(child);
            }
            else
            {
                hasFailedAttempt |= FindEntries(child, entries);
                hasFailedAttempt |=
                    child is { Kind: SpanKind.Client, Outcome: not Outcome.Success }
                    && entries.Count == before;
            }
        }

        return hasFailedAttempt;
    }

    private static bool HasNestedCall(Span span)
    {
        for (Span? child = span.FirstChild; child is not null; child = child.NextSibling)
        {
            if (child.IsOutgoing || HasNestedCall(child))
            {
                return true;
            }
        }

        return false;
    }

    private static Request Untraced(Span client, bool isMessage) =>
        new()
        {
            Key = new(
                client.Operation.Peer
                    ?? client.Operation.Host
                    ?? client.Operation.RpcService
                    ?? (isMessage ? "broker" : ""),
                client.Operation.CalleeName
            ),
            Span = client,
            Client = client,
            End = client.End,
            CallStart = client.Start,
            Visibility = Visibility.Untraced,
            IsMessage = isMessage,
        };

    private Request Build(Span span, Span? client)
    {
        Request request = new()
        {
            Key = new(span.Service, span.IsOutgoing ? span.Operation.CalleeName : span.Operation.Name),
            Span = span,
            Client = client,
            End = span.End,
            CallStart = (client ?? span).Start,
            IsMessage = span.Kind == SpanKind.Consumer,
        };

        int firstAcquire = _acquires.Count;

        // Some applications report a database call as a client span under the database's own service name.
        bool isOwnCallee =
            span is { Parent: not null, FirstChild: null }
            && (span.Operation.Peer ?? span.Service) == span.Service;
        if (span.IsOutgoing && !isOwnCallee)
        {
            AddOutgoing(request, span);
        }
        else
        {
            AddChildren(request, span);
        }

        request.SortCalls();
        if (_acquires.Count > firstAcquire)
        {
            AssignAcquires(request, _acquires[firstAcquire..]);
            _acquires.RemoveRange(firstAcquire, _acquires.Count - firstAcquire);
        }

        return request;
    }

    /// <summary>Gives each wait for a connection to the database call that follows it.</summary>
    private static void AssignAcquires(Request request, List<Span> acquires)
    {
        Request[] calls = [.. request.Calls.Where(call => call.Database is not null)];
        foreach (
            var pool in acquires
                .OrderBy(span => span.End)
                .GroupBy(span => (span.Operation.Database, span.Operation.Host))
        )
        {
            Queue<Request> open = new(
                calls.Where(call =>
                    (
                        pool.Key.Database is { } system
                            ? call.Database == system
                            : !DatabaseConventions.IsCache(call.Database)
                    ) && (pool.Key.Host is not { } host || (call.Span.Operation.Host ?? host) == host)
                )
            );
            foreach (Span acquire in pool)
            {
                long earliest = Math.Max(acquire.Start, acquire.End - Request.RoundingNanoseconds);
                while (open.TryPeek(out Request? before) && before.CallStart < earliest)
                {
                    open.Dequeue();
                }

                if (acquire.Outcome == Outcome.Timeout)
                {
                    request.PoolTimeout = acquire;
                }
                else if (acquire.Outcome == Outcome.Success && open.TryDequeue(out Request? call))
                {
                    call.Acquire = acquire;
                }
                else if (acquire.IsOutgoing)
                {
                    // The span is the only sign that the request needs the database.
                    request.AddCall(Untraced(acquire, isMessage: false));
                }
            }
        }

        request.SortCalls();
    }

    private void AddChildren(Request request, Span span)
    {
        for (Span? child = span.FirstChild; child is not null; child = child.NextSibling)
        {
            if (IsEntry(child))
            {
                request.AddCall(BuildWithoutClient(child, span));
            }
            else if (child.Operation.Access == Access.Acquire)
            {
                _acquires.Add(child);
            }
            else if (child.IsOutgoing)
            {
                AddOutgoing(request, child);
            }
            else
            {
                request.End = request.IsMessage ? Math.Max(request.End, child.End) : request.End;
                AddChildren(request, child);
            }
        }
    }

    /// <summary>
    /// Builds a callee whose caller has no client span, and corrects its clock skew.
    /// </summary>
    private Request BuildWithoutClient(Span span, Span parent)
    {
        Request callee = Build(span, null);
        if (!callee.IsMessage && span.Links.Count == 0 && span.Duration <= parent.Duration)
        {
            callee.CallStart = Math.Clamp(span.Start, parent.Start, parent.End - span.Duration);
            log.Count(
                Irregularity.SkewedCalls,
                Math.Abs(callee.CallStart - span.Start) > Request.RoundingNanoseconds ? 1 : 0
            );
        }

        return callee;
    }

    private void AddOutgoing(Request request, Span client)
    {
        List<Span> entries = [];
        bool hasFailedAttempt = FindEntries(client, entries);
        bool isMessage =
            client.Kind == SpanKind.Producer
                ? entries.TrueForAll(entry => entry.Kind != SpanKind.Server)
                : entries.Count > 0 && entries.TrueForAll(entry => entry.Kind == SpanKind.Consumer);
        if (isMessage)
        {
            Request broker = Untraced(client, isMessage: true);
            entries.ForEach(entry => broker.AddCall(Build(entry, null)));
            broker.SortCalls();
            request.AddCall(broker);
        }
        else if (entries is [var callee] && !hasFailedAttempt)
        {
            bool isSkewed =
                callee.Start < client.Start - Request.RoundingNanoseconds
                || (
                    callee.Start > client.End + Request.RoundingNanoseconds
                    && client is { Kind: SpanKind.Client, Outcome: Outcome.Success }
                );
            log.Count(Irregularity.SkewedCalls, isSkewed ? 1 : 0);
            request.AddCall(Build(callee, client));
        }
        else if (
            entries.Count == 0
            && ((client.Operation.Peer ?? client.Operation.Host) is not null || !HasNestedCall(client))
        )
        {
            request.AddCall(Untraced(client, isMessage: false));
        }
        else
        {
            // The span covers several attempts or redirects.
            AddChildren(request, client);
        }
    }
}
