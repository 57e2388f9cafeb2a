using Simulation.Language.Matrix;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Results.Problems;
using Simulation.Results.Secrecy;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Keeps the names, expressions and model settings of a valid cell from being masked. <see cref="ScenarioSecrets"/>
/// must guess before the file is bound, so it also takes the value of a parameter such as <c>secrets-db</c> for one.
/// </summary>
internal static class ScenarioVocabulary
{
    /// <summary>The keys of a model that take free text, or text that is meant for another program.</summary>
    private static readonly string[] TextKeys =
    [
        "title",
        "description",
        "settings",
        "prefix",
        "query",
        "real",
        "params",
        "matrix",
        ScriptReader.Key,
        Designs.Key,
    ];

    /// <summary>Registers the vocabulary of a cell with <see cref="Redaction"/>.</summary>
    /// <param name="written">The cell's design before its parameters are substituted.</param>
    public static void Register(
        ScenarioCell cell,
        YamlMap written,
        IReadOnlyList<Parameter> parameters,
        ProblemList problems
    )
    {
        // A value that a setting refuses is no part of its vocabulary, and the error quotes it.
        if (!Redaction.HasSecrets || problems.HasErrors)
        {
            return;
        }

        string[] settings = [.. SettingsIn(WithOnlyModels(cell, written))];
        string[] scriptMetrics = [.. (cell.Script?.Metrics ?? []).Select(metric => metric.Name)];
        Parameter[] choices =
        [
            .. parameters.Where(one =>
                one.Name == Designs.Selector
                || settings.Contains($"${{{one.Name}}}", StringComparer.Ordinal)
                || IsChoiceOfScript(one, cell, written)
            ),
        ];
        Redaction.RegisterNames([
            .. settings,
            .. scriptMetrics,
            .. choices.Select(one => one.Value.Text),
            .. cell.Components.Select(one => one.Name),
            .. cell.Measured.Select(one => one.Text),
            .. cell.TableRows.Select(one => one.Label),
        ]);
        Array.ForEach(choices, one => Redaction.Exempt(one.Name, one.Value.Text));

        // Reports show such a literal anyway, as a part of the metric's name.
        foreach (
            FoundSecret literal in Secrets
                .FindIn(cell.Script?.Script.Source.Text ?? "", TextOrigin.Scenario)
                .Where(one => scriptMetrics.Any(name => name.Contains(one.Value, StringComparison.Ordinal)))
        )
        {
            Redaction.Exempt(literal.Label, literal.Value);
        }
    }

    /// <summary>Returns whether plain words name a design that only the script distinguishes.</summary>
    private static bool IsChoiceOfScript(Parameter parameter, ScenarioCell cell, YamlMap written) =>
        cell.Script is not null
        && cell.Cell.Any(one => one.Key == parameter.Name)
        && !SecretNames.IsPassword(parameter.Name)
        && parameter.Value.Text.All(letter => char.IsAsciiLetterLower(letter) || letter == '-')
        && !ResolvedYamlWriter
            .Write(ScriptReader.WithoutCode(written))
            .Contains("${" + parameter.Name, StringComparison.Ordinal);

    /// <summary>Removes the components that run the user's code, which can have a use for real secrets.</summary>
    private static YamlMap WithOnlyModels(ScenarioCell cell, YamlMap written) =>
        written.EntryOf("components") is { Value: YamlMap components } entry
            ? written.With(
                entry.Key,
                cell.Components.Where(one =>
                        one.Kind.Programs is not null
                        || cell.UserCode.Assemblies.Contains(one.Options.GetType().Assembly)
                    )
                    .Aggregate(components, (rest, one) => rest.Without(one.Name))
            )
            : written;

    private static IEnumerable<string> SettingsIn(YamlNode node) =>
        node switch
        {
            YamlScalar scalar when !Secrets.FindIn(scalar.Text, TextOrigin.Scenario).Any() => [scalar.Text],
            YamlList list => list.Items.SelectMany(SettingsIn),
            YamlMap map => map.Entries.Where(IsSetting).SelectMany(entry => SettingsIn(entry.Value)),
            _ => [],
        };

    private static bool IsSetting(YamlEntry entry) =>
        !TextKeys.Contains(entry.Key.Text, StringComparer.Ordinal)
        && (entry.Value is YamlMap || SecretNames.HintOf(entry.Key.Text) < SecretHint.Weak);
}
