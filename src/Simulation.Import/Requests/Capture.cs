using System.Globalization;
using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Import.Traces;
using Simulation.Kernel.Options;

namespace Simulation.Import.Requests;

/// <summary>The requests of a set of traces, each assigned to an endpoint.</summary>
internal sealed class Capture
{
    /// <summary>The fewest entry requests from which a rate is computed.</summary>
    public const int RateRequestsMin = 30;

    private const long PauseNanosecondsMin = 30_000_000_000;

    private readonly double _keptFraction;
    private readonly double? _statedSampling;

    /// <summary>Links the spans and turns them into requests.</summary>
    /// <param name="entryServices">
    /// The services at which requests enter, or none to use the roots of the traces.
    /// </param>
    /// <param name="sampling">The stated fraction of requests that were traced, or null.</param>
    /// <param name="rename">Applies the user's aliases to a service name.</param>
    /// <param name="progress">Receives the completed fraction.</param>
    /// <exception cref="ImportException">The traces contain no request.</exception>
    public Capture(
        SpanStore store,
        IReadOnlyList<string> entryServices,
        double? sampling,
        Func<string, string> rename,
        ImportLog log,
        Action<double> progress
    )
    {
        ServiceIdentity.Resolve(store.Spans, rename, log);
        SpanForest forest = new(store.Spans, log);
        (SpanCount, TraceCount, _keptFraction, _statedSampling) = (
            forest.SpanCount,
            forest.TraceCount,
            store.KeptFraction,
            sampling
        );
        progress(0.25);
        RootClassifier roots = new(log);
        roots.Classify(forest);
        if (entryServices.Count > 0)
        {
            roots.EnterAt(FindServices(entryServices.Select(rename), roots));
        }

        (Entries, ClientEdges) = (roots.Entries, roots.ClientEdges);
        if (Entries.Count == 0)
        {
            throw new ImportException(
                "the traces contain no complete request, only fragments or background spans. Export whole "
                    + "traces, or name the service that receives the requests with --entry."
            );
        }

        List<Request> trees = [.. Entries, .. roots.Fragments];
        Omissions.ReportCalls(roots.AllEdges, trees, log);
        progress(0.5);
        EndpointNamer.Name(trees, rename, log);
        progress(0.75);
        EndpointSplitter.Split(trees, log);
        Requests = Request.Flatten(trees);
        Omissions.ReportServices(
            forest,
            Requests.Select(request => request.Key.Service).Concat(ClientEdges.Select(edge => edge.From)),
            log
        );
        Requests.ForEach(LinkRetries);
        AddFailedClientCalls(roots.FailedClientCalls, log);
        Seconds = MeasureSeconds(log);
        Sampling = log.Choose(
            "sampling",
            ObserveSampling(log),
            sampling is { } stated ? new(stated, Source.Stated, "--sampled") : null,
            value => double.IsNaN(value) ? "a rate limit" : Numbers.Percent(value)
        );
    }

    public int SpanCount { get; }

    public int TraceCount { get; }

    public List<Request> Entries { get; }

    /// <summary>All requests that reached a service, each caller before its callees.</summary>
    public List<Request> Requests { get; }

    public SortedSet<Edge> ClientEdges { get; }

    /// <summary>The time during which the entry requests arrived.</summary>
    public double Seconds { get; }

    /// <inheritdoc cref="SystemModel.Sampling"/>
    public Sourced<double> Sampling { get; }

    /// <summary>Whether every request is present, so that concurrency can be measured.</summary>
    public bool IsComplete => Sampling.Value >= 1 && _keptFraction >= 1 && HasRate;

    public bool HasRate => Entries.Count >= RateRequestsMin && Seconds > 0;

    /// <summary>Returns the number of real requests that a traced entry request represents.</summary>
    public double WeightOf(Request entry) =>
        1 / _keptFraction / (_statedSampling ?? (ProbabilityOf(entry) is > 0 and var value ? value : 1));

    /// <summary>Summarizes the requests of an entry endpoint.</summary>
    public static EntryStatistics StatisticsOf(IReadOnlyList<Request> requests)
    {
        List<Request> successes = [.. requests.Where(request => !request.CallFailed)];
        Samples times = new(successes.Select(request => request.Duration));
        IReadOnlyList<Request> shown = successes.Count > 0 ? successes : requests;
        return new(
            requests.Count,
            1 - ((double)successes.Count / requests.Count),
            times.Count == 0 ? null : times.Median,
            times.Percentile(99)
        )
        {
            Reach = shown
                .SelectMany(entry =>
                    Request
                        .Flatten([entry])
                        .Select(request => request.Key.Service)
                        .Distinct(StringComparer.Ordinal)
                )
                .CountBy(service => service, StringComparer.Ordinal)
                .ToDictionary(
                    pair => pair.Key,
                    pair => (double)pair.Value / shown.Count,
                    StringComparer.Ordinal
                ),
        };
    }

