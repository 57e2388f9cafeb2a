using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Import.Requests;
using Simulation.Import.Traces;

namespace Simulation.Import.Inference;

/// <summary>Builds the model that a capture shows.</summary>
/// <param name="prepare">Gives a dependency the facts that shape its steps.</param>
internal sealed class ModelBuilder(Capture capture, Action<Dependency> prepare, ImportLog log)
{
    private const int SamplesMin = 20;
    private const int ReliableTracesMin = 100;

    private readonly SystemModel _model = new() { Sampling = capture.Sampling };
    private readonly ConnectionPoolInference _pools = new(capture, log);
    private readonly Dictionary<EndpointKey, EndpointModel> _endpoints = [];
    private readonly List<(Dependency Dependency, List<Request> Attempts)> _dependencies = [];
    private readonly HashSet<string> _serviceNames = new(StringComparer.Ordinal);

    /// <summary>Infers the services, their endpoints and the load.</summary>
    /// <param name="statedWorkers">Returns a service's pool size from the facts file, or null.</param>
    /// <param name="rate">The stated total of requests per second, or null to measure it.</param>
    /// <exception cref="ImportException">The rate is neither stated nor measurable.</exception>
    public SystemModel Build(Func<ServiceModel, int?> statedWorkers, double? rate)
    {
        List<List<Request>> byEndpoint =
        [
            .. capture.Requests.GroupBy(request => request.Key).Select(group => group.ToList()),
        ];
        _serviceNames.UnionWith(ShortNames.WithSlugs(byEndpoint.Select(requests => requests[0].Key.Service)));
        foreach (
            var service in byEndpoint
                .GroupBy(requests => requests[0].Key.Service, StringComparer.Ordinal)
                .OrderBy(service => service.Key, StringComparer.Ordinal)
        )
        {
            // Of two endpoints with the same name, one that is called without an address gets the number.
            AddService(
                service.Key,
                [
                    .. service
                        .OrderBy(requests => requests.TrueForAll(call => call.IsByInterface))
                        .ThenByDescending(requests => requests.Count)
                        .ThenBy(requests => requests[0].Key),
                ],
                statedWorkers
            );
        }

        _pools.MarkWaiting();
        byEndpoint.ForEach(DescribeEndpoint);
        _pools.Describe();
        foreach (var edge in _dependencies.GroupBy(part => part.Dependency.Edge))
        {
            DependencyInference.DescribePolicy([.. edge]);
        }

        AddEntries(rate);
        _model.Clients.UnionWith(capture.ClientEdges.Select(edge => edge.From));
        _model.ClientEdges.UnionWith(
            capture.ClientEdges.Select(edge => edge with { To = _model.FindService(edge.To)!.Name })
        );
        return _model;
    }

    /// <summary>Returns the items that match, or all items if fewer than a minimum do.</summary>
    private static List<Request> Prefer(List<Request> requests, Predicate<Request> match, int countMin = 1) =>
        requests.FindAll(match) is var preferred && preferred.Count >= countMin ? preferred : requests;

    /// <summary>Records the hosts and the product that the callers' spans name.</summary>
    private static void DescribeAsPeer(ServiceModel service, List<Request> handled)
    {
        foreach (
            Operation call in handled
                .Select(request => request.Client?.Operation)
                .OfType<Operation>()
                .Distinct<Operation>(ReferenceEqualityComparer.Instance)
        )
        {
            if (call.Host is { } host)
            {
                service.Hosts.UnionWith(call.Namespace is null ? [host] : [host, $"{host}.{call.Namespace}"]);
            }

            if (!service.IsTraced)
            {
                service.DatabaseSystem ??= call.Database;
                service.MessagingSystem ??= call.Broker;
            }
        }
    }

    private void AddService(
        string label,
        List<List<Request>> endpoints,
        Func<ServiceModel, int?> statedWorkers
    )
    {
        ServiceModel service = _model.AddService(label);
        foreach (List<Request> requests in endpoints)
        {
            EndpointModel endpoint = _endpoints[requests[0].Key] = service.AddEndpoint(requests[0].Key.Name);
            endpoint.ShortNames.UnionWith(ShortNames.OfEndpoint(requests));
            if (requests[0].Visibility == Visibility.Untraced)
            {
                endpoint.Writes = requests.Exists(call => call.Access is Access.Write or Access.Commit);
                endpoint.IsProcedure = requests.Exists(call => call.Access == Access.Procedure);
                endpoint.IsCommit = requests.TrueForAll(call => call.Access == Access.Commit);
                endpoint.Queue = requests[0].Span.Operation.Topic;
            }
        }

        List<Request> handled = Prefer([.. endpoints.SelectMany(requests => requests)], request =>
            request.Visibility == Visibility.Traced
        );
        service.IsTraced = handled[0].Visibility == Visibility.Traced;
        foreach (string name in ShortNames.OfService(handled))
        {
            (_serviceNames.Contains(name) ? service.TakenNames : service.ShortNames).Add(name);
        }

        DescribeAsPeer(service, handled);
        if (service.IsTraced)
        {
            service.TracedWorkloads.UnionWith(
                handled
                    .Select(request => request.Span.Resource.Deployment)
                    .OfType<string>()
                    .Distinct(StringComparer.Ordinal)
            );
        }

        PoolInference pool = new(handled);
        pool.DescribeReplicas(service);
        if (capture.IsComplete)
        {
            service.PeakConcurrency = pool.Peak;
            service.Workers = pool.InferWorkers() ?? service.Workers;
        }

        // The model queues these requests itself, so their waiting must not also count as service time or delay.
        if ((statedWorkers(service) ?? service.Workers.Value) is { } workers)
        {
            pool.MarkWaiting(workers);
            if (service.PeakConcurrency > workers && pool.SpansIncludeWaiting())
            {
                service.PeakConcurrency = workers;
            }
        }
    }

