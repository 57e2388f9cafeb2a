using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Import.Requests;
using Simulation.Import.Traces;

namespace Simulation.Import.Inference;

/// <summary>Infers the connection pools of all services from the times at which connections were in use.</summary>
internal sealed class ConnectionPoolInference(Capture capture, ImportLog log)
{
    private const int WaitsMin = 20;

    private readonly List<(PoolModel Pool, Use Use)> _uses = [];

    /// <summary>
    /// Sets <see cref="Request.PoolWait"/> to the time by which an acquire span exceeds the quickest.
    /// </summary>
    public void MarkWaiting()
    {
        foreach (
            var pool in capture
                .Requests.Where(call => call.Acquire is not null)
                .GroupBy(call => (call.Acquire!.Service, call.Key.Service))
        )
        {
            long unhindered = new Samples(pool.Select(call => call.Acquire!.Duration)).Percentile(2)!.Value;
            foreach (Request call in pool)
            {
                call.PoolWait = Math.Max(0, call.Acquire!.Duration - unhindered);
            }
        }
    }

    /// <summary>Records the connections that the requests of one endpoint used.</summary>
    public void Add(CallSites sites, List<Call[]> samples)
    {
        samples.ForEach(calls => AddUses(sites, calls, []));
        foreach (
            var later in samples
                .SelectMany(calls => CallsAfterOpenUse(sites, calls))
                .GroupBy(one => (sites[one.Call].Dependency, one.Store), one => Use.Of(one.Call))
        )
        {
            later.Key.Dependency.MayHold ??= (later.Key.Store, PeakOf(later));
        }
    }

    /// <summary>Sets the peak of each pool, and its size and timeout if the traces show them.</summary>
    public void Describe()
    {
        ILookup<(string, Operation), long> timeouts = capture
            .Requests.Select(request => request.PoolTimeout)
            .OfType<Span>()
            .ToLookup(span => (span.Service, span.Operation), span => span.Duration);
        double weight = capture.Entries.Average(capture.WeightOf);
        foreach (IGrouping<PoolModel, Use> uses in _uses.GroupBy(one => one.Pool, one => one.Use))
        {
            (PoolModel pool, int peak) = (uses.Key, PeakOf(uses));
            pool.Peak =
                capture.IsComplete ? peak
                : capture.HasRate ? Math.Max(peak, EstimatePeak(uses, weight))
                : null;
            pool.Size = (capture.IsComplete ? InferSize(uses, peak) : null) ?? pool.Size;
            if (
                uses.Select(use => use.Call.Acquire).OfType<Span>().FirstOrDefault() is { } acquire
                && timeouts[(acquire.Service, acquire.Operation)].ToList() is { Count: > 0 } waits
            )
            {
                long shortest = Math.Clamp(
                    waits.Min(),
                    DependencyInference.TimeoutNanosecondsMin,
                    DependencyInference.TimeoutNanosecondsMax
                );
                pool.Timeout = new(
                    (long)Numbers.Round(shortest, 2),
                    Source.Inferred,
                    $"{Numbers.Count(waits.Count, "wait")} timed out"
                );
            }
        }
    }

    private static int PeakOf(IEnumerable<Use> uses) =>
        uses.GroupBy(use => use.Replica, use => (use.Start, use.End))
            .Max(replica => Samples.PeakOverlap([.. replica]).Count);

    /// <summary>Returns the peak as the size if requests waited at the peak and not below it, or else null.</summary>
    private static Sourced<int?>? InferSize(IEnumerable<Use> uses, int peak)
    {
        (List<long> full, List<long> free) = ([], []);
        foreach (var replica in uses.GroupBy(use => use.Replica))
        {
            Samples starts = new(replica.Select(use => use.Start));
            Samples ends = new(replica.Select(use => use.End));
            foreach (Span acquire in replica.Select(use => use.Call.Acquire).OfType<Span>())
            {
                (starts.CountBelow(acquire.Start) - ends.CountBelow(acquire.Start) >= peak ? full : free).Add(
                    acquire.Duration
                );
            }
        }

        return
            full.Count >= WaitsMin
            && free.Count > 0
            && new Samples(full).Median > Math.Max(3 * new Samples(free).Median, Request.RoundingNanoseconds)
            ? new(peak, Source.Inferred, $"{Numbers.Count(full.Count, "request")} waited with {peak} in use")
            : null;
    }

    /// <summary>
    /// Returns the first call to each service after a database call that no COMMIT or ROLLBACK ended.
    /// </summary>
    private static IEnumerable<(Call Call, ServiceModel Store)> CallsAfterOpenUse(
        CallSites sites,
        Call[] calls
    )
    {
        (ServiceModel? store, long end) = (null, 0);
        HashSet<int>? seen = null;
        foreach (Call call in calls.Where(call => !sites[call].IsAsync))
        {
            if (sites[call].Dependency is { UsesPool: true } pooled)
            {
                bool isClosed = call.Inner is [.., { Request.Access: Access.Commit or Access.Rollback }];
                (store, end) = (
                    isClosed || pooled.HeldDuring is not null ? null : sites[call].Service,
                    call.End
                );
            }
            else if (
                store is not null
                && call.Request.Database is null
                && call.Start >= end - Request.RoundingNanoseconds
                && (seen ??= []).Add(call.Target)
            )
            {
                yield return (call, store);
            }
        }
    }

    /// <summary>Returns the mean connections in use by Little's law, plus three Poisson standard deviations.</summary>
    private int EstimatePeak(IEnumerable<Use> sampled, double weight)
    {
        double mean =
            sampled
                .GroupBy(use => use.Replica)
                .Max(replica => replica.Sum(use => (use.End - use.Start) / 1e9))
            * weight
            / capture.Seconds;
        return (int)Math.Ceiling(mean + (3 * Math.Sqrt(mean)));
    }

    private void AddUses(CallSites sites, Call[] calls, Call[] enclosing)
    {
        foreach (
            Call call in calls.Where(call =>
                sites[call] is { Kind: SiteKind.Hold } or { Dependency.UsesPool: true }
            )
        )
        {
            Site site = sites[call];
            int holder = Array.FindIndex(enclosing, hold => sites[hold].Service == site.Service);
            if (holder < 0)
            {
                _uses.Add((site.Dependency.Caller.Service.PoolFor(site.Service), Use.Of(call)));
            }
            else if (call.Request != enclosing[holder].Request && call.Request.Acquire is not null)
            {
                log.Warnings.Add(
                    $"{site.Dependency.Edge}: {site.Dependency.Caller.Route} takes a connection while it holds one. "
                        + "The model uses one for both, so the real pool is exhausted sooner."
                );
            }

            AddUses(sites, call.Inner, [.. enclosing, call]);
        }
    }

    /// <summary>The use of one connection, on the caller's clock.</summary>
    private readonly record struct Use(Request Call, long Start, long End)
    {
        public (string, Location?) Replica =>
            (Call.Parent!.Span.Resource.Instance, Call.Parent.Span.Resource.Location);

        /// <summary>Returns the use by a call. It ends early, so that a handover does not look like overlap.</summary>
        public static Use Of(Call call)
        {
            long origin = call.Request.Parent!.Start;
            long rounding = Math.Min(Request.RoundingNanoseconds * 2, (call.End - call.Start) / 4);
            return new(call.Request, origin + call.Start, origin + call.End - rounding);
        }
    }
}
