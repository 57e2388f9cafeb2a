using Simulation.Components.Products;

namespace Simulation.Stores.Products;

/// <summary>The settings with which a product assigns roles to regions.</summary>
internal static class RegionSettings
{
    /// <summary>Returns the region that a setting names, or null.</summary>
    public static string? Region(this ProductValues values, string name) =>
        values.Places(name) is [string region, ..] ? region : null;

    /// <summary>Returns an error for each setting that names too many regions, or one that has another role.</summary>
    public static IEnumerable<(string Key, string Message)> CheckRegions(
        this ProductValues values,
        params (string Name, int Max)[] settings
    )
    {
        var settingByRegion = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach ((string name, int max) in settings)
        {
            if (values.Places(name).Count > max)
            {
                yield return (name, $"'{name}' names {values.Places(name).Count} regions: keep {max}");
            }

            foreach (string region in values.Places(name))
            {
                if (!settingByRegion.TryAdd(region, name))
                {
                    yield return (
                        name,
                        $"'{settingByRegion[region]}' already names '{region}': choose another region"
                    );
                }
            }
        }
    }
}
