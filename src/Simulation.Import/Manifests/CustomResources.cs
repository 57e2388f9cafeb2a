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

    /// <summary>The products and defaults of operators, from their API types and sample resources.</summary>
    private static readonly Operator[] Operators =
    [
        new("acid.zalan.do/postgresql", "patroni"),
        new("postgres-operator.crunchydata.com/PostgresCluster", "patroni"),
        new("pgv2.percona.com/PerconaPGCluster", "patroni"),
        new("stackgres.io/SGCluster", "patroni"),
        new("mysql.oracle.com/InnoDBCluster", "mysql-group-replication"),
        new("k8s.mariadb.com/MariaDB", "mysql", "semiSyncEnabled true"),
        new("databases.spotahome.com/RedisFailover", "redis", "down-after-milliseconds 5000", Pods: 3),
        new("redis.redis.opstreelabs.in/RedisSentinel", "redis", "down-after-milliseconds 5000\nquorum 2"),
        new("redis.redis.opstreelabs.in/RedisReplication", "redis", "down-after-milliseconds 5000\nquorum 2"),
        new("redis.redis.opstreelabs.in/RedisCluster", "redis-cluster"),
    ];

    /// <summary>Returns the parts of a store, or none if the object does not describe one.</summary>
    public static List<StorePart> PartsOf(Manifest resource, SettingsReader reader)
    {
        (string group, string kind) = (
            resource.Root["apiVersion"].Text?.Split('/')[0] ?? "",
            resource.Root["kind"].Text!
        );
        Operator? known = Array.Find(Operators, one => one.Kind == $"{group}/{kind}");
        StoreProduct? product =
            StoreProduct.Find(known?.Product)
            ?? ServerRecognizer.NamedIn(kind)
            ?? ServerRecognizer.NamedIn($"{group} {resource.Spec["clusterDef"].Text}");
        if (product is null || OtherKind().IsMatch(kind))
        {
            return [];
        }

        PodSettings settings = reader.Read(resource);
        settings.Texts.Add(new(known?.Defaults ?? "", resource.Root.Location, SettingsOrigin.Default));
        if (known is null && product.System == "redis" && kind.EndsWith("Cluster", StringComparison.Ordinal))
        {
            settings.Unread.Add($"the operator of {resource}");
            product = StoreProduct.RedisCluster;
        }

        StoreRole ofKind =
            StorePart.RoleOf(kind)
            ?? (kind.EndsWith("Sentinel", StringComparison.Ordinal) ? StoreRole.Monitor : StoreRole.Member);
        return
        [
            .. from section in WithImplied(SectionsOf(resource.Spec, ofKind), resource, known)
            let workload = new Workload(resource)
            {
                Pod = section.Value,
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

    /// <summary>Returns the usual names of the Services. Others are recognized by the resource's name.</summary>
    private static IEnumerable<string> ServicesOf(Manifest resource, StoreRole role) =>
        (
            (resource.Kind, role) switch
            {
                ("InnoDBCluster", StoreRole.Proxy) => "*",
                ("InnoDBCluster", _) => "*-instances",
                ("RedisFailover", _) => "rfs-* rfr-* rfrm-* rfrs-*",
                (_, StoreRole.Proxy) =>
                    "*-pooler *-pgbouncer *-haproxy *-haproxy-replicas *-proxysql *-router *-mongos *-svc *-maxscale",
                _ => "*",
            }
        )
            .Split(' ')
            .Select(name => name.Replace("*", resource.Name, StringComparison.Ordinal));

    private static int? CountOf(YamlValue value) =>
        int.TryParse(value.Text, NumberStyles.None, CultureInfo.InvariantCulture, out int count)
            ? Math.Min(count, OperatorReader.InstancesMax)
            : null;

    private static List<Section> SectionsOf(YamlValue spec, StoreRole ofKind)
    {
        List<Section> sections = [];
        Queue<(YamlValue Value, StoreRole Role, int? Default)> open = new([(spec, ofKind, null)]);
        for (int visited = 0; visited < SectionsMax && open.TryDequeue(out var next); visited++)
        {
            (YamlValue value, StoreRole role, int? usual) = next;
            if (
                (
                    CountKeys.Select(key => CountOf(value[key])).FirstOrDefault(one => one is not null)
                    ?? usual
                ) is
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

            foreach ((YamlValue key, YamlValue inner) in value.Entries)
            {
                string name = key.Text ?? "";
                StoreRole? named = StorePart.RoleOf(name.Replace("redis", "", StringComparison.Ordinal));
                foreach (YamlValue item in inner.Items.DefaultIfEmpty(inner).Take(SectionsMax))
                {
                    if (
                        item.Entries.Count > 0
                        && !item["enabled"].IsFalse
                        && (named is not null || MemberSection().IsMatch(name))
                    )
                    {
                        open.Enqueue(
                            (
                                item,
                                named ?? StorePart.RoleOf(item["name"].Text?.Split('-')[^1]) ?? role,
                                name is "instances" or "pgBouncer" or "arbiter" ? 1 : null
                            )
                        );
                    }
                }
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
            + @"|pxc|mysql|redis|valkey|cassandra|etcd)\z"
    )]
    private static partial Regex MemberSection();

    private sealed record Section(YamlValue Value, StoreRole Role, int Count);

    private sealed record Operator(string Kind, string Product, string Defaults = "", int Pods = 1);
}
