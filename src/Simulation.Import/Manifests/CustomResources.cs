using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Reads the store that a custom resource describes, for any operator.</summary>
/// <remarks>
/// Operators agree on a shape: the kind names the product, and each section with a number of pods names their role.
/// An operator's defaults are known only for those in <see cref="Operators"/>.
/// </remarks>
internal static partial class CustomResources
{
    private const int SectionsMax = 200;

    private static readonly string[] CountKeys =
    [
        "replicas",
        "size",
        "instances",
        "members",
        "numberOfInstances",
        "clusterSize",
        "nodes",
        "mongodsPerShardCount",
    ];

    private static readonly string[] MasterKeys = ["masterSize", "numberOfMaster", "numberOfPrimaries"];

    /// <summary>The keys that give the number of replicas of each master.</summary>
    private static readonly string[] ReplicaKeys = ["clusterReplicas", "replicationFactor"];

    /// <summary>The products and defaults of operators, from their API types and sample resources.</summary>
    private static readonly Operator[] Operators =
    [
        new("acid.zalan.do/postgresql", "patroni"),
        new("postgres-operator.crunchydata.com/PostgresCluster", "patroni"),
        new("pgv2.percona.com/PerconaPGCluster", "patroni"),
        new("stackgres.io/SGCluster", "patroni"),
        new("mysql.oracle.com/InnoDBCluster", "mysql-group-replication"),
        new($"planetscale.com/{VitessRules.ResourceKind}", "vitess"),
        new("k8s.mariadb.com/MariaDB", "mysql", "semiSyncEnabled true"),
        new(
            "databases.spotahome.com/RedisFailover",
            "redis",
            "down-after-milliseconds 5000\nfailover-timeout 10000",
            Pods: 3
        ),
        new("redis.redis.opstreelabs.in/RedisSentinel", "redis", "down-after-milliseconds 5000\nquorum 2"),
        new("redis.redis.opstreelabs.in/RedisReplication", "redis", "down-after-milliseconds 5000\nquorum 2"),
        new("redis.redis.opstreelabs.in/RedisCluster", "redis-cluster"),
    ];

    /// <summary>Returns the parts of a store, or none if the object does not describe one.</summary>
    public static List<StorePart> PartsOf(Manifest resource, SettingsReader reader)
    {
        (string group, string kind) = (resource.Group, resource.Root["kind"].Text!);
        Operator? known = Array.Find(Operators, one => one.Kind == $"{group}/{kind}");
        StoreProduct? product = StoreProduct.Find(known?.Product)
            ?? ServerRecognizer.NamedIn(kind)
            ?? ServerRecognizer.NamedIn($"{group} {DefinitionOf(resource.Spec)}");
        if (product is null || OtherKind().IsMatch(kind))
        {
            return [];
        }

        PodSettings settings = reader.Read(resource);
        settings.Texts.Add(new(known?.Defaults ?? "", resource.Root.Location, SettingsOrigin.Default));
        StoreRole ofKind = StorePart.RoleOf(kind)
            ?? (kind.EndsWith("Sentinel", StringComparison.Ordinal) ? StoreRole.Monitor : StoreRole.Member);
        List<Section> sections = SectionsOf(resource.Spec, ofKind);
        if (
            known is null
            && product.System == "redis"
            && kind.EndsWith("Cluster", StringComparison.Ordinal)
            && !sections.Exists(one => one.Role == StoreRole.Monitor)
        )
        {
            settings.Unread.Add($"the operator of {resource}");
            product = StoreProduct.RedisCluster;
        }

        return
        [
            .. from section in WithImplied(sections, resource, known)
            let workload = new Workload(resource)
            {
                Pod = section.Value,
                StorageScopes = [section.Value, resource.Spec, resource.Spec["clusterSpec"]],
                Services = [.. ServicesOf(resource, section.Role)],
            }
            select new StorePart(
                workload,
                section.Role,
                new(section.Count, Source.Declared, section.Value.Location),
                settings
            )
            {
                Product = new(product, Source.Declared, resource.Root.Location),
                IsOperated = true,
                HasSentinel = section.Role == StoreRole.Monitor && product.System == "redis",
            },
        ];
    }

