using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Facts;

/// <summary>Applies the user's facts to a model. They override manifests and traces.</summary>
internal sealed class FactsMerger(FactsFile facts, SystemModel model, ImportLog log)
{
    private readonly FactValues _values = new();

    /// <summary>The zones that traces and manifests name.</summary>
    private readonly SortedSet<string> _knownZones = new(
        model
            .Services.SelectMany(service => service.NamedLocations)
            .Concat(model.Locations)
            .Select(one => one.Zone)
            .OfType<string>(),
        StringComparer.Ordinal
    );

    /// <summary>Adds the calls that only the facts show. Call it before policies are applied to calls.</summary>
    public void AddCalls()
    {
        foreach (CallFacts call in facts.Calls.Where(call => call.Probability is not null))
        {
            if (
                Find(call.From, call.Key) is not { } callers
                || Find(call.To, call.Key) is not [var callee, ..]
            )
            {
                continue;
            }

            foreach (EndpointModel caller in callers)
            {
                List<Dependency> known = caller.Dependencies.FindAll(one =>
                    one.Target.Service == callee.Service
                );
                if (known.Count > 0 && known.TrueForAll(one => one.IsByInterface))
                {
                    log.Warnings.Add(
                        $"{call.Key.Text}: the traces show this call, so its traced probability is used"
                    );
                }
                else if (known.Count > 0)
                {
                    _values.Report(
                        call.Key,
                        $"'{call.Key.Text}' is already known from the traces or another fact; remove 'probability'"
                    );
                }
                else if (callee.Reaches(caller))
                {
                    _values.Report(
                        call.Key,
                        $"'{call.Key.Text}' would close a cycle of calls; remove it, "
                            + "or name endpoints as in 'web/get-product'"
                    );
                }
                else
                {
                    Dependency added = new(caller, callee)
                    {
                        Exists = new(true, Source.Stated, call.Key.Location),
                    };
                    caller.Dependencies.Add(added);
                    caller.Steps.Add(new CallStep(added) { Probability = call.Probability!.Value });
                    model.CandidateEdges.Remove(added.Edge);
                }
            }
        }
    }

    /// <summary>Applies all other facts.</summary>
    /// <exception cref="ImportException">A fact names something that the model does not have.</exception>
    public void Merge()
    {
        WarnOfNamesakes();

        // A fact about one service overrides a fact about all that share a short name.
        foreach (
            ServiceFacts stated in facts.Services.OrderByDescending(one =>
                ServicesNamed(one.Name.Text ?? "").Count
            )
        )
        {
            List<ServiceModel> services = ServicesNamed(stated.Name.Text ?? "");
            services.ForEach(service => MergeService(stated, service));
            if (services.Count == 0)
            {
                ReportUnknown(stated.Name.Text ?? "", stated.Name);
            }
        }

        // A fact about one endpoint overrides a fact about its whole service.
        foreach (
            CallFacts call in facts
                .Calls.OrderBy(call => new[] { call.From, call.To }.Count(name => ServicesNamed(name) is []))
                .ThenBy(call => new[] { call.From, call.To }.Count(IsFullName))
        )
        {
            MergeCall(call);
        }

        model.ClientTimeout = facts.ClientTimeout ?? model.ClientTimeout;
        facts.ReportUnusedAliases(_values);
        _values.ThrowIfInvalid();
    }

    private static string Limit(int? value) => value is { } limit ? $"{limit}" : "unlimited";

    private static string Flag(bool value) => value ? "true" : "false";

    private void MergeService(ServiceFacts stated, ServiceModel service)
    {
        service.Workers = log.Choose($"{service.Name} workers", service.Workers, stated.Workers, Limit);
        service.QueueLimit = stated.QueueLimit ?? service.QueueLimit;
        service.Replicas = log.Choose($"{service.Name} replicas", service.Replicas, stated.Replicas, count =>
            $"{count}"
        );
        if (stated.Locations is { } locations)
        {
            LocationFacts.Apply(locations, service, _knownZones, log);
        }

        stated.Store.Apply(service, _values, log);
        if (
            service.PeakConcurrency
            > stated.Workers?.Value * (service.IsTraced ? 1L : service.Replicas.Value)
        )
        {
            log.Conflicts.Add(
                $"{service.Name} workers: using {service.Workers.Value} "
                    + $"({service.Workers.Origin}), although the traces show "
                    + $"{service.PeakConcurrency} requests at once"
            );
        }

        Sourced<long[]>? time = stated.ServiceTime is { } fact
            ? new([fact.Value], fact.Source, fact.Evidence)
            : null;
        foreach (EndpointModel endpoint in service.Endpoints)
        {
            endpoint.ServiceTime = log.Choose(
                $"{service.Name}/{endpoint.Name} service time",
                endpoint.ServiceTime,
                time,
                values => Numbers.Duration(values[values.Length / 2])
            );
        }
    }

