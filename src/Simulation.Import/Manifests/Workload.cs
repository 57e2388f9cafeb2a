using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Kernel.Options;

namespace Simulation.Import.Manifests;

/// <summary>A Deployment or similar object, with the objects that refer to it.</summary>
internal sealed class Workload(Manifest manifest)
{
    private const int SuggestionsMax = 50;

    public Manifest Manifest => manifest;

    public string Name => manifest.Name;

    /// <summary>The pod's spec, or the part of an operator's resource that has its scheduling keys.</summary>
    public YamlValue Pod { get; init; } = manifest.Spec["template"]["spec"];

    /// <summary>The store that an operator runs, with its number of pods, or null for an ordinary workload.</summary>
    public (StoreModel Store, Sourced<int> Replicas)? Operated { get; init; }

    /// <summary>The names of the Services that lead only to standbys.</summary>
    public IReadOnlyList<string> StandbyServices { get; init; } = [];

    public IReadOnlyList<YamlValue> Containers => Pod["containers"].Items;

    /// <summary>The names of the Services that select the pods.</summary>
    public List<string> Services { get; init; } = [];

    /// <summary>The name of the service that the workload is a version of, such as reviews for reviews-v2.</summary>
    public string ServiceName { get; set; } = manifest.Name;

    public Manifest? Autoscaler { get; set; }

    public Manifest? Budget { get; set; }

    /// <summary>The labels and annotations of the pods.</summary>
    public YamlValue PodMetadata => manifest.Spec["template"]["metadata"];

    /// <summary>Finds the workloads and links them to their Services, autoscalers and disruption budgets.</summary>
    /// <exception cref="ImportException">Workloads in different namespaces have the same name.</exception>
    public static List<Workload> FindAll(ManifestSet manifests, ImportLog log)
    {
        List<Workload> workloads =
        [
            .. manifests
                .OfKind(
                    "Deployment",
                    "StatefulSet",
                    "DeploymentConfig",
                    "Rollout",
                    "ReplicaSet",
                    "ReplicationController"
                )
                .Where(one =>
                    one.Root["metadata"]["ownerReferences"].IsEmpty
                    || one.Kind is "Deployment" or "StatefulSet"
                )
                .Select(one => new Workload(one)),
        ];
        RequireNames(workloads, manifests);
        List<Workload> operated = OperatorReader.FindAll(manifests, log);
        RequireNames(operated, manifests);
        ILookup<(string?, string?), Workload> byLabel = workloads
            .SelectMany(
                workload => workload.PodMetadata["labels"].Entries,
                (workload, label) => (Label: (label.Key.Text, label.Value.Text), Workload: workload)
            )
            .ToLookup(one => one.Label, one => one.Workload);
        HashSet<string> ofOperators = [.. operated.SelectMany(workload => workload.Services)];
        LinkServices(byLabel, manifests.OfKind("Service").Where(one => !ofOperators.Contains(one.Name)), log);
        NameServices(workloads, operated);
        LinkAutoscalers(workloads, manifests, log);
        foreach (Manifest budget in manifests.OfKind("PodDisruptionBudget"))
        {
            List<Workload> selected = Select(byLabel, budget, budget.Spec["selector"]["matchLabels"]);
            selected.ForEach(workload => workload.Budget ??= budget);
            if (selected.Count == 0)
            {
                log.Warnings.Add($"{budget.Root.Location}: {budget} selects no workload by matchLabels");
            }
        }

        return [.. workloads, .. operated];
    }

    private static void RequireNames(List<Workload> workloads, ManifestSet manifests)
    {
        foreach (
            IGrouping<string, Workload> group in workloads.GroupBy(
                workload => workload.Name,
                StringComparer.Ordinal
            )
        )
        {
            Manifest first = group.First().Manifest;
            if (group.Key.Length == 0)
            {
                throw first.Root.Error($"the {first.Kind} has no metadata.name; add one");
            }

            if (group.FirstOrDefault(other => !other.Manifest.IsBeside(first)) is { } twin)
            {
                throw twin.Manifest.Root.Error(
                    $"{first} exists in several namespaces; choose one of "
                        + $"{string.Join(", ", manifests.Namespaces)} with --namespace"
                );
            }
        }
    }

