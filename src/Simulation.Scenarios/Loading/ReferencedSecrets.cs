using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Results.Problems;

namespace Simulation.Scenarios.Loading;

/// <summary>Puts the secrets of the environment into a stored scenario.</summary>
internal static class ReferencedSecrets
{
    /// <summary>Replaces the <see cref="SecretReferences"/> whose variables are set.</summary>
    public static YamlMap Resolve(YamlMap map) =>
        ScalarsOf(map).Any(HasReference) ? (YamlMap)Resolve((YamlNode)map) : map;

    /// <summary>Does so for one design. The matrix lists all designs, and has its secrets already.</summary>
    public static YamlMap ResolveDesign(YamlMap design) =>
        ScalarsOf(design.Without("matrix")).Any(HasReference) ? Resolve(design) : design;

    /// <summary>Reports the references that remain in the parts that a run uses.</summary>
    public static void ReportUnset(IEnumerable<YamlNode> used, ProblemList problems)
    {
        foreach (YamlScalar scalar in used.SelectMany(ScalarsOf).Where(HasReference))
        {
            foreach (string variable in SecretReferences.VariablesIn(scalar.Text))
            {
                problems.Error(
                    ProblemCode.UnknownName,
                    scalar.Span,
                    $"this value needs a secret, and the environment variable {variable} is not set",
                    $"export {variable}=..."
                );
            }
        }
    }

    private static bool HasReference(YamlScalar scalar) =>
        scalar.Text.Contains("$(", StringComparison.Ordinal);

    private static IEnumerable<YamlScalar> ScalarsOf(YamlNode node) =>
        node switch
        {
            YamlScalar scalar => [scalar],
            YamlList list => list.Items.SelectMany(ScalarsOf),
            YamlMap map => map.Entries.SelectMany(entry => ScalarsOf(entry.Value)),
        };

    private static YamlNode Resolve(YamlNode node) =>
        node switch
        {
            YamlScalar scalar => scalar with { Text = SecretReferences.Resolve(scalar.Text) },
            YamlList list => list with { Items = [.. list.Items.Select(Resolve)] },
            YamlMap map => map with
            {
                Entries = [.. map.Entries.Select(entry => entry with { Value = Resolve(entry.Value) })],
            },
        };
}
