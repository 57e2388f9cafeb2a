using Simulation.Catalogue;
using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Import.Writing;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Import.Tests;

/// <summary>Gives each test a folder of inputs, and describes models in a compact form.</summary>
public abstract class ImportTestBase : IDisposable
{
    private protected const long Millisecond = 1_000_000;

    private protected string Folder { get; } = Directory.CreateTempSubdirectory("simlab-import-").FullName;

    public void Dispose()
    {
        Directory.Delete(Folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    private protected static IEnumerable<TestSpan> Repeat(int count, Func<int, TestSpan> trace) =>
        Enumerable.Range(0, count).Select(trace);

    private protected static string[] EdgesOf(ImportedSystem system) =>
        [
            .. system
                .Model.Dependencies.Select(call => $"{call.Caller.Service.Label}>{call.Target.Service.Label}")
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    private protected static ServiceModel Service(ImportedSystem system, string name) =>
        system.Model.FindService(name)!;

    private protected static Dependency CallTo(ImportedSystem system, string name) =>
        system.Model.Dependencies.Single(call => call.Target.Service.Name == name);

    /// <summary>Describes steps: "a, b" in order, "(a | b)" in parallel, "(a / b)" exclusive, "a*3" repeated.</summary>
    private protected static string StepsOf(EndpointModel endpoint) =>
        string.Join(", ", endpoint.Steps.Select(Describe));

    /// <summary>Returns everything that an import writes or prints.</summary>
    private protected static string OutputOf(ImportedSystem system)
    {
        ScenarioDraft draft = DraftOf(system);
        return string.Join(
            '\n',
            [
                draft.Text.ToString(),
                .. draft.Tables.Select(table => table.Key + table.Value),
                FactsTemplate.Write(system.Model),
                .. system.Log.Warnings,
                .. system.Log.Conflicts,
                .. system.Log.NotModelled,
            ]
        );
    }

    private protected static ScenarioDraft DraftOf(ImportedSystem system) =>
        ScenarioWriter.Write(
            "test",
            system.Model,
            LoadPlan.For([.. system.Model.Entries.Select(entry => (entry, entry.Rate.Value))]),
            []
        );

    /// <summary>Imports some files, and fails the test if the scenario has a problem with its own keys.</summary>
    private protected static ImportedSystem Import(ImportOptions options)
    {
        ImportedSystem system = Importer.Import(options);
        ScenarioDraft draft = DraftOf(system);
        string text = draft.Text.ToString();
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            text,
            new() { Kinds = LabCatalog.Kinds, ReadFile = draft.Tables.GetValueOrDefault }
        );

        Problem[] problems = [.. loaded.Problems.Where(one => !IsAboutTheSystem(one))];
        Assert.True(problems.Length == 0, ProblemRenderer.Render(problems, _ => text));
        return system;
    }

    private protected string Write(string name, string text)
    {
        string path = Path.Combine(Folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }

    private protected ImportedSystem Import(
        IEnumerable<TestSpan> traces,
        string? facts = null,
        string? manifests = null
    ) =>
        Import(
            new()
            {
                Paths = manifests is null
                    ? [Write("t.json", TestSpan.Otlp(traces))]
                    : [Write("t.json", TestSpan.Otlp(traces)), Write("k8s.yaml", manifests)],
                FactsPath = facts is null ? null : Write("facts.yaml", facts),
            }
        );

    private protected ImportedSystem Import(string name, string text) =>
        Import(new() { Paths = [Write(name, text)] });

    private protected ImportedSystem ImportWithFacts(string manifests, string facts) =>
        Import(new() { Paths = [Write("k8s.yaml", manifests)], FactsPath = Write("facts.yaml", facts) });

    /// <summary>Returns the error message, without the test's folder.</summary>
    private protected string ErrorOf(Func<object> import) =>
        Assert
            .ThrowsAny<ImportException>(import)
            .Message.Replace(Folder + Path.DirectorySeparatorChar, "", StringComparison.Ordinal);

    /// <summary>Returns whether a warning is about the imported design, and not a key that import chose.</summary>
    private static bool IsAboutTheSystem(Problem problem) =>
        problem.Message.StartsWith("the store cannot survive one failure", StringComparison.Ordinal)
        || TestScenario.IsAboutUncalledComponent(problem.Message);

    private static string SeparatorOf(GroupKind kind) =>
        kind switch
        {
            GroupKind.Parallel => " | ",
            GroupKind.OneOf => " / ",
            _ => ", ",
        };

    private static string Describe(Step step) =>
        (step.Probability < 1 ? Numbers.Percent(step.Probability) + " " : "")
        + step switch
        {
            CallStep call => call.Dependency.Target.Service.Name
                + (
                    call.Repeats is [(1, _)]
                        ? ""
                        : "*" + string.Join("/", call.Repeats.Select(bin => bin.Calls))
                )
                + (call.Concurrency > 1 ? $" {call.Concurrency} at once" : "")
                + (call.Dependency.IsAsync.Value ? " async" : "")
                + (
                    call.OnMiss is []
                        ? ""
                        : $" hits {Numbers.Percent(call.HitRatio.Value)} "
                            + $"else ({string.Join(", ", call.OnMiss.Select(Describe))})"
                ),
            GroupStep { Hold: { } hold, Steps: [var work] } => $"hold {hold.Value.Name} {Describe(work)}",
            GroupStep group => $"({string.Join(SeparatorOf(group.Kind), group.Steps.Select(Describe))})",
            _ => "",
        };
}
