using System.Globalization;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Yaml;

/// <summary>An immutable scenario whose values can be read and replaced by path.</summary>
/// <remarks>
/// A path is dotted, as in <c>components.web.workers</c>. A list item is selected by its <c>name</c>, its
/// <c>id</c> or its zero-based index. A key that contains dots takes precedence over its prefixes.
/// </remarks>
/// <param name="Root">The top-level map.</param>
internal sealed record ScenarioDocument(YamlMap Root)
{
    private const string SourceName = "scenario";

    /// <summary>The scenario as YAML.</summary>
    public string Text => ResolvedYamlWriter.Write(Root);

    /// <summary>Parses the resolved text of a scenario that has been loaded.</summary>
    public static ScenarioDocument Parse(string resolved) => new((YamlMap)ParseValue(resolved));

    /// <summary>Returns a string as a YAML value that is safe to use in flow syntax.</summary>
    public static string Quote(string text) =>
        ResolvedYamlWriter.Write(Scalar(SourceSpan.Outside(SourceName), text)).TrimEnd('\n');

    /// <summary>Returns the node at a path, or null if there is none.</summary>
    public YamlNode? Find(string path) => Deepest(path) is (var node, "") ? node : null;

    /// <summary>Returns the single value at a path, or null if there is none.</summary>
    public string? TextAt(string path) =>
        Find(path) is YamlScalar { IsNull: false } value ? value.Text : null;

    /// <summary>Returns the last existing node along a path, and the part of the path that lies below it.</summary>
    public (YamlNode Node, string Remainder) Deepest(string path) => Deepest(Root, path);

    /// <summary>Follows a path that starts at a node, as <see cref="Deepest(string)"/> does from the root.</summary>
    public static (YamlNode Node, string Remainder) Deepest(YamlNode node, string path)
    {
        while (path.Length > 0 && Step(node, path) is { } step)
        {
            (node, path) = (ChildAt(node, step.Index), step.Remainder);
        }

        return (node, path);
    }

    /// <summary>Returns the scenario with a value, given as YAML text, at a path.</summary>
    public ScenarioDocument With(string path, string yaml) =>
        With(path, ((YamlMap)ParseValue($"value: {yaml}"))["value"]!);

    /// <summary>Returns the scenario with a node at a path. Missing maps along the path are created.</summary>
    public ScenarioDocument With(string path, YamlNode value) => new((YamlMap)Replace(Root, path, value));

    /// <summary>Returns the scenario without the nodes at the paths. Missing paths are ignored.</summary>
    public ScenarioDocument Without(params string[] paths) =>
        paths.Aggregate(this, (document, path) =>
            document.Find(path) is null ? document : new((YamlMap)Replace(document.Root, path, null))
        );

    /// <summary>Returns the scenario with more faults after those that it has.</summary>
    public ScenarioDocument WithMoreFaults(params IReadOnlyList<YamlNode> faults) =>
        faults.Count == 0
            ? this
            : With(
                "faults",
                new YamlList(faults[0].Span, [.. (Find("faults") as YamlList)?.Items ?? [], .. faults])
            );

    /// <summary>Removes all faults except the <see cref="Automation"/>, which then fits any other schedule.</summary>
    public ScenarioDocument WithoutFaults()
    {
        string[] ends =
        [
            FaultTrigger.FaultHealed,
            .. ((Find("faults") as YamlList)?.Items ?? [])
                .OfType<YamlMap>()
                .Select(fault => fault["id"])
                .OfType<YamlScalar>()
                .Select(id => FaultTrigger.Healed(id.Text)),
        ];
        return Without("faults")
            .WithMoreFaults([
                .. from entry in Automation.In(Root)
                let action = new ScenarioDocument(entry).Without("at", "until").With("optional", "true")
                select (
                    ends.Contains(action.TextAt("ends-upon"), StringComparer.Ordinal)
                        ? action.Without("ends-upon")
                        : action
                ).Root,
            ]);
    }

    /// <summary>Parses a map or list that simlab has generated.</summary>
    public static YamlNode ParseValue(string yaml) =>
        YamlReader.Read(SourceName, yaml, new ProblemList())
        ?? throw new InvariantViolation("generated YAML can be parsed");

    /// <summary>Replaces the node at a path below a parent, or removes it if the value is null.</summary>
    private static YamlNode Replace(YamlNode parent, string path, YamlNode? value)
    {
        if (Step(parent, path) is not { } step)
        {
            Invariant.That(parent is not YamlList);
            string[] keys = path.Split('.', 2);
            YamlMap empty = new(value!.Span, []);
            return (parent as YamlMap ?? empty).With(
                Scalar(value.Span, keys[0]),
                keys.Length == 1 ? value : Replace(empty, keys[1], value)
            );
        }

        YamlNode? child =
            step.Remainder.Length == 0 ? value : Replace(ChildAt(parent, step.Index), step.Remainder, value);
        return WithChild(parent, step.Index, child);
    }

    /// <summary>Replaces a child of a map or list, or removes it if the new one is null.</summary>
    public static YamlNode WithChild(YamlNode parent, int position, YamlNode? child)
    {
        if (parent is YamlMap map)
        {
            YamlScalar key = map.Entries[position].Key;
            return child is null ? map.Without(key.Text) : map.With(key, child);
        }

        var list = (YamlList)parent;
        return list with
        {
            Items =
            [
                .. list.Items.Select((old, index) => index == position ? child : old).OfType<YamlNode>(),
            ],
        };
    }

    /// <summary>Returns the child that the start of a path selects, and the rest of the path.</summary>
    public static (int Index, string Remainder)? Step(YamlNode parent, string path) =>
        NamesIn(parent)
            .Where(one =>
                path.StartsWith(one.Name, StringComparison.Ordinal)
                && (path.Length == one.Name.Length || path[one.Name.Length] == '.')
            )
            .OrderByDescending(one => one.Name.Length)
            .Select(one => ((int, string)?)(one.Index, path[Math.Min(path.Length, one.Name.Length + 1)..]))
            .FirstOrDefault();

    /// <summary>Returns the names that select each child. The last one of a child is the most specific.</summary>
    public static IEnumerable<(int Index, string Name)> NamesIn(YamlNode parent) =>
        parent switch
        {
            YamlMap map => map.Keys.Index(),
            YamlList list => list.Items.SelectMany(NamesOf),
            _ => [],
        };

    private static IEnumerable<(int Index, string Name)> NamesOf(YamlNode item, int index)
    {
        yield return (index, index.ToString(CultureInfo.InvariantCulture));
        if (item is YamlMap map && (map["name"] ?? map["id"]) is YamlScalar name)
        {
            yield return (index, name.Text);
        }
    }

    /// <summary>Returns the path below a node of the key or value at a position, or null if there is none.</summary>
    public static string? PathAt(YamlNode parent, SourceSpan position)
    {
        foreach ((int index, string name) in NamesIn(parent).Reverse())
        {
            YamlNode child = ChildAt(parent, index);
            if (PathAt(child, position) is { } below)
            {
                return $"{name}.{below}";
            }

            if (
                child.Span.Holds(position)
                || (parent as YamlMap)?.Entries[index].Key.Span.Holds(position) == true
            )
            {
                return name;
            }
        }

        return null;
    }

    public static YamlNode ChildAt(YamlNode parent, int index) =>
        parent is YamlMap map ? map.Entries[index].Value : ((YamlList)parent).Items[index];

    private static YamlScalar Scalar(SourceSpan span, string text) => new(span, text, IsPlain: false);
}
