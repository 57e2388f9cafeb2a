using Simulation.Language.Yaml;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Loading;

/// <summary>Writes a matrix cell as a standalone scenario without a matrix, parameters or conditions.</summary>
internal static class ResolvedScenario
{
    /// <summary>Returns YAML that reproduces the cell's run.</summary>
    /// <param name="plain">The scenario after parameter substitution.</param>
    /// <param name="seed">The cell's seed.</param>
    /// <param name="settings">The values that <c>when:</c> and <c>unless:</c> test.</param>
    public static string Of(YamlMap plain, ulong seed, CellSettings settings, LoadedScript? script)
    {
        YamlScalar key = plain.EntryOf("seed")?.Key ?? new YamlScalar(plain.Span, "seed", IsPlain: true);
        YamlMap seeded = plain.With(key, new YamlScalar(plain.Span, $"{seed}", IsPlain: true));
        seeded = script?.AddTo(seeded) ?? seeded;
        return ResolvedYamlWriter.Write(
            seeded.EntryOf("expect") is { Value: YamlList expectations } entry
                ? seeded.With(entry.Key, ApplicableExpectations(expectations, settings))
                : seeded
        );
    }

    /// <summary>Returns whether a file has the name of a stored run's resolved scenario.</summary>
    public static bool IsStoredIn(string file) => file.EndsWith(".resolved.yaml", StringComparison.Ordinal);

    /// <summary>Returns whether an expectation's <c>when:</c> and <c>unless:</c> select a cell.</summary>
    public static bool Applies(YamlMap expectation, CellSettings settings) =>
        ConditionValues(expectation["when"]).All(settings.Matches)
        && (expectation["unless"] is null || !ConditionValues(expectation["unless"]).All(settings.Matches));

    private static YamlList ApplicableExpectations(YamlList expectations, CellSettings settings) =>
        expectations with
        {
            Items =
            [
                .. expectations
                    .Items.OfType<YamlMap>()
                    .Where(expectation => Applies(expectation, settings))
                    .Select(expectation => expectation.Without("when").Without("unless")),
            ],
        };

    private static IEnumerable<CellValue> ConditionValues(YamlNode? condition) =>
        ((condition as YamlMap)?.Entries ?? []).Select(entry => new CellValue(
            entry.Key.Text,
            (entry.Value as YamlScalar)?.Text ?? ""
        ));
}
