using Simulation.Components;
using Simulation.Language.Options;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>An options record that an <see cref="OptionWalk"/> entered.</summary>
/// <param name="Record">The bound options.</param>
/// <param name="Map">The record's keys in the walked YAML, or null if it has only defaults.</param>
/// <param name="Holder">The option that holds the record, or null for the record at which the walk began.</param>
/// <param name="Index">The record's index in its holder's list or map, or null if it is the whole value.</param>
internal sealed record VisitedRecord(object Record, YamlMap? Map, OptionVisit? Holder, int? Index);

/// <summary>One option of one record, as an <see cref="OptionWalk"/> found it.</summary>
/// <param name="Entry">The option's key and value in the walked YAML, or null if it has its default.</param>
/// <param name="Unmet">The condition for which the option has no effect, or null if it is in effect.</param>
internal sealed record OptionVisit(
    VisitedRecord Owner,
    OptionProperty Option,
    YamlEntry? Entry,
    OptionCondition? Unmet
)
{
    /// <summary>The effective value. Null if the option is off, or its component works out the default.</summary>
    public object? Value => Option.EffectiveValueIn(Owner.Record);

    /// <summary>Whether the value is a record that is on, and is not written in a short form.</summary>
    public bool IsSection =>
        OptionProperty.IsRecord(Option.Type) && Entry?.Value is null or YamlMap && Value is not null;

    /// <summary>Whether the value is a list or a map of records.</summary>
    public bool HoldsRecords =>
        !OptionProperty.IsRecord(Option.Type)
        && OptionProperty.IsRecord(OptionBounds.ScalarTypeOf(Option.Type));

    /// <summary>The items of the written list, or the values of the written map.</summary>
    public IEnumerable<YamlNode> Elements =>
        Entry?.Value switch
        {
            YamlList list => list.Items,
            YamlMap map => map.Entries.Select(entry => entry.Value),
            _ => [],
        };

    /// <summary>The options that enclose this one, outermost first, followed by this one.</summary>
    public IEnumerable<OptionVisit> Lineage => Owner.Holder?.Lineage.Append(this) ?? [this];

    /// <summary>The path from the record at which the walk began, such as <c>raft.pre-vote</c>.</summary>
    public string Path =>
        Owner.Holder is not { } holder ? Option.Key
        : Owner.Index is { } index ? $"{holder.Path}.{index}.{Option.Key}"
        : $"{holder.Path}.{Option.Key}";
}
