using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Converts the settings of Kubernetes workloads to those of a cluster deployment.</summary>
internal static partial class DeploymentReader
{
    public const int ReplicasMax = 10_000;

    private const int SecondsMax = 86_400;
    private const int DefaultCpuPercent = 80;
    private const long MillicoresMax = 1_000_000;
    private const long MebibytesMax = 16 << 20;

    /// <summary>
    /// Returns the total number of pods. A workload has its replicas, else its HPA minimum, else one.
    /// </summary>
    public static Sourced<int> ReplicasOf(IReadOnlyList<Workload> versions)
    {
        static (int Count, string Location) Of(Workload workload)
        {
            YamlValue replicas = workload.Manifest.Spec["replicas"];
            int? count = replicas.AsInteger("replicas", 0, ReplicasMax);
            if (workload.Autoscaler is not { } autoscaler)
            {
                return (count ?? 1, replicas.Location);
            }

            (int min, int max) = BoundsOf(autoscaler);
            return count >= min && count <= max
                ? (count.Value, replicas.Location)
                : (count > max ? max : min, autoscaler.Root.Location);
        }

        if (versions[0].Operated is { } operated)
        {
            return operated.Replicas;
        }

        (int Count, string Location)[] counts = [.. versions.Select(Of)];
        return new(
            Math.Min(counts.Sum(one => one.Count), ReplicasMax),
            Source.Declared,
            string.Join(", ", counts.Select(one => one.Location))
        );
    }

    /// <summary>Returns the settings of a service's first version, and logs those that are not imported.</summary>
    public static DeploymentModel Read(IReadOnlyList<Workload> versions, ImportLog log)
    {
        Workload workload = versions[0];
        DeploymentModel model = new();
        ReadRequests(workload, model);
        ReadProbe(workload, model);
        ReadRollout(workload.Manifest.Spec, model);
        YamlValue grace = workload.Pod["terminationGracePeriodSeconds"];
        if (grace.AsInteger("terminationGracePeriodSeconds", 0) is { } seconds)
        {
            model.Settings["stop-grace"] = Declared($"{seconds}s", grace);
        }

        if (
            workload.Budget?.Spec is { } budget
            && (
                PortionOf(budget, "minAvailable", "min-available")
                ?? PortionOf(budget, "maxUnavailable", "max-unavailable")
            )
                is { } limit
        )
        {
            model.Settings["budget"] = Declared($"{{{limit}}}", budget);
            model.MinAvailable = int.TryParse(
                budget["minAvailable"].Text,
                CultureInfo.InvariantCulture,
                out int pods
            )
                ? pods
                : 0;
        }

        if (versions.Count > 1)
        {
            log.NotModelled.Add(
                $"{workload.ServiceName}: differences between {string.Join(", ", versions.Select(one => one.Name))}"
                    + (versions.Any(one => one.Autoscaler is not null) ? ", and their autoscalers" : "")
            );
        }
        else if (workload.Autoscaler is { } autoscaler)
        {
            model.Autoscaler = ReadAutoscaler(autoscaler, log);
        }

        return model;
    }

    /// <summary>Lists the pod settings that affect availability and are not imported.</summary>
    public static void ListOmissions(IReadOnlyList<Workload> workloads, ImportLog log)
    {
        (string What, Func<Workload, bool> IsUsed)[] omissions =
        [
            ("liveness and startup probes", one =>
                one.Containers.Any(container =>
                    container.Has("livenessProbe") || container.Has("startupProbe")
                )
            ),
            ("resource limits", one =>
                one.Containers.Any(container => !container["resources"]["limits"].IsEmpty)
            ),
            ("scheduling rules other than for zones and regions", PlacementReader.HasOtherRules),
        ];
        foreach (
            (string what, Func<Workload, bool> isUsed) in omissions.Where(omission =>
                workloads.Any(omission.IsUsed)
            )
        )
        {
            log.NotModelled.Add($"{what} of {Numbers.Count(workloads.Count(isUsed), "workload")}");
        }
    }

    private static Sourced<string> Declared(string yaml, YamlValue origin) =>
        new(yaml, Source.Declared, origin.Location);

