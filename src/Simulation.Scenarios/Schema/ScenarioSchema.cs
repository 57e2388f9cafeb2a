using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Checkers;
using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Language.Format;
using Simulation.Language.Matrix;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Schema;

/// <summary>Generates the JSON Schema of scenario files from the options records and the catalogues.</summary>
internal static partial class ScenarioSchema
{
    private static readonly JsonSerializerOptions IndentedJson = new()
    {
        WriteIndented = true,
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NewLine = "\n",
    };

    /// <summary>Returns the schema as deterministic text that ends with a line feed.</summary>
    /// <param name="kinds">The kinds that a scenario can use.</param>
    public static string Text(KindCatalog kinds)
    {
        JsonObject schema = OptionSchema.Of(
            typeof(ScenarioOptions),
            BlockSchemas(kinds, RealSetting.All(kinds))
        );
        schema.Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        schema.Insert(1, "title", "Simulation lab scenario, v1");
        schema["patternProperties"] = new JsonObject { ["^" + Anchors.DefinitionPrefix] = new JsonObject() };
        var properties = (JsonObject)schema["properties"]!;
        properties[Designs.Key]!["additionalProperties"] = DesignSchema(properties.Select(one => one.Key));

        JsonArray Models() =>
            OptionSchema.ArrayOf(ConsistencyModels.Own.Select(model => model.Name).Append("all"));
        properties["check"]![OptionSchema.Examples] = Models();
        foreach (
            JsonNode models in Descendants(properties["check"]!)
                .Select(one => one["models"])
                .OfType<JsonObject>()
                .ToArray()
        )
        {
            models[OptionSchema.Examples] = Models();
        }

        // The designs may supply these blocks.
        schema["allOf"] = new JsonArray(
            OneOf([
                new JsonObject { ["required"] = new JsonArray("components", "workload") },
                new JsonObject { ["required"] = new JsonArray(Designs.Key) },
            ])
        );
        return schema.ToJsonString(IndentedJson) + "\n";
    }

    private static List<KeyValuePair<string, JsonObject>> BlockSchemas(
        KindCatalog kinds,
        IReadOnlyList<RealSetting> settings
    ) =>
        [
            new(
                "params",
                MapSchema(
                    "Named values. Refer to them as ${name} and override them with --set.",
                    new JsonObject()
                )
            ),
            new(
                "matrix",
                MapSchema(
                    "Lists of values for parameters or 'seed'. Every combination is run. 'exclude' "
                        + "and 'include' work as in GitHub Actions.",
                    new JsonObject { ["type"] = "array" }
                )
            ),
            new(Designs.Key, MapSchema(Designs.Summary, [])),
            new(
                "include",
                ListSchema(
                    "Files or fragments (file.yaml#name) to merge into this scenario.",
                    new JsonObject { ["type"] = "string" }
                )
            ),
            new(
                ExtensionBinder.Key,
                ListSchema(
                    "Your own assemblies that define additional kinds. Paths are relative to this file.",
                    new JsonObject { ["type"] = new JsonArray("string", "object") }
                )
            ),
            new(ScriptReader.Key, ScriptSchema()),
            new(
                "components",
                MapSchema(
                    "The components under test, by name.",
                    OneOf(kinds.Components.Select(kind => ComponentSchema(kind, kinds, settings)))
                )
            ),
            .. LoadSchemas(kinds, settings),
        ];

    private static KeyValuePair<string, JsonObject>[] LoadSchemas(
        KindCatalog kinds,
        IReadOnlyList<RealSetting> settings
    ) =>
        [
            new(
                "workload",
                ListOrItemSchema(
                    "The client workloads, with their targets, operations and rates.",
                    RealNameSchema.Add(WorkloadSchema(kinds), ProductSetting.Workload, settings)
                )
            ),
            new(
                "faults",
                ListOrItemSchema(
                    "The faults to inject, and their timing.",
                    OneOf(kinds.Faults.Select(kind => FaultSchema(kind, kinds)))
                )
            ),
        ];

    private static JsonObject WorkloadSchema(KindCatalog kinds)
    {
        JsonObject schema = OptionSchema.Of(typeof(WorkloadOptions));
        schema["properties"]!["kind"]![OptionSchema.Examples] = OptionSchema.ArrayOf(
            kinds.Workloads.Select(kind => kind.Name)
        );
        foreach (WorkloadKind kind in kinds.Workloads)
        {
            OptionSchema.AddCase(
                schema,
                "kind",
                kind.Name,
                OptionsInEffect.ForeignKeysOf(kind, kinds).Distinct(StringComparer.Ordinal)
            );
        }

        return schema;
    }

