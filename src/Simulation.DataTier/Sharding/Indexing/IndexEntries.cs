using Simulation.Components.Stores;
using Simulation.Histories;

namespace Simulation.DataTier.Sharding.Indexing;

/// <summary>
/// The entries of a global index term: unordered keys with their values and versions. A key that loses the
/// attribute leaves a tombstone, so that a delayed older change cannot restore it.
/// </summary>
internal static class IndexEntries
{
    /// <summary>Creates an index entry for a version of a record. A nil value is a tombstone.</summary>
    public static Value CreateChange(string key, Value value, long version) =>
        Value.Of(Value.Of(key), value, Value.Of(version));

    /// <summary>
    /// Applies a change, unless the index already has the same or a later version of the record.
    /// </summary>
    public static KvEffect Apply(Value current, Value change)
    {
        ReadOnlySpan<Value> entries = current.Items;
        for (int index = 0; index < entries.Length; index++)
        {
            if (entries[index].Items[0] == change.Items[0])
            {
                if (entries[index].Items[2].AsNumber >= change.Items[2].AsNumber)
                {
                    return KvEffect.Nothing;
                }

                Value[] changed = [.. entries];
                changed[index] = change;
                return KvEffect.Changes(Value.Of(changed));
            }
        }

        return KvEffect.Changes(Value.Of([.. entries, change]));
    }

    /// <summary>Returns a term's live keys and their values, sorted by key.</summary>
    public static Value LiveEntries(Value current) =>
        Value.Of([
            .. (current.AsList ?? [])
                .Where(entry => !entry.Items[1].IsNil)
                .Select(entry => Value.Of(entry.Items[0], entry.Items[1]))
                .OrderBy(found => found.Items[0].AsText, StringComparer.Ordinal),
        ]);
}