    /// <summary>Returns whether an object of an unknown kind may create the pods of a store.</summary>
    public static bool MayRunStore(Manifest resource) =>
        resource.IsCustom
        && !OtherKind().IsMatch(resource.Kind)
        && !OtherGroup().IsMatch(resource.Root["apiVersion"].Text!);

    /// <summary>Returns the name of the product's definition, for an operator that runs many products.</summary>
    private static string? DefinitionOf(YamlValue spec) =>
        spec["clusterDef"].Text
        ?? spec["clusterDefinitionRef"].Text
        ?? spec["componentSpecs"].Items.Select(one => one["componentDef"].Text).FirstOrDefault();

    /// <summary>Returns the usual names of the Services. In traces, the resource's name identifies others.</summary>
    /// <remarks>Sources: each operator's documentation, and listings of the Services that it created.</remarks>
    private static IEnumerable<string> ServicesOf(Manifest resource, StoreRole role) =>
        (
            (resource.Kind, role) switch
            {
                ("InnoDBCluster", StoreRole.Proxy) => "*",
                ("InnoDBCluster", _) => "*-instances",
                ("RedisFailover", _) => "rfs-* rfr-* rfrm-* rfrs-*",
                (_, StoreRole.Proxy) =>
                    "*-pooler *-pgbouncer *-haproxy *-haproxy-replicas *-proxysql *-router *-mongos *-svc *-maxscale",
                ("postgresql", _) => "* *-repl *-pooler-repl",
                ("PostgresCluster" or "PerconaPGCluster", _) => "* *-primary *-replicas *-ha *-pods",
                ("SGCluster", _) => "* *-primary *-replicas",
                (VitessRules.ResourceKind, _) => "* *-vtgate",
                ("MariaDB", _) => "* *-primary *-secondary",
                ("PerconaXtraDBCluster", _) => "* *-pxc",
                ("MongoDBCommunity", _) => "* *-svc",
                ("PerconaServerMongoDB", _) => string.Join(
                    ' ',
                    resource
                        .Spec["replsets"]
                        .Items.Take(SectionsMax)
                        .Select(set => $"*-{set["name"].Text}")
                        .Prepend("*")
                ),
                ("RedisReplication", _) => "* *-master *-replica *-headless *-additional",
                ("RedisSentinel", _) => "* *-sentinel *-sentinel-headless *-sentinel-additional",
                ("RedisCluster", _) => "* *-master *-leader *-leader-headless *-follower *-follower-headless",
                _ => "*",
            }
        )
            .Split(' ')
            .Select(name => name.Replace("*", resource.Name, StringComparison.Ordinal));

    /// <summary>Returns a number of pods or shards, or null if the value is not one.</summary>
    public static int? CountOf(YamlValue value) =>
        int.TryParse(value.Text, NumberStyles.None, CultureInfo.InvariantCulture, out int count)
            ? Math.Min(count, OperatorReader.InstancesMax)
            : null;

    private static int? CountOf(YamlValue section, string[] keys) =>
        keys.Select(key => CountOf(section[key])).FirstOrDefault(one => one is not null);

    /// <summary>Returns the pods of a data centre that lists racks of equal size, or null.</summary>
    private static int? RackedCountOf(YamlValue section, YamlValue spec) =>
        section["rack"].Items.Count is > 0 and var racks
        && (CountOf(section["nodesPerRacks"]) ?? CountOf(spec["nodesPerRacks"])) is { } each
            ? Math.Min(Math.Min(racks, SectionsMax) * each, OperatorReader.InstancesMax)
            : null;

    private static StoreRole? RoleOf(string? word) =>
        word is "controller" or "controllers" ? StoreRole.Metadata : StorePart.RoleOf(word);

