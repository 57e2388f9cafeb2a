using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Language.Format;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Makes one change in the scenario of one cell. The binder later checks the key and the value.</summary>
/// <param name="substitute">Replaces the parameters in a value.</param>
internal sealed class ChangeEditor(
    Change change,
    KindCatalog kinds,
    Func<YamlNode, YamlNode> substitute,
    ProblemList problems
)
{
    private SourceSpan Span => change.Value.Span;

    /// <summary>Why the cell has nothing to change, such as a component of another design, or null.</summary>
    public Problem? Miss { get; private set; }

    /// <summary>Returns the changed scenario, or the same one if there is a <see cref="Miss"/>.</summary>
    public YamlMap ApplyTo(YamlMap scenario)
    {
        YamlNode changed = change.Path.Split('.', 2) is [var section and not "topology", var rest]
            ? scenario.With(
                scenario.EntryOf(section)?.Key ?? KeyOf(section),
                SetInEntry(scenario[section] ?? new YamlList(Span, []), rest, entry => TypeOf(section, entry))
            )
            : Set(scenario, typeof(ScenarioOptions), change.Path)!;
        return Miss is null ? (YamlMap)changed : scenario;
    }

    /// <summary>Returns the key that a new key replaces, because both select a protocol, or null.</summary>
    public static string? RivalOf(string key) =>
        key switch
        {
            "consistency" => "protocol",
            "protocol" => "consistency",
            _ => null,
        };

    private static Type? TypeAt(Type? owner, string key) =>
        owner is null
            ? null
            : OptionProperty.MapValueOf(owner)
                ?? OptionProperty.Of(owner).FirstOrDefault(one => one.Key == key)?.Type;

    private Type? TypeOf(string section, YamlNode entry)
    {
        string NameAt(string key) =>
            (entry as YamlMap)?[key] is { } name && substitute(name) is YamlScalar value ? value.Text : "";

        return section switch
        {
            "workload" => typeof(WorkloadOptions),
            "faults" => kinds.FindFault(NameAt("inject"))?.OptionsType,
            _ => (
                kinds.FindComponent(NameAt("kind"))
                ?? kinds.FindComponent(kinds.FindModel(NameAt(NamedProduct.Key))?.Kinds[0] ?? "")
            )?.OptionsType,
        };
    }

    /// <summary>Returns a node with the change at a path below it, or null if the node is removed.</summary>
    /// <param name="type">The type to which the node binds, or null if it is unknown.</param>
    private YamlNode? Set(YamlNode? node, Type? type, string path)
    {
        if (path.Length == 0)
        {
            WarnIfParameter(node);
            return change.IsRemoval ? null : change.Value;
        }

        Type? entryType = type is null
            ? null
            : OptionProperty.MapValueOf(type) ?? OptionProperty.ElementOf(type);
        bool hasFreeKeys =
            type is not null && OptionProperty.MapValueOf(type) is { } held && !OptionProperty.IsRecord(held);
        if (node is YamlList || (entryType is not null && !hasFreeKeys))
        {
            return SetInEntry(node ?? new YamlList(Span, []), path, _ => entryType);
        }

        YamlMap map = AsMap(node, type);
        if (type is not null && !hasFreeKeys)
        {
            // The change replaces the option under the spelling that the scenario already uses.
            string option = KeySpellings.StandardKey(type, path);
            path = map.Keys.LastOrDefault(one => KeySpellings.StandardKey(type, one) == option) ?? path;
        }

        string key =
            hasFreeKeys || IsVendorName(type, path) ? path
            : ScenarioDocument.Step(map, path) is { } step ? map.Entries[step.Index].Key.Text
            : path.Split('.')[0];
        if (change.IsRemoval && map[key] is null)
        {
            return Missing(map, path);
        }

        string rest = path[Math.Min(path.Length, key.Length + 1)..];
        return Set(map[key], TypeAt(type, key), rest) is not { } value ? map.Without(key)
            : rest.Length == 0 ? WithoutRivals(map, type, key).With(KeyOf(key), value)
            : map.With(map.EntryOf(key)?.Key ?? KeyOf(key), value);
    }

    /// <summary>Changes a named entry or a list item, which must exist, so that a typo does not create one.</summary>
    private YamlNode SetInEntry(YamlNode parent, string path, Func<YamlNode, Type?> typeOf)
    {
        if (ScenarioDocument.Step(substitute(parent), path) is not var (index, rest))
        {
            return Missing(substitute(parent), path);
        }

        YamlNode entry = ScenarioDocument.ChildAt(parent, index);
        return ScenarioDocument.WithChild(parent, index, Set(entry, typeOf(entry), rest));
    }

    private YamlNode Missing(YamlNode parent, string path)
    {
        (string owner, string name) = (change.Path[..^path.Length], path.Split('.')[0]);
        string[] names =
        [
            .. ScenarioDocument.NamesIn(parent).GroupBy(one => one.Index, (_, same) => same.Last().Name),
        ];
        Miss = new(
            Span,
            ProblemCode.BadOverride,
            ProblemSeverity.Error,
            $"the scenario has no '{owner}{name}'",
            Suggestion.Nearest(name, names) is { } nearest
                ? $"did you mean '{owner}{nearest}{path[name.Length..]}'?"
                : Suggestion.DidYouMean(name, names) ?? "write it in the file first"
        );
        return parent;
    }

    /// <summary>Returns a record as a map, and expands a shorthand such as <c>rebuild: 40s</c>.</summary>
    private YamlMap AsMap(YamlNode? node, Type? type) =>
        node switch
        {
            YamlMap map => map,
            YamlScalar { IsNull: false, Text: not "off" } value
                when type is not null && OptionProperty.ShorthandOf(type) is { } main => new(
                value.Span,
                [new(value with { Text = main.Key }, value)]
            ),
            _ => new(Span, []),
        };

    /// <summary>Returns whether a path such as <c>min.insync.replicas</c> is one key, and not nested options.</summary>
    private bool IsVendorName(Type? type, string path) =>
        path.Split('.').Aggregate(type, TypeAt) is null
        && (
            RealSetting.All(kinds).Any(real => real.Keys.Contains(path, StringComparer.Ordinal))
            || kinds.Models.Any(model =>
                model.Settings.Any(one => one.Name == path) || model.Refused.Any(one => one.Name == path)
            )
        );

    /// <summary>Removes the file's keys that cannot be combined with a new product, protocol or consistency.</summary>
    private YamlMap WithoutRivals(YamlMap map, Type? type, string key)
    {
        IEnumerable<string> SettingsOf(YamlNode? product) =>
            product is not null
            && substitute(product) is YamlScalar name
            && kinds.FindModel(name.Text) is { } model
                ? model.Settings.Select(one => one.Name).Concat(model.Refused.Select(one => one.Name))
                : [];

        IEnumerable<string> rivals = key switch
        {
            NamedProduct.Key => SettingsOf(map[key]).Except(SettingsOf(change.Value), StringComparer.Ordinal),
            _ when map[key] is not null || TypeAt(type, key) is null => [],
            _ => RivalOf(key) is { } other ? [other] : [],
        };
        foreach (
            YamlEntry rival in rivals
                .Select(map.EntryOf)
                .OfType<YamlEntry>()
                .Where(one => !one.Key.Span.IsOutside)
        )
        {
            problems.Warning(
                ProblemCode.BadOverride,
                rival.Key.Span,
                $"'{rival.Key.Text}' is left out, because --set changes '{key}'",
                null
            );
            map = map.Without(rival.Key.Text);
        }

        return map;
    }

    private void WarnIfParameter(YamlNode? replaced)
    {
        if (replaced is YamlScalar written && substitute(written) != written)
        {
            problems.Warning(
                ProblemCode.BadOverride,
                written.Span,
                "--set replaces only this use of a parameter",
                "to change all its uses, set the parameter instead"
            );
        }
    }

    private YamlScalar KeyOf(string text) => new(Span, text, IsPlain: false);
}
