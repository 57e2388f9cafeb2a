using Simulation.Components;
using Simulation.Language.Matrix;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Results.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Settings;

/// <summary>Derives the controls of a cell from its settings and parameters.</summary>
internal static class Controls
{
    /// <summary>The top-level keys in which a parameter's use does not change the run.</summary>
    private static readonly string[] InertKeys =
    [
        "title",
        "description",
        "name",
        "params",
        "matrix",
        Designs.Key,
    ];

    /// <summary>Returns the controls. A parameter replaces its uses, unless that would hide a decision.</summary>
    public static IReadOnlyList<Control> Of(ScenarioCell cell)
    {
        Setting[] settings = [.. SettingList.Of(cell, includesSwitches: true)];
        YamlMap source = InertKeys.Aggregate(cell.Stages!.Source, (map, key) => map.Without(key));
        (string Path, YamlScalar Value)[] written = [.. ScalarsIn(source, "")];

        // Setting a parameter of 'matrix.include' only selects among its entries.
        IEnumerable<string> selectors = (
            (new ScenarioDocument(cell.Stages.Source).Find("matrix.include") as YamlList)?.Items ?? []
        )
            .OfType<YamlMap>()
            .SelectMany(entry => entry.Keys);
        (Parameter Parameter, Control Control)[] parameters =
        [
            .. from parameter in cell.Stages.Parameters.ExceptBy(
                selectors,
                one => one.Name,
                StringComparer.Ordinal
            )
            let control = OfParameter(
                parameter,
                settings,
                written.Count(use => Uses(use.Value.Text, parameter)),
                cell.Script is not null
            )
            where control is not null
            select (parameter, control),
        ];
        DerivedValues derived = new(cell);
        IEnumerable<Control> others =
            from setting in settings
            where
                setting.Source != SettingSource.Parameter
                || (
                    setting.IsDecision
                    && !parameters.Any(one => one.Control.IsDecision && Uses(setting.Origin, one.Parameter))
                )
            let control = InVendorWords(OfSetting(setting, written), setting, cell.Kinds)
            select control with
            {
                InForce = derived.Of(setting) ?? control.Value,
            };
        return
        [
            .. parameters.Select(one => one.Control).Concat(others).Where(one => one.Alternatives.Count > 0),
        ];
    }

    private static Control OfSetting(Setting setting, (string Path, YamlScalar Value)[] written)
    {
        // A vendor's name for the key keeps the position of its value. A YAML alias repeats a position.
        string[] spellings =
        [
            .. from one in written
            where
                one.Value.Span == setting.Span
                && one.Path.StartsWith(setting.OwnerPath + ".", StringComparison.Ordinal)
            select one.Path,
        ];
        string path = spellings is [var only] ? only : setting.Path;
        return new(
            path,
            path[(setting.OwnerPath.Length + 1)..],
            setting.Value,
            setting.Source,
            setting.Domain
        )
        {
            Owners = [setting.Owner],
            Help = setting.Help,
            IsMain = setting.IsMain && setting.Source != SettingSource.Parameter,
            IsDecision = setting.IsDecision,
            Removes = setting.Removes,
            InsteadOfDefault = setting.InsteadOfDefault,
        };
    }

    /// <summary>Limits a choice that is written under a vendor's key to the values that the vendor has.</summary>
    private static Control InVendorWords(Control control, Setting setting, KindCatalog kinds)
    {
        if (control.Path == setting.Path || setting.Domain.IsCount || setting.Domain.IsDuration)
        {
            return control;
        }

        (string Real, string Own)[] words =
        [
            .. from real in RealSetting.All(kinds)
            where control.Path.EndsWith("." + real.Keys[^1], StringComparison.Ordinal)
            from pair in real.Setting.Values
            where setting.Domain.Listed.Contains(pair.Own, StringComparer.Ordinal)
            group pair by pair.Own into synonyms
            select synonyms.First(),
        ];
        return Array.Find(words, one => one.Own == setting.Value).Real is { } value
            ? control with
            {
                Value = value,
                Domain = setting.Domain with { Listed = [.. words.Select(one => one.Real)] },
            }
            : control;
    }

    /// <summary>Returns a parameter's control, which is a decision only if all its uses are.</summary>
    private static Control? OfParameter(Parameter parameter, Setting[] settings, int useCount, bool hasScript)
    {
        string value = parameter.Value.Text;
        if ((useCount == 0 && !hasScript) || Redaction.IsSensitive($"{parameter.Name}={value}"))
        {
            return null;
        }

        Setting[] uses = Array.FindAll(settings, one =>
            one.Source == SettingSource.Parameter && Uses(one.Origin, parameter)
        );
        Setting? whole = Array.Find(uses, one => one.Origin == $"${{{parameter.Name}}}");
        ValueDomain untyped = bool.TryParse(value, out _)
            ? new() { Listed = ["true", "false"] }
            : ValueDomain.Untyped with
            {
                IsRate = uses.Any(one => one.Domain.IsRate),
            };
        return new(
            $"params.{parameter.Name}",
            parameter.Name,
            whole?.Value ?? value,
            SettingSource.Parameter,
            whole?.Domain ?? untyped
        )
        {
            Owners = [.. uses.Select(one => one.Owner).Distinct()],
            Help = whole?.Help ?? "",
            IsMain = true,
            IsDecision = whole is not null && uses.Length >= useCount && uses.All(one => one.IsDecision),
        };
    }

    private static bool Uses(string text, Parameter parameter) =>
        text.Contains($"${{{parameter.Name}}}", StringComparison.Ordinal)
        || text.Contains($"${{{parameter.Name}:-", StringComparison.Ordinal);

    private static IEnumerable<(string Path, YamlScalar Value)> ScalarsIn(YamlNode node, string path) =>
        node is YamlScalar scalar
            ? [(path, scalar)]
            : ScenarioDocument
                .NamesIn(node)
                .GroupBy(one => one.Index, (_, names) => names.Last())
                .SelectMany(one =>
                    ScalarsIn(
                        ScenarioDocument.ChildAt(node, one.Index),
                        path.Length == 0 ? one.Name : $"{path}.{one.Name}"
                    )
                );
}
