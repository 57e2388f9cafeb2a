using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>
/// Adds the generic keys that a product expands to to each component of one matrix cell. The vendor's settings are
/// set aside first, so that the steps in between see only generic keys and other real names.
/// </summary>
internal sealed class ProductExpander(KindCatalog kinds, ProblemList problems)
{
    private readonly Dictionary<string, YamlEntry[]> _settingsByComponent = new(StringComparer.Ordinal);
    private readonly HashSet<string> _promotedByOperator = [];
    private readonly Dictionary<YamlScalar, Problem?> _warningBySetting = [];

    /// <summary>For each written setting, the warning that it has no effect, or null if it has one.</summary>
    public IReadOnlyDictionary<YamlScalar, Problem?> WarningBySetting => _warningBySetting;

    /// <summary>Checks the vendor's settings and returns the scenario without them.</summary>
    public YamlMap SetAsideSettings(YamlMap scenario) => RewriteComponents(scenario, (name, written) =>
        {
            var failover = new FailoverShorthands(scenario, kinds, problems);
            YamlMap rest = failover.SetAside(
                new ImpliedStoreKeys(kinds, problems).Add(StoreSpellings.WithProduct(written, problems)),
                out YamlMap shorthands
            );
            YamlMap component = failover.Expand(
                StoreSpellings.WithShardConsistency(new ProductCheck(kinds, problems).Check(rest), problems),
                shorthands
            );
            if (NamedProduct.Of(component, kinds) is not { } product)
            {
                return component;
            }

            if (
                shorthands.At("promote.decision") is not null
                && component.At("primary-backup.promotion.operator") is not null
            )
            {
                _promotedByOperator.Add(name);
            }

            _settingsByComponent[name] = [.. component.Entries.Where(product.IsSetting)];
            CheckPrimaryRegion(component, product.Model, scenario);
            return KeepOff(product.WithoutSettings(component), product);
        });

    /// <summary>Returns the scenario with the vendor's settings and the keys that it does not set itself.</summary>
    /// <param name="nodes">The topology's nodes. They are enumerated only if a default depends on them.</param>
    public YamlMap Expand(YamlMap scenario, IEnumerable<NodeSite> nodes) =>
        RewriteComponents(scenario, (name, component) =>
            NamedProduct.Of(component, kinds) is { } product
                ? Expand(
                    RemoteStandbys.Add(
                        component,
                        product with
                        {
                            Nodes = nodes,
                        },
                        _promotedByOperator.Contains(name),
                        problems
                    ),
                    product with
                    {
                        Nodes = nodes,
                    },
                    _settingsByComponent[name],
                    nodes
                )
                : component
        );

