using System.Text.RegularExpressions;
using Simulation.Import.Input;

namespace Simulation.Import.Manifests;

/// <summary>Finds the workloads behind a host name, as the cluster's DNS and Services do.</summary>
internal sealed partial class HostDirectory
{
    private readonly ManifestSet _manifests;
    private readonly ILookup<string, Workload> _byService;
    private readonly ILookup<string, Workload> _byName;
    private readonly ILookup<string, Workload> _operated;
    private readonly ILookup<string, Manifest> _services;
    private readonly ILookup<(string?, string?), Workload> _byLabel;

    /// <summary>Indexes the workloads with pod templates, and those that represent custom resources.</summary>
    public HostDirectory(
        ManifestSet manifests,
        IReadOnlyList<Workload> workloads,
        IReadOnlyList<Workload> operated
    )
    {
        _manifests = manifests;
        _services = manifests.OfKind("Service").ToLookup(one => one.Name, StringComparer.Ordinal);
        _byName = workloads.ToLookup(one => one.Name, StringComparer.Ordinal);
        _operated = operated.ToLookup(one => one.Name, StringComparer.Ordinal);
        _byLabel = Workload.ByLabel(workloads);
        _byService = workloads
            .Concat(operated)
            .SelectMany(one => one.Services, (workload, name) => (Name: name, Workload: workload))
            .Concat(
                manifests
                    .OfKind("Service")
                    .SelectMany(SelectedBy, (service, workload) => (service.Name, Workload: workload))
            )
            .Concat(
                from workload in workloads
                let name = workload.Manifest.Spec["serviceName"].Text
                where name is { Length: > 0 } && !_services.Contains(name)
                select (Name: name, Workload: workload)
            )
            .Distinct()
            .ToLookup(one => one.Name, one => one.Workload, StringComparer.Ordinal);
    }

    /// <summary>The workloads of each Service, except Services that only expose metrics.</summary>
    public IEnumerable<IEnumerable<Workload>> Backends =>
        _byService.Where(one => !one.Key.EndsWith("metrics", StringComparison.Ordinal));

    /// <summary>Returns a name without the ordinal at its end.</summary>
    public static string WithoutOrdinal(string name) => name.TrimEnd([.. "0123456789"]).TrimEnd('-');

    /// <summary>Returns whether a selector's label is one that Kubernetes or a failover manager adds to pods.</summary>
    public static bool IsRuntimeLabel(string? key) => RuntimeLabel().IsMatch(key ?? "");

    /// <summary>Returns the workloads behind the name of a Service or pod.</summary>
    /// <param name="isAddress">Whether the text is known to be a host, and not, for example, a file name.</param>
    public IEnumerable<Workload> Resolve(string host, bool isAddress)
    {
        string[] labels = (_services[host.Split('.')[0]].FirstOrDefault()?.Spec["externalName"].Text ?? host)
            .TrimEnd('.')
            .Split('.');
        string first = labels[0];
        bool isPod =
            labels is [_, _, _, "svc", ..]
            || (labels.Length > 1 && WithoutOrdinal(first) != first && _byService.Contains(labels[1]));
        string? space = labels.ElementAtOrDefault(isPod ? 2 : 1);
        if (
            !isPod
            && !(isAddress && labels.Length == 2)
            && AddressFinder.ServiceNameOf(string.Join('.', labels), _manifests.Namespaces) is null
        )
        {
            return [];
        }

        IEnumerable<Workload>[] candidates =
        [
            isPod ? [] : _byService[first],
            _byName[WithoutOrdinal(first)]
                .Where(one => one.Name != first && one.Manifest.Kind == "StatefulSet"),
            isPod ? _byService[labels[1]] : [],
            isAddress ? OperatedAt(first) : [],
        ];

        // Helm writes the namespace "default" if it is given none.
        return (Array.Find(candidates, found => found.Any()) ?? []).Where(one =>
            space is null || one.Manifest.Namespace is null or "default" || one.Manifest.Namespace == space
        );
    }

    /// <summary>Returns the custom resource with the longest name that starts a host's name.</summary>
    private IEnumerable<Workload> OperatedAt(string name)
    {
        string[] words = name.Split('-', 16);
        return Enumerable
            .Range(0, Math.Min(2, words.Length))
            .SelectMany(start =>
                Enumerable
                    .Range(start + 1, words.Length - start)
                    .Reverse()
                    .Select(end => _operated[string.Join('-', words[start..end])])
            )
            .FirstOrDefault(found => found.Any())
            ?? [];
    }

    private IEnumerable<Workload> SelectedBy(Manifest service)
    {
        YamlValue selector = service.Spec["selector"];
        if (selector["statefulset.kubernetes.io/pod-name"].Text is { } pod)
        {
            return _byName[WithoutOrdinal(pod)];
        }

        // Patroni writes the endpoints of a Service that has no selector, and is named after its cluster.
        if (selector.IsEmpty)
        {
            return service.Spec.Has("externalName")
                ? []
                : _byName[service.Name]
                    .Concat(_byLabel[("cluster-name", service.Name)])
                    .Concat(_byLabel[("spilo-cluster", service.Name)]);
        }

        return Workload.Select(_byLabel, service, selector) is [_, ..] exact ? exact
            : Workload.Select(
                _byLabel,
                service,
                selector with
                {
                    Entries = [.. selector.Entries.Where(label => !IsRuntimeLabel(label.Key.Text))],
                }
            )
                is [_, ..] loose
                ? loose
            : selector.Entries.SelectMany(label => _operated[label.Value.Text ?? ""]);
    }

    [GeneratedRegex(
        "role|master|primary|leader|pod-name|pod-index",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex RuntimeLabel();
}
