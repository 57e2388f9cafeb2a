using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>Checks the name and the single settings of a component's product.</summary>
internal sealed class ProductCheck(KindCatalog kinds, ProblemList problems)
{
    /// <summary>
    /// Returns the component with its product's default kind, and without the settings that were reported. Every
    /// remaining setting has a valid value.
    /// </summary>
    public YamlMap Check(YamlMap component)
    {
        component = component[NamedProduct.Key] is YamlScalar { Text: "off" }
            ? component.Without(NamedProduct.Key)
            : component;
        if (component.EntryOf(NamedProduct.Key) is { } entry)
        {
            component = CheckName(component, entry);
        }

        NamedProduct? product = NamedProduct.Of(component, kinds);
        if (product is null && component[NamedProduct.Key] is not null)
        {
            return component;
        }

        if (ServerSettings.Of(component.KindIn(kinds), kinds) is { } server)
        {
            return server.Translate(component, problems);
        }

        return component with
        {
            Entries =
            [
                .. component.Entries.Where(one =>
                    (product is null ? null : CheckOwn(one, product))
                    ?? !IsForeign(one, component, product?.Model)
                ),
            ],
        };
    }

    private YamlMap CheckName(YamlMap component, YamlEntry entry)
    {
        if (entry.Value is not YamlScalar { IsNull: false } name)
        {
            problems.Error(
                ProblemCode.WrongShape,
                entry.Value.Span,
                $"'product' needs a name, not {entry.Value.Shape}",
                "(simlab list products)"
            );
            return component;
        }

        if (kinds.FindModel(name.Text) is not { } model)
        {
            problems.Error(
                ProblemCode.UnknownKind,
                name.Span,
                $"unknown product '{name.Text}'",
                Suggest(name.Text)
            );
            return component;
        }

        if (component["kind"] is not { } kind)
        {
            var initial = new YamlEntry(
                entry.Key with
                {
                    Text = "kind",
                },
                name with
                {
                    Text = DefaultKindOf(model, component),
                }
            );
            return component with { Entries = [initial, .. component.Entries] };
        }

        if (!model.Kinds.Contains((kind as YamlScalar)?.Text))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                kind.Span,
                $"'product: {model.Name}' runs only as kind {string.Join(" or ", model.Kinds)}",
                component.KindIn(kinds)?.Programs?.Server is null
                    ? "remove 'kind'"
                    : "remove 'kind' to use the model, or remove 'product' to run the real server"
            );
        }

        return component;
    }

    /// <summary>Returns the product's first kind that has every written key, or else the most of them.</summary>
    private string DefaultKindOf(ProductModel model, YamlMap component)
    {
        string[] written =
        [
            .. component
                .Entries.Select(entry => entry.Key.Text)
                .Except(
                    [
                        .. model.Settings.Select(one => one.Name),
                        .. model.Refused.Select(one => one.Name),
                        StoreSpellings.Consistency,
                    ],
                    StringComparer.Ordinal
                ),
        ];
        return model.Kinds.MaxBy(kind =>
            OptionProperty
                .Of(kinds.FindComponent(kind)!.OptionsType)
                .Count(option => written.Contains(option.Key, StringComparer.Ordinal))
        )!;
    }

    private string Suggest(string name)
    {
        string[] containing =
        [
            .. kinds
                .Models.Where(model =>
                    $"{model.Name} {model.Title}".Contains(name, StringComparison.OrdinalIgnoreCase)
                )
                .Select(model => $"'{model.Name}'"),
        ];
        return kinds.FindComponent(name)?.Programs?.Server is { } server
                ? $"write 'product: {server.Model}' for a model, or 'kind: {name}' to run the real server"
            : containing.Length > 0 ? $"did you mean {string.Join(" or ", containing)}?"
            : kinds.Products.FirstOrDefault(other =>
                other.StandsInFor.Contains(name, StringComparer.OrdinalIgnoreCase)
            )
                is { } closest
                ? $"it has no model, and {closest.Name} is the closest: see 'simlab explain {name}'"
            : kinds.Products.Any(other => other.Keywords.Contains(name, StringComparer.OrdinalIgnoreCase))
                ? $"remove 'product', and write the component as in 'simlab explain {name}'"
            : Suggestion.OrList(name, kinds.Models.Select(model => model.Name), "products");
    }

    /// <summary>Returns whether a setting of the product is kept, or null if the entry is not one.</summary>
    private bool? CheckOwn(YamlEntry entry, NamedProduct product)
    {
        string key = entry.Key.Text;
        string title = product.Model.Title;
        if (product.SettingOf(entry) is { } setting)
        {
            return !IsDefaultOfEveryMember(entry.Value, setting) && CheckValue(entry.Value, setting, title);
        }

        if (product.Model.Refused.FirstOrDefault(one => one.Name == key) is { } refused)
        {
            if (entry.Value is not YamlScalar value || !refused.Accepts(value.Text))
            {
                string except = refused.Default is null ? "" : $", except for the value {refused.Default}";
                problems.Error(
                    ProblemCode.UnknownKey,
                    entry.Key.Span,
                    $"'{key}' of {title} is not modelled{except}: {refused.Reason}",
                    $"remove '{key}'"
                );
            }

            return refused.IsKept;
        }

        return null;
    }

    /// <summary>Reports an entry and returns true if it is a setting of a product that is not named.</summary>
    private bool IsForeign(YamlEntry entry, YamlMap component, ProductModel? chosen)
    {
        string key = entry.Key.Text;
        if (
            component.KindIn(kinds) is not { } kind
            || !kind.OptionsType.IsAssignableTo(typeof(IProductOptions))
            || key is "kind" or NamedProduct.Key
            || OptionProperty
                .Of(kind.OptionsType)
                .Any(option => option.Key == key && !IsNumberForSection(entry, option))
        )
        {
            return false;
        }

        ProductModel[] owners = [.. kinds.Models.Where(model => model.Settings.Any(one => one.Name == key))];
        string? named = (component[NamedProduct.Key] as YamlScalar)?.Text;

        // Some settings are also real names of generic options, which need no product.
        if (
            (owners.Length == 0 || named is null)
            && RealSetting
                .All(kinds)
                .FirstOrDefault(real =>
                    real.Setting is { IsAccepted: true } known
                    && (known.Name, known.Owner) == (key, kind.Name)
                )
                is { } alias
        )
        {
            WarnAboutAlias(entry.Key, alias, chosen, owners);
            return false;
        }

        if (owners.Length == 0)
        {
            return false;
        }

        problems.Error(
            ProblemCode.UnknownKey,
            entry.Key.Span,
            $"'{key}' is a setting of {string.Join(" and ", owners.Select(model => model.Title))}"
                + (named is null ? "" : $", not of '{named}'"),
            named is null
                ? $"write 'product: {owners[0].Name}' on the component"
                    + (
                        OptionProperty.Of(kind.OptionsType).Any(option => option.Key == key)
                            ? $", or write '{key}' as a map"
                            : ""
                    )
                : $"(simlab explain {named})"
        );
        return true;
    }

    /// <summary>Returns whether a number is written for a section, as in Redis Sentinel's <c>quorum: 2</c>.</summary>
    private static bool IsNumberForSection(YamlEntry entry, OptionProperty option) =>
        OptionProperty.IsRecord(option.Type) && entry.Value is YamlScalar { Text: [>= '0' and <= '9', ..] };

    /// <summary>Warns if a real name belongs to another vendor, or has its full meaning only with a product.</summary>
    private void WarnAboutAlias(
        YamlScalar key,
        RealSetting alias,
        ProductModel? chosen,
        ProductModel[] owners
    )
    {
        string? option = alias.Setting.Option;
        if (owners is [var owner, ..])
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                key.Span,
                $"without 'product: {owner.Name}', '{key.Text}' sets '{option}' but not the rules of {owner.Title}",
                $"add the product, or write '{option}' instead"
            );
        }
        else if (chosen is not null && !chosen.Engines.Contains(alias.Product.Name, StringComparer.Ordinal))
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                key.Span,
                $"'{key.Text}' is a setting of {alias.Product.Name}, not of {chosen.Title}",
                $"write '{option}' instead"
            );
        }
    }

    /// <summary>Returns whether a value is the default of each member, as in <c>hidden: false</c>.</summary>
    private static bool IsDefaultOfEveryMember(YamlNode value, ModelSetting setting) =>
        IsFlagForPlaces(value, setting, "false")
        || (setting.Type == SettingType.CountsByPlace && (value as YamlScalar)?.Text == setting.Default);

    /// <summary>Returns whether a boolean is written for a list of places.</summary>
    private static bool IsFlagForPlaces(YamlNode value, ModelSetting setting, string flag) =>
        setting.Type == SettingType.Places
        && !setting.Name.Contains("region", StringComparison.OrdinalIgnoreCase)
        && value is YamlScalar { Text.Length: > 1 } word
        && ModelSetting.IsSameWord(word.Text, flag);

    private bool CheckValue(YamlNode value, ModelSetting setting, string title)
    {
        bool isValid = value switch
        {
            YamlScalar { IsNull: false } scalar => setting.Type != SettingType.CountsByPlace
                && !IsFlagForPlaces(scalar, setting, "true")
                && setting.Accepts(scalar.Text),
            YamlMap map => setting.Type == SettingType.CountsByPlace
                && map.Entries.All(one => one.Value is YamlScalar count && setting.Accepts(count.Text)),
            YamlList list => setting.Type == SettingType.Places && list.Items.All(item => item is YamlScalar),
            _ => false,
        };
        if (!isValid)
        {
            (string code, string found) = value is YamlScalar { IsNull: false } text
                ? (
                    setting.Type == SettingType.Choice ? ProblemCode.UnknownChoice : ProblemCode.OutOfRange,
                    $"'{text.Text}'"
                )
                : (
                    ProblemCode.WrongShape,
                    value is YamlMap && setting.Type == SettingType.CountsByPlace
                        ? "these values"
                        : value.Shape
                );
            problems.Error(
                code,
                value.Span,
                $"'{setting.Name}' of {title} needs {setting.DescribeValues()}, not {found}",
                setting
                    .RefusedValues.FirstOrDefault(one =>
                        ModelSetting.IsSameWord(one.Value, (value as YamlScalar)?.Text ?? "")
                    )
                    .Advice
                    ?? $"the default is {setting.Default}"
            );
        }

        return isValid;
    }
}
