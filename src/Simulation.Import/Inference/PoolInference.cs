using Simulation.Import.Model;
using Simulation.Import.Requests;

namespace Simulation.Import.Inference;

/// <summary>Infers a service's replicas and the size of its worker pool from the overlap of its requests.</summary>
internal sealed class PoolInference
{
    private const int WaitingCallsMin = 20;
    private const long NetworkNanoseconds = 300_000;

    private readonly List<List<Request>> _replicas;

    /// <summary>
    /// Each request, with the requests in progress on its replica at its arrival and after its start.
    /// </summary>
    private readonly List<(Request Request, int AtArrival, int AtStart)> _levels = [];

    /// <summary>Measures the concurrency at each request.</summary>
    /// <param name="requests">The requests that the service handled.</param>
    public PoolInference(IEnumerable<Request> requests)
    {
        _replicas = [.. requests.GroupBy(InstanceOf).Select(group => group.ToList())];
        foreach (List<Request> replica in _replicas)
        {
            Samples starts = new(replica.Select(request => request.Start));
            Samples ends = new(replica.Select(request => request.End));
            int InProgress(long time) => Math.Max(0, starts.CountBelow(time) - ends.CountBelow(time + 1));

            // The arrival is computed on the callee's clock, so that clock skew cancels out.
            _levels.AddRange(
                replica.Select(request =>
                    (request, InProgress(request.Start - request.Gap), InProgress(request.Start + 1))
                )
            );
        }
    }

    /// <summary>The most requests that were in progress on one replica.</summary>
    public int Peak => Math.Max(1, _levels.Select(level => level.AtStart).DefaultIfEmpty().Max());

    /// <summary>Sets the most replicas that were in service at once, and their locations, if spans show them.</summary>
    public void DescribeReplicas(ServiceModel service)
    {
        List<(long Start, long End, Location? Location)> lifetimes = [];
        foreach (
            List<Request> replica in _replicas.Where(replica => InstanceOf(replica[0]) is not ("", null))
        )
        {
            // A replica was probably in service for a few more intervals than its requests show.
            (long first, long last) = (
                replica.Min(request => request.Start),
                replica.Max(request => request.End)
            );
            long margin = replica.Count < 10 ? long.MaxValue / 4 : (last - first) / replica.Count * 2;
            lifetimes.Add((first - margin, last + margin, InstanceOf(replica[0]).Location));
        }

        if (lifetimes.Count == 0)
        {
            return;
        }

        (int count, long time) = Samples.PeakOverlap(lifetimes.ConvertAll(one => (one.Start, one.End)));
        string evidence = Numbers.Count(lifetimes.Count, "instance");
        bool hasIds = _replicas.Exists(replica => InstanceOf(replica[0]).Id.Length > 0);
        service.Replicas = hasIds ? new(count, Source.Observed, evidence) : new(count);
        Location[] locations =
        [
            .. lifetimes
                .Where(one => one.Start <= time && time <= one.End)
                .Select(one => one.Location)
                .OfType<Location>()
                .OrderBy(location => location.ToString(), StringComparer.Ordinal),
        ];
        service.Locations =
            locations.Length == 0 ? service.Locations : new(locations, Source.Observed, evidence);
    }

    /// <summary>Returns the pool size if calls waited at the peak concurrency and not below it, or else null.</summary>
    public Sourced<int?>? InferWorkers()
    {
        // Rounded timestamps make a few requests seem to overlap beyond the real limit.
        long usualPeak = new Samples(_levels.Select(level => (long)level.AtStart)).Percentile(98) ?? 0;
        return InferWorkers(Peak) ?? (usualPeak > 0 && usualPeak == Peak - 1 ? InferWorkers(Peak - 1) : null);
    }

    /// <summary>Sets <see cref="Request.Waited"/> for a known pool size.</summary>
    public void MarkWaiting(int workers) =>
        _levels.ForEach(level => level.Request.Waited = level.AtArrival >= workers);

    /// <summary>Returns whether the requests that found all workers busy have longer spans than the others.</summary>
    public bool SpansIncludeWaiting()
    {
        double MeanDuration(bool waited) =>
            _levels
                .Where(level => level.Request.Waited == waited)
                .Select(level => (double)level.Request.Duration)
                .DefaultIfEmpty()
                .Average();

        return MeanDuration(waited: true) > MeanDuration(waited: false) * 1.05;
    }

    private static (string Id, Location? Location) InstanceOf(Request request) =>
        request.Visibility == Visibility.Traced
            ? (request.Span.Resource.Instance, request.Span.Resource.Location)
            : ("", null);

    private Sourced<int?>? InferWorkers(int workers)
    {
        Samples Gaps(Func<int, bool> atLevel) =>
            new(
                _levels
                    .Where(level =>
                        level.Request is { Client: not null, CallFailed: false } && atLevel(level.AtArrival)
                    )
                    .Select(level => level.Request.Gap)
            );

        Samples full = Gaps(level => level >= workers);
        Samples free = Gaps(level => level == workers - 1);
        return
            full.Count >= WaitingCallsMin
            && free.Count > 0
            && full.Median > 3 * Math.Max(free.Median, NetworkNanoseconds)
            ? new(
                workers,
                Source.Inferred,
                $"{Numbers.Count(full.Count, "call")} waited with {workers} in progress"
            )
            : null;
    }
}
