using System.Globalization;

namespace Simulation.Reports.Playbacks;

/// <summary>Builds the JSON arrays that keep a playback small.</summary>
internal static class CompactJson
{
    /// <summary>Returns a record whose fields are identified by their positions.</summary>
    public static object?[] Tuple(params object?[] fields) => fields;

    /// <summary>Returns the index and the value of each item that differs from the one before it.</summary>
    public static IEnumerable<object?> Changes<T>(IReadOnlyList<T> values) =>
        from index in Enumerable.Range(0, values.Count)
        where !Equals(values[index], index == 0 ? default : values[index - 1])
        select Tuple(index, values[index]);

    /// <summary>Rounds a number to some significant digits.</summary>
    public static double Round(double value, int digits) =>
        double.Parse(
            value.ToString($"g{digits}", CultureInfo.InvariantCulture),
            CultureInfo.InvariantCulture
        );

    /// <summary>Returns an enumeration value as the player names it.</summary>
    public static string NameOf(Enum value) => value.ToString().ToLowerInvariant();
}
