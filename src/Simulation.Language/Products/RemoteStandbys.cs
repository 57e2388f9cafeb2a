using Simulation.Components.Placement;
using Simulation.Language.Names;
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
        "shards",
        "replication.factor",
        "replication.ack-across",
        $"{Protocol}.sync-backups",
        $"{Protocol}.members",
        $"{Protocol}.witnesses",
        $"{Protocol}.remote",
    ];

    /// <summary>Adds <c>primary-backup.remote</c> if a component has standbys at home and elsewhere.</summary>
    /// <param name="hasOperator">Whether the file's <c>promote</c> has a <c>decision</c>.</param>
    public static YamlMap Add(YamlMap component, NamedProduct product, bool hasOperator)
    {
        int? size = product.Model.RegionalSize;
        if (
            (!hasOperator && size is null)
            || OwnLayout.Any(key => component.At(key) is not null)
            || HasTiers(component, product)
        )
        {
            return component;
        }

        IReadOnlyList<YamlScalar> places = DeclaredNames.ScalarsOf(component["runs-on"]);
        NodeSite[] nodes =
        [
            .. product.Nodes.Where(node => places is [] || places.Any(place => node.IsIn(place.Text))),
        ];
        string? primary = component.Options().Text($"{Protocol}.primary");
        NodeSite[] ordered = [.. nodes.OrderBy(node => primary is null || !node.IsIn(primary))];
        NodeSite[] local = Array.FindAll(ordered, node => node.Place.Region == ordered[0].Place.Region);
        NodeSite[] remote = [.. nodes.Except(local)];
        if (local.Length < (size ?? 2) || remote is [])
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

    /// <summary>Such a store has its own rules for other regions, or cannot keep its arbiter in one.</summary>
    private static bool HasTiers(YamlMap component, NamedProduct product) =>
        component.WithDefaults(product.KeysFor(component))[Protocol] is not YamlMap section
        || (section["regions"] ?? section["shared-storage"]) is not null
        || section.Options().Text("arbiter.location") == "primaries";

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
