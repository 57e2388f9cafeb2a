using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using static Simulation.Scenarios.Loading.OwnServers;

namespace Simulation.Scenarios.Loading;

/// <summary>Reports and removes the keys of a component that do not fit its <c>servers</c>.</summary>
internal static class ServerKeyCheck
{
    /// <summary>The keys that users write by mistake, each with the one that they probably mean.</summary>
    private static readonly (string Written, string Meant)[] Guesses =
    [
        ("nodes", Key),
        ("count", Key),
        ("instances", Key),
        ("price", "node-hour"),
    ];

    /// <summary>The binder cannot suggest the <see cref="Keys"/>, because they are gone by then.</summary>
    public static YamlMap WithoutGuesses(YamlMap component, BindContext context)
    {
        IReadOnlyList<OptionProperty> options = OptionProperty.Of(
            component.KindIn(context.Kinds)!.OptionsType
        );
        foreach ((string written, string meant) in Guesses)
        {
            if (
                component.EntryOf(written) is { Value: YamlScalar value } entry
                && options.All(one => one.Key != written)
            )
            {
                context.Problems.Error(
                    ProblemCode.UnknownKey,
                    entry.Key.Span,
                    $"'{written}' is not a key of this component",
                    $"write '{meant}: {value.Text}'"
                );
                component = component.Without(written);
            }
        }

        return component;
    }

    /// <summary>A design or a change that sets one of <c>servers</c> and <c>runs-on</c> removes the other.</summary>
    public static YamlMap WithoutConflicts(YamlMap component, ProblemList problems)
    {
        if (component.EntryOf(Key) is { } own && component.EntryOf(RunsOn) is { } shared)
        {
            int lead = KeySpellings.PrecedenceOf(own) - KeySpellings.PrecedenceOf(shared);
            if (lead == 0)
            {
                problems.Error(
                    ProblemCode.DuplicateKey,
                    shared.Key.Span,
                    "'servers' and 'runs-on' both place the component",
                    "keep one of them"
                );
            }

            bool IsReplaced(YamlEntry one) =>
                (Keys.ContainsKey(one.Key.Text) || one.Key.Text == Cold)
                && KeySpellings.PrecedenceOf(one) < KeySpellings.PrecedenceOf(shared);
            component =
                lead >= 0
                    ? component.Without(RunsOn)
                    : component with
                    {
                        Entries = [.. component.Entries.Where(one => !IsReplaced(one))],
                    };
        }

        YamlEntry[] orphans =
        [
            .. component.Entries.Where(one =>
                component[Key] is null
                && (
                    Keys.ContainsKey(one.Key.Text)
                    || (one.Key.Text == Cold && (one.Value as YamlMap)?[Key] is not null)
                )
            ),
        ];
        foreach (YamlScalar key in orphans.Select(one => one.Key))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                key.Span,
                $"'{key.Text}' requires 'servers'",
                key.Text == Cold ? "add 'servers'" : $"add 'servers', or set '{key.Text}' on the region"
            );
        }

        return orphans.Aggregate(component, (map, one) => map.Without(one.Key.Text));
    }
}
