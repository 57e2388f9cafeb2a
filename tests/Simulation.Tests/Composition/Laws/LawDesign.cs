using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Kernel.Randomness;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>A short generated scenario that a law can vary. The nodes c1 to c6 and e1 to e3 start out empty.</summary>
/// <param name="Components">The lines of the <c>components:</c> block.</param>
/// <param name="Load">The keys of the workload, which is named <c>w</c>.</param>
internal sealed record LawDesign(IReadOnlyList<string> Components, string Load)
{
    public const string LightLoad = "clients: {lab: 2}, rate: 5/s, keys: {count: 4}, starts: 2s, timeout: 1s";

    /// <summary>The items of the <c>faults:</c> list.</summary>
    public string Faults { get; init; } = "";

    public int DurationSeconds { get; init; } = 12;

    public string Text =>
        $$"""
            scenario: v1
            name: law
            duration: {{DurationSeconds}}s
            topology:
              regions:
                lab: {cloud: sky, zones: [za, zb, zc], nodes: [a1, a2, a3, b1, b2, b3, c1, c2, c3, c4, c5, c6]}
                edge: {nodes: [e1, e2, e3]}
              links: [{between: [lab, edge], latency: 1ms}]
            components:
              {{string.Join("\n  ", Components)}}
            workload: [{name: w, {{Load}} }]
            faults: [{{Faults}}]{{QuorumRegister.ScriptFor(Components)}}

            """;

    /// <summary>Returns a source of choices for a seed.</summary>
    public static ArchitectureBuilder ChoicesOf(int seed) =>
        new(new RandomStream((ulong)seed).Split("law"), []);

    /// <summary>Returns a product behind a service for every third number, and otherwise a random graph.</summary>
    public static LawDesign Generate(int number)
    {
        if (number % 3 > 0)
        {
            return Of(RandomArchitecture.Generate(number));
        }

        string product = ArchitecturePart.Products[number / 3 % ArchitecturePart.Products.Count].Name;
        return BehindService(Store($"product: {product}"));
    }

    public static LawDesign BehindService(string store) =>
        new([store, "api: {kind: service, calls: [db], runs-on: [b1, b2, b3]}"], $"target: api, {LightLoad}");

    public static LawDesign Of(RandomArchitecture architecture) =>
        new(
            architecture.Graph.Components,
            $"clients: {{lab: 2}}, rate: 5/s, keys: {{count: 4}}, starts: 2s, {architecture.Workload}"
        );

    /// <summary>Returns the component <c>db</c> on three nodes, or on six if it needs more.</summary>
    public static string Store(string options)
    {
        string small = $"db: {{{options}, runs-on: [a1, a2, a3]}}";
        return TryLoad(new LawDesign([small], "target: db, rate: 1/s").Text) is null
            ? small.MustReplace("a3]", "a3, b1, b2, b3]")
            : small;
    }

    /// <summary>Returns the first cell, or null if the text is invalid or needs a worker process.</summary>
    public static ScenarioCell? TryLoad(string text) =>
        ScenarioLoader
            .Load(
                "law.yaml",
                text,
                new LoadOptions
                {
                    Kinds = LabCatalog.Kinds,
                    ReadFile = _ => null,
                    IsDerived = true,
                }
            )
            .Cells
            is [{ Isolation: Isolation.None } cell, ..]
            ? cell
            : null;

    /// <summary>Returns one line for each request of a run, with its outcome and times.</summary>
    public static IEnumerable<string> RequestsOf(RunResult run) =>
        from workload in run.Workloads
        from one in workload.History.Operations
        select $"{one.Function} {one.Key} {one.Argument}: {one.Outcome} {one.Result} {one.Invoked.Nanoseconds}..{one.Completed?.Nanoseconds}";

    /// <summary>Describes the first line in which two lists differ, or returns null if they are equal.</summary>
    public static string? FindDifference(IEnumerable<string> first, IEnumerable<string> second) =>
        first
            .Append("the end")
            .Zip(second.Append("the end"))
            .Where(pair => pair.First != pair.Second)
            .Select(pair => $"'{pair.First}' became '{pair.Second}'")
            .FirstOrDefault();

    /// <summary>Compares measures of two designs within the spread between seeds. Null if either cannot run.</summary>
    public LawCase? CompareWith(LawDesign other, params (string Name, Func<RunResult, double> Of)[] measures)
    {
        if (TryLoad(Text) is not { } own || TryLoad(other.Text) is not { } theirs)
        {
            return null;
        }

        (Func<int, RunResult> first, Func<int, RunResult> second) = (RunsOf(own), RunsOf(theirs));
        string? difference = measures
            .Select(measure =>
                SeedSpread.FindDifference(
                    measure.Name,
                    seed => measure.Of(first(seed)),
                    seed => measure.Of(second(seed))
                )
            )
            .FirstOrDefault(found => found is not null);
        return new LawCase(
            difference is null ? null : $"{difference}, with {other.Faults} and {Components[0]}",
            Text,
            other.Text
        );
    }

    private static Func<int, RunResult> RunsOf(ScenarioCell cell)
    {
        Dictionary<int, RunResult> runs = [];
        return seed =>
            runs.TryGetValue(seed, out RunResult? run)
                ? run
                : runs[seed] = TestScenario.RunWithNamedModels(cell with { Seed = (ulong)seed });
    }
}
