using System.Text.Json.Nodes;
using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Language.Options;

namespace Simulation.Language.Products;

/// <summary>Adds <c>product</c> and the vendors' settings to the JSON Schema of a component kind.</summary>
internal static class ProductSchema
{
    public static JsonObject Add(JsonObject schema, string kind, KindCatalog kinds)
    {
        var properties = (JsonObject)schema["properties"]!;
        if (ServerSettings.Of(kinds.FindComponent(kind), kinds) is { } server)
        {
            foreach (ModelSetting setting in server.Supported)
            {
                Allow(properties, setting.Name, server.Title);
            }
        }

        ProductModel[] models = [.. kinds.Models.Where(model => model.Kinds.Contains(kind))];
        if (models.Length == 0)
        {
            return schema;
        }

        properties[NamedProduct.Key] = new JsonObject
        {
            ["description"] =
                "The real product to model, with its replication and failover rules, its own settings and its "
                + "defaults. It implies 'kind', and the other keys of the component override it. One of "
                + $"{string.Join(", ", models.Select(model => model.Name))}.",
            ["anyOf"] = new JsonArray(
                new JsonObject
                {
                    ["enum"] = new JsonArray([.. models.Select(model => (JsonNode)model.Name), "off"]),
                },
                new JsonObject { ["type"] = "string", ["pattern"] = @"\$\{" }
            ),
        };
        properties[StoreSpellings.Failover] = Spelling(properties[NamedProduct.Key]!, NamedProduct.Key);
        if (properties["replication"]?["anyOf"]?[0]?["properties"]?[StoreSpellings.Consistency] is { } level)
        {
            properties[StoreSpellings.Consistency] = Spelling(level, "replication.consistency");
        }

        properties.TryAdd(
            "replicas",
            new JsonObject { ["description"] = "The same as 'replication.factor'." }
        );
        foreach (ProductModel model in models)
        {
            IEnumerable<string> names = model
                .Settings.Select(setting => setting.Name)
                .Concat(
                    model
                        .Refused.Where(setting => setting.Default is not null)
                        .Select(setting => setting.Name)
                );
            foreach (string name in names)
            {
                Allow(properties, name, model.Title);
            }

            AddCase(schema, model, kinds);
        }

        return schema;
    }

    /// <summary>Returns the keys of a kind's schema that configure another protocol than one.</summary>
    public static IEnumerable<string> OtherSections(JsonObject schema, string protocol, KindCatalog kinds) =>
        kinds
            .Protocols.Select(one => one.Name)
            .Except([protocol], StringComparer.Ordinal)
            .Where(name => schema["properties"]![name] is not null);

    private static void AddCase(JsonObject schema, ProductModel model, KindCatalog kinds)
    {
        string protocol = model.Expand(new(model, _ => null)).Protocol;
        string[] choosers = ["protocol", "conflict", StoreSpellings.Consistency, StoreSpellings.Failover];
        JsonObject own = [];
        OptionSchema.AddCase(
            schema,
            NamedProduct.Key,
            model.Name,
            OtherSections(schema, protocol, kinds).Concat(choosers)
        )["properties"] = own;
        foreach (ModelSetting setting in model.Settings)
        {
            own[setting.Name] = new JsonObject
            {
                ["description"] = $"{setting.Summary} Default: {setting.Default}.",
                [OptionSchema.Examples] = OptionSchema.ArrayOf(setting.Choices),
            };
        }
    }

    private static JsonNode Spelling(JsonNode option, string key)
    {
        JsonNode copy = option.DeepClone();
        copy["description"] = $"Another spelling of '{key}'.";
        return copy;
    }

    private static void Allow(JsonObject properties, string name, string title)
    {
        if (properties[name] is not JsonObject option || option["description"] is not { } description)
        {
            properties.TryAdd(name, new JsonObject { ["title"] = $"{title} setting" });
            return;
        }

        // The name is also a generic key, such as 'quorum'.
        option.Remove("description");
        properties[name] = new JsonObject
        {
            ["description"] = description,
            ["anyOf"] = new JsonArray(
                option.DeepClone(),
                new JsonObject
                {
                    ["title"] = $"{title} setting",
                    ["type"] = new JsonArray("integer", "string"),
                }
            ),
        };
    }
}