    private static List<Section> SectionsOf(YamlValue spec, StoreRole ofKind)
    {
        if (CountOf(spec, MasterKeys) is { } masters)
        {
            int replicas = Math.Min(masters * (CountOf(spec, ReplicaKeys) ?? 0), OperatorReader.InstancesMax);
            return [new(spec, StoreRole.Primary, masters), new(spec, StoreRole.Replica, replicas)];
        }

        List<Section> sections = [];
        Queue<(string Name, YamlValue Value, StoreRole Role)> open = new([("", spec, ofKind)]);
        for (int visited = 0; visited < SectionsMax && open.TryDequeue(out var next); visited++)
        {
            (string name, YamlValue value, StoreRole role) = next;

            // These sections have one pod by default, and so has each item of a list of brokers.
            bool isOnePod =
                name is "instances" or "pgBouncer" or "arbiter" || (name == "brokers" && value.Has("id"));
            if (
                (CountOf(value, CountKeys) ?? RackedCountOf(value, spec) ?? (isOnePod ? 1 : null)) is
                { } count
            )
            {
                sections.Add(new(value, role, count));
            }

            sections.AddRange(
                from entry in value.Entries
                let named = StorePart.RoleOf(entry.Key.Text?.Replace("Count", "", StringComparison.Ordinal))
                let pods = CountOf(entry.Value)
                where named >= StoreRole.Arbiter && pods > 0
                select new Section(value, named.Value, pods.Value)
            );

            foreach (
                var inner in from entry in value.Entries
                let key = entry.Key.Text ?? ""
                let named = RoleOf(key.Replace("redis", "", StringComparison.Ordinal))
                where named is not null || name == "roleGroups" || MemberSection().IsMatch(key)
                from item in entry.Value.Items.DefaultIfEmpty(entry.Value).Take(SectionsMax)
                where item.Entries.Count > 0 && !item["enabled"].IsFalse
                where !ServerRecognizer.IsToolName(item["name"].Text)
                select (key, item, named ?? RoleOf(item["name"].Text?.Split('-')[^1]) ?? role)
            )
            {
                open.Enqueue(inner);
            }
        }

        return sections;
    }

    /// <summary>Adds the pods that a known operator creates even if the resource sets no count.</summary>
    private static IEnumerable<Section> WithImplied(
        List<Section> sections,
        Manifest resource,
        Operator? known
    )
    {
        YamlValue spec = resource.Spec;
        Section Of(StoreRole role, int count) =>
            sections.Find(one => one.Role == role) ?? new(spec, role, count);
        int members = Of(StoreRole.Member, known?.Pods ?? 1).Count;
        return known is null
            ? sections
            : resource.Kind switch
            {
                VitessRules.ResourceKind => [new(spec, StoreRole.Member, VitessRules.TabletsOf(spec))],
                "RedisCluster" => [Of(StoreRole.Primary, members), Of(StoreRole.Replica, members)],
                "RedisFailover" => [Of(StoreRole.Member, members), Of(StoreRole.Monitor, known.Pods)],
                "postgresql" when spec["enableConnectionPooler"].Text == "true" =>
                [
                    Of(StoreRole.Member, members),
                    Of(StoreRole.Proxy, 2),
                ],
                _ => sections.DefaultIfEmpty(Of(StoreRole.Member, members)),
            };
    }

    [GeneratedRegex("Backup|Restore|User|Topic|Connect|Mirror|Bridge|Pool|Request|Autoscaler|Config|Source")]
    private static partial Regex OtherKind();

    [GeneratedRegex(@"istio|monitoring|secret|cert-manager|cilium|route\.|\.k8s\.io")]
    private static partial Regex OtherGroup();

    [GeneratedRegex(
        "^(?:cluster|instances|replsets|racks|datacenters?|shard(?:ing|Topology)?|componentSpecs"
            + @"|topology|dc|brokers?|roleGroups|clusterSpec|statefulset|pxc|mysql|redis|valkey|cassandra|etcd)\z"
    )]
    private static partial Regex MemberSection();

    private sealed record Section(YamlValue Value, StoreRole Role, int Count);

    private sealed record Operator(string Kind, string Product, string Defaults = "", int Pods = 1);
}