    private void DescribeEndpoint(List<Request> requests)
    {
        EndpointModel endpoint = _endpoints[requests[0].Key];
        Dictionary<EndpointKey, Dependency> dependencies = [];
        foreach (
            var calls in requests
                .SelectMany(request => request.Calls)
                .GroupBy(call => call.Key)
                .OrderBy(calls => calls.Key)
        )
        {
            Dependency dependency = dependencies[calls.Key] = new(endpoint, _endpoints[calls.Key]);
            List<Request> attempts = [.. calls];
            DependencyInference.Describe(dependency, attempts);
            prepare(dependency);
            endpoint.Dependencies.Add(dependency);
            _dependencies.Add((dependency, attempts));
        }

        DescribeWork(endpoint, requests, new(dependencies));

        // Failures that the model reproduces through a dependency or a timeout are not the endpoint's own.
        bool IsFatal(Request call) =>
            call is { CallFailed: true, NextAttempt: null }
            && dependencies[call.Key] is { IsOptional.Value: false, IsAsync.Value: false };
        List<Request> unexplained = requests.FindAll(request =>
            request.PoolTimeout is null && !request.Calls.Any(IsFatal)
        );
        int failures = unexplained.Count(request =>
            request.Failed || request is { CallFailed: true, TimedOut: false, Parent: not null }
        );
        endpoint.ErrorRatio = failures == 0 ? 0 : (double)failures / unexplained.Count;
    }

    /// <summary>Sets the steps and the service time.</summary>
    private void DescribeWork(EndpointModel endpoint, List<Request> requests, CallSites sites)
    {
        HeldConnections connections = new(endpoint, sites);
        List<Request> shown = Prefer(requests, request => request.Visibility != Visibility.Missing);
        Dictionary<Request, Call[]> calls = shown
            .Where(request => request.Calls.Count > 0)
            .ToDictionary(request => request, connections.CallsOf);
        Call[] CallsOf(Request request) => calls.GetValueOrDefault(request, []);
        _pools.Add(
            sites,
            endpoint.Dependencies.Exists(call => call.UsesPool || call.HeldDuring is not null)
                ? [.. calls.Values]
                : []
        );

        // A failed request may have stopped early, so it counts only if it shows a call that no other request does.
        List<Request> successes = Prefer(shown, request => !request.Failed);
        HashSet<EndpointKey> usual =
        [
            .. successes.SelectMany(request => request.Calls).Select(call => call.Key),
        ];
        IEnumerable<Request> unusual = shown.Where(request =>
            request.Calls.Any(call => !usual.Contains(call.Key))
        );
        endpoint.Steps.AddRange(
            new StepInference(sites).Infer([.. successes.Concat(unusual).Select(CallsOf)])
        );

        List<Request> timed = Prefer(successes, request => !request.Waited, SamplesMin);
        endpoint.ServiceTime = new(
            new Samples(
                timed.Select(request => sites.OwnTime(CallsOf(request), 0, request.Duration))
            ).Quantiles(),
            Source.Observed,
            Numbers.Count(timed.Count, "request")
        );
    }

    private void AddEntries(double? rate)
    {
        if (rate is null && (!capture.HasRate || double.IsNaN(capture.Sampling.Value)))
        {
            throw new ImportException(
                (
                    capture.HasRate
                        ? "a rate-limiting sampler chose the traces, so they do not show the request rate"
                        : $"the traces have only {Numbers.Count(capture.Entries.Count, "request")}, "
                            + "and measuring a rate takes "
                            + $"at least {Capture.RateRequestsMin} at different times"
                ) + ". State the total rate, such as --rate 10/s."
            );
        }

        double total = capture.Entries.Sum(capture.WeightOf);
        foreach (
            var entry in capture
                .Entries.GroupBy(request => request.Key)
                .OrderByDescending(entry => entry.Count())
                .ThenBy(entry => entry.Key)
        )
        {
            List<Request> requests = [.. entry];
            double weight = requests.Sum(capture.WeightOf);
            string sampling =
                capture.Sampling.Value < 1 ? $", {Numbers.Percent(capture.Sampling.Value)} sampled" : "";
            Sourced<double> perSecond = rate is { } stated
                ? new(stated * weight / total, Source.Stated, $"{Numbers.Percent(weight / total)} of --rate")
                : new(
                    weight / capture.Seconds,
                    Source.Observed,
                    Numbers.Count(requests.Count, "request") + sampling
                );
            _model.AddEntry(
                _endpoints[entry.Key],
                perSecond,
                Capture.StatisticsOf(requests),
                capture.HasRate ? weight / capture.Seconds : null
            );
        }

        int sparse = _model.Entries.Count(entry => entry.Traced!.Count < ReliableTracesMin);
        if (sparse > 0)
        {
            log.Warnings.Add(
                $"entry endpoints with under {ReliableTracesMin} traces: {sparse} of {_model.Entries.Count}. "
                    + "Their rare calls and p99 are unreliable, so capture more."
            );
        }

        long slowest = capture.Entries.Max(entry => entry.Duration);
        _model.ClientTimeout = new(
            Math.Max(
                _model.ClientTimeout.Value,
                (long)Numbers.Round(Math.Min(slowest, DependencyInference.TimeoutNanosecondsMax / 2) * 2, 1)
            )
        );
    }
}