    private YamlMap Expand(
        YamlMap generic,
        NamedProduct product,
        YamlEntry[] settings,
        IEnumerable<NodeSite> nodes
    )
    {
        YamlMap component = generic with
        {
            Entries =
            [
                .. generic.Entries.SelectMany(one => one == product.Entry ? settings.Prepend(one) : [one]),
            ],
        };
        (string Key, string Message)[] errors = [.. product.Model.Validate(product.ValuesOf(component))];
        foreach ((string key, string message) in errors)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                (component[key] ?? component.At(key) ?? product.Entry.Value).Span,
                message
            );
        }

        if (errors.Length > 0)
        {
            // Continue with the defaults, to report the component's other problems too.
            (component, settings) = (generic, []);
        }

        problems.WrittenNames.AddExpansion(
            product.Entry.Value.Span,
            product.Entry.Key.Text,
            product.Model.Name
        );
        component = component.WithDefaults(
            product.Model.DefaultSettingsOn(product.ValuesOf(component), nodes)
        );
        YamlMap keys = product.KeysFor(component);
        YamlEntry[] modelled = [.. settings.Where(one => product.SettingOf(one) is not null)];
        foreach (YamlEntry setting in modelled)
        {
            _warningBySetting[setting.Key] = CheckEffect(setting, component, product, keys);
        }

        YamlScalar[] places =
        [
            .. modelled.SelectMany(setting =>
                PlacesIn(setting.Value, product.SettingOf(setting)!).OfType<YamlScalar>()
            ),
        ];
        return component.WithDefaults((YamlMap)WithPositionsOf(places, keys));
    }

    /// <summary>Warns if <c>primary</c> names a region's cluster, but the component lists single instances.</summary>
    private void CheckPrimaryRegion(YamlMap component, ProductModel model, YamlMap scenario)
    {
        if (
            model.PrimaryRegionKey is { } key
            && component.At(key) is null
            && component["primary"] is YamlScalar primary
            && (scenario.At("topology.regions") as YamlMap)?[primary.Text] is not null
            && component["replicas"] is YamlList replicas
            && replicas.Items.All(one => (one as YamlScalar)?.Text != primary.Text)
        )
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                primary.Span,
                $"with 'replicas', '{primary.Text}' selects one instance instead of the region's cluster",
                "remove 'replicas', and select the regions with 'runs-on'"
            );
        }
    }

    /// <summary>Respells <c>off</c>, which would remove the key, as <c>none</c> if the product sets the key.</summary>
    private static YamlMap KeepOff(YamlMap component, NamedProduct product) =>
        product
            .ExpansionOf(component)
            .Keys.Select(key => component.EntryOf(key.Path))
            .Aggregate(component, (map, entry) =>
                entry?.Value is YamlScalar { Text: "off" } off
                    ? map.With(entry.Key, off with { Text = "none" })
                    : map
            );

    private static IEnumerable<YamlNode> PlacesIn(YamlNode value, ModelSetting setting) =>
        value switch
        {
            YamlList list => list.Items,
            YamlMap map => map.Entries.Select(entry => entry.Key),
            _ => setting.Type == SettingType.Places ? [value] : [],
        };

    /// <summary>Returns the parts of an expansion that no key shows.</summary>
    private static (CommitOrder?, object?, bool) RulesOf(ProductExpansion expansion) =>
        (expansion.Order, expansion.ProtocolRules, expansion.ClientsFailOver);

    /// <summary>Returns a warning if a setting that is not at its default changes no key of the component.</summary>
    private static Problem? CheckEffect(
        YamlEntry entry,
        YamlMap component,
        NamedProduct product,
        YamlMap keys
    )
    {
        string name = entry.Key.Text;
        YamlMap without = component.Without(name).Without(product.SettingOf(entry)!.ImpliedBy ?? name);
        if (
            IsDefault(entry.Value, product.SettingOf(entry)!)
            || product.Model.Validate(product.ValuesOf(without)).Any()
            || !RulesOf(product.ExpansionOf(component)).Equals(RulesOf(product.ExpansionOf(without)))
        )
        {
            return null;
        }

        (string Path, YamlNode? Value)[] changed = [.. Differences(keys, product.KeysFor(without), "")];
        if (changed.Length == 0 && DiffersFromUsualDefault(entry, component, product, keys))
        {
            return null;
        }

        // The output of 'validate --resolved' has both the setting and the keys that it expands to.
        YamlMap bare = component with
        {
            Entries =
            [
                .. component.Entries.Where(one =>
                    one == product.Entry || one.Key.Text == "kind" || product.SettingOf(one) is not null
                ),
            ],
        };
        YamlMap merged = component.WithDefaults(keys);
        return changed
            .Concat(Differences(product.KeysFor(bare), product.KeysFor(bare.Without(name)), ""))
            .Any(key => OptionWriter.AreSame(merged.At(key.Path), key.Value))
            ? null
            : new Problem(
                entry.Key.Span,
                ProblemCode.DoesNotFit,
                ProblemSeverity.Warning,
                changed.Length == 0
                    ? $"'{name}' has no effect with the other settings of '{product.Model.Name}'"
                    : $"'{name}' has no effect, because '{changed[0].Path}' overrides it",
                changed.Length == 0
                    ? SuggestSwitch(entry, component, product) ?? $"(simlab explain {name})"
                    : "keep one of them"
            );
    }

    /// <summary>Returns the advice to turn on a flag with which a setting has an effect, or null.</summary>
    private static string? SuggestSwitch(YamlEntry entry, YamlMap component, NamedProduct product) =>
        (
            from flag in product.Model.Settings
            where flag.Choices.Contains("true", StringComparer.Ordinal) && flag.Name != entry.Key.Text
            let enabled = new YamlEntry(
                entry.Key with
                {
                    Text = flag.Name,
                },
                new YamlScalar(entry.Value.Span, "true", IsPlain: true)
            )
            let changed = component with
            {
                Entries = [.. component.Without(flag.Name).Entries, enabled],
            }
            where
                Differences(product.KeysFor(changed), product.KeysFor(changed.Without(entry.Key.Text)), "")
                    .Any()
            select $"it requires '{flag.Name}: true'"
        ).FirstOrDefault();

    /// <summary>Returns whether a choice matters, although other settings have made it the default.</summary>
    private static bool DiffersFromUsualDefault(
        YamlEntry entry,
        YamlMap component,
        NamedProduct product,
        YamlMap keys
    )
    {
        if (product.SettingOf(entry) is not { Type: SettingType.Choice } setting)
        {
            return false;
        }

        YamlMap usual = component.With(
            entry.Key,
            new YamlScalar(entry.Value.Span, setting.Default, IsPlain: true)
        );
        return !product.Model.Validate(product.ValuesOf(usual)).Any()
            && Differences(keys, product.KeysFor(usual), "").Any();
    }

    private static bool IsDefault(YamlNode value, ModelSetting setting) =>
        (value, setting.Type) switch
        {
            (YamlList list, _) => list.Items.Count == 0,
            (YamlMap map, _) => map.Entries.All(entry => ((YamlScalar)entry.Value).Text == setting.Default),
            (YamlScalar text, SettingType.Choice) => ModelSetting.IsSameWord(text.Text, setting.Default),
            (YamlScalar text, SettingType.CountPairs) => text.Text == setting.Default,
            (YamlScalar text, not SettingType.Places) => setting.Parse(text.Text)
                == setting.Parse(setting.Default),
            _ => false,
        };

    /// <summary>Returns the paths at which two maps differ, each with its value in the first.</summary>
    private static IEnumerable<(string Path, YamlNode? Value)> Differences(
        YamlMap one,
        YamlMap other,
        string prefix
    ) =>
        one
            .Keys.Union(other.Keys)
            .Where(key => !OptionWriter.AreSame(one[key], other[key]))
            .SelectMany(key =>
                (one[key], other[key]) is (YamlMap first, YamlMap second)
                    ? Differences(first, second, $"{prefix}{key}.")
                    : [(prefix + key, one[key])]
            );

    /// <summary>Moves the locations that came from settings to where they are written, for error messages.</summary>
    private static YamlNode WithPositionsOf(YamlScalar[] places, YamlNode node) =>
        node switch
        {
            YamlMap map => map with
            {
                Entries =
                [
                    .. map.Entries.Select(one => one with { Value = WithPositionsOf(places, one.Value) }),
                ],
            },
            YamlList list => list with
            {
                Items = [.. list.Items.Select(item => WithPositionsOf(places, item))],
            },
            _ => Array.Find(places, place => place.Text == ((YamlScalar)node).Text) ?? node,
        };

    private static YamlMap RewriteComponents(YamlMap scenario, Func<string, YamlMap, YamlMap> rewrite) =>
        scenario.EntryOf("components") is { Value: YamlMap components } block
            ? scenario.With(
                block.Key,
                components with
                {
                    Entries =
                    [
                        .. components.Entries.Select(entry =>
                            entry.Value is YamlMap map
                                ? entry with
                                {
                                    Value = rewrite(entry.Key.Text, map),
                                }
                                : entry
                        ),
                    ],
                }
            )
            : scenario;
}
