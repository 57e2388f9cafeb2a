using System.Globalization;
using System.Reflection;
using System.Text.Json.Nodes;
using Simulation.Components.Calls;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Format;

namespace Simulation.Language.Options;

/// <summary>
/// Generates JSON Schema (draft 7) for an options record, for completion and validation in editors. Every
/// scalar may also be <c>${name}</c>.
/// </summary>
internal static class OptionSchema
{
    /// <summary>The keyword for the words that editors offer.</summary>
    public const string Examples = "examples";

    /// <summary>
    /// The keyword for what depends on a sibling, by that key and then by its value. A case has the keys that it rules
    /// out in <c>hides</c>, and those that only it takes in <c>properties</c>. Only completion reads it.
    /// </summary>
    public const string Cases = "x-cases";

    private const string NumberPattern = "\\d+(\\.\\d+)?";
    private const string TimeUnitPattern =
        "(ns|[u\u00B5\u03BC]s|ms|s|sec(ond)?s?|m|min(ute)?s?|h|hr|hours?|d|days?|w)";
    private const string DurationPattern = "(" + NumberPattern + " ?" + TimeUnitPattern + " ?)+";

    public static JsonArray ArrayOf(IEnumerable<string> words) => [.. words.Select(word => (JsonNode)word)];

    /// <summary>Adds an entry to the <see cref="Cases"/> of a record's schema.</summary>
    public static JsonObject AddCase(JsonObject record, string key, string value, IEnumerable<string> hidden)
    {
        JsonObject added = new() { ["hides"] = ArrayOf(hidden) };
        ((record[Cases] ??= new JsonObject())[key] ??= new JsonObject())[value] = added;
        return added;
    }

    /// <summary>The schema of one options record.</summary>
    /// <param name="optionsType">The record.</param>
    /// <param name="otherKeys">Additional keys of the same map, each with its schema.</param>
    public static JsonObject Of(
        Type optionsType,
        IReadOnlyList<KeyValuePair<string, JsonObject>>? otherKeys = null
    )
    {
        var properties = new JsonObject();
        var required = new JsonArray();
        foreach ((string key, JsonObject schema) in otherKeys ?? [])
        {
            properties.Add(key, schema.DeepClone());
        }

        object defaults = Activator.CreateInstance(optionsType)!;
        foreach (OptionProperty option in OptionProperty.Of(optionsType))
        {
            properties[option.Key] = OfOption(option, option.Property.GetValue(defaults));
            foreach (string other in option.OtherKeys.Append(KeySpellings.PluralOf(option)).OfType<string>())
            {
                properties.TryAdd(other, new JsonObject { ["description"] = $"The same as '{option.Key}'." });
            }

            if (
                option is { MustBeWritten: true, Attribute.Evident: null }
                && KeySpellings.PluralOf(option) is null
            )
            {
                required.Add(JsonValue.Create(option.Key));
            }
        }

        var schemaOfRecord = new JsonObject
        {
            ["type"] = "object",
            ["additionalProperties"] = false,
            ["properties"] = properties,
        };
        if (required.Count > 0)
        {
            schemaOfRecord.Add("required", required);
        }

        return schemaOfRecord;
    }

    private static JsonObject OfOption(OptionProperty option, object? initial)
    {
        // The body of a request may have any shape, because it becomes JSON text before it is bound.
        JsonObject schema = option.Key is "json" or "body" ? [] : OfType(option.Type, option);
        if (option is { IsNullable: true, IsOffWhenNull: true, Type.IsEnum: true })
        {
            schema = AnyOf(schema, new JsonObject { ["const"] = "off" });
        }
        else if (option.IsNullable && option.Type != typeof(string) && !option.Type.IsEnum)
        {
            schema = AnyOf(schema, new JsonObject { ["enum"] = new JsonArray("none", "off") });
        }

        string range = OptionBounds.Of(option) is { } bounds ? $" Range: {bounds}." : "";
        var described = new JsonObject { ["description"] = Describe(option, initial) + range };
        foreach ((string key, JsonNode? value) in schema)
        {
            described.Add(key, value?.DeepClone());
        }

        // Extensions add to these lists, so other words are valid too.
        if (
            option.Type == typeof(string)
            && option.Property.GetCustomAttribute<DecisionAttribute>() is { } mark
        )
        {
            described[Examples] = ArrayOf(mark.Values);
        }

        return described;
    }

    private static string Describe(OptionProperty option, object? initial)
    {
        bool showsDefault = !option.MustBeWritten && !OptionProperty.IsRecord(option.Type);
        return showsDefault
            ? $"{option.Attribute.Summary} Default: {option.DescribeValue(initial)}."
            : option.Attribute.Summary;
    }

    private static JsonObject OfType(Type type, OptionProperty option)
    {
        if (OptionProperty.MapValueOf(type) is { } value)
        {
            JsonObject values =
                value == typeof(RegionOptions)
                    ? AnyOf(Of(value), new JsonObject { ["type"] = new JsonArray("null", "integer") })
                : OptionProperty.IsRecord(value) ? AnyOf(Of(value), new JsonObject { ["type"] = "null" })
                : value == typeof(string)
                    ? new JsonObject { ["type"] = new JsonArray("string", "number", "boolean") }
                : value == typeof(IReadOnlyList<string>) && option.Key == "settings"
                    ? new JsonObject { ["type"] = new JsonArray("string", "number", "boolean", "array") }
                : OfType(value, option);
            var map = new JsonObject
            {
                ["type"] = value == typeof(RegionOptions) ? new JsonArray("object", "array") : "object",
                ["additionalProperties"] = values,
            };
            return option.Property.DeclaringType == typeof(WorkloadOptions) && option.Key == "clients"
                ? AnyOf(OfType(value, option), map)
                : map;
        }

        if (OptionProperty.ElementOf(type) is { } element)
        {
            // A record that nests itself is described only at its first level.
            JsonObject items =
                element == option.Property.DeclaringType
                    ? new() { ["type"] = "object" }
                    : OfType(element, option);
            var list = new JsonObject { ["type"] = "array", ["items"] = items };
            return OptionProperty.IsRecord(element) && OptionProperty.ShorthandOf(element) is null
                ? list
                : AnyOf(list, OfType(element, option));
        }

        return !OptionProperty.IsRecord(type) ? OfScalar(type, option)
            : OptionProperty.ShorthandOf(type) is { } main
                ? AnyOf(Of(type), OfScalar(OptionProperty.ElementOf(main.Type) ?? main.Type, main))
            : Of(type);
    }

