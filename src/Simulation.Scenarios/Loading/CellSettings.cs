using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Matrix;
using Simulation.Language.Yaml;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Loading;

/// <summary>The values that <c>when:</c> and <c>unless:</c> can test in a matrix cell.</summary>
/// <param name="Values">The parameters and matrix keys with their values in this cell.</param>
/// <param name="MatrixValues">All values that the file gives each matrix key.</param>
internal sealed record CellSettings(IReadOnlyList<CellValue> Values, ILookup<string, string> MatrixValues)
{
    public static CellSettings Of(
        ILookup<string, string> matrixValues,
        IReadOnlyList<Parameter> resolved,
        MatrixCell cell
    ) =>
        new(
            [
                .. resolved.Select(parameter => new CellValue(parameter.Name, parameter.Value.Text)),
                .. cell.Values.Select(pair => new CellValue(pair.Key, pair.Value.Text)),
            ],
            matrixValues
        );

    /// <summary>The distinct names of all parameters and matrix keys.</summary>
    public IReadOnlyList<string> Names =>
        [
            .. Values
                .Select(value => value.Key)
                .Union(MatrixValues.Select(values => values.Key), StringComparer.Ordinal),
        ];

    /// <summary>Returns whether two texts are the same value, such as <c>1s</c> and <c>1000ms</c>.</summary>
    public static bool AreEqual(string one, string other) => ValueOf(one).Equals(ValueOf(other));

    /// <summary>Returns whether a condition holds. A matrix may distinguish two spellings of a value.</summary>
    public bool Matches(CellValue condition) =>
        MatrixValues[condition.Key].Contains(condition.Value, StringComparer.Ordinal)
            ? Values.Contains(condition)
            : Values.Any(one => one.Key == condition.Key && AreEqual(one.Value, condition.Value));

    /// <summary>Returns the distinct values of each matrix key, which all cells share.</summary>
    public static ILookup<string, string> ValuesByKey(YamlNode? matrix) =>
        ReadMatrixValues(matrix as YamlMap)
            .Distinct()
            .ToLookup(one => one.Key, one => one.Value, StringComparer.Ordinal);

    private static object ValueOf(string text) =>
        QuantityText.TryNumber(text, out decimal number) ? number
        : QuantityText.TryDuration(text, out SimDuration duration, out _) ? duration
        : QuantityText.TryRatio(text, out Ratio ratio, out _) ? ratio.Millionths / 1_000_000m
        : QuantityText.TrySize(text, out ByteSize size, out _) ? size
        : QuantityText.TryRate(text, out Rate rate, out _) ? rate.PerSecond
        : bool.TryParse(text, out bool flag) ? flag
        : text;

    private static IEnumerable<CellValue> ReadMatrixValues(YamlMap? matrix)
    {
        foreach (YamlEntry entry in matrix?.Entries ?? [])
        {
            IEnumerable<YamlNode> items = (entry.Value as YamlList)?.Items ?? [];
            IEnumerable<CellValue> values = entry.Key.Text switch
            {
                "exclude" => [],
                "include" => items
                    .OfType<YamlMap>()
                    .SelectMany(item => item.Entries)
                    .Where(added => matrix![added.Key.Text] is not null)
                    .Select(added => new CellValue(added.Key.Text, (added.Value as YamlScalar)?.Text ?? "")),
                _ => items.OfType<YamlScalar>().Select(item => new CellValue(entry.Key.Text, item.Text)),
            };
            foreach (CellValue value in values)
            {
                yield return value;
            }
        }
    }
}
