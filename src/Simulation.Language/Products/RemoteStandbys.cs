using Simulation.Components.Placement;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>Keeps a product's own failover in the primary's region, and leaves the others to an operator.</summary>
internal static class RemoteStandbys
{
    private const string Protocol = "primary-backup";

    /// <summary>The keys with which a file says itself what each replica does.</summary>
    private static readonly string[] OwnLayout =
    [
        "replicas",
        "replication.ack-across",
        $"{Protocol}.sync-backups",
        $"{Protocol}.members",
        $"{Protocol}.witnesses",
        $"{Protocol}.remote",
    ];

    /// <summary>Adds <c>primary-backup.remote</c> if a component has standbys at home and elsewhere.</summary>
    /// <param name="hasOperator">Whether the file's <c>promote</c> has a <c>decision</c>.</param>
    public static YamlMap Add(YamlMap component, NamedProduct product, bool hasOperator, ProblemList problems)
    {
        int? size = product.Model.RegionalSize;
        YamlMap whole = component.WithDefaults(product.KeysFor(component));
        if (
            (!hasOperator && size is null)
            || OwnLayout.Any(key => component.At(key) is not null)
            || whole.At($"{Protocol}.regions") is not null
        )
        {
            return component;
        }

        IReadOnlyList<YamlScalar> places = DeclaredNames.ScalarsOf(component["runs-on"]);
        (NodeSite[] local, NodeSite[] remote) = SplitNodes(component, product, places);
        if (remote is [] || !CanSeparate((component, whole), product, hasOperator, (local, remote), problems))
        {
            return component;
        }

        YamlList ListOf(IEnumerable<string> names) =>
            new(
                product.Entry.Value.Span,
                [.. names.Select(name => new YamlScalar(product.Entry.Value.Span, name, IsPlain: true))]
            );
        if (!hasOperator && places is [])
        {
            return component.WithDefault("runs-on", ListOf([local[0].Place.Region]));
        }

        if (IsDivided(component))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                product.Entry.Value.Span,
                $"{product.Model.Title} has no standby in another region with 'shards' or a count of replicas",
                $"remove that key, or keep all its servers in '{local[0].Place.Region}'"
            );
            return component;
        }

        if (local.Length > size)
        {
            IEnumerable<NodeSite> used = local
                .DistinctBy(node => node.Place.Zone)
                .Union(local)
                .Take(size.Value);
            component = component
                .Without("runs-on")
                .WithDefault("runs-on", ListOf(used.Concat(remote).Select(node => node.Name)));
        }

        component = component.WithDefault(
            $"{Protocol}.remote.at",
            ListOf(remote.Select(node => node.Place.Region).Distinct(StringComparer.Ordinal))
        );
        return hasOperator
            ? component.Change(Protocol, section => WithRemoteOperator((YamlMap)section))
            : component;
    }

    /// <summary>Returns the nodes in the primary's region, with the primary first, and the others.</summary>
    private static (NodeSite[] Local, NodeSite[] Remote) SplitNodes(
        YamlMap component,
        NamedProduct product,
        IReadOnlyList<YamlScalar> places
    )
    {
        NodeSite[] nodes =
        [
            .. product.Nodes.Where(node => places is [] || places.Any(place => node.IsIn(place.Text))),
        ];
        string? primary = component.Options().Text($"{Protocol}.primary");
        NodeSite[] ordered = [.. nodes.OrderBy(node => primary is null || !node.IsIn(primary))];
        NodeSite[] local = Array.FindAll(ordered, node => node.Place.Region == ordered[0].Place.Region);
        return (local, [.. nodes.Except(local)]);
    }

    /// <summary>Returns whether the rule applies. Reports a store that would need it, but cannot have it.</summary>
    private static bool CanSeparate(
        (YamlMap Written, YamlMap WithDefaults) keys,
        NamedProduct product,
        bool hasOperator,
        (NodeSite[] Local, NodeSite[] Remote) nodes,
        ProblemList problems
    )
    {
        ((YamlMap component, YamlMap whole), (NodeSite[] local, NodeSite[] remote)) = (keys, nodes);
        if (product.Model.RegionalSize is { } size && local.Length < size)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                product.Entry.Value.Span,
                $"{product.Model.Title} uses {size} servers in its primary's region, "
                    + $"but has {local.Length} in '{local[0].Place.Region}'",
                $"give it {size} there, or name another region in 'primary'"
            );
            return false;
        }

        bool isDivided = IsDivided(component);
        bool isFixed =
            whole.At($"{Protocol}.shared-storage") is not null
            || whole.Options().Text($"{Protocol}.arbiter.location") == "primaries";

        // Replicas are spread over the regions, so a group has a local standby only if it has more than regions.
        int regions = 1 + remote.DistinctBy(node => node.Place.Region, StringComparer.Ordinal).Count();
        int replicas = whole.Options().Count("replication.factor") ?? local.Length + remote.Length;
        if (hasOperator && local.Length > 1 && (isFixed || isDivided) && (!isDivided || replicas > regions))
        {
            problems.Error(
                ProblemCode.Ambiguous,
                component.At($"{Protocol}.promotion.decision")!.Span,
                "'promote.decision' may describe every failover, or only one to another region, which is not "
                    + $"modelled for {(isFixed ? product.Model.Title : "'shards' or a count of replicas")}",
                $"for every failover, write '{Protocol}: {{promotion: {{operator: true, decision: ...}}}}'; "
                    + "for the other region, remove 'promote' and add the fault 'inject: promote'"
            );
        }

        return local.Length > 1 && !isFixed && (!isDivided || !hasOperator);
    }

    /// <summary>Returns whether a replica group may use only some of the component's servers.</summary>
    private static bool IsDivided(YamlMap component) =>
        component["shards"] is not (null or YamlScalar { Text: "1" })
        || component.At("replication.factor") is not null;

    private static YamlMap WithRemoteOperator(YamlMap section)
    {
        var promotion = (YamlMap)section["promotion"]!;
        ILookup<bool, YamlEntry> isMoved = promotion
            .Without("operator")
            .Entries.ToLookup(one => one.Key.Text is "decision" or "takes");
        return section
            .Change("remote", remote =>
                ((YamlMap)remote).WithDefaults(promotion with { Entries = [.. isMoved[true]] })
            )
            .Change("promotion", _ => promotion with { Entries = [.. isMoved[false]] });
    }
}
