using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>The workloads and components that were built for one design.</summary>
/// <param name="Cell">The design's matrix values.</param>
internal sealed record BuiltDesign(IReadOnlyList<CellValue> Cell, IReadOnlyList<TopologyMember> Members)
{
    private const int NamesLengthMax = 32;

    /// <summary>Returns a short name for some of the designs, or null if they have none.</summary>
    public static string? NameOf(
        IReadOnlyCollection<IReadOnlyList<CellValue>> some,
        IReadOnlyCollection<IReadOnlyList<CellValue>> all
    )
    {
        // In a matrix with several keys, the values of one key often select the designs.
        foreach (string key in some.First().Select(one => one.Key))
        {
            CellValue[] values = [.. some.SelectMany(cell => cell.Where(one => one.Key == key)).Distinct()];
            if (all.Count(cell => cell.Intersect(values).Any()) == some.Count)
            {
                return Shortened(values.Select(NameOf));
            }
        }

        return Shortened(some.Select(cell => string.Join(' ', cell.Select(NameOf))));
    }

    /// <summary>Returns a matrix value, with its key if it means nothing alone.</summary>
    public static string NameOf(CellValue value) =>
        value.Value is [var first, ..] and not ("true" or "false" or "on" or "off") && char.IsLetter(first)
            ? value.Value
            : $"{value.Key}={value.Value}";

    private static string? Shortened(IEnumerable<string> names) =>
        names.ToArray() is var all
        && Prose.List(all) is var text
        && (all.Length == 1 || text.Length <= NamesLengthMax)
            ? text
            : null;
}