    private static (int Min, int Max) BoundsOf(Manifest autoscaler)
    {
        if (autoscaler.Kind == "ScaledObject")
        {
            // KEDA, "ScaledObject specification". A service that has traces is not scaled to zero.
            YamlValue paused = autoscaler.Root["metadata"]["annotations"][
                "autoscaling.keda.sh/paused-replicas"
            ];
            int Bound(string key, int usual) =>
                Math.Clamp(
                    int.TryParse(
                        paused.Text ?? autoscaler.Spec[key].Text,
                        CultureInfo.InvariantCulture,
                        out int count
                    )
                        ? count
                        : usual,
                    1,
                    ReplicasMax
                );
            return (
                Bound("minReplicaCount", 0),
                Math.Max(Bound("minReplicaCount", 0), Bound("maxReplicaCount", 100))
            );
        }

        int min = Math.Max(autoscaler.Spec["minReplicas"].AsInteger("minReplicas", 0, ReplicasMax) ?? 1, 1);
        YamlValue max = autoscaler.Spec["maxReplicas"];
        return (
            min,
            Math.Min(
                max.AsInteger("maxReplicas", min)
                    ?? throw max.Error($"{autoscaler} has no maxReplicas; add it"),
                ReplicasMax
            )
        );
    }

    private static Sourced<Autoscaler>? ReadAutoscaler(Manifest autoscaler, ImportLog log)
    {
        IReadOnlyList<YamlValue> metrics = autoscaler
            .Spec[autoscaler.Kind == "ScaledObject" ? "triggers" : "metrics"]
            .Items;
        YamlValue target = metrics
            .Select(metric => metric["resource"])
            .Where(resource => resource["name"].Text == "cpu")
            .SelectMany(cpu => new[] { cpu["target"]["averageUtilization"], cpu["targetAverageUtilization"] })
            .Concat(
                from trigger in metrics
                where
                    trigger["type"].Text == "cpu"
                    && (trigger["metricType"].Text ?? trigger["metadata"]["type"].Text) == "Utilization"
                select trigger["metadata"]["value"]
            )
            .FirstOrDefault(value => !value.IsEmpty)
            ?? autoscaler.Spec["targetCPUUtilizationPercentage"];
        int? percent = target.AsInteger("averageUtilization", 1, 200_000);
        if (
            metrics.Count > (percent is null ? 0 : 1)
            || autoscaler.Spec.Has("behavior")
            || autoscaler.Spec.Has("advanced")
        )
        {
            log.NotModelled.Add($"{autoscaler}: behavior, and metrics other than CPU utilization");
        }

        (int min, int max) = BoundsOf(autoscaler);
        return percent is null && metrics.Count > 0
            ? null
            : new(new(min, max, percent ?? DefaultCpuPercent), Source.Declared, autoscaler.Root.Location);
    }

    private static void ReadRequests(Workload workload, DeploymentModel model)
    {
        // Kubernetes uses the limit as the request of a container that has only a limit.
        decimal Total(string resource) =>
            workload
                .Containers.Select(container => container["resources"])
                .Sum(resources =>
                    QuantityOf(resources["requests"][resource], resource)
                    ?? QuantityOf(resources["limits"][resource], resource)
                    ?? 0
                );

        model.CpuMillicores = (long)Math.Min(Math.Ceiling(Total("cpu") * 1000), MillicoresMax);
        model.MemoryMebibytes = (long)Math.Min(Math.Ceiling(Total("memory") / (1 << 20)), MebibytesMax);
        string?[] requests =
        [
            model.CpuMillicores > 0 ? $"cpu: {model.CpuMillicores}m" : null,
            model.MemoryMebibytes > 0 ? $"memory: {model.MemoryMebibytes}MiB" : null,
        ];
        if (MapOf(requests) is { } map)
        {
            model.Settings["requests"] = Declared(map, workload.Containers[0]["resources"]);
        }
    }

