using System.Collections;
using Simulation.Components;
using Simulation.Components.Sharding;
using Simulation.Components.Stores;
using Simulation.Language.Options;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Visits the options of a record and of the records in it, and decides which have no effect.</summary>
/// <remarks>
/// Options come in declaration order, and each follows the options that it holds. The walk does not enter an option
/// that has no effect.
/// </remarks>
internal sealed class OptionWalk
{
    private readonly bool _includesDefaults;

    private OptionWalk(bool includesDefaults) => _includesDefaults = includesDefaults;

    /// <summary>The walk over all options.</summary>
    public static OptionWalk All { get; } = new(includesDefaults: true);

    /// <summary>The walk over the options that the YAML sets. It is cheap enough for every cell of a matrix.</summary>
    public static OptionWalk Written { get; } = new(includesDefaults: false);

    /// <summary>Returns the options of a record.</summary>
    /// <param name="node">The record in any form of the scenario, or null.</param>
    /// <param name="conditions">The conditions that the record cannot know itself.</param>
    public IEnumerable<OptionVisit> Of(
        object record,
        YamlNode? node,
        params IEnumerable<OptionCondition> conditions
    ) => Visit(new(record, node as YamlMap, Holder: null, Index: null), [.. UnusedKeys(conditions)]);

    /// <summary>Returns the options of a component.</summary>
    /// <param name="node">The component in any form of the scenario, or null.</param>
    public IEnumerable<OptionVisit> Of(ScenarioCell cell, PlannedComponent component, YamlNode? node)
    {
        // Many kinds share the options of a disk, but only a storage engine reads from it.
        OptionCondition diskReads = OptionCondition.Requires(
            "'storage' on a database",
            component.Options is IStorageOwner { QueryPrefixes: not null },
            "disk.iops",
            "disk.read-latency"
        );
        return Visit(
            new(component.Options, node as YamlMap, Holder: null, Index: null),
            [.. UnusedKeys([diskReads])],
            isResharded: cell.Faults.Any(fault =>
                (fault.Options as IReshardingOptions)?.Component == component.Name
            )
        );
    }

    /// <summary>Visits one record, given the keys in it that the enclosing records do not use.</summary>
    private IEnumerable<OptionVisit> Visit(
        VisitedRecord owner,
        UnusedKey[] inherited,
        bool isResharded = false
    )
    {
        if (owner.Map is null && !_includesDefaults)
        {
            yield break;
        }

        UnusedKey[] unused = owner.Record is IConditionalOptions own
            ?
            [
                .. inherited,
                .. UnusedKeys(own.Conditions.Where(one => !(isResharded && one.IsMetByResharding))),
            ]
            : inherited;
        foreach (OptionProperty option in OptionProperty.Of(owner.Record.GetType()))
        {
            YamlEntry? entry = owner.Map?.EntryOf(option.Key);
            if (entry is null && !_includesDefaults)
            {
                continue;
            }

            OptionVisit visit = new(owner, option, entry, UnmetFor(option.Key, unused));
            foreach (VisitedRecord held in visit.Unmet is null ? RecordsIn(visit) : [])
            {
                foreach (OptionVisit nested in Visit(held, Below(option.Key, unused)))
                {
                    yield return nested;
                }
            }

            yield return visit;
        }
    }

    /// <summary>Returns the record that an option is, or those in its list or map that are written as maps.</summary>
    private static IEnumerable<VisitedRecord> RecordsIn(OptionVisit visit)
    {
        YamlNode? node = visit.Entry?.Value;
        if (visit.IsSection)
        {
            return [new(visit.Value!, node as YamlMap, visit, Index: null)];
        }

        if (node is null or YamlScalar || !visit.HoldsRecords || visit.Value is not IEnumerable elements)
        {
            return [];
        }

        IEnumerable<object?> records = elements
            .Cast<object>()
            .Select(one => node is YamlMap ? ValueOfPair(one) : one);
        return visit
            .Elements.Zip(records)
            .Index()
            .Where(one => one.Item is (YamlMap, not null))
            .Select(one => new VisitedRecord(one.Item.Second!, (YamlMap)one.Item.First, visit, one.Index));
    }

    private static object? ValueOfPair(object pair) =>
        pair.GetType().GetProperty(nameof(KeyValuePair<,>.Value))!.GetValue(pair);

    private static IEnumerable<UnusedKey> UnusedKeys(IEnumerable<OptionCondition> conditions) =>
        conditions
            .Where(one => !one.IsMet)
            .SelectMany(one => one.Keys, (one, key) => new UnusedKey(key, one));

    private static OptionCondition? UnmetFor(string key, UnusedKey[] unused) =>
        Array.Find(unused, one => one.Path == key)?.Condition;

    private static UnusedKey[] Below(string key, UnusedKey[] unused)
    {
        string prefix = key + ".";
        return
        [
            .. unused
                .Where(one => one.Path.StartsWith(prefix, StringComparison.Ordinal))
                .Select(one => one with { Path = one.Path[prefix.Length..] }),
        ];
    }

    private sealed record UnusedKey(string Path, OptionCondition Condition);
}
