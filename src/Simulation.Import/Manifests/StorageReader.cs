using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Finds the pods whose data does not outlive them.</summary>
internal static partial class StorageReader
{
    /// <summary>The keys of a volume that is deleted with its pod (Kubernetes, "Ephemeral Volumes").</summary>
    private static readonly string[] EphemeralVolumeKeys =
    [
        "name",
        "emptyDir",
        "ephemeral",
        "csi",
        "configMap",
        "secret",
        "downwardAPI",
        "projected",
        "gitRepo",
        "image",
    ];

    /// <summary>The keys under which operators configure the data volume.</summary>
    private static readonly string[] StorageKeys = ["storage", "volumeSpec", "persistence"];

    /// <summary>The path of the claim in the spec, for the operators that create no claim by default.</summary>
    /// <remarks>Sources: Spotahome's README, OpsTree's redis-replication.go and CoreOS's PodPolicy.</remarks>
    private static readonly (string Group, string[] Path)[] OptionalClaims =
    [
        ("databases.spotahome.com", ["redis", "storage", "persistentVolumeClaim"]),
        ("redis.redis.opstreelabs.in", ["storage", "volumeClaimTemplate"]),
        ("etcd.database.coreos.com", ["pod", "persistentVolumeClaimSpec"]),
    ];

    /// <summary>Returns the ephemeral storage of a store's members, or null if no manifest shows any.</summary>
    public static EphemeralStorage? Read(IEnumerable<StorePart> members)
    {
        // Arbiters have no data, and hidden or non-voting members never have the only copy.
        StorePart[] servers = Array.FindAll([.. members], one => one.Role <= StoreRole.Replica);
        StorePart[] primaries = Array.FindAll(servers, one => one.Role != StoreRole.Replica);
        return ReadParts(primaries)
            ?? (
                ReadParts(servers) is { } ofStandbys
                    ? ofStandbys with
                    {
                        IsOnlyOfStandbys = primaries.Length > 0,
                    }
                    : null
            );
    }

    /// <summary>Returns the ephemeral storage of the first workload that has it, or null.</summary>
    public static EphemeralStorage? Read(IEnumerable<Workload> workloads) =>
        workloads.Select(one => Find(one, server: null)).FirstOrDefault(one => one is not null);

    private static EphemeralStorage? ReadParts(IEnumerable<StorePart> parts) =>
        parts.Select(one => Find(one.Workload, one)).FirstOrDefault(one => one is not null);

    private static EphemeralStorage? Find(Workload workload, StorePart? server) =>
        (workload.StorageScopes is null ? FindInPod(workload, server) : FindInResource(workload))
            is { } evidence
            ? new(evidence.Location)
            : null;

    /// <summary>Returns the pod's spec if no persistent volume holds its data, or else null.</summary>
    /// <param name="server">The server whose directory has the data, or null if it may be anywhere.</param>
    private static YamlValue? FindInPod(Workload workload, StorePart? server)
    {
        IEnumerable<YamlValue> holders =
            server is { Container: { } own } && DataDirectories.Of(server) is { } directories
                ? directories.SelectMany(directory => MountOf(own, directory))
                : workload.Containers.SelectMany(container => container["volumeMounts"].Items);
        return workload.Containers.Count > 0 && !holders.Any(mount => IsPersistent(workload, mount))
            ? workload.Pod
            : null;
    }

    /// <summary>Returns the innermost mount that contains a directory, if there is one.</summary>
    private static IEnumerable<YamlValue> MountOf(YamlValue container, string directory) =>
        (
            from mount in container["volumeMounts"].Items
            let path = mount["mountPath"].Text?.TrimEnd('/')
            where path is not null && $"{directory}/".StartsWith($"{path}/", StringComparison.Ordinal)
            orderby path.Length descending
            select mount
        ).Take(1);

    private static bool IsPersistent(Workload workload, YamlValue mount) =>
        !IsReadOnly(mount)
        && (
            workload
                .Manifest.Spec["volumeClaimTemplates"]
                .Items.Any(claim => claim["metadata"]["name"].Text == mount["name"].Text)
            || workload
                .Pod["volumes"]
                .Items.Where(volume => volume["name"].Text == mount["name"].Text)
                .SelectMany(volume => volume.Entries)
                .Any(source =>
                    !source.Value.IsEmpty
                    && !IsReadOnly(source.Value)
                    && !EphemeralVolumeKeys.Contains(source.Key.Text, StringComparer.Ordinal)
                )
        );

    private static bool IsReadOnly(YamlValue map) => map["readOnly"] is { Text: not null, IsFalse: false };

    /// <summary>Returns the part of an operator's resource that makes its storage ephemeral, or null.</summary>
    private static YamlValue? FindInResource(Workload workload)
    {
        YamlValue spec = workload.Manifest.Spec;
        string[]? claim = Array.Find(OptionalClaims, one => one.Group == workload.Manifest.Group).Path;
        if (claim is not null)
        {
            return claim.Aggregate(spec, (map, key) => map[key]).IsEmpty ? spec : null;
        }

        // KubeDB has a key beside its 'storage'.
        return IsEphemeralType(spec["storageType"])
            ? spec["storageType"]
            : workload
                .StorageScopes!.SelectMany(scope => StorageKeys.Select(key => scope[key]))
                .FirstOrDefault(IsEphemeral);
    }

    private static bool IsEphemeral(YamlValue storage)
    {
        // A claim or a host path takes precedence over an emptyDir beside it.
        if (
            !storage["persistentVolumeClaim"].IsEmpty
            || storage["hostPath"] is { IsEmpty: false, Text: not "" }
        )
        {
            return false;
        }

        // Strimzi spreads the partitions over the volumes of a JBOD, so one ephemeral volume loses some.
        bool hasEphemeralType = storage["volumes"]
            .Items.Append(storage)
            .Any(one => IsEphemeralType(one["type"]));

        // MariaDB's operator has 'ephemeral', Redpanda's has 'persistentVolume', and RabbitMQ's takes a size of zero.
        bool isTurnedOff =
            storage["ephemeral"] is { Text: not null, IsFalse: false }
            || storage["persistentVolume"]["enabled"].IsFalse
            || storage["enabled"].IsFalse
            || ZeroQuantity().IsMatch(storage["storage"].Text ?? "");
        return storage.Has("emptyDir") || hasEphemeralType || isTurnedOff;
    }

    private static bool IsEphemeralType(YamlValue type) => type.Text is "ephemeral" or "Ephemeral";

    [GeneratedRegex(@"^0+(?:[kKMGT]i?)?\z")]
    private static partial Regex ZeroQuantity();
}
