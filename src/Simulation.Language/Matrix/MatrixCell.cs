using Simulation.Language.Yaml;

namespace Simulation.Language.Matrix;

/// <summary>One combination of matrix values, with the keys in file order.</summary>
internal sealed record MatrixCell(IReadOnlyList<KeyValuePair<string, YamlScalar>> Values)
{
    /// <summary>The value of a key, or null where the cell has none.</summary>
    public YamlScalar? this[string key] => Values.FirstOrDefault(pair => pair.Key == key).Value;

    /// <summary>
    /// The values that distinguish this cell from the others. These are the matrix's own keys if they suffice.
    /// </summary>
    public IReadOnlyList<KeyValuePair<string, YamlScalar>> Telling { get; init; } = Values;

    /// <summary>A short label, such as <c>consistency=session seed=43</c>.</summary>
    public string Label => string.Join(" ", Values.Select(pair => pair.Key + "=" + pair.Value.Text));

    /// <summary>Applies the cell's values to the parameters, except those set on the command line.</summary>
    public IReadOnlyList<Parameter> Settle(IReadOnlyList<Parameter> parameters) =>
        [
            .. parameters.Select(parameter =>
                this[parameter.Name] is { } value && !parameter.IsPinned
                    ? parameter with
                    {
                        Value = value,
                    }
                    : parameter
            ),
        ];
}
