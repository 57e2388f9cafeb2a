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

    private readonly Dictionary<Workload, Workload[]> _storesBehindProxies = [];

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
        RequireFewServices();
        (IReadOnlySet<ServiceModel> stores, StoreFinder finder) = MatchStores(statedNames);
        model.Locations.AddRange(PlacementReader.NodeLocations(manifests));
        AddUntracedWorkloads(statedNames);
        foreach (
            IGrouping<ServiceModel, Workload> versions in _matches
                .Where(match => !stores.Contains(match.Value))
                .GroupBy(match => match.Value, match => match.Key)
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

            service.Replicas = log.Choose($"{service.Name} replicas", service.Replicas, replicas, count =>
                $"{count}"
            );
        }

        DeploymentReader.ListOmissions([.. _matches.Keys], log);
        FindCandidateEdges(finder);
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

    private static string DescribeUntraced(List<StorePart> store) =>
        $"{store[0].Workload.Manifest}, which matches no traced store that lacks a manifest. If it is traced "
        + "under another name, add it to 'aliases'.";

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
        service.Deployment = DeploymentReader.Read(versions, log);
        service.EphemeralStorage = StorageReader.Read(versions);
        service.HasUnmodelledState = !service.IsTraced && versions[0].Manifest.Kind == "StatefulSet";
        service.PlacementRules.AddRange(
            versions.Select(one => PlacementReader.Read(one, DeploymentReader.ReplicasOf([one]).Value))
        );
    }

    /// <summary>Matches the untraced peers, and returns those that are stores or their addresses.</summary>
    private (IReadOnlySet<ServiceModel> Stores, StoreFinder Finder) MatchStores(
        IReadOnlySet<string> statedNames
    )
    {
        List<ServiceModel> peers = model.Services.FindAll(one => !one.IsTraced);
        List<Workload> untraced = _workloads.FindAll(one =>
            _matches.GetValueOrDefault(one)?.IsTraced != true
        );
        StoreFinder finder = new(manifests, untraced, peers);
        StoreMatcher stores = new(finder, manifests, log);
        stores.Match(
            peers,
            untraced
                .Union(finder.Stores.SelectMany(parts => parts).Select(part => part.Workload))
                .ToLookup(one => _matches.GetValueOrDefault(one) ?? FindByName(rename(one.ServiceName)))
        );
        stores.Unmatched.ForEach(parts => AddUntracedStore(parts, stores, statedNames));
        stores.Describe();
        log.NotModelled.UnionWith(stores.UnusedFiles.Select(DescribeUntraced));
        foreach (
            StorePart proxy in untraced
                .Select(finder.PartOf)
                .OfType<StorePart>()
                .Where(one => one.Role == StoreRole.Proxy && model.IsSkeleton)
        )
        {
            _storesBehindProxies[proxy.Workload] =
            [
                .. finder.Follow([proxy], proxy.System).Stores.Select(parts => parts[0].Workload),
            ];
        }

        foreach (
            (Workload workload, ServiceModel _) in _matches
                .Where(match => stores.Peers.Contains(match.Value))
                .ToList()
        )
        {
            _matches.Remove(workload);
        }

        foreach ((Workload workload, ServiceModel service) in stores.Matches)
        {
            _matches[workload] = service;
        }

        foreach (ServiceModel peer in peers.Except(_matches.Values).Except(stores.Peers).ToList())
        {
            if (
                finder.At(peer).Intersect(untraced).FirstOrDefault(one => !_matches.ContainsKey(one)) is
                { } workload
            )
            {
                _matches[workload] = peer;
            }
        }

        return (stores.Peers, finder);
    }

    /// <summary>Adds a store to a skeleton or for a stated call, under the names of all its workloads.</summary>
    private void AddUntracedStore(
        List<StorePart> parts,
        StoreMatcher stores,
        IReadOnlySet<string> statedNames
    )
    {
        string[] names =
        [
            .. parts
                .Where(one => one.Role != StoreRole.Setup)
                .OrderBy(one => one.Role)
                .ThenBy(CitusRules.GroupOf)
                .Select(one => rename(one.Workload.ServiceName))
                .Distinct(StringComparer.Ordinal),
        ];
        if (
            (!model.IsSkeleton && !names.Any(statedNames.Contains))
            || model.Services.Count > EndpointNamer.ServicesMax
        )
        {
            return;
        }

        // A database is often named after its application.
        bool isTaken =
            _workloads.Exists(one => one.ServiceName == names[0])
            && !parts.Exists(part => _workloads.Contains(part.Workload));
        ServiceModel service = model.AddService(isTaken ? $"{names[0]}-{parts[0].System}" : names[0]);
        service.AddEndpoint(service.Name);
        service.ShortNames.UnionWith(names[1..]);
        service.Aliases.UnionWith(
            names[1..].Select(Slug.Of).SelectMany(name => new[] { name, $"{Slug.ClusterName}.{name}" })
        );
        stores.Add(parts, service);
    }

    private void MatchTracedServices()
    {
        foreach (Workload workload in _workloads.Where(one => one.Operated is null))
        {
            string[] names =
            [
                workload.Name,
                workload.TemplateName,
                workload.ServiceName,
                .. workload.Services,
            ];
            ServiceModel? match = model.Services.Find(service =>
                service.TracedWorkloads.Overlaps([workload.Name, workload.TemplateName])
            )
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

    private void FindCandidateEdges(StoreFinder finder)
    {
        AddressFinder addresses = new(manifests, finder.OperatedAt, log);
        IEnumerable<Workload> At(string host) =>
            Behind(AddressFinder.ServiceNameOf(host, manifests.Namespaces)!).ToArray() is [_, ..] selected
                ? selected
                : finder.OperatedAt(host);
        HashSet<Edge> traced = [.. model.Dependencies.Select(dependency => dependency.Edge)];
        string NameOf(Workload workload) =>
            _matches.GetValueOrDefault(workload)?.Name ?? rename(workload.ServiceName);
        foreach (Workload workload in _workloads)
        {
            foreach (
                Edge edge in addresses
                    .Find(workload)
                    .SelectMany(At)
                    .Concat(_storesBehindProxies.GetValueOrDefault(workload, []))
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
