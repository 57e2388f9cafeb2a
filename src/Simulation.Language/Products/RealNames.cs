using Simulation.Components;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>
/// Replaces the setting names of real products with the options that they map to. A setting that is in the wrong
/// place, has another meaning or is not modelled is reported with what to write instead.
/// </summary>
internal sealed class RealNames(KindCatalog kinds, ProblemList problems)
{
    private const int TypoDistanceMax = 2;

    private IReadOnlyList<RealSetting> Settings => field ??= RealSetting.All(kinds);

    /// <summary>Returns the scenario with options in place of real names and other spellings of keys.</summary>
    public YamlMap Translate(YamlMap scenario) => new OptionMaps(kinds, Translate).Rewrite(scenario);

    private YamlMap Translate(YamlMap map, OptionScope scope)
    {
        map = KeySpellings.Normalize(map, scope.Type, problems);
        if (scope.Owner is null)
        {
            return map;
        }

        IReadOnlyList<OptionProperty> options = OptionProperty.Of(scope.Type);
        YamlMap written = map;
        HashSet<SourceSpan>? positions = null;
        foreach (YamlEntry entry in written.Entries)
        {
            string key = entry.Key.Text;
            if (key == "kind" || options.Any(option => option.Key == key))
            {
                continue;
            }

            List<Leaf> leaves = [.. Leaves(entry, [], scope)];
            bool isOwnKey = KeySuggestions.SuggestNestedKey(scope.Type, key, entry.Value) is not null;
            if (leaves.Exists(leaf => leaf.Accepted is not null || (!isOwnKey && IsRecognized(leaf, scope))))
            {
                RecordWrittenNames(leaves, positions ??= [.. PositionsIn(written)]);
                map = leaves
                    .Where(leaf => !IsImplied(leaf, scope))
                    .Aggregate(map.Without(key), (current, leaf) => Apply(current, leaf, scope));
            }
        }

        return map;
    }

    private void RecordWrittenNames(List<Leaf> leaves, HashSet<SourceSpan> positions)
    {
        foreach (Leaf leaf in leaves)
        {
            if (leaf.Accepted?.Setting.Option?.Split('.')[^1] is { } option && option != leaf.Keys[^1])
            {
                problems.WrittenNames.Add(
                    new(string.Join('.', leaf.Keys), option, leaf.Entry.Value.Span, positions)
                );
            }
        }
    }

    private static IEnumerable<SourceSpan> PositionsIn(YamlNode node) =>
        node is YamlMap map
            ? map
                .Entries.SelectMany(entry => PositionsIn(entry.Value).Append(entry.Key.Span))
                .Append(map.Span)
            : [node.Span];

    /// <summary>Descends into nested maps until the keys name a setting or the value is not a map.</summary>
    private IEnumerable<Leaf> Leaves(YamlEntry entry, string[] outerKeys, OptionScope scope)
    {
        string[] keys = [.. outerKeys, .. entry.Key.Text.Split('/')];
        List<RealSetting> named = [.. Settings.Where(real => real.IsNamedBy(keys))];
        List<RealSetting> local = [.. named.Where(real => IsLocal(real, keys, scope))];
        List<RealSetting> accepted =
        [
            .. local.Where(real => real.Setting.IsAccepted).DistinctBy(real => real.Setting.Option),
        ];
        return local.Count == 0 && entry.Value is YamlMap { Entries.Count: > 0 } nested
            ? nested.Entries.SelectMany(inner => Leaves(inner, keys, scope))
            :
            [
                new Leaf(
                    entry,
                    keys,
                    local.Count > 0 ? local : [.. named.Where(real => IsMisplaced(real, keys, scope))],
                    accepted.Count == 1 ? accepted[0] : null
                ),
            ];
    }

    /// <summary>
    /// Returns whether the setting can be written in this map. A plain word must not be far from its option.
    /// </summary>
    private static bool IsLocal(RealSetting real, string[] keys, OptionScope scope)
    {
        bool isSpecific = keys.Length == real.Keys.Length || keys.Any(RealSetting.IsDistinctive);
        return real.Setting.Owner == scope.Owner
            && (
                real.Setting.Option is not { } option
                    ? isSpecific
                    : scope.StepsTo(option) is { } steps && (isSpecific || steps.Length == 1)
            );
    }

    private static bool IsMisplaced(RealSetting real, string[] keys, OptionScope scope) =>
        keys.Any(RealSetting.IsDistinctive)
        || (
            keys.Length == real.Keys.Length
            && real.Setting.Owner != scope.Owner
            && real.Product.Settings.Any(other => other.Owner == scope.Owner)
            && real.Setting.IsAccepted
        );

    /// <summary>Returns whether the value asks for what simlab always does.</summary>
    private static bool IsImplied(Leaf leaf, OptionScope scope) =>
        leaf.Entry.Value is YamlScalar value
        && leaf.Candidates.Exists(real =>
            real.Setting.ImpliedValue == value.Text && IsLocal(real, leaf.Keys, scope)
        );

    private bool IsRecognized(Leaf leaf, OptionScope scope) =>
        leaf.Candidates.Count > 0 || FindNearestName(leaf, scope) is not null;

