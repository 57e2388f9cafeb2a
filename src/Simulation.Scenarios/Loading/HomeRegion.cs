using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Applies <c>topology.home</c>, so that everything else only needs the order of the regions.</summary>
internal static class HomeRegion
{
    public const string Path = "topology.home";

    /// <summary>Returns the scenario with its home as the first region. The binder reports an unknown one.</summary>
    public static YamlMap MoveToFront(YamlMap root)
    {
        ScenarioDocument scenario = new(root);
        if (scenario.TextAt(Path) is not { } home || scenario.Find("topology.regions") is not YamlMap regions)
        {
            return root;
        }

        YamlMap reordered = regions with
        {
            Entries = [.. regions.Entries.OrderBy(one => one.Key.Text != home)],
        };
        return scenario.With("topology.regions", reordered).Root;
    }
}
