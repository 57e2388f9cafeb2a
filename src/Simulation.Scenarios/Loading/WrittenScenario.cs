using Simulation.Language.Matrix;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// One matrix cell as its author wrote it, as a scenario that needs no other file. Unlike the resolved scenario, it
/// still has its parameters and unexpanded products, so an edit has the same effect as in the original file.
/// </summary>
/// <param name="Root">The scenario without its matrix.</param>
/// <param name="Parameters">The parameters with their values in the cell.</param>
/// <param name="ScriptParameters">The names of the parameters that the script reads.</param>
/// <param name="DefaultSeed">The seed that applies if <paramref name="Root"/> has none.</param>
internal sealed record WrittenScenario(
    YamlMap Root,
    IReadOnlyList<Parameter> Parameters,
    IReadOnlyList<string> ScriptParameters,
    CellSettings Settings,
    ulong DefaultSeed
)
{
    private const string SeedKey = "seed";

    /// <summary>Whether the input was itself a resolved scenario, whose generic keys override any product.</summary>
    public bool IsResolved { get; private init; }

    /// <summary>Returns the written scenario of a cell that has its <see cref="ScenarioCell.Stages"/>.</summary>
    public static WrittenScenario Of(
        ScenarioCell cell,
        CellSettings settings,
        LoadedScript? script,
        Func<string, string?> readFile
    )
    {
        IReadOnlyList<Parameter> parameters = cell.Stages!.Parameters;
        YamlMap source = cell.Stages.Source.Without("matrix").Without(OverrideFiles.RealKey);
        ParameterSubstitution substitution = new(parameters, new ProblemList());
        YamlMap root = EmpiricalTables.Inline(source, path =>
            readFile(((YamlScalar)substitution.Apply(new YamlScalar(source.Span, path, IsPlain: false))).Text)
        );

        // Parameters that are stored with the code would hide the scenario's.
        if (script is not null && root[ScriptReader.Key] is not YamlMap)
        {
            root = (script with { Parameters = [] }).AddTo(root.Without(ScriptReader.Key));
        }

        string[] ofScript = [.. (script?.UsedParameters ?? []).Select(one => one.Name)];
        return new(root, parameters, ofScript, settings, (ulong)cell.Options.Seed)
        {
            IsResolved = ResolvedScenario.IsStoredIn(cell.File) || HasExpandedProduct(cell.Stages),
        };
    }

    /// <summary>Returns the scenario without the expectations and the comparison that concern other cells.</summary>
    public WrittenScenario WithoutOtherCells()
    {
        ScenarioDocument document = new ScenarioDocument(Root).Without("report.compare");
        if (Root["expect"] is YamlList all)
        {
            ParameterSubstitution substitution = new(Parameters, new ProblemList());
            IEnumerable<YamlNode> own =
                from expectation in all.Items.OfType<YamlMap>()
                where ResolvedScenario.Applies(substitution.ApplyToMap(expectation), Settings)
                select expectation.Without("when").Without("unless");
            document = document.With("expect", all with { Items = [.. own] });
        }

        return this with
        {
            Root = document.Root,
        };
    }

    /// <summary>Returns YAML that repeats the cell's run under a seed.</summary>
    public string Write(ulong seed)
    {
        YamlEntry seedEntry = new(Scalar(SeedKey), Scalar($"{seed}"));
        YamlMap root =
            Root[SeedKey] is null && seed == DefaultSeed ? Root : Root.With(seedEntry.Key, seedEntry.Value);
        ParameterSubstitution uses = new(Parameters, new ProblemList());
        uses.ApplyToMap(root.Without("params").Without(ScriptReader.Key));
        uses.Use(ScriptParameters);
        HashSet<string> tested = new(TestedNames(), StringComparer.Ordinal);
        YamlEntry[] values =
        [
            .. from parameter in Parameters
            where uses.IsUsed(parameter.Name) || tested.Contains(parameter.Name)
            select new YamlEntry(Scalar(parameter.Name), parameter.Value),
        ];
        root =
            values.Length == 0
                ? root.Without("params")
                : root.With(Scalar("params"), new YamlMap(Root.Span, values));

        // The loader accepts a name that only conditions use if the matrix includes it.
        YamlEntry[] included =
        [
            .. values
                .UnionBy([seedEntry], one => one.Key.Text, StringComparer.Ordinal)
                .Where(one => tested.Contains(one.Key.Text) && !uses.IsUsed(one.Key.Text)),
        ];
        ScenarioDocument document = new(root);
        return included.Length == 0
            ? document.Text
            : document
                .With("matrix.include", new YamlList(Root.Span, [new YamlMap(Root.Span, included)]))
                .Text;
    }

    /// <summary>Returns whether a component already has all the keys that its product would add.</summary>
    private static bool HasExpandedProduct(ScenarioStages stages) =>
        ((stages.Source["components"] as YamlMap)?.Entries ?? []).Any(one =>
            one.Value is YamlMap written
            && written[NamedProduct.Key] is not null
            && (stages.Expanded["components"] as YamlMap)?[one.Key.Text] is { } expanded
            && CountValues(written) == CountValues(expanded)
        );

    private static int CountValues(YamlNode node) =>
        node is YamlMap map ? map.Entries.Sum(one => CountValues(one.Value)) : 1;

    /// <summary>Returns the names in <c>when:</c>, <c>unless:</c> and <c>compare:</c>.</summary>
    private IEnumerable<string> TestedNames() =>
        ((Root["expect"] as YamlList)?.Items ?? [])
            .OfType<YamlMap>()
            .SelectMany(one => new[] { one["when"], one["unless"] })
            .OfType<YamlMap>()
            .SelectMany(condition => condition.Keys)
            .Concat(
                DeclaredNames
                    .ScalarsOf(new ScenarioDocument(Root).Find("report.compare.by"))
                    .Select(one => one.Text)
            );

    private YamlScalar Scalar(string text) => new(Root.Span, text, IsPlain: false);
}
