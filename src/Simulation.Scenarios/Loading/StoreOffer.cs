using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores.Levels;
using Simulation.Language.Format;
using Simulation.Language.Products;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>The consistency that callers may request of a component, given its product and its kind.</summary>
/// <param name="Title">The product or kind, as messages name it.</param>
/// <param name="Topic">The topic of <c>simlab explain</c> that lists the choices.</param>
internal sealed record StoreOffer(
    string Title,
    string Topic,
    ConsistencyOffer? OfProduct,
    ConsistencyOffer OfKind
)
{
    /// <summary>Returns the offer of a valid component, given the scenario's <c>components</c>.</summary>
    public static StoreOffer Of(
        PlannedComponent store,
        YamlMap? components,
        KindCatalog kinds,
        TopologyOptions topology
    )
    {
        var map = components?[store.Name] as YamlMap;
        NamedProduct? product = map is null ? null : NamedProduct.Of(map, kinds);
        NodeSite[] servers =
        [
            .. TopologyBuilder.NodesOf(topology).Select(node => new NodeSite(node.Name, node.Place)),
        ];
        return new StoreOffer(
            product?.Model.Title ?? store.Kind.Name,
            product?.Model.Name ?? "request-consistency",
            product?.Model.Offer(product.ValuesOf(map!)),
            store.Kind.Offer(store.Options, servers)
        );
    }

    /// <inheritdoc cref="ConsistencyOffer.FindProblem"/>
    public (string Key, string Message)? FindProblem(ReadOptions reads, WriteOptions writes) =>
        OfProduct?.FindProblem(reads, writes) ?? OfKind.FindProblem(reads, writes);
}
