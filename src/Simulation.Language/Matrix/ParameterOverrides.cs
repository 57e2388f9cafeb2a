using System.Globalization;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Matrix;

/// <summary>Applies <c>--set key=value</c> overrides from the command line.</summary>
internal static class ParameterOverrides
{
    /// <summary>The type of a scalar, as inferred from its text.</summary>
    private enum ValueKind
    {
        Text,
        Boolean,
        Number,
        Quantity,
    }

    /// <summary>
    /// Applies overrides to a scenario. A value may have another type than the default if the matrix lists it, or
    /// if an option receives the parameter and so checks the value.
    /// </summary>
    internal static IReadOnlyList<Parameter> Apply(
        IReadOnlyList<Parameter> declared,
        IReadOnlyList<string> sets,
        ProblemList problems,
        YamlMap? scenario
    )
    {
        List<Parameter> parameters = [.. declared];
        foreach (string set in sets)
        {
            var where = SourceSpan.OfFlag("--set " + set);
            string[] parts = set.Split('=', 2);
            if (parts.Length != 2 || parts[0].Length == 0)
            {
                problems.Error(ProblemCode.BadOverride, where, $"expected key=value, not '{set}'");
                continue;
            }

            int index = parameters.FindIndex(parameter => parameter.Name == parts[0]);
            if (index < 0)
            {
                problems.Error(
                    ProblemCode.BadOverride,
                    where,
                    $"unknown parameter '{parts[0]}'",
                    Suggestion.DidYouMean(parts[0], declared.Select(parameter => parameter.Name))
                        ?? "to change another key, write its path; 'simlab validate --settings' lists them"
                );
                continue;
            }

            ValueKind expected = KindOf(declared.First(parameter => parameter.Name == parts[0]).Value.Text);
            bool isListed = scenario?["matrix"] is YamlMap matrix && Lists(matrix, parts[0], parts[1]);
            if (!isListed && expected == ValueKind.Boolean && bool.TryParse(parts[1], out bool isTrue))
            {
                parts[1] = isTrue ? "true" : "false";
            }

            if (
                KindOf(parts[1]) != expected
                && expected != ValueKind.Text
                && !isListed
                && !ReachesOption(scenario, parts[0])
            )
            {
                problems.Error(
                    ProblemCode.BadOverride,
                    where,
                    $"'{parts[0]}' must be {NameOf(expected)} such as "
                        + $"'{parameters[index].Value.Text}', not '{parts[1]}'"
                );
                continue;
            }

            Parameter old = parameters[index];
            parameters[index] = old with
            {
                Value = old.Value with { Text = parts[1], IsPlain = false },
                IsPinned = true,
            };
        }

        return parameters;
    }

    private static bool Lists(YamlMap matrix, string name, string value) =>
        ((matrix["include"] as YamlList)?.Items ?? [])
            .Select(cell => (cell as YamlMap)?[name])
            .Concat((matrix[name] as YamlList)?.Items ?? [])
            .Any(item => (item as YamlScalar)?.Text == value);

    private static bool ReachesOption(YamlNode? node, string name) =>
        node switch
        {
            YamlScalar { Text: var text } => text.Contains($"${{{name}}}", StringComparison.Ordinal)
                || text.Contains($"${{{name}:-", StringComparison.Ordinal),
            YamlList list => list.Items.Any(item => ReachesOption(item, name)),
            YamlMap map => map.Entries.Any(one =>
                one.Key.Text is not ("title" or "description" or "script") && ReachesOption(one.Value, name)
            ),
            _ => false,
        };

    private static ValueKind KindOf(string text) =>
        text switch
        {
            "true" or "false" => ValueKind.Boolean,
            _ when decimal.TryParse(text, NumberStyles.Number, CultureInfo.InvariantCulture, out _) =>
                ValueKind.Number,
            _ when text.Length > 0 && char.IsAsciiDigit(text[0]) => ValueKind.Quantity,
            _ => ValueKind.Text,
        };

    private static string NameOf(ValueKind sort) =>
        sort switch
        {
            ValueKind.Boolean => "true or false",
            ValueKind.Number => "a number",
            ValueKind.Quantity => "a number with a unit",
            ValueKind.Text => "a string",
        };
}
