using System.Text.Json;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Json;

/// <summary>Writes and reads the components of a run whose requests cost no CPU time.</summary>
internal static class HardwareJson
{
    public const string Key = "unlimited_hardware";

    /// <summary>Returns the value of <see cref="Key"/>.</summary>
    public static JsonMap Of(RunResult run) =>
        new JsonMap()
            .With("components", RunJson.ToJsonList(run.Unlimited, Of))
            .With("warnings", run.HardwareWarnings);

    /// <summary>Returns the components of an element of <c>runs</c>.</summary>
    public static UnlimitedComponent[] Read(JsonElement run) =>
        run.TryGetProperty(Key, out JsonElement hardware)
            ? [.. hardware.GetProperty("components").EnumerateArray().Select(ReadComponent)]
            : [];

    private static JsonMap Of(UnlimitedComponent one) =>
        new JsonMap()
            .With("heavily_loaded", one.IsHeavilyLoaded)
            .With("name", one.Name)
            .With("remedy", one.Remedy);

    private static UnlimitedComponent ReadComponent(JsonElement one) =>
        new(
            one.GetProperty("name").GetString()!,
            one.GetProperty("remedy").GetString()!,
            one.GetProperty("heavily_loaded").GetBoolean()
        );
}
