using Simulation.Components.Products;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Variations;

/// <summary>Keeps the products that only one provider runs in that provider's cloud.</summary>
internal static class ManagedProducts
{
    /// <summary>Returns each component that has a managed product.</summary>
    public static IEnumerable<(string Component, ProductModel Product)> Of(ScenarioCell cell) =>
        from entry in (cell.Stages!.Expanded["components"] as YamlMap)?.Entries ?? []
        let product = entry.Value is YamlMap keys ? NamedProduct.Of(keys, cell.Kinds)?.Model : null
        where product?.Provider is not null
        select (entry.Key.Text, product);

    /// <summary>Returns why a layout cannot be bought, or null if it can.</summary>
    public static string? FindProblem(ScenarioCell cell)
    {
        foreach ((string component, ProductModel product) in Of(cell))
        {
            LayoutDraft layout = new(cell);
            HashSet<string> clouds =
            [
                .. layout
                    .Nodes.Where(node => layout.MayRunOn(component, node))
                    .Select(node => node.Place.Cloud),
            ];
            if (!product.Provider!.MayOwn(clouds))
            {
                return $"only {product.Provider.Title} runs {product.Title}";
            }
        }

        return null;
    }
}
