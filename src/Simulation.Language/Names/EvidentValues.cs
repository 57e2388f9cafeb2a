using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Names;

/// <summary>Adds the keys that have only one possible value, so that the resolved scenario is explicit.</summary>
internal static class EvidentValues
{
    /// <summary>The key with which a workload or a fault selects a component.</summary>
    public const string Target = "target";

    private const string WorkloadName = "load";

    /// <summary>Adds what designs and changes refer to: the version, parameters and names of workloads.</summary>
    public static YamlMap AddToFile(YamlMap root)
    {
        // Any other YAML file gets the error for the missing key.
        if (root["scenario"] is null && (root["components"] ?? root["designs"]) is not null)
        {
            root = root with { Entries = [new(Plain(root, "scenario"), Plain(root, "v1")), .. root.Entries] };
        }

        foreach ((YamlScalar key, YamlNode values) in (root["matrix"] as YamlMap)?.Entries ?? [])
        {
            // A key that nothing uses is probably misspelled.
            if (
                values is YamlList { Items: [YamlScalar { IsNull: false } first, ..] }
                && key.Text is not ("seed" or "design")
                && (root["params"] as YamlMap)?[key.Text] is null
                && Mentions(root, $"${{{key.Text}}}")
            )
            {
                root = root.WithDefaults(
                    new YamlMap(
                        key.Span,
                        [new(Plain(key, "params"), new YamlMap(key.Span, [new(key, first)]))]
                    )
                );
            }
        }

        return WithWorkloadNames(root).Change("name", AsFolderName);
    }

    /// <summary>Adds the only component, history or shard owner, where a key leaves it out.</summary>
    public static YamlMap AddToCell(YamlMap root, KindCatalog kinds, ProblemList problems)
    {
        root = WithWorkloadNames(root);
        string? component = (root["components"] as YamlMap)?.Entries is [var only] ? only.Key.Text : null;
        IReadOnlyList<string> workloads = new DeclaredNames(root, kinds).Workloads;
        return root.ChangeEach("workload", workload =>
                component is not null && workload["run"] is null
                    ? workload.WithDefaults([new(Target, component)])
                    : workload
            )
            .ChangeEach("check", check =>
                workloads is [var history] ? check.WithDefaults([new("history", history)]) : check
            )
            .ChangeEach("faults", fault => WithComponentKey(fault, kinds, problems))
            .ChangeEach("expect", WithDuringKey);
    }

    /// <summary>Returns the key of a fault for which <see cref="Target"/> is another word, or null.</summary>
    public static string? ComponentKeyOf(Type fault) =>
        OptionProperty.Of(fault).All(option => option.Key != Target)
        && OptionProperty.Of(fault).Where(option => option.Attribute.Names == NameKind.Component).ToArray()
            is [var only]
            ? only.Key
            : null;

    /// <summary>Prefixes the numbers in a fault's <c>shards</c> with the only possible component.</summary>
    public static YamlMap WithShardOwners(YamlMap root)
    {
        string[] sharded =
        [
            .. from entry in (root["components"] as YamlMap)?.Entries ?? []
            where (entry.Value as YamlMap)?["shards"] is not null
            select entry.Key.Text,
        ];
        return root.ChangeEach("faults", fault =>
            (fault.Options().Text("service") ?? (sharded is [var only] ? only : null)) is { } owner
            && fault["component"] is null
            && DeclaredNames.ScalarsOf(fault["shards"]) is var shards
            && shards.Any(one => one.IsCount())
                ? fault.Change("shards", value => new YamlList(
                    value.Span,
                    [.. shards.Select(one => one.IsCount() ? one with { Text = $"{owner}.{one.Text}" } : one)]
                ))
                : fault
        );
    }

    private static YamlMap WithComponentKey(YamlMap fault, KindCatalog kinds, ProblemList problems)
    {
        if (
            fault.EntryOf(Target) is not { } target
            || kinds.FindFault(fault.Options().Text("inject") ?? "") is not { } kind
            || ComponentKeyOf(kind.OptionsType) is not { } key
        )
        {
            return fault;
        }

        if (fault[key] is not null)
        {
            problems.Error(
                ProblemCode.DuplicateKey,
                target.Key.Span,
                $"'{Target}' and '{key}' are the same setting",
                "keep one of them"
            );
        }

        return fault.Without(Target).With(target.Key with { Text = key }, target.Value);
    }

    /// <summary>Reads an expectation as a run prints it, such as <c>p99 &lt; 1s during cut</c>.</summary>
    private static YamlMap WithDuringKey(YamlMap expectation) =>
        expectation["during"] is null
        && expectation["that"] is YamlScalar that
        && that.Text.Split(" during ") is [var before, var after]
        && after.Trim().Split(' ', 2) is [var period, .. var rest]
            ? expectation
                .Change("that", _ => that with { Text = string.Join(' ', [before, .. rest]) })
                .WithDefault("during", that with { Text = period })
            : expectation;

    private static YamlMap WithWorkloadNames(YamlMap root)
    {
        if (root["workload"] is not YamlList list)
        {
            return root;
        }

        HashSet<string?> taken = [.. list.Items.OfType<YamlMap>().Select(one => one.Options().Text("name"))];
        int number = 0;
        string NextName()
        {
            string name =
                ++number == 1 ? WorkloadName : FormattableString.Invariant($"{WorkloadName}-{number}");
            return taken.Add(name) ? name : NextName();
        }

        return root.ChangeEach("workload", workload =>
            workload["name"] is null
                ? workload with
                {
                    Entries =
                    [
                        new(Plain(workload, "name"), Plain(workload, NextName())),
                        .. workload.Entries,
                    ],
                }
                : workload
        );
    }

    /// <summary>Writes a name that consists of words in lowercase, with dashes between them.</summary>
    private static YamlNode AsFolderName(YamlNode node) =>
        node is YamlScalar name
        && name.Text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is ' ' or '-')
            ? name with
            {
                Text = string.Join(
                    '-',
                    name.Text.ToLowerInvariant().Split(' ', StringSplitOptions.RemoveEmptyEntries)
                ),
            }
            : node;

    private static bool Mentions(YamlNode node, string text) =>
        node switch
        {
            YamlMap map => map.Entries.Any(one => Mentions(one.Value, text)),
            YamlList list => list.Items.Any(item => Mentions(item, text)),
            YamlScalar value => value.Text.Contains(text, StringComparison.Ordinal),
        };

    private static YamlScalar Plain(YamlNode source, string text) => new(source.Span, text, IsPlain: true);
}
