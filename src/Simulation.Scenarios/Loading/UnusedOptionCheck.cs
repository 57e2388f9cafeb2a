using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Language.Matrix;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the keys of components and workloads that have no effect in any matrix cell.</summary>
internal sealed class UnusedOptionCheck
{
    /// <summary>The warning for each written key, or null if some cell uses the key.</summary>
    private readonly Dictionary<YamlScalar, Problem?> _warningByKey = [];

    /// <summary>The keys of each component or workload that has a parameter which may select a mode.</summary>
    private readonly HashSet<SourceSpan> _selectable = [];

    /// <summary>
    /// Refuses each key that no cell of the file as written uses. A key that an override has set or made idle is
    /// dropped, as is one that another value of a parameter might use.
    /// </summary>
    /// <param name="options">The load options.</param>
    /// <param name="asWritten">The scenario without its overrides, or null if it has none.</param>
    /// <param name="isWholeMatrix">Whether all cells were added.</param>
    public IEnumerable<Problem> Check(LoadOptions options, Lazy<LoadResult>? asWritten, bool isWholeMatrix)
    {
        bool IsRefused(SourceSpan key) =>
            !(key.IsOutside || options.IsDerived || options.IsStored || _selectable.Contains(key))
            && asWritten?.Value.Problems.Any(one =>
                one is { IsUnusedOption: true, Severity: ProblemSeverity.Error } && one.Where == key
            ) != false;

        return from idle in _warningByKey.Values.OfType<Problem>()
            let isRefused = IsRefused(idle.Where)
            where isRefused || isWholeMatrix || idle.Where.IsOutside
            select idle with
            {
                IsUnusedOption = true,
                Severity = isRefused ? ProblemSeverity.Error : idle.Severity,
                IsAdvice = isRefused ? idle.IsAdvice : !idle.Where.IsOutside,
            };
    }

    /// <summary>Records which keys a cell uses, and returns those that it does not.</summary>
    /// <param name="cell">The valid cell.</param>
    /// <param name="expanded">Its scenario, with the keys of products and defaults.</param>
    /// <param name="warningBySetting">
    /// The warning for each of the products' settings, or null if it has an effect.
    /// </param>
    public HashSet<YamlScalar> Add(
        ScenarioCell cell,
        YamlMap expanded,
        IReadOnlyDictionary<YamlScalar, Problem?> warningBySetting
    )
    {
        (YamlMap source, YamlMap written, _) = cell.Stages!;
        List<(YamlScalar Key, Problem? Warning)> keys =
        [
            .. warningBySetting.Select(one => (one.Key, one.Value)),
        ];
        void Record(IEnumerable<OptionVisit> visits, YamlNode? original)
        {
            keys.AddRange(
                visits.Select(one =>
                    (one.Entry!.Key, one.Unmet is null ? null : WarningFor(one.Entry.Key, one.Unmet))
                )
            );
            YamlEntry[] entries = [.. EntriesIn(original)];
            YamlEntry[] selectors = Array.FindAll(entries, entry =>
                cell.Stages.Parameters.Any(one => Selects(one, entry.Value))
            );
            _selectable.UnionWith(
                entries.Where(entry => selectors.Any(other => other != entry)).Select(entry => entry.Key.Span)
            );
        }

        foreach (PlannedComponent component in cell.Components)
        {
            YamlNode? KeysIn(YamlMap root) => (root["components"] as YamlMap)?[component.Name];
            Record(OptionWalk.Written.Of(cell, component, KeysIn(written)), KeysIn(source));
        }

        IReadOnlyList<YamlNode> items = (written["workload"] as YamlList)?.Items ?? [];
        foreach ((int index, (YamlNode item, WorkloadOptions workload)) in items.Zip(cell.Workloads).Index())
        {
            WorkloadKind kind = cell.Kinds.FindWorkload(workload.Kind)!;
            Record(
                OptionWalk.Written.Of(workload, item, WorkloadValidation.ConditionsOf(kind)),
                (source["workload"] as YamlList)?.Items.ElementAtOrDefault(index)
            );
        }

        Dictionary<YamlScalar, Problem> crossing = new CrossBlockKeys(cell, written).Find();
        keys.RemoveAll(one => crossing.ContainsKey(one.Key));
        keys.AddRange(crossing.Select(one => (one.Key, (Problem?)one.Value)));
        foreach ((YamlScalar key, Problem? warning) in keys)
        {
            _warningByKey[key] = warning is null ? null : _warningByKey.GetValueOrDefault(key, warning);
        }

        return new(
            keys.GroupBy(one => one.Key)
                .Where(uses => uses.All(one => one.Warning is not null))
                .Select(uses => uses.Key)
                .Concat(IdleKeysIn(expanded, cell)),
            ReferenceEqualityComparer.Instance
        );
    }

    /// <summary>Returns the idle keys of an expanded scenario, which include those of products and defaults.</summary>
    /// <remarks>Components that merge one anchor share its keys, and each of them must leave a key idle.</remarks>
    private static IEnumerable<YamlScalar> IdleKeysIn(YamlMap expanded, ScenarioCell cell) =>
        cell
            .Components.SelectMany(one =>
                OptionWalk.Written.Of(cell, one, (expanded["components"] as YamlMap)?[one.Name])
            )
            .GroupBy(visit => (object)visit.Entry!.Key, ReferenceEqualityComparer.Instance)
            .Where(visits => visits.All(visit => visit.Unmet is not null))
            .Select(visits => (YamlScalar)visits.Key);

    /// <summary>Returns a scenario without some keys.</summary>
    public static YamlNode Drop(YamlNode node, HashSet<YamlScalar> keys) =>
        node switch
        {
            _ when keys.Count == 0 => node,
            YamlMap map => map with
            {
                Entries =
                [
                    .. map
                        .Entries.Where(one => !keys.Contains(one.Key))
                        .Select(one => one with { Value = Drop(one.Value, keys) }),
                ],
            },
            YamlList list => list with { Items = [.. list.Items.Select(item => Drop(item, keys))] },
            _ => node,
        };

    private static IEnumerable<YamlEntry> EntriesIn(YamlNode? node) =>
        node switch
        {
            YamlMap map => map.Entries.SelectMany(entry => EntriesIn(entry.Value).Prepend(entry)),
            YamlList list => list.Items.SelectMany(EntriesIn),
            _ => [],
        };

    /// <summary>A word or a count can select a mode, but a quantity with a unit cannot, unless it is zero.</summary>
    private static bool Selects(Parameter parameter, YamlNode value) =>
        value is YamlScalar { Text: var text }
        && text.Contains($"${{{parameter.Name}}}", StringComparison.Ordinal)
        && (
            parameter.Value.Text is not [>= '1' and <= '9', ..] || parameter.Value.Text.All(char.IsAsciiDigit)
        );

    private static Problem WarningFor(YamlScalar key, OptionCondition condition) =>
        new(
            key.Span,
            ProblemCode.DoesNotFit,
            ProblemSeverity.Warning,
            $"'{key.Text}' has no effect {condition.Cause}",
            $"{condition.Remedy}, or remove '{key.Text}'"
        );
}
