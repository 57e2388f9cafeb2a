using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Recognizes what a container runs by its image, command and ports.</summary>
internal static partial class ServerRecognizer
{
    private const string RedisPort = "6379";
    private const string SentinelPort = "26379";

    /// <summary>The signs of each product. Failover managers come before the servers that they manage.</summary>
    private static readonly (string Product, string[] Names, string[] Ports)[] Signs =
    [
        ("patroni", ["patroni", "spilo"], ["5432", "8008"]),
        ("repmgr", ["repmgr"], ["5432"]),
        ("stolon", ["stolon"], ["5432"]),
        ("galera", ["galera", "xtradb"], ["3306", "4567"]),
        ("mysql-group-replication", ["mysql-mgr"], ["3306"]),
        ("mongodb", ["mongo"], ["27017", "27018", "27019"]),
        (
            "postgresql",
            ["postg", "pgvector", "timescale", "citus", "pgcluster", "kubegres", "auto_failover"],
            ["5432"]
        ),
        ("mysql", ["mysql", "mariadb", "percona", "orchestrator"], ["3306"]),
        ("redis", ["redis", "valkey", "keydb", "dragonfly"], [RedisPort, SentinelPort]),
        ("etcd", ["etcd"], ["2379", "2380"]),
        ("cassandra", ["cassandra", "k8ssandra", "scylla"], ["9042"]),
        ("cockroachdb", ["cockroach"], ["26257"]),
        ("kafka", ["kafka", "redpanda"], ["9092"]),
        ("rabbitmq", ["rabbitmq"], ["5672"]),
    ];

    /// <summary>Returns the first known product that is named in the text, or null.</summary>
    public static StoreProduct? NamedIn(string text) =>
        StoreProduct.Find(
            Array
                .Find(Signs, sign =>
                    sign.Names.Any(name => text.Contains(name, StringComparison.OrdinalIgnoreCase))
                )
                .Product
        );

    /// <summary>Returns the product of a container, or null.</summary>
    /// <remarks>An image such as <c>shop-redis</c> may be an application, so it also needs the port.</remarks>
    public static StoreProduct? ProductOf(YamlValue container)
    {
        string image = ImageOf(container);
        StoreProduct? named = NamedIn(image)
            ?? NamedIn($"{container["image"].Text} {container["name"].Text}");
        bool isServer =
            ServerImage().IsMatch(image)
            || Signs.Any(sign =>
                sign.Product == named?.Name && sign.Ports.Any(port => Listens(container, port))
            );

        // One image of a sharded product runs only one of its servers.
        return (StoreProduct.Find(image) is { IsShardedSql: false } exact ? exact : null)
            ?? (isServer ? named : null)
            ?? NamedIn(ServerCommand().Match(SettingsReader.CommandOf(container)).Value);
    }

    /// <summary>Returns whether a container only observes or administers a store.</summary>
    public static bool IsTool(YamlValue container) =>
        IsToolName(ImageOf(container)) || ToolCommand().IsMatch(SettingsReader.CommandOf(container));

    /// <summary>Returns whether a name is that of a tool, such as an exporter.</summary>
    public static bool IsToolName(string? name) => ToolImage().IsMatch(name ?? "");

    public static bool IsProxy(YamlValue container) =>
        ImageOf(container)
            .Split('-', '_')
            .Any(word => word is "envoy" or "nginx" or "socat" || StorePart.RoleOf(word) == StoreRole.Proxy);

    public static bool RunsSentinel(YamlValue container) =>
        SentinelCommand().IsMatch(SettingsReader.CommandOf(container))
        || (
            !RedisCommand().IsMatch(SettingsReader.CommandOf(container))
            && (
                Listens(container, SentinelPort)
                || (
                    !Listens(container, RedisPort)
                    && $"{container["name"].Text} {ImageOf(container)}".Contains(
                        "sentinel",
                        StringComparison.Ordinal
                    )
                )
            )
        );

    /// <summary>Returns whether a container runs a Redis server that holds data.</summary>
    public static bool RunsRedis(YamlValue container) =>
        RedisCommand().IsMatch(SettingsReader.CommandOf(container))
        || (Listens(container, RedisPort) && !SentinelCommand().IsMatch(SettingsReader.CommandOf(container)))
        || (!RunsSentinel(container) && ProductOf(container)?.System == "redis");

    private static bool Listens(YamlValue container, string port) =>
        container["ports"].Items.Any(one => one["containerPort"].Text == port);

    /// <summary>Returns an image's name without its registry, its tag and a version as in "spilo-16".</summary>
    private static string ImageOf(YamlValue container) =>
        (container["image"].Text ?? "").Split('/')[^1].Split(':', '@')[0].TrimEnd([.. "-0123456789"]);

    [GeneratedRegex(
        @"^(?:[a-z]+-(?:cluster|sentinel|sharded|galera|ha|repmgr|patroni)|percona(?:-server-\w+|-xtradb-cluster)?)\z"
    )]
    private static partial Regex ServerImage();

    [GeneratedRegex(
        @"(?<![\w.-])(?:(?:redis|valkey|keydb)-(?:server|sentinel)|mongo[ds]|mysqld|patroni)(?= +[-/]|\z)"
    )]
    private static partial Regex ServerCommand();

    [GeneratedRegex("exporter|sidecar|backup|insight|commander|express|admin")]
    private static partial Regex ToolImage();

    [GeneratedRegex(@"^(?:\S*sh -c )?(?:sleep \w+|tail -f \S+)\s*\z")]
    private static partial Regex ToolCommand();

    [GeneratedRegex(
        @"(?:^|exec |bin/|-c |[;&] )[ \t]*(?:redis|valkey|keydb)-sentinel(?:\s|\z)|--sentinel\b",
        RegexOptions.Multiline
    )]
    private static partial Regex SentinelCommand();

    [GeneratedRegex(@"(?:redis|valkey|keydb)-server(?![^\n&;]{0,500}--sentinel\b)")]
    private static partial Regex RedisCommand();
}
