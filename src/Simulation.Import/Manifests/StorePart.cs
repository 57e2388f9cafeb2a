using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>The pods of one workload, or of one section of a custom resource, that have one role in a store.</summary>
internal sealed partial class StorePart(
    Workload workload,
    StoreRole role,
    Sourced<int> count,
    PodSettings settings
)
{
    public Workload Workload => workload;

    public StoreRole Role { get; set; } = role;

    public Sourced<int> Count => count;

    public PodSettings Settings => settings;

    /// <summary>The product, or null for a Job or a proxy that can serve any product.</summary>
    public Sourced<StoreProduct>? Product { get; init; }

    public string? System => Product?.Value.System;

    /// <summary>The image of the server, or an empty string if an operator chooses it.</summary>
    public string Image { get; init; } = "";

    /// <summary>The server's container, or null if no pod shows it.</summary>
    public YamlValue? Container { get; init; }

    /// <summary>Whether each pod also runs a Sentinel.</summary>
    public bool HasSentinel { get; init; }

    /// <summary>Whether an operator creates the pods.</summary>
    public bool IsOperated { get; init; }

    /// <summary>The configuration files that describe the part. It is empty if a manifest does.</summary>
    public IReadOnlyList<ConfigurationFile> Files { get; init; } = [];

    /// <summary>What <see cref="Files"/> show about the members, or null if a manifest describes the part.</summary>
    public ConfiguredMembers? Configured { get; init; }

    public bool IsMember => Role <= StoreRole.Arbiter;

    /// <summary>Returns the role that a word in a name means, or null.</summary>
    public static StoreRole? RoleOf(string? word) =>
        word?.ToLowerInvariant().TrimEnd([.. "0123456789"]) switch
        {
            "master" or "primary" or "leader" or "source" => StoreRole.Primary,
            "slave"
            or "slaves"
            or "replica"
            or "replicas"
            or "secondary"
            or "follower"
            or "standby"
            or "read"
            or "readonly"
            or "readreplica"
            or "ro"
            or "repl" => StoreRole.Replica,
            "hidden" => StoreRole.Hidden,
            "nonvoting" => StoreRole.NonVoting,
            "arbiter" or "arbiters" or "arb" or "arbitrator" or "garb" or "garbd" => StoreRole.Arbiter,
            "sentinel" or "sentinels" or "witness" or "monitor" or "orchestrator" => StoreRole.Monitor,
            "configsvr" or "configserver" or "configsvrreplset" => StoreRole.Metadata,
            "proxy"
            or "haproxy"
            or "pgpool"
            or "pgbouncer"
            or "pgcat"
            or "odyssey"
            or "pooler"
            or "connectionpooler"
            or "proxysql"
            or "maxscale"
            or "router"
            or "mongos"
            or "twemproxy"
            or "predixy" => StoreRole.Proxy,
            _ => null,
        };

    /// <summary>Returns the part that a workload runs, or null if it shows no sign of a store.</summary>
    /// <param name="called">The product that callers expect at the workload's address, or null.</param>
    public static StorePart? Of(Workload workload, StoreProduct? called, SettingsReader reader)
    {
        YamlValue[] containers = [.. workload.Containers.Where(one => !ServerRecognizer.IsTool(one))];
        if (containers.Length == 0)
        {
            return null;
        }

        // A store beside an application is the application's own, unless callers address it.
        YamlValue main = containers
            .Take(called is null && workload.Manifest.Kind != "StatefulSet" ? 1 : containers.Length)
            .FirstOrDefault(one =>
                ServerRecognizer.ProductOf(one) is not null && !ServerRecognizer.IsProxy(one)
            )
            ?? containers[0];
        StoreProduct? product = ServerRecognizer.ProductOf(main) ?? called;
        bool isProxy = ServerRecognizer.IsProxy(main);
        if (product is null && !isProxy)
        {
            return null;
        }

        YamlValue[] redis = product?.System == "redis" ? containers : [];
        bool hasSentinel = redis.Any(ServerRecognizer.RunsSentinel);
        PodSettings settings = reader.Read(workload);
        StoreRole role =
            isProxy ? StoreRole.Proxy
            : hasSentinel && !redis.Any(ServerRecognizer.RunsRedis) ? StoreRole.Monitor
            : RoleOf(workload, main, product!, new(settings.Texts.Where(text => !text.IsScript)));
        return new(workload, role, DeploymentReader.ReplicasOf([workload]), settings)
        {
            Product = product is null ? null : new(product, Source.Declared, main["image"].Location),
            Image = main["image"].Text ?? "",
            Container = main,
            HasSentinel = hasSentinel,
        };
    }

    /// <summary>Returns the role that a server's settings give it, or else its name.</summary>
    private static StoreRole RoleOf(
        Workload workload,
        YamlValue main,
        StoreProduct product,
        StoreSettings settings
    )
    {
        string command = SettingsReader.CommandOf(main);
        if (
            command.Contains("--configsvr", StringComparison.Ordinal)
            || settings.After("process.roles").Any(roles => roles is ["controller"])
        )
        {
            return StoreRole.Metadata;
        }

        IEnumerable<string?> words =
        [
            RoleCommand().Match(command).Groups["role"].Value,
            .. settings
                .After("sharding-mode|clusterRole|node-type|replica-set-mode|replication-mode|PG_MODE")
                .Select(value => value.FirstOrDefault()),
            workload.Name.TrimEnd([.. "-0123456789"]).Split('-')[^1],
            workload.PodMetadata["labels"]["role"].Text,
        ];
        return words
            .Select(RoleOf)
            .FirstOrDefault(role =>
                role switch
                {
                    StoreRole.Hidden or StoreRole.NonVoting or StoreRole.Metadata => product.System
                        == "mongodb",
                    StoreRole.Arbiter => product.System is "mongodb" or "mysql",
                    StoreRole.Monitor => product.System is "postgresql" or "mysql",
                    StoreRole.Proxy => product.System != "redis" && product.Kind == StoreKind.Database,
                    _ => role is not null,
                }
            )
            ?? (
                settings.Texts.Any(text =>
                    text.Origin == SettingsOrigin.CommandLine
                    && new StoreSettings([text]).Has("replicaof|slaveof")
                )
                    ? StoreRole.Replica
                    : StoreRole.Member
            );
    }

    [GeneratedRegex(
        @"(?:^|[\s/])(?<role>mongos|garbd)(?:\s|\z)|\bstolon-(?<role>proxy|sentinel)\b|create (?<role>monitor)"
    )]
    private static partial Regex RoleCommand();
}
