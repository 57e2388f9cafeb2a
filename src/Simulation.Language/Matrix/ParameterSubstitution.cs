using System.Text;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Matrix;

/// <summary>
/// Replaces <c>${name}</c> and <c>${name:-default}</c> in scalars with parameter values. Nodes keep their
/// source positions. A scalar that consists of one substitution inherits the quoting of the parameter.
/// </summary>
/// <param name="parameters">The parameters and their values.</param>
/// <param name="problems">The list that receives errors.</param>
internal sealed class ParameterSubstitution(IReadOnlyList<Parameter> parameters, ProblemList problems)
{
    /// <summary>The most characters that parameters may add to one scenario, over all substitutions.</summary>
    private const int InsertedLengthMax = 4_000_000;

    private readonly HashSet<string> _usedNames = new(StringComparer.Ordinal);
    private long _insertedLength;

    /// <summary>
    /// Returns the node with all substitutions applied. A failed one is reported and left unchanged.
    /// </summary>
    public YamlNode Apply(YamlNode node) =>
        node switch
        {
            YamlScalar scalar => Replace(scalar),
            YamlList list => list with { Items = [.. list.Items.Select(Apply)] },
            YamlMap map => ApplyToMap(map),
        };

    /// <summary>The map with all substitutions made in its values.</summary>
    public YamlMap ApplyToMap(YamlMap map) =>
        map with
        {
            Entries = [.. map.Entries.Select(entry => entry with { Value = Apply(entry.Value) })],
        };

    /// <summary>Marks parameters as used even though they are not substituted anywhere.</summary>
    public void Use(IEnumerable<string> names) => _usedNames.UnionWith(names);

    /// <summary>Returns whether a parameter has been used so far.</summary>
    internal bool IsUsed(string name) => _usedNames.Contains(name);

    /// <summary>Reports the unused parameters to the given problem list.</summary>
    public void ReportUnusedTo(ProblemList problems)
    {
        foreach (Parameter parameter in parameters.Where(parameter => !_usedNames.Contains(parameter.Name)))
        {
            problems.Error(
                ProblemCode.UnusedParameter,
                parameter.Key.Span,
                $"the parameter '{parameter.Name}' is never used",
                $"write ${{{parameter.Name}}} somewhere, or remove it"
            );
        }
    }

    private YamlScalar Replace(YamlScalar scalar)
    {
        if (!scalar.Text.Contains("${", StringComparison.Ordinal))
        {
            return scalar;
        }

        var text = new StringBuilder();
        bool isPlain = scalar.IsPlain;
        int position = 0;
        while (scalar.Text.IndexOf("${", position, StringComparison.Ordinal) is var start and >= 0)
        {
            int end = scalar.Text.IndexOf('}', start);
            SourceSpan where = SpanWithin(
                scalar,
                start,
                end < 0 ? scalar.Text.Length - start : end + 1 - start
            );
            if (end < 0)
            {
                problems.Error(ProblemCode.BadSubstitution, where, "'${' is never closed", "write ${name}");
                problems.Spoil(scalar.Span);
                return scalar;
            }

            if (ValueOf(scalar.Text[(start + 2)..end], where) is not { } value)
            {
                problems.Spoil(scalar.Span);
                return scalar;
            }

            _insertedLength += value.Text.Length;
            if (_insertedLength > InsertedLengthMax)
            {
                problems.Error(
                    ProblemCode.BadSubstitution,
                    where,
                    $"parameters add more than {InsertedLengthMax} characters to the scenario",
                    "use shorter values"
                );
                problems.Spoil(scalar.Span);
                return scalar;
            }

            bool isWhole = start == 0 && end == scalar.Text.Length - 1;
            isPlain = isWhole ? value.IsPlain : isPlain;
            text.Append(scalar.Text, position, start - position).Append(value.Text);
            position = end + 1;
        }

        text.Append(scalar.Text, position, scalar.Text.Length - position);
        return scalar with { Text = text.ToString(), IsPlain = isPlain };
    }

    private YamlScalar? ValueOf(string body, SourceSpan where)
    {
        int dash = body.IndexOf(":-", StringComparison.Ordinal);
        string name = dash < 0 ? body : body[..dash];
        if (
            name.Length == 0
            || !name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-')
        )
        {
            problems.Error(
                ProblemCode.BadSubstitution,
                where,
                $"'{name}' is not a valid parameter name",
                "write ${name} or ${name:-default}"
            );
            return null;
        }

        if (parameters.FirstOrDefault(parameter => parameter.Name == name) is { } found)
        {
            _usedNames.Add(name);
            return found.Value;
        }

        if (dash >= 0)
        {
            return new YamlScalar(where, body[(dash + 2)..], true);
        }

        problems.Error(
            ProblemCode.UnknownParameter,
            where,
            $"unknown parameter '{name}'",
            Suggestion.DidYouMean(name, parameters.Select(parameter => parameter.Name))
                ?? "declare it in 'params'"
        );
        return null;
    }

    /// <summary>
    /// Returns the span of a substitution, or of the whole scalar if it is folded or has escapes.
    /// </summary>
    private static SourceSpan SpanWithin(YamlScalar scalar, int offset, int length)
    {
        int quote = scalar.IsPlain ? 0 : 1;
        bool isAsWritten = scalar.Span.Length == scalar.Text.Length + 2 * quote;
        return isAsWritten ? scalar.Span.Part(offset + quote, length) : scalar.Span;
    }
}
