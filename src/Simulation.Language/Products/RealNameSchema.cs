using System.Text.Json.Nodes;

namespace Simulation.Language.Products;

/// <summary>Adds real setting names to the JSON Schema of a component kind or of workloads.</summary>
internal static class RealNameSchema
{
    /// <summary>Lists the real names in each option's description, and allows the accepted ones as keys.</summary>
    public static JsonObject Add(JsonObject schema, string owner, IReadOnlyList<RealSetting> settings)
    {
        foreach (
            IGrouping<string, RealSetting> names in settings
                .Where(real => real.Setting.Owner == owner && real.Setting.Option is not null)
                .GroupBy(real => real.Setting.Option!)
        )
        {
            var records = new List<(JsonObject Schema, string Key)>();
            JsonObject node = schema;
            foreach (string step in names.Key.Replace("[]", ".[]", StringComparison.Ordinal).Split('.'))
            {
                JsonObject form = FormOf(node);
                if (step is "NAME" or "[]")
                {
                    // A real name cannot refer to an entry of a map or list, so it is written inside the entry.
                    records.Clear();
                    node = (JsonObject)form[step == "[]" ? "items" : "additionalProperties"]!;
                }
                else
                {
                    records.Add((form, step));
                    node = (JsonObject)form["properties"]![step]!;
                }
            }

            node["description"] =
                (string?)node["description"] + RealSetting.Describe(names, owner, names.Key);
            foreach (RealSetting real in names.Where(real => real.Setting.IsAccepted))
            {
                records.ForEach(record => Allow(record.Schema, record.Key, real));
            }
        }

        return schema;
    }

    private static JsonObject FormOf(JsonObject node) => node["anyOf"]?[0] as JsonObject ?? node;

    private static void Allow(JsonObject record, string optionKey, RealSetting real)
    {
        var properties = (JsonObject)record["properties"]!;
        foreach (
            string key in real
                .Keys.Append(real.CamelCaseKey)
                .Append(real.Setting.Name)
                .Where(key => !key.Contains('/') || real.Keys[0].Contains('.'))
        )
        {
            properties.TryAdd(key, new JsonObject { ["title"] = $"{real.Product.Name} setting" });
        }

        (record["required"] as JsonArray)?.RemoveAll(required => (string?)required == optionKey);
    }
}
