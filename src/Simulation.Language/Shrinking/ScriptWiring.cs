using Simulation.Language.Yaml;

namespace Simulation.Language.Shrinking;

/// <summary>
/// Finds the keys that decide which functions of a script run, and what its actions do. Without one of them, a check
/// can fail only because a part of the application is missing.
/// </summary>
internal static class ScriptWiring
{
    /// <summary>Returns the number of these keys, which is zero in a scenario without a script.</summary>
    public static int CountIn(YamlMap scenario) =>
        scenario["script"] is null
            ? 0
            : Count(scenario) + Automation.In(scenario).Sum(action => action.Entries.Count);

    private static int Count(YamlNode node) =>
        node switch
        {
            YamlMap map => map.Entries.Sum(entry =>
                entry is { Key.Text: "run" or "into" or "endpoint", Value: YamlScalar }
                    ? 1
                    : Count(entry.Value)
            ),
            YamlList list => list.Items.Sum(Count),
            _ => 0,
        };
}
