using System.Runtime.CompilerServices;
using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Language.Options;
using Simulation.Language.Yaml;

namespace Simulation.Language.Names;

/// <summary>
/// Fills in omitted component references that have only one candidate, so that the resolved scenario is
/// explicit.
/// </summary>
internal static class ImplicitReferences
{
    private static readonly ConditionalWeakTable<KindCatalog, IReadOnlyList<string>> ReferenceKeysCache = [];

    /// <summary>Returns the option keys whose values are component names.</summary>
    public static IReadOnlyList<string> ReferenceKeys(KindCatalog kinds) =>
        ReferenceKeysCache.GetValue(kinds, FindReferenceKeys);

    /// <summary>Returns the scenario with the implicit references filled in.</summary>
    public static YamlMap Add(YamlMap root, KindCatalog kinds)
    {
        if (root.EntryOf("components") is not { Value: YamlMap components } entry)
        {
            return root;
        }

        string? store = SoleComponentWithRole(components, ComponentPart.Store, kinds);
        string? cache = SoleComponentWithRole(components, ComponentPart.Cache, kinds);
        bool isBehind = CachesStoreImplicitly(components, cache, store);
        YamlMap named = components with
        {
            Entries =
            [
                .. components.Entries.Select(one =>
                    one.Value is YamlMap component
                        ? one with
                        {
                            Value = WithNames(
                                isBehind ? WithoutDirectStoreCall(component, cache!, store!) : component,
                                component.KindIn(kinds)?.OptionsType,
                                components,
                                kinds
                            ),
                        }
                        : one
                ),
            ],
        };
        return WithFaults(root.With(entry.Key, named), components, kinds);
    }

    /// <summary>Returns whether the cache has no <c>of</c> key and so caches the only store.</summary>
    private static bool CachesStoreImplicitly(YamlMap components, string? cache, string? store) =>
        cache is not null && store is not null && ((YamlMap)components[cache]!)["of"] is null;

    /// <summary>Removes the store from <c>calls</c> if the component also calls the cache in front of it.</summary>
    private static YamlMap WithoutDirectStoreCall(YamlMap component, string cache, string store)
    {
        IReadOnlyList<YamlScalar> calls = DeclaredNames.ScalarsOf(component["calls"]);
        return calls.Any(name => name.Text == cache) && calls.Any(name => name.Text == store)
            ? component.With(
                component.EntryOf("calls")!.Key,
                new YamlList(component["calls"]!.Span, [.. calls.Where(name => name.Text != store)])
            )
            : component;
    }

    private static YamlMap WithFaults(YamlMap root, YamlMap components, KindCatalog kinds) =>
        root.EntryOf("faults") is { Value: YamlList faults } entry
            ? root.With(
                entry.Key,
                faults with
                {
                    Items =
                    [
                        .. faults.Items.Select(fault =>
                            fault is YamlMap map && map["inject"] is YamlScalar kind
                                ? WithNames(map, kinds.FindFault(kind.Text)?.OptionsType, components, kinds)
                                : fault
                        ),
                    ],
                }
            )
            : root;

    /// <summary>Fills in the component references that a map omits.</summary>
    private static YamlMap WithNames(YamlMap map, Type? optionsType, YamlMap components, KindCatalog kinds)
    {
        IEnumerable<OptionProperty> options = optionsType is null ? [] : OptionProperty.Of(optionsType);
        foreach (OptionProperty option in options)
        {
            if (
                option.Attribute.Evident is { } part
                && map[option.Key] is null
                && SoleComponentWithRole(components, part, kinds) is { } name
            )
            {
                map = map.With(
                    new YamlScalar(map.Span, option.Key, IsPlain: true),
                    new YamlScalar(map.Span, name, IsPlain: true)
                );
            }
        }

        return map;
    }

    /// <summary>Returns the only component with a role, or null if there is not exactly one.</summary>
    private static string? SoleComponentWithRole(YamlMap components, string part, KindCatalog kinds)
    {
        HashSet<string> referenced =
            part == ComponentPart.Front ? [.. ReferencedNames(components, kinds)] : [];
        List<string> found =
        [
            .. components
                .Entries.Where(one =>
                    one.Value is YamlMap map
                    && map.KindIn(kinds)?.Part == part
                    && !referenced.Contains(one.Key.Text)
                )
                .Select(one => one.Key.Text),
        ];
        return found.Count == 1 ? found[0] : null;
    }

    private static IEnumerable<string> ReferencedNames(YamlMap components, KindCatalog kinds) =>
        components
            .Entries.Select(one => one.Value)
            .OfType<YamlMap>()
            .SelectMany(one => ReferenceKeys(kinds).SelectMany(key => DeclaredNames.ScalarsOf(one[key])))
            .Select(name => name.Text);

    private static IReadOnlyList<string> FindReferenceKeys(KindCatalog kinds) =>
        [
            .. kinds
                .Components.SelectMany(kind => OptionProperty.Of(kind.OptionsType))
                .Where(option => option.Attribute.Names == NameKind.Component)
                .Select(option => option.Key)
                .Distinct(),
        ];
}
