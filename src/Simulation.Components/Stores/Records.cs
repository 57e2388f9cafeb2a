using System.Globalization;
using Simulation.Histories;

namespace Simulation.Components.Stores;

/// <summary>
/// Helpers for records, which are values that can be queried by attribute. A record is a list of a numeric
/// attribute and a payload. A term is the key under which a global secondary index lists the records with one
/// attribute.
/// </summary>
internal static class Records
{
    private const char TermMark = '@';

    /// <summary>Creates a record.</summary>
    public static Value Of(long attribute, long rest) => Value.Of(Value.Of(attribute), Value.Of(rest));

    /// <summary>Returns a record's attribute, or null if the value is not a record.</summary>
    public static long? AttributeOf(Value value) =>
        ExpiringRow.Visible(value).Items is [{ IsNumber: true } attribute, _] ? attribute.AsNumber : null;

    /// <summary>Returns the index key for an attribute. It sorts before all workload keys in ordinal order.</summary>
    public static string TermOf(long attribute) =>
        TermMark + attribute.ToString(CultureInfo.InvariantCulture);

    /// <summary>Whether a key belongs to an index rather than to a client.</summary>
    public static bool IsTerm(string key) => key.Length > 0 && key[0] == TermMark;

    /// <summary>Creates a [key, value] item of a query result.</summary>
    public static Value Found(string key, Value value) => Value.Of(Value.Of(key), value);
}