    private static JsonObject OfScalar(Type type, OptionProperty option)
    {
        if (type == typeof(string))
        {
            // JSON Schema sees an all-digit name as an integer.
            return new JsonObject { ["type"] = new JsonArray("string", "integer") };
        }

        JsonObject schema = type switch
        {
            _ when type == typeof(bool) => new JsonObject { ["type"] = "boolean" },
            _ when type == typeof(int) || type == typeof(long) => OfNumber(option),
            _ when type.IsEnum => OfChoices(type),
            _ when type == typeof(SimDuration) => PatternSchema("-?" + DurationPattern),
            _ when type == typeof(ByteSize) => PatternSchema(
                NumberPattern + " ?(B|[KMGT]iB?|[kKMGT]B|[kMGT])"
            ),
            _ when type == typeof(TransferPrice) => PatternSchema("\\$" + NumberPattern + "/GB"),
            _ when type == typeof(HourlyPrice) => PatternSchema("\\$" + NumberPattern + "(/h|/month)?"),
            _ when type == typeof(Bandwidth) => PatternSchema(NumberPattern + " ?[kKMGT]?i?(bit/s|B/s|bps)"),
            _ when type == typeof(Rate) => PatternSchema(
                NumberPattern + "[kKM]? ?/ ?(" + TimeUnitPattern + "|" + DurationPattern + ")"
            ),
            _ when type == typeof(YearlyRate) => PatternSchema(".*[A-Za-z]"),
            _ when type == typeof(Ratio) => PatternSchema(NumberPattern + " ?%"),
            _ when type == typeof(Portion) => NumberOrText(PatternSchema("[0-9]+|" + NumberPattern + " ?%")),
            _ when type == typeof(Cores) => NumberOrText(PatternSchema(NumberPattern + "m?")),
            _ when type == typeof(Backoff) => PatternSchema(
                DurationPattern + "|(constant|linear|exponential)\\(.+\\)"
            ),
            _ when type == typeof(Distribution) => OfDistribution(),
            _ => throw new InvariantViolation($"the type {type.Name} has a schema"),
        };
        return AnyOf(schema, PatternSchema(".*\\$\\{.+\\}.*"));
    }

    private static JsonObject NumberOrText(JsonObject text) =>
        AnyOf(new JsonObject { ["type"] = "number", ["minimum"] = 0 }, text);

    private static JsonObject OfNumber(OptionProperty option)
    {
        OptionBounds bounds = OptionBounds.Of(option)!;
        var schema = new JsonObject
        {
            ["type"] = "integer",
            ["minimum"] = long.Parse(bounds.Min, CultureInfo.InvariantCulture),
            ["maximum"] = long.Parse(bounds.Max, CultureInfo.InvariantCulture),
        };
        return bounds.AllowsZero ? AnyOf(schema, new JsonObject { ["const"] = 0 }) : schema;
    }

    private static JsonObject OfChoices(Type type)
    {
        var choices = new JsonArray();
        foreach ((string spelling, _) in Choices.Spellings(type))
        {
            bool isNumber = int.TryParse(spelling, CultureInfo.InvariantCulture, out int number);
            choices.Add(isNumber ? JsonValue.Create(number) : JsonValue.Create(spelling));
        }

        return new JsonObject { ["enum"] = choices };
    }

    private static JsonObject OfDistribution()
    {
        JsonObject Percentile() => AnyOf(PatternSchema(DurationPattern), PatternSchema(".*\\$\\{.+\\}.*"));
        var percentiles = new JsonObject
        {
            ["type"] = "object",
            ["additionalProperties"] = false,
            ["required"] = new JsonArray("p50", "p99"),
            ["properties"] = new JsonObject { ["p50"] = Percentile(), ["p99"] = Percentile() },
        };
        var others = new JsonObject
        {
            ["type"] = "object",
            ["additionalProperties"] = false,
            ["minProperties"] = 1,
            ["maxProperties"] = 1,
            ["properties"] = new JsonObject
            {
                ["mixture"] = new JsonObject { ["type"] = "array" },
                ["empirical"] = new JsonObject { ["type"] = new JsonArray("string", "array") },
            },
        };
        JsonObject text = PatternSchema(
            DurationPattern + "|(uniform|exponential|normal|pareto|lognormal)\\(.+\\)"
        );
        return new JsonObject { ["anyOf"] = new JsonArray(text, percentiles, others) };
    }

    private static JsonObject PatternSchema(string pattern) =>
        new() { ["type"] = "string", ["pattern"] = "^(" + pattern + ")$" };

    private static JsonObject AnyOf(JsonObject first, JsonObject second)
    {
        if (first["anyOf"] is JsonArray choices && first.Count == 1)
        {
            var all = (JsonArray)choices.DeepClone();
            all.Add(second);
            return new JsonObject { ["anyOf"] = all };
        }

        return new JsonObject { ["anyOf"] = new JsonArray(first, second) };
    }
}