    private static void ReadProbe(Workload workload, DeploymentModel model)
    {
        if (
            workload
                .Containers.Select(container => container["readinessProbe"])
                .FirstOrDefault(one => !one.IsEmpty)
            is not { } probe
        )
        {
            model.Settings["probe"] = Declared("off", workload.Pod);
            return;
        }

        // Kubernetes replaces a zero with the default.
        int? Read(string key, int max = SecondsMax) =>
            probe[key].AsInteger(key, 0, max) is > 0 and var value ? value : null;
        string? Entry(string key, string name, string unit, int max = SecondsMax) =>
            Read(key, max) is { } value ? $"{name}: {value}{unit}" : null;
        string?[] entries =
        [
            $"every: {Read("periodSeconds") ?? 10}s",
            Entry("timeoutSeconds", "timeout", "s"),
            Entry("failureThreshold", "failures", ""),
            Entry("successThreshold", "successes", "", 1000),
            Entry("initialDelaySeconds", "initial-delay", "s"),
        ];
        model.Settings["probe"] = Declared(MapOf(entries)!, probe);
    }

    private static void ReadRollout(YamlValue spec, DeploymentModel model)
    {
        YamlValue rolling = spec["strategy"]["rollingUpdate"];
        string?[] limits =
            spec["strategy"]["type"].Text == "Recreate"
                ? ["surge: 0", "unavailable: 100%"]
                :
                [
                    // Kubernetes allows a surge above 100%, which replaces all pods at once, as 100% does.
                    LargePercentage().IsMatch(rolling["maxSurge"].Text ?? "")
                        ? "surge: 100%"
                        : PortionOf(rolling, "maxSurge", "surge"),
                    PortionOf(rolling, "maxUnavailable", "unavailable"),
                ];
        if (rolling["maxSurge"].Text is "0" or "0%" && rolling["maxUnavailable"].Text is "0" or "0%")
        {
            throw rolling.Error("maxSurge and maxUnavailable cannot both be 0; raise one of them");
        }

        string? readyFor = spec["minReadySeconds"].AsInteger("minReadySeconds", 0) is > 0 and var seconds
            ? $"ready-for: {seconds}s"
            : null;
        if (MapOf([.. limits, readyFor]) is { } map)
        {
            model.Settings["rollout"] = Declared(map, spec["strategy"]);
        }
    }

    private static string? MapOf(string?[] entries) =>
        entries.OfType<string>().ToList() is { Count: > 0 } present
            ? $"{{{string.Join(", ", present)}}}"
            : null;

    /// <summary>Returns "name: value" for a count or percentage, or null if the key is absent.</summary>
    private static string? PortionOf(YamlValue parent, string key, string name) =>
        parent[key].IsEmpty ? null
        : Portion().IsMatch(parent[key].Text ?? "") ? $"{name}: {parent[key].Text}"
        : throw parent[key].Invalid(key, "a count or a percentage up to 100%");

    /// <summary>Parses a Kubernetes quantity, such as 250m, 1.5Gi or 129e6.</summary>
    private static decimal? QuantityOf(YamlValue value, string key)
    {
        if (value.IsEmpty)
        {
            return null;
        }

        Match match = Quantity().Match(value.Text ?? "");
        if (
            !match.Success
            || !decimal.TryParse(
                match.Groups["number"].Value,
                NumberStyles.Float,
                CultureInfo.InvariantCulture,
                out decimal number
            )
            || number > long.MaxValue
        )
        {
            throw value.Invalid(key, "a quantity such as 500m, 2 or 256Mi");
        }

        string suffix = match.Groups["suffix"].Value;
        int power =
            suffix.Length == 0
                ? 0
                : "num kMGTP".IndexOf(suffix[0] == 'K' ? 'k' : suffix[0], StringComparison.Ordinal) - 3;
        for (int step = 0; step < Math.Abs(power) && number <= long.MaxValue; step++)
        {
            number *=
                power < 0 ? 0.001m
                : suffix.EndsWith('i') ? 1024
                : 1000;
        }

        return number;
    }

    [GeneratedRegex(@"^\+?(?<number>[0-9]*\.?[0-9]+(?:[eE][-+]?[0-9]+)?)(?<suffix>[numkKMGTP]|[KMGTP]i)?\z")]
    private static partial Regex Quantity();

    [GeneratedRegex(@"^(?:[0-9]{1,9}|[0-9]{1,2}%|100%)\z")]
    private static partial Regex Portion();

    [GeneratedRegex(@"^[1-9][0-9]{2,}%\z")]
    private static partial Regex LargePercentage();
}