    private string? FindNearestName(Leaf leaf, OptionScope scope)
    {
        string key = leaf.Keys[^1];
        return
            RealSetting.IsDistinctive(key)
            && Suggestion.Nearest(
                key,
                OptionProperty
                    .Of(scope.Type)
                    .Select(option => option.Key)
                    .Concat(
                        Settings
                            .Where(real => real.Setting.Owner == scope.Owner)
                            .Select(real => real.Keys[^1])
                    )
            )
                is { } nearest
            && OptionProperty.Of(scope.Type).All(option => option.Key != nearest)
            && Suggestion.Distance(key, nearest) is > 0 and <= TypoDistanceMax
            ? nearest
            : null;
    }

    private YamlMap Apply(YamlMap map, Leaf leaf, OptionScope scope)
    {
        if (leaf.Accepted is not { } real)
        {
            Report(leaf, scope);
            return map;
        }

        if (leaf.Entry.Value is YamlScalar special && real.RefusalFor(special.Text) is { } advice)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                special.Span,
                $"{real.Product.Name}'s '{real.ShortName}: {special.Text}' is not modelled",
                advice
            );
            return map;
        }

        YamlNode value = leaf.Entry.Value is YamlScalar scalar
            ? scalar with
            {
                Text = real.Convert(scalar.Text),
            }
            : leaf.Entry.Value;
        string[] steps = scope.StepsTo(real.Setting.Option!)!;
        map = With(map, steps, leaf.Entry.Key, value);
        foreach ((string? when, string key, string implied) in real.Setting.Implies)
        {
            string[] sibling = [.. steps[..^1], key];
            if (
                (when is null || when == (value as YamlScalar)?.Text)
                && map.At(string.Join('.', sibling)) is null
            )
            {
                map = With(map, sibling, leaf.Entry.Key, leaf.Entry.Key with { Text = implied });
            }
        }

        return map;
    }

    private YamlMap With(YamlMap map, ReadOnlySpan<string> steps, YamlScalar written, YamlNode value)
    {
        YamlEntry? existing = map.EntryOf(steps[0]);
        YamlScalar key = existing?.Key ?? written with { Text = steps[0] };
        if (existing is null || (steps.Length > 1 && existing.Value is YamlMap))
        {
            return map.With(
                key,
                steps.Length == 1
                    ? value
                    : With(
                        existing?.Value as YamlMap ?? new YamlMap(written.Span, []),
                        steps[1..],
                        written,
                        value
                    )
            );
        }

        // A change takes precedence over the file, whichever name each of them uses.
        if (steps.Length == 1 && written.Span.IsOutside != key.Span.IsOutside)
        {
            return key.Span.IsOutside
                ? map.Without(key.Text).With(key, existing.Value)
                : map.With(written with { Text = steps[0] }, value);
        }

        problems.Error(
            ProblemCode.DuplicateKey,
            written.Span,
            $"'{written.Text}' sets '{key.Text}', which is also set "
                + (key.Span.IsOutside ? $"by {key.Span}" : $"in line {key.Span.Line}"),
            "keep one of them"
        );
        return map;
    }

    private void Report(Leaf leaf, OptionScope scope)
    {
        string name = string.Join('.', leaf.Keys);
        string? value = (leaf.Entry.Value as YamlScalar)?.Text;
        List<RealSetting> modelled = [.. leaf.Candidates.Where(real => real.Setting.Option is not null)];
        modelled =
        [
            .. modelled.Where(real =>
                real.Setting.Owner == scope.Owner
                || modelled.TrueForAll(other => other.Setting.Owner != scope.Owner)
            ),
        ];
        (string message, string? suggestion) = (leaf.Candidates, modelled) switch
        {
            ([], _) => (
                $"'{name}' is not a setting that simlab knows",
                FindNearestName(leaf, scope) is { } nearest
                    ? $"did you mean '{nearest}'?"
                    : $"(simlab explain {scope.Owner})"
            ),
            ([var real, ..], []) => ($"{real.Product.Name}'s '{name}' is not modelled", "remove it"),
            (_, [var real, ..]) when real.Setting.Owner != scope.Owner => (
                $"{real.Product.Name}'s '{name}' belongs to {real.OwnerDescription}",
                FindNearestName(leaf, scope) is { } local
                    ? $"did you mean '{local}'?"
                    : $"there, {real.AdviceFor(value)}"
            ),
            (_, [var real]) => (
                real.Setting.IsAccepted
                    ? $"{real.Product.Name}'s '{name}' does not belong here"
                    : $"{real.Product.Name}'s '{name}' is modelled differently",
                real.AdviceFor(value)
            ),
            _ => (
                $"'{name}' is ambiguous here",
                string.Join(", or ", modelled.Select(real => real.AdviceFor(value)).Distinct())
            ),
        };
        problems.Error(ProblemCode.UnknownKey, leaf.Entry.Key.Span, message, suggestion);
    }

    /// <summary>A value below a key that is not an option.</summary>
    /// <param name="Entry">The innermost key and the value.</param>
    /// <param name="Keys">The keys from the unknown one to the innermost.</param>
    /// <param name="Candidates">The settings that the keys may name.</param>
    /// <param name="Accepted">The one setting that the keys name and that is accepted here, or null.</param>
    private sealed record Leaf(
        YamlEntry Entry,
        string[] Keys,
        List<RealSetting> Candidates,
        RealSetting? Accepted
    );
}
