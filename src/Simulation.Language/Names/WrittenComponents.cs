using Simulation.Components;
using Simulation.Language.Yaml;

namespace Simulation.Language.Names;

/// <summary>Helpers for components in raw YAML, before binding and validation.</summary>
internal static class WrittenComponents
{
    /// <summary>Returns the component's kind, or null if it is missing or unknown.</summary>
    public static ComponentKind? KindIn(this YamlMap component, KindCatalog kinds) =>
        component["kind"] is YamlScalar kind ? kinds.FindComponent(kind.Text) : null;

    /// <summary>Returns a view of the component's raw option values.</summary>
    public static WrittenOptions Options(this YamlMap component) =>
        new(path => (component.At(path) as YamlScalar)?.Text);

    /// <summary>Returns the component with the given options added, unless it already sets them.</summary>
    /// <param name="options">Paths of keys such as <c>replication.factor</c>, and their values.</param>
    public static YamlMap WithDefaults(
        this YamlMap component,
        IEnumerable<KeyValuePair<string, string>> options
    ) => options.Aggregate(component, (map, option) => With(map, option.Key.Split('.'), option.Value));

    /// <summary>Returns the map with the keys of another that it does not set, also in nested maps.</summary>
    public static YamlMap WithDefaults(this YamlMap own, YamlMap defaults) =>
        defaults.Entries.Aggregate(own, (map, entry) => (map.EntryOf(entry.Key.Text), entry.Value) switch
            {
                (null, _) => map.With(entry.Key, entry.Value),
                ({ Value: YamlMap inner } existing, YamlMap more) => map.With(
                    existing.Key,
                    inner.WithDefaults(more)
                ),
                _ => map,
            });

    /// <summary>Returns the component with a value at a path, unless it has one. New keys get its position.</summary>
    public static YamlMap WithDefault(this YamlMap component, string path, YamlNode value)
    {
        foreach (string key in Enumerable.Reverse(path.Split('.')))
        {
            value = new YamlMap(value.Span, [new(new YamlScalar(value.Span, key, IsPlain: true), value)]);
        }

        return component.WithDefaults((YamlMap)value);
    }

    /// <summary>Returns the map with the value of a key changed, if it has that key.</summary>
    public static YamlMap Change(this YamlMap map, string key, Func<YamlNode, YamlNode> change) =>
        map.EntryOf(key) is { } entry
            ? map with
            {
                Entries =
                [
                    .. map.Entries.Select(one =>
                        ReferenceEquals(one, entry) ? one with { Value = change(one.Value) } : one
                    ),
                ],
            }
            : map;

    /// <summary>Returns the map with each map in a block changed, whether the block lists or names them.</summary>
    public static YamlMap ChangeEach(this YamlMap map, string block, Func<YamlMap, YamlMap> change)
    {
        YamlNode Changed(YamlNode node) => node is YamlMap item ? change(item) : node;

        return map.Change(block, value => value switch
            {
                YamlList list => list with { Items = [.. list.Items.Select(Changed)] },
                YamlMap named => named with
                {
                    Entries = [.. named.Entries.Select(one => one with { Value = Changed(one.Value) })],
                },
                _ => value,
            });
    }

    /// <summary>Returns whether a value consists of digits.</summary>
    public static bool IsCount(this YamlNode? node) =>
        node is YamlScalar { Text.Length: > 0 } value && value.Text.All(char.IsAsciiDigit);

    /// <summary>Returns the value at a path of keys such as <c>replication.factor</c>, or null.</summary>
    public static YamlNode? At(this YamlMap component, string path) =>
        path.Split('.').Aggregate((YamlNode?)component, (node, key) => (node as YamlMap)?[key]);

    private static YamlMap With(YamlMap map, ReadOnlySpan<string> path, string text)
    {
        var key = new YamlScalar(map.Span, path[0], IsPlain: true);
        if (path.Length > 1)
        {
            YamlMap inner = map[path[0]] as YamlMap ?? new YamlMap(map.Span, []);
            return map.With(key, With(inner, path[1..], text));
        }

        return map[path[0]] is null ? map.With(key, new YamlScalar(map.Span, text, IsPlain: true)) : map;
    }
}
