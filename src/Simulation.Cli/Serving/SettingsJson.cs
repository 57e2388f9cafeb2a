using System.Text.Json.Nodes;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Settings;

namespace Simulation.Cli.Serving;

/// <summary>Writes the settings that the what-if menu offers. <c>requests.js</c> describes the fields.</summary>
internal static class SettingsJson
{
    /// <summary>Returns the settings as a JSON array.</summary>
    /// <param name="exercise">The rules that limit the menu, or null if the scenario is no exercise.</param>
    public static string Write(WhatIfScenario scenario, ExerciseWhatIf? exercise, Func<bool> isCancelled) =>
        ArrayOf(Offered(scenario, exercise).TakeWhile(_ => !isCancelled()), one =>
                ToJson(one.Control, one.Choices)
            )
            .ToJsonString();

    /// <summary>
    /// Returns the main controls and the others that the author wrote, each with the values that load. An unset mode
    /// is not main if the written keys rule out all its values.
    /// </summary>
    public static IEnumerable<(Control Control, string[] Choices)> Offered(
        WhatIfScenario scenario,
        ExerciseWhatIf? exercise = null
    ) =>
        from control in exercise?.Offer(scenario)
            ?? Controls.Of(scenario.Cell).Where(one => one.IsMain || one.Source == SettingSource.Written)
        let choices = (exercise?.ChoicesOf(control) ?? control.Alternatives)
            .Where(value => scenario.Accepts(control.Path, value))
            .ToArray()
        let isRuledOut = exercise is null && choices is [] && control.Source == SettingSource.Default
        select (isRuledOut ? control with { IsMain = false } : control, choices);

    private static JsonObject ToJson(Control control, IEnumerable<string> choices) =>
        new()
        {
            ["path"] = control.Path,
            ["owners"] = ArrayOf(control.Owners, owner => new JsonObject
            {
                ["section"] = owner.Section,
                ["name"] = owner.Name,
            }),
            ["label"] = control.Label,
            ["value"] = IsDescribed(control) ? "default" : TextOf(control.Value),
            ["choices"] = ArrayOf(choices, yaml => new JsonObject
            {
                ["text"] = TextOf(yaml),
                ["yaml"] = yaml,
            }),
            ["help"] = IsDescribed(control) ? $"{control.Help} Default: {control.Value}." : control.Help,
            ["isMain"] = control.IsMain,
            ["removes"] = ArrayOf(control.Removes, path => path),
        };

    /// <summary>Returns whether a value is a phrase, which is too long for a drop-down list.</summary>
    private static bool IsDescribed(Control control) =>
        control.Source == SettingSource.Default && TextOf(control.Value).Any(char.IsWhiteSpace);

    /// <summary>Returns a value without its quotes, and a list of nodes as their number.</summary>
    private static string TextOf(string yaml) =>
        YamlReader.Read("setting", yaml, new ProblemList()) switch
        {
            YamlList nodes => $"{nodes.Items.Count}",
            YamlScalar { Text: not "" and var text } => text,
            _ => yaml,
        };

    private static JsonArray ArrayOf<T>(IEnumerable<T> items, Func<T, JsonNode?> convert) =>
        [.. items.Select(convert)];
}
