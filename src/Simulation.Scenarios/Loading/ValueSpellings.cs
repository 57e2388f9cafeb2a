using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Replaces alternative spellings of values with the standard ones, so that the code that reads a scenario before
/// it is bound sees only one form.
/// </summary>
internal sealed class ValueSpellings(YamlMap scenario, KindCatalog kinds, ProblemList problems)
{
    private const string Off = "off";

    /// <summary>Returns the scenario with standard choice names and with <c>off</c> resolved.</summary>
    public YamlMap Normalize() =>
        new OptionMaps(kinds, (map, scope) =>
            OptionProperty
                .Of(scope.Type)
                .Aggregate(
                    scope.Type == typeof(RealRequestOptions) ? RequestBodies.Normalize(map) : map,
                    Normalize
                )
        ).Rewrite(scenario);

    private YamlMap Normalize(YamlMap map, OptionProperty option)
    {
        if (map.EntryOf(option.Key) is not { Value: YamlScalar value } entry)
        {
            return map;
        }

        if (option.Type.IsEnum && Choices.Find(option.Type, value.Text) is { } choice)
        {
            return map.With(entry.Key, value with { Text = choice });
        }

        if (value.Text != Off || option.IsRequired)
        {
            return map;
        }

        if (option.Type == typeof(bool) && option.IsNullable && option.Attribute.Default != "false")
        {
            return map.With(entry.Key, value with { Text = "false" });
        }

        if (!option.IsNullable || (option.Type == typeof(string) && IsOffAName(option)))
        {
            return map;
        }

        if (option.Type.IsEnum || option.Type == typeof(string))
        {
            // If the default is on, the binder treats 'off' like any other choice or name.
            return option.IsOffWhenNull ? map.Without(option.Key) : map;
        }

        if (!option.IsOffWhenNull)
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                value.Span,
                $"'{option.Key}' cannot be turned off, so its default applies: {option.Attribute.Default}",
                "remove the key, or set a value"
            );
        }

        // The binder handles the other types, for which 'off' also overrides a product.
        return map;
    }

    /// <summary>Returns whether the scenario declares something named "off" that the option could refer to.</summary>
    private bool IsOffAName(OptionProperty option) =>
        option.Attribute.Names != NameKind.None
            ? new DeclaredNames(scenario, kinds)
                .Of(option.Attribute.Names)
                .Contains(Off, StringComparer.Ordinal)
            : option.Property.DeclaringType!.Namespace == typeof(ScenarioOptions).Namespace
                && (Declares(scenario["faults"], "id") || Declares(scenario["workload"], "name"));

    private static bool Declares(YamlNode? block, string key) =>
        block is YamlList list
        && list.Items.OfType<YamlMap>().Any(item => item[key] is YamlScalar { Text: Off });
}