    /// <summary>Returns the workloads that a selector matches, and tests only those with its rarest label.</summary>
    private static List<Workload> Select(
        ILookup<(string?, string?), Workload> byLabel,
        Manifest owner,
        YamlValue selector
    ) =>
        [
            .. selector
                .Entries.Select(label => byLabel[(label.Key.Text, label.Value.Text)])
                .MinBy(candidates => candidates.Count())
                ?.Distinct()
                .Where(workload => workload.Manifest.IsBeside(owner) && workload.HasLabels(selector))
                ?? [],
        ];

    private static void LinkServices(
        ILookup<(string?, string?), Workload> byLabel,
        IEnumerable<Manifest> services,
        ImportLog log
    )
    {
        foreach (Manifest service in services.OrderByDescending(service => service.Name.Length))
        {
            List<Workload> selected = Select(byLabel, service, service.Spec["selector"]);
            selected.ForEach(workload => workload.Services.Add(service.Name));
            if (selected.Count == 0 && !service.Spec["selector"].IsEmpty)
            {
                log.Warnings.Add($"{service.Root.Location}: {service} selects no workload");
            }
        }
    }

    private static void NameServices(List<Workload> workloads, List<Workload> operated)
    {
        foreach (Workload workload in workloads)
        {
            // The Service with the shortest name that the workload's name extends is the one for all versions.
            workload.ServiceName =
                workload.Services.FindLast(service =>
                    $"{workload.Name}-".StartsWith($"{service}-", StringComparison.Ordinal)
                ) ?? workload.Name;
        }

        // A database is often named after its application.
        HashSet<string> taken = [.. workloads.Select(workload => workload.ServiceName)];
        operated.ForEach(store => store.ServiceName = taken.Add(store.Name) ? store.Name : store.Services[0]);
    }

    private static void LinkAutoscalers(List<Workload> workloads, ManifestSet manifests, ImportLog log)
    {
        ILookup<string, Workload> byName = workloads.ToLookup(
            workload => workload.Name,
            StringComparer.Ordinal
        );
        static string? TargetOf(Manifest autoscaler) => autoscaler.Spec["scaleTargetRef"]["name"].Text;
        foreach (
            Manifest autoscaler in manifests
                .OfKind("HorizontalPodAutoscaler")
                .OrderBy(one => one.Name == TargetOf(one) ? 0 : 1)
        )
        {
            Workload? Find(string? name) =>
                byName[name ?? ""].FirstOrDefault(workload => workload.Manifest.IsBeside(autoscaler));
            Workload? target = Find(TargetOf(autoscaler));
            if (target is { Autoscaler: null })
            {
                target.Autoscaler = autoscaler;
            }
            else if (target is not null && Find(autoscaler.Name) is { Autoscaler: null } namesake)
            {
                namesake.Autoscaler = autoscaler;
                log.Conflicts.Add(
                    $"{autoscaler} ({autoscaler.Root.Location}) targets {target.Name}, which has its own; "
                        + $"applying it to {namesake.Name}. Check its scaleTargetRef."
                );
            }
            else
            {
                string cause = target is null
                    ? $"no workload is named '{TargetOf(autoscaler)}'{Suggest(TargetOf(autoscaler))}"
                    : $"{target.Name} already has {target.Autoscaler}";
                log.Warnings.Add($"{autoscaler.Root.Location}: {autoscaler} is left out, because {cause}");
            }
        }

        // Each suggestion compares all names, so only the first warnings get one.
        string Suggest(string? name) =>
            byName.Contains(name ?? "") ? " in its namespace"
            : log.Warnings.Count < SuggestionsMax
            && Spelling.Nearest(name ?? "", [.. byName.Select(same => same.Key)]) is { } nearest
                ? $"; did you mean '{nearest}'?"
            : "";
    }

    /// <summary>Returns whether the pods have all labels of a map.</summary>
    public bool HasLabels(YamlValue labels) =>
        labels.Entries.All(label => PodMetadata["labels"][label.Key.Text ?? ""].Text == label.Value.Text);
}