    private void MergeCall(CallFacts stated)
    {
        if (
            Find(stated.From, stated.Key) is not { } callers
            || Find(stated.To, stated.Key) is not { } callees
        )
        {
            return;
        }

        List<Dependency> calls =
        [
            .. callers
                .SelectMany(caller => caller.Dependencies)
                .Where(call => callees.Contains(call.Target) && !call.Exists.IsAssumed),
        ];
        if (calls.Count == 0 && stated.Probability is null)
        {
            IEnumerable<string> known = callers
                .SelectMany(caller => caller.Dependencies)
                .Select(call => call.Target.Service.Name)
                .Distinct(StringComparer.Ordinal);
            _values.Report(
                stated.Key,
                $"no input shows the call '{stated.Key.Text}' ({stated.From} calls "
                    + $"{string.Join(", ", known.DefaultIfEmpty("nothing"))}); to add it, state 'probability: 100%'"
            );
        }

        foreach (Dependency call in calls)
        {
            log.ChoosePolicy(call, stated.Timeout, stated.Retry);
            call.IsOptional = log.Choose($"{call.Edge} optional", call.IsOptional, stated.IsOptional, Flag);
            call.IsAsync = log.Choose($"{call.Edge} async", call.IsAsync, stated.IsAsync, Flag);
            call.Redraws = stated.Redraws?.Value ?? call.Redraws;
        }

        bool isWholeEdge = ServicesNamed(stated.From).Count > 0 && ServicesNamed(stated.To).Count > 0;
        stated.Connections.Merge(calls, isWholeEdge, _values, log);
        if (
            stated.IsOptional is not null
            && calls.Count > 0
            && calls.TrueForAll(call => call.IsAsync.Value)
            && stated.IsAsync is null
        )
        {
            _values.Report(
                stated.Key,
                $"'{stated.Key.Text}' is asynchronous, so 'optional' has no effect; remove it, or add 'async: false'"
            );
        }
    }

    /// <summary>
    /// Returns the endpoints that "service" or "service/endpoint" names, or reports the name and returns null.
    /// </summary>
    private List<EndpointModel>? Find(string name, YamlValue position)
    {
        string[] parts = ServicesNamed(name) is [] ? name.Split('/', 2) : [name];
        if (ServicesNamed(parts[0]) is not [var first, ..] services)
        {
            ReportUnknown(parts[0], position);
            return null;
        }

        List<EndpointModel> endpoints = [.. services.SelectMany(service => service.Endpoints)];
        if (parts is not [_, var endpointName])
        {
            return endpoints;
        }

        if (endpoints.FindAll(one => one.IsNamed(endpointName)) is [_, ..] named)
        {
            return named;
        }

        _values.Report(
            position,
            $"{first.Name} has no endpoint '{endpointName}'; "
                + $"{FactValues.Suggest(endpointName, endpoints.Select(one => one.Name))}"
        );
        return null;
    }

    /// <summary>Warns if facts name a service, but not another that has the same short name.</summary>
    private void WarnOfNamesakes()
    {
        List<string> names =
        [
            .. facts.Services.Select(one => one.Name.Text ?? ""),
            .. facts
                .Calls.SelectMany(call => new[] { call.From, call.To })
                .Select(name => name.Split('/')[0]),
        ];
        HashSet<ServiceModel> mentioned = [.. names.SelectMany(ServicesNamed)];
        foreach (ServiceModel other in model.Services.Except(mentioned))
        {
            if (names.Find(other.TakenNames.Contains) is { } name)
            {
                log.Warnings.Add(
                    $"the facts about {name} do not apply to {other.Name}; state its facts separately"
                );
            }
        }
    }

    private List<ServiceModel> ServicesNamed(string name) =>
        model.FindService(name) is { } service
            ? [service]
            : model.Services.FindAll(one => one.ShortNames.Contains(name));

    private bool IsFullName(string name) =>
        name.Split('/', 2) is var parts
        && model.FindService(parts[0]) is { } service
        && (parts is [_] || !service.Endpoints.Exists(one => one.ShortNames.Contains(parts[1])));

    private void ReportUnknown(string name, YamlValue position) =>
        _values.Report(
            position,
            $"unknown service '{name}'; {FactValues.Suggest(name, model.Services.Select(service => service.Name))}"
        );
}