    private static HashSet<string> FindServices(IEnumerable<string> names, RootClassifier roots)
    {
        string[] known =
        [
            .. Request
                .Flatten(roots.Entries.Concat(roots.Fragments))
                .Where(request => request.Visibility == Visibility.Traced)
                .Select(request => request.Key.Service)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
        return new(names.Select(name => FindService(name, known)), StringComparer.Ordinal);
    }

    private static string FindService(string name, string[] known) =>
        Array.Find(known, service => service == name)
        ?? Array.Find(known, service => Slug.Unique(service, _ => false) == name)
        ?? throw new ImportException(
            $"--entry: no traced service '{name}' receives requests; {Spelling.Instead(name, known)}"
        );

    /// <summary>Returns the sampling probability that the entry or a span above it records.</summary>
    private static double ProbabilityOf(Request entry)
    {
        Span span = entry.Span;
        while (span is { SamplingProbability: 0, Parent: { } parent })
        {
            span = parent;
        }

        // Seven significant digits undo the rounding to single precision.
        string digits = span.SamplingProbability.ToString("G7", CultureInfo.InvariantCulture);
        return double.Parse(digits, CultureInfo.InvariantCulture);
    }

    /// <summary>Marks each call that repeats a failed call with the same target and arguments.</summary>
    private static void LinkRetries(Request request)
    {
        Dictionary<EndpointKey, Request>? failed = null;
        for (int index = 0; index < request.Calls.Count; index++)
        {
            Request call = request.Calls[index];
            if (
                failed is not null
                && failed.TryGetValue(call.Key, out Request? previous)
                && previous.CallEnd
                    <= call.CallStart + Math.Min(Request.RoundingNanoseconds, previous.CallDuration / 4)
                && (
                    call.Client?.IsResend == true
                    || call.Client?.ArgumentHash == previous.Client?.ArgumentHash
                    || call.Client is null
                )
            )
            {
                (previous.NextAttempt, call.IsRetry) = (call, true);
                failed.Remove(call.Key);
            }

            if (call is { CallFailed: true, IsMessage: false })
            {
                (failed ??= [])[call.Key] = call;
            }
        }
    }

    /// <summary>
    /// Adds the client calls that never reached a service to the entry endpoint that the same operation usually
    /// reaches. Without them, a capture of a partial outage would look healthy. Calls before the first or after the
    /// last answered one are left out, because the system was then starting or stopping.
    /// </summary>
    private void AddFailedClientCalls(List<Request> calls, ImportLog log)
    {
        List<Request> answered = Entries.FindAll(entry => entry.Client is not null);
        long[] starts = [.. answered.Select(entry => entry.CallStart).DefaultIfEmpty()];
        (long first, long last) = (starts.Min(), starts.Max());
        Dictionary<(string, Operation), EndpointKey> endpoints = EndpointNamer.MostCommon(
            answered,
            entry => (entry.Client!.Service, entry.Client.Operation),
            entry => entry.Key
        );
        foreach (Request call in calls)
        {
            if (
                call.CallStart >= first
                && call.CallStart <= last
                && endpoints.TryGetValue((call.Span.Service, call.Span.Operation), out EndpointKey key)
            )
            {
                (call.Key, call.Parent, call.Visibility) = (key, null, Visibility.Missing);
                Entries.Add(call);
            }
            else
            {
                log.Count(Irregularity.UnansweredClientRequests);
            }
        }
    }

    private Sourced<double> ObserveSampling(ImportLog log)
    {
        if (_keptFraction < 1)
        {
            log.Warnings.Add(
                $"there are too many spans, so {Numbers.Percent(_keptFraction)} "
                    + "of the traces are used, chosen by trace id"
            );
        }

        double[] probabilities = [.. Entries.Select(ProbabilityOf)];
        if (Array.Exists(probabilities, double.IsNaN))
        {
            return new(double.NaN, Source.Observed, "sampler.type");
        }

        return Array.Exists(probabilities, value => value > 0)
            ? new(
                probabilities.Length / probabilities.Sum(value => value > 0 ? 1 / value : 1),
                Source.Observed,
                "recorded by the sampler"
            )
            : new(1);
    }

    /// <summary>
    /// Measures the arrival window without long pauses, which separate captures that were taken apart.
    /// </summary>
    private double MeasureSeconds(ImportLog log)
    {
        long[] starts = [.. Entries.Select(entry => entry.Start).Order()];
        if (starts.Length < RateRequestsMin)
        {
            return (starts[^1] - starts[0]) / 1e9;
        }

        long[] gaps = [.. starts.Skip(1).Select((start, index) => start - starts[index])];
        long typical = new Samples(gaps).Percentile(90)!.Value;
        long limit = Math.Max(
            Math.Max(PauseNanosecondsMin, (starts[^1] - starts[0]) / 10),
            Math.Min(typical, long.MaxValue / 20) * 20
        );
        long[] kept = Array.FindAll(gaps, gap => gap <= limit);
        if (kept.Length < gaps.Length)
        {
            log.Warnings.Add(
                $"the rate leaves out {Numbers.Duration(gaps.Sum() - kept.Sum())} "
                    + "without any request, as a pause between captures"
            );
        }

        return kept.Sum() / 1e9;
    }
}
