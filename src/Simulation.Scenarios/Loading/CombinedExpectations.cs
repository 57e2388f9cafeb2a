using Simulation.Language.Names;
using Simulation.Language.Yaml;
using Simulation.Measurement.Expressions;

namespace Simulation.Scenarios.Loading;

/// <summary>Splits <c>20s &lt; rto &lt; 65s</c>, and comparisons that <c>and</c> joins.</summary>
internal static class CombinedExpectations
{
    public static YamlMap Split(YamlMap root) =>
        root.Change("expect", block =>
            block is YamlList list ? list with { Items = [.. list.Items.SelectMany(PartsOf)] } : block
        );

    private static IEnumerable<YamlNode> PartsOf(YamlNode item) =>
        item is YamlMap entry && entry["that"] is YamlScalar that && PartsOf(that.Text) is [_, _, ..] parts
            ? parts.Select(text => entry.Change("that", _ => that with { Text = text }))
            : [item];

    private static string[] PartsOf(string text)
    {
        IReadOnlyList<ExpressionToken> tokens = ExpressionLexer.Tokenize(text);
        ExpressionToken[] signs =
        [
            .. tokens.Where(one => one.Text is "<" or "<=" or ">" or ">=" or "==" or "!="),
        ];
        if (
            signs is [var sign, _, ..]
            && tokens.FirstOrDefault(one => one.Text == "and" && one.Offset > sign.Offset)
                is { Offset: > 0 } joint
        )
        {
            return
            [
                .. PartsOf(text[..joint.Offset].Trim()),
                .. PartsOf(text[(joint.Offset + joint.Text.Length)..].Trim()),
            ];
        }

        if (signs is not [{ Text: "<" or "<=" } lower, { Text: "<" or "<=" } upper] || tokens[1] != lower)
        {
            return [text];
        }

        string metric = text[(lower.Offset + lower.Text.Length)..upper.Offset].Trim();
        return
        [
            $"{metric} {lower.Text.Replace('<', '>')} {tokens[0].Text}",
            $"{metric} {text[upper.Offset..]}",
        ];
    }
}
