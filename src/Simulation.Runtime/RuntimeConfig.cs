using System.Text.Json;

namespace Simulation.Runtime;

/// <summary>The contents of an application's <c>.runtimeconfig.json</c> file.</summary>
/// <param name="Frameworks">The shared frameworks that it needs, with their major versions.</param>
/// <param name="Properties">The values that .NET passes to <see cref="AppContext"/>.</param>
internal sealed record RuntimeConfig(
    IReadOnlyList<(string Name, int Major)> Frameworks,
    IReadOnlyDictionary<string, string> Properties
)
{
    /// <summary>Whether the application was built with <c>InvariantGlobalization</c>.</summary>
    public bool IsInvariant => Properties.GetValueOrDefault("System.Globalization.Invariant") == "true";

    /// <summary>Reads the file of an application. Returns null if it has none.</summary>
    /// <param name="app">The path of the application's main assembly.</param>
    public static RuntimeConfig? Of(string app)
    {
        string path = Path.ChangeExtension(app, ".runtimeconfig.json");
        if (!File.Exists(path))
        {
            return null;
        }

        using JsonDocument file = JsonDocument.Parse(File.ReadAllText(path));
        JsonElement options = file.RootElement.GetProperty("runtimeOptions");
        Dictionary<string, string> properties = new(StringComparer.Ordinal);
        if (options.TryGetProperty("configProperties", out JsonElement settings))
        {
            foreach (JsonProperty setting in settings.EnumerateObject())
            {
                properties[setting.Name] =
                    setting.Value.ValueKind == JsonValueKind.String
                        ? setting.Value.GetString()!
                        : setting.Value.GetRawText();
            }
        }

        return new RuntimeConfig(
            [.. options.EnumerateObject().SelectMany(FrameworksIn).Select(Read)],
            properties
        );
    }

    private static IEnumerable<JsonElement> FrameworksIn(JsonProperty option) =>
        option.Name switch
        {
            "framework" => [option.Value],
            "frameworks" or "includedFrameworks" => [.. option.Value.EnumerateArray()],
            _ => [],
        };

    private static (string Name, int Major) Read(JsonElement framework) =>
        (
            framework.GetProperty("name").GetString() ?? "",
            int.TryParse(framework.GetProperty("version").GetString()?.Split('.')[0], out int major)
                ? major
                : 0
        );
}
