using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Import.Requests;

namespace Simulation.Import.Manifests;

/// <summary>Matches Kubernetes workloads to the services of a model, and adds what their manifests declare.</summary>
/// <param name="model">The model. A skeleton gets a service for each workload.</param>
/// <param name="rename">Applies the user's aliases to a name.</param>
internal sealed class ManifestMerger(
    ManifestSet manifests,
    SystemModel model,
    Func<string, string> rename,
    ImportLog log
)
{
    private readonly List<Workload> _workloads = Workload.FindAll(manifests, log);
    private readonly Dictionary<Workload, ServiceModel> _matches = [];
    private readonly ILookup<string, ServiceModel> _byNormalName = model.Services.ToLookup(
        service => Normalize(service.Label),
        StringComparer.Ordinal
    );

    private ILookup<string, Workload> WorkloadsByService =>
        field ??= _workloads
            .SelectMany(workload => workload.Services, (workload, service) => (workload, service))
            .ToLookup(one => one.service, one => one.workload, StringComparer.Ordinal);

    /// <summary>Adds the deployments, candidate edges and Istio policies to the model.</summary>
    /// <param name="statedNames">The services between which the facts file states calls. They need no traces.</param>
    public void Merge(IReadOnlySet<string> statedNames)
    {
        MatchTracedServices();
        MatchByLabels();
        MatchStores();
        model.Locations.AddRange(PlacementReader.NodeLocations(manifests));
        AddUntracedWorkloads(statedNames);
        foreach (
            IGrouping<ServiceModel, Workload> versions in _matches.GroupBy(
                match => match.Value,
                match => match.Key
            )
        )
        {
            ServiceModel service = versions.Key;
            Describe(service, [.. versions]);
            Sourced<int> replicas = DeploymentReader.ReplicasOf([.. versions]);
            if (replicas.Value == 0)
            {
                log.Conflicts.Add(
                    $"{service.Name} replicas: using {service.Replicas.Value}, not 0 "
                        + $"({replicas.Origin}), because a service needs a replica"
                );
                continue;
            }

            service.Replicas = log.Choose(
                $"{service.Name} replicas",
                service.Replicas,
                replicas,
                count => $"{count}"
            );
        }

        DeploymentReader.ListOmissions([.. _matches.Keys], log);
        FindCandidateEdges();
    }

    /// <summary>Returns the service behind a host name, or null.</summary>
    public ServiceModel? ServiceAt(string host) =>
        AddressFinder.ServiceNameOf(host, manifests.Namespaces) is { } name
            ? Behind(name).Select(_matches.GetValueOrDefault).OfType<ServiceModel>().FirstOrDefault()
                ?? FindByName(rename(name))
                ?? FindByName(name, withNamespace: true)
            : model.Services.Find(service => service.Label == host || service.Hosts.Contains(host));

    /// <summary>
    /// Returns the services that load generators, ingresses, gateways or load balancers send traffic to.
    /// </summary>
    public IEnumerable<ServiceModel> ExposedServices()
    {
        IEnumerable<string?> hosts =
        [
            .. manifests
                .OfKind("Service")
                .Where(one => one.Spec["type"].Text is "LoadBalancer" or "NodePort")
                .Select(one => one.Name),
            .. from route in manifests.OfKind("HTTPRoute", "GRPCRoute")
            where route.Spec["parentRefs"].Items.Any(parent => parent["kind"].Text != "Service")
            from rule in route.Spec["rules"].Items
            from backend in rule["backendRefs"].Items
            select backend["name"].Text,
            .. from ingress in manifests.OfKind("Ingress")
            from backend in ingress
                .Spec["rules"]
                .Items.SelectMany(rule => rule["http"]["paths"].Items)
                .Select(path => path["backend"])
                .Append(ingress.Spec["defaultBackend"])
            select backend["service"]["name"].Text ?? backend["serviceName"].Text,
            .. from routing in manifests.OfKind("VirtualService")
            where routing.Spec["gateways"].Items.Any(name => name.Text != IstioPolicies.Sidecars)
            from route in routing.Spec["http"].Items.SelectMany(rule => rule["route"].Items)
            select route["destination"]["host"].Text,
        ];
        return hosts
            .OfType<string>()
            .Select(ServiceAt)
            .Concat(model.ClientEdges.Select(edge => model.FindService(edge.To)))
            .OfType<ServiceModel>()
            .Distinct();
    }

    private static string Normalize(string name) =>
        string.Concat(name.Where(char.IsLetterOrDigit)).ToUpperInvariant();

    private IEnumerable<Workload> Behind(string serviceName) => WorkloadsByService[serviceName];

    /// <summary>
    /// Finds a service by name, ignoring case and punctuation. Istio adds the namespace, as in "cart.shop".
    /// </summary>
    private ServiceModel? FindByName(string name, bool withNamespace = false) =>
        withNamespace
            ? model.Services.Find(service => service.Label.Split('.') is [var first, _] && first == name)
            : model.FindService(name) ?? _byNormalName[Normalize(name)].FirstOrDefault();

    private void Describe(ServiceModel service, Workload[] versions)
    {
        service.Deployment = versions[0].Operated is null ? DeploymentReader.Read(versions, log) : null;
        service.Store = service.IsTraced ? null : StoreMatcher.StoreOf(versions[0]);
        service.HasUnmodelledState = !service.IsTraced && versions[0].Manifest.Kind == "StatefulSet";
        service.PlacementRules.AddRange(
            versions.Select(one => PlacementReader.Read(one, DeploymentReader.ReplicasOf([one]).Value))
        );
    }

    /// <summary>Matches the remaining stores by their addresses, by their names and then by their products.</summary>
    private void MatchStores()
    {
        List<ServiceModel> peers = [.. model.Services.Except(_matches.Values).Where(one => !one.IsTraced)];
        foreach (Workload workload in _workloads.Where(one => !_matches.ContainsKey(one)))
        {
            (ServiceModel Peer, bool IsReadOnly)[] found = [.. StoreMatcher.PeersOf(workload, peers)];
            ServiceModel? named = FindByName(rename(workload.ServiceName));
            if ((found.FirstOrDefault().Peer ?? peers.Find(peer => peer == named)) is { } match)
            {
                _matches[workload] = match;
                peers.Remove(match);
                workload.Operated?.Store.OtherAddresses.AddRange(found.Skip(1));
                workload.Operated?.Store.StandbyReads.UnionWith(
                    found is [(_, true), ..] ? match.Endpoints : []
                );
            }
        }

        foreach (
            (Workload workload, ServiceModel peer) in StoreMatcher.PairByProduct(
                [.. _workloads.Except(_matches.Keys)],
                peers
            )
        )
        {
            _matches[workload] = peer;
            log.Warnings.Add(
                $"{peer.Name} is taken to be {workload.Manifest}, the only workload of that product"
            );
        }
    }

    private void MatchTracedServices()
    {
        foreach (Workload workload in _workloads.Where(one => one.Operated is null))
        {
            string[] names = [workload.Name, workload.ServiceName, .. workload.Services];
            ServiceModel? match =
                model.Services.Find(service => service.TracedWorkloads.Contains(workload.Name))
                ?? TelemetryNames
                    .Configured(workload)
                    .Concat(names)
                    .Select(name => FindByName(rename(name)) ?? FindByName(name, withNamespace: true))
                    .FirstOrDefault(found => found is not null)
                ?? model.Services.Find(service => workload.Services.Exists(service.Hosts.Contains));
            if (match is not null)
            {
                _matches[workload] = match;
            }
        }
    }

    /// <summary>
    /// Matches the remaining services by pod label, because Helm prefixes a workload's name with the release.
    /// A label that workloads of several Services share is ambiguous and is ignored.
    /// </summary>
    private void MatchByLabels()
    {
        ILookup<ServiceModel?, Workload> labelled = _workloads
            .SelectMany(TelemetryNames.Labelled, (workload, label) => (workload, label))
            .ToLookup(
                one => FindByName(one.label) ?? FindByName(one.label, withNamespace: true),
                one => one.workload
            );
        foreach (ServiceModel service in model.Services.Except(_matches.Values).ToList())
        {
            List<Workload> versions =
            [
                .. labelled[service].Distinct().Where(one => !_matches.ContainsKey(one)),
            ];
            if (versions.TrueForAll(workload => workload.ServiceName == versions[0].ServiceName))
            {
                versions.ForEach(workload => _matches[workload] = service);
            }
        }
    }

    private void RequireFewServices()
    {
        int count = _workloads
            .Select(one => rename(one.ServiceName))
            .Distinct(StringComparer.Ordinal)
            .Count(name => !RootClassifier.IsLoadGeneratorName(name));
        if (model.IsSkeleton && count > EndpointNamer.ServicesMax)
        {
            throw new ImportException(
                $"the manifests have {count} services, and at most {EndpointNamer.ServicesMax} "
                    + "can be imported. Select some with --namespace."
            );
        }
    }

    private void AddUntracedWorkloads(IReadOnlySet<string> statedNames)
    {
        RequireFewServices();
        List<string> leftOut = [];
        foreach (
            IGrouping<string, Workload> versions in _workloads
                .Where(one => !_matches.ContainsKey(one))
                .GroupBy(one => rename(one.ServiceName), StringComparer.Ordinal)
                .ToList()
        )
        {
            if (model.Clients.Contains(versions.Key) || RootClassifier.IsLoadGeneratorName(versions.Key))
            {
                model.Clients.Add(versions.Key);
            }
            else if (model.IsSkeleton || statedNames.Contains(versions.Key))
            {
                ServiceModel service = model.AddService(versions.Key);
                service.AddEndpoint(service.Name);
                versions.ToList().ForEach(workload => _matches[workload] = service);
            }
            else
            {
                leftOut.Add(versions.Key);
            }
        }

        if (leftOut.Count > 0)
        {
            log.NotModelled.Add(
                $"workloads that no trace shows: {string.Join(", ", leftOut)}. If one is "
                    + "traced under another name, add it to 'aliases'."
            );
        }
    }

    private void FindCandidateEdges()
    {
        AddressFinder addresses = new(manifests, log);
        HashSet<Edge> traced = [.. model.Dependencies.Select(dependency => dependency.Edge)];
        string NameOf(Workload workload) =>
            _matches.GetValueOrDefault(workload)?.Name ?? rename(workload.ServiceName);
        foreach (Workload workload in _workloads)
        {
            foreach (
                Edge edge in addresses
                    .Find(workload)
                    .SelectMany(Behind)
                    .Select(callee => new Edge(NameOf(workload), NameOf(callee)))
            )
            {
                if (edge.From != edge.To && !traced.Contains(edge))
                {
                    (model.Clients.Contains(edge.From) ? model.ClientEdges : model.CandidateEdges).Add(edge);
                }
            }
        }
    }
}
