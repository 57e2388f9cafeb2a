using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Kernel.Options;

namespace Simulation.Import.Manifests;

/// <summary>A Deployment or similar object, with the objects that refer to it.</summary>
/// <param name="referenced">The Deployment that has the pod template of a Rollout, or null.</param>
internal sealed class Workload(Manifest manifest, Manifest? referenced = null)
{
    private const int SuggestionsMax = 50;

    public Manifest Manifest => manifest;

    public string Name => manifest.Name;

    /// <summary>The pod's spec, or the part of an operator's resource that has its scheduling keys.</summary>
    public YamlValue Pod
    {
        get => field ?? Template["spec"];
        init;
    }

    /// <summary>The name of the Deployment whose pods a Rollout runs, or else the workload's own name.</summary>
    public string TemplateName => (referenced ?? manifest).Name;

    /// <summary>The store that an operator runs, with its number of pods, or null for an ordinary workload.</summary>
    public (StoreModel Store, Sourced<int> Replicas)? Operated { get; init; }

    /// <summary>The maps in which an operator's resource may configure storage, or null for a pod template.</summary>
    public IReadOnlyList<YamlValue>? StorageScopes { get; init; }

    /// <summary>The replication and failover settings that the reader of the workload's file left out.</summary>
    public IReadOnlyList<SettingsText> UnreadSettings { get; init; } = [];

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
    public YamlValue PodMetadata => Template["metadata"];

    private YamlValue Template =>
        manifest.Kind == "Pod" ? manifest.Root : (referenced ?? manifest).Spec["template"];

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
        FollowWorkloadReferences(workloads, log);
        List<Workload> operated = OperatorReader.FindAll(manifests, log);
        RequireNames(operated, manifests);
        ILookup<(string?, string?), Workload> byLabel = ByLabel(workloads);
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

    /// <summary>Indexes workloads by each label of their pods.</summary>
    public static ILookup<(string?, string?), Workload> ByLabel(IEnumerable<Workload> workloads) =>
        workloads
            .SelectMany(
                workload => workload.PodMetadata["labels"].Entries,
                (workload, label) => (Label: (label.Key.Text, label.Value.Text), Workload: workload)
            )
            .ToLookup(one => one.Label, one => one.Workload);

    /// <summary>Gives each Rollout the template that it refers to (Argo Rollouts, "Migrating").</summary>
    private static void FollowWorkloadReferences(List<Workload> workloads, ImportLog log)
    {
        ILookup<(string?, string?), Workload> byName = workloads.ToLookup(one =>
            ((string?)one.Manifest.Kind, (string?)one.Name)
        );
        HashSet<Workload> scaledDown = [];
        for (int index = 0; index < workloads.Count; index++)
        {
            Manifest rollout = workloads[index].Manifest;
            YamlValue reference = rollout.Spec["workloadRef"];
            if (
                byName[(reference["kind"].Text ?? "Deployment", reference["name"].Text)]
                    .FirstOrDefault(one => one.Manifest.IsBeside(rollout)) is
                { } source
            )
            {
                workloads[index] = new(rollout, source.Manifest);
                if (
                    reference["scaleDown"].Text is "onsuccess" or "progressively"
                    || source.Manifest.Spec["replicas"].Text == "0"
                )
                {
                    scaledDown.Add(source);
                }
            }
            else if (!reference.IsEmpty)
            {
                log.Warnings.Add(
                    $"{reference.Location}: {rollout} refers to a workload that is in no manifest"
                );
            }
        }

        workloads.RemoveAll(scaledDown.Contains);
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
    public static List<Workload> Select(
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
            if (
                selected.Count == 0
                && !service.Spec["selector"].IsEmpty
                && !service
                    .Spec["selector"]
                    .Entries.Any(label => HostDirectory.IsRuntimeLabel(label.Key.Text))
            )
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
            workload.ServiceName = workload.Services.FindLast(service =>
                $"{workload.TemplateName}-".StartsWith($"{service}-", StringComparison.Ordinal)
            ) ?? workload.TemplateName;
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
        HashSet<string?> created = [.. manifests.OfKind("HorizontalPodAutoscaler").Select(one => one.Name)];
        static string? TargetOf(Manifest autoscaler) => autoscaler.Spec["scaleTargetRef"]["name"].Text;
        foreach (
            Manifest autoscaler in manifests
                .OfKind("HorizontalPodAutoscaler", "ScaledObject")
                // KEDA creates an autoscaler for each ScaledObject, which has the same bounds.
                .Where(one =>
                    one.Kind != "ScaledObject" || !created.Contains(one.Root["status"]["hpaName"].Text)
                )
                .OrderBy(one => one.Name == TargetOf(one) ? 0 : 1)
        )
        {
            Workload? Find(string? name) =>
                byName[name ?? ""]
                    .OrderBy(one => one.Manifest.Kind != autoscaler.Spec["scaleTargetRef"]["kind"].Text)
                    .FirstOrDefault(workload => workload.Manifest.IsBeside(autoscaler));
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
