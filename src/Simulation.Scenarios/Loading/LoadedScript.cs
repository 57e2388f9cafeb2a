using System.Globalization;
using System.Text.Json;
using Simulation.Components.Scripts;
using Simulation.Language.Format;
using Simulation.Language.Matrix;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>The compiled script of a cell, with its parameters.</summary>
/// <param name="Span">The position of the value of <c>script:</c>.</param>
/// <param name="SpanOf">Returns the position at which to report a problem in the code.</param>
internal sealed record LoadedScript(
    ICompiledScript Compiled,
    SourceSpan Span,
    Func<ScriptSite, SourceSpan> SpanOf
)
{
    /// <summary>The global through which a script reads parameters.</summary>
    public const string Params = "params";

    /// <summary>The magnitude from which JavaScript rounds integers, so that a parameter stays text.</summary>
    private const long ExactIntegerMax = 1L << 53;

    public IReadOnlyList<Parameter> Parameters { get; init; } = [];

    /// <summary>The checks that YAML has folded into a comment.</summary>
    public IReadOnlyList<ScriptDoubt> FoldedChecks { get; init; } = [];

    /// <summary>The parameters that any function can read.</summary>
    public IEnumerable<Parameter> UsedParameters =>
        Parameters.Where(parameter =>
            Compiled
                .Declarations.SelectMany(one => one.Uses)
                .Any(use =>
                    use.Name == Params
                    && (use.Member is null || use.Member == ScriptComponent.IdentifierOf(parameter.Name))
                )
        );

    /// <summary>The members of <c>params</c>, as a JSON object.</summary>
    public string ParametersJson =>
        "{"
        + string.Join(
            ',',
            Parameters.Select(one =>
                $"{Quote(ScriptComponent.IdentifierOf(one.Name))}:{JsonOf(one.Value.Text)}"
            )
        )
        + "}";

    /// <summary>Returns the kind of metric that a use records, or null if it records none.</summary>
    public static ScriptMetricKind? MetricKindOf(ScriptUse use) =>
        use.Name switch
        {
            "check" => ScriptMetricKind.Check,
            "count" => ScriptMetricKind.Count,
            "timing" => ScriptMetricKind.Timing,
            _ => null,
        };

    /// <summary>Returns the uses of global names in some functions and their helpers.</summary>
    public IEnumerable<ScriptUse> UsesOf(params IEnumerable<string> functions) =>
        Compiled.ReachableFrom(functions).SelectMany(one => one.Uses);

    /// <summary>Returns a scenario with the script in the form of <see cref="StoredScriptOptions"/>.</summary>
    public YamlMap AddTo(YamlMap scenario)
    {
        ScriptText source = Compiled.Source;
        YamlEntry[] parameters = [.. UsedParameters.Select(one => Entry(one.Name, one.Value.Text))];
        YamlEntry?[] entries =
        [
            Entry("file", Path.GetFileName(source.File)),
            source.FirstLine == 1
                ? null
                : Entry("line", source.FirstLine.ToString(CultureInfo.InvariantCulture)),
            source.Indent == 0 ? null : Entry("indent", source.Indent.ToString(CultureInfo.InvariantCulture)),
            parameters.Length == 0 ? null : new(Scalar(Params), new YamlMap(Span, parameters)),
            Entry("source", source.Text),
        ];
        return scenario.With(Scalar(ScriptReader.Key), new YamlMap(Span, [.. entries.OfType<YamlEntry>()]));
    }

    private static string Quote(string text) => $"\"{JsonEncodedText.Encode(text)}\"";

    /// <summary>The type depends only on the text, because <c>--set</c> cannot quote a value.</summary>
    private static string JsonOf(string text) =>
        ScalarBinder.BooleanOf(text) is { } flag ? (flag ? "true" : "false")
        : text is not ['0', >= '0' and <= '9', ..]
        && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
        && Math.Abs(number) < ExactIntegerMax
            ? number.ToString(CultureInfo.InvariantCulture)
        : Quote(text);

    private YamlScalar Scalar(string text) => new(Span, text, IsPlain: false);

    private YamlEntry Entry(string key, string value) => new(Scalar(key), Scalar(value));
}