    private static IEnumerable<JsonObject> Descendants(JsonNode? node) =>
        node switch
        {
            JsonObject map => map.SelectMany(one => Descendants(one.Value)).Prepend(map),
            JsonArray list => list.SelectMany(Descendants),
            _ => [],
        };

    /// <summary>Checks only a design's top-level keys, because any value below them may be incomplete.</summary>
    private static JsonObject DesignSchema(IEnumerable<string> keys) =>
        new()
        {
            ["type"] = new JsonArray("object", "null"),
            ["propertyNames"] = new JsonObject
            {
                ["enum"] = new JsonArray([.. keys.Except(Designs.SharedKeys).Select(key => (JsonNode)key)]),
            },
        };

    private static JsonObject ComponentSchema(
        ComponentKind kind,
        KindCatalog kinds,
        IReadOnlyList<RealSetting> settings
    )
    {
        JsonObject schema = OptionSchema.Of(
            kind.OptionsType,
            [
                new("kind", ConstSchema(kind.Name, kind.Summary)),
                .. from key in OwnServers.Keys
                where OwnServers.AreOffered(kind)
                select KeyValuePair.Create(
                    key.Key,
                    new JsonObject
                    {
                        ["description"] = key.Value,
                        ["type"] = new JsonArray("integer", "string", "object"),
                    }
                ),
            ]
        );
        foreach (
            string protocol in kind
                .Protocols.Select(one => one.Name)
                .Where(_ => schema["properties"]!["protocol"] is not null)
        )
        {
            OptionSchema.AddCase(
                schema,
                "protocol",
                protocol,
                ProductSchema.OtherSections(schema, protocol, kinds)
            );
        }

        return ProductSchema.Add(RealNameSchema.Add(schema, kind.Name, settings), kind.Name, kinds);
    }

    private static JsonObject FaultSchema(FaultKind kind, KindCatalog kinds)
    {
        JsonObject common = OptionSchema.Of(typeof(FaultOptions));
        var properties = (JsonObject)common["properties"]!;
        properties["inject"] = ConstSchema(kind.Name, kind.Summary);
        string[] keysOfKind = [.. OptionProperty.Of(kind.OptionsType).Select(option => option.Key)];
        JsonObject own = OptionSchema.Of(
            kind.OptionsType,
            [
                .. properties
                    .Where(entry => !keysOfKind.Contains(entry.Key))
                    .Select(entry => KeyValuePair.Create(entry.Key, (JsonObject)entry.Value!.DeepClone())),
            ]
        );
        foreach (
            string role in OptionProperty
                .Of(kind.OptionsType)
                .Where(option => option.Attribute.Names == NameKind.Role)
                .SelectMany(option => option.OtherKeys.Prepend(option.Key))
        )
        {
            own["properties"]![role]![OptionSchema.Examples] = OptionSchema.ArrayOf(kinds.Roles);
        }

        var required = (JsonArray?)own["required"] ?? [];
        if (EvidentValues.ComponentKeyOf(kind.OptionsType) is { } key)
        {
            own["properties"]![EvidentValues.Target] = new JsonObject
            {
                ["description"] = $"The same as '{key}'.",
            };
            required.RemoveAll(name => (string?)name == key);
        }

        own["required"] = new JsonArray([
            .. ((JsonArray)common["required"]!).Concat(required).Select(name => name!.DeepClone()),
        ]);
        return own;
    }

    private static JsonObject ScriptSchema() =>
        new() { ["type"] = new JsonArray("string", "object"), ["description"] = ScriptReader.Summary };

    private static JsonObject ConstSchema(string value, string summary) =>
        new() { ["const"] = value, ["description"] = summary };

    private static JsonObject OneOf(IEnumerable<JsonObject> schemas) =>
        new() { ["anyOf"] = new JsonArray([.. schemas]) };

    private static JsonObject MapSchema(string description, JsonObject values) =>
        new()
        {
            ["type"] = "object",
            ["description"] = description,
            ["additionalProperties"] = AnyIfEmpty(values),
        };

    private static JsonNode AnyIfEmpty(JsonObject values) =>
        values.Count == 0 ? JsonValue.Create(true) : values;

    private static JsonObject ListOrItemSchema(string description, JsonObject item) =>
        new()
        {
            ["description"] = description,
            ["anyOf"] = new JsonArray(
                new JsonObject { ["type"] = "array", ["items"] = item },
                new JsonObject { ["type"] = "object" }
            ),
        };

    private static JsonObject ListSchema(string description, JsonObject items) =>
        new()
        {
            ["type"] = "array",
            ["description"] = description,
            ["items"] = items,
        };
}
