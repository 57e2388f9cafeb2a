using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Swarms;

public sealed class SwarmMutationTests
{
    private const string Text = """
        scenario: v1
        name: drawn
        seed: 1
        duration: 20s
        topology:
          regions:
            lab: {nodes: [n1, n2, n3]}
        components:
          store: {kind: kv-store, consistency: linearizable}
        workload:
          - name: clerks
            clients: {lab: 2}
            target: store
            rate: 20/s
            keys: {count: 3}
            mix: {read: 50%, write: 50%}
            timeout: 1s
        faults:
          - {id: own, at: 2s, for: 1s, inject: pause, mode: one}
        expect:
          - that: history(clerks) is linearizable
        """;

    public static TheoryData<string> Shipped =>
        [
            .. Directory
                .GetFiles(Repository.PathOf("scenarios"), "*.yaml", SearchOption.AllDirectories)
                .Where(file => File.ReadAllText(file).Contains("scenario: v1", StringComparison.Ordinal))
                .Select(file => Path.GetRelativePath(Repository.Root, file))
                .Order(StringComparer.Ordinal),
        ];

    [SlowFact]
    public void Mutated_swarm_scenarios_are_always_valid()
    {
        var texts = new HashSet<string>(StringComparer.Ordinal);
        for (ulong seed = 1; seed <= 20; seed++)
        {
            int[] chain = [];
            for (int length = 0; length < 12; length++)
            {
                chain = [.. chain, (int)(seed % 5) + 1];
                texts.Add(Load(Text, seed, chain).Resolved);
            }
        }

        Assert.InRange(texts.Count, 230, 240);
    }

    [Fact]
    public void A_mutant_is_determined_by_its_seed_and_mutation_chain()
    {
        string one = Load(Text, 7, [3, 1]).Resolved;

        Assert.Equal(one, Load(Text, 7, [3, 1]).Resolved);
        Assert.NotEqual(one, Load(Text, 7, [3, 2]).Resolved);
        Assert.NotEqual(one, Load(Text, 7, [1, 3]).Resolved);
        Assert.NotEqual(one, Load(Text, 8, [3, 1]).Resolved);
    }

    [Fact]
    public void Mutations_do_not_change_faults_declared_in_the_file()
    {
        for (int mutation = 1; mutation <= 50; mutation++)
        {
            ScenarioCell cell = Load(Text, 3, [mutation, mutation]);

            Assert.Equal("own", cell.Faults[0].Id);
            Assert.Equal("2s", cell.Faults[0].At.ToString());
        }
    }

    [Fact]
    public void A_resolved_mutant_reproduces_the_run()
    {
        ScenarioCell mutant = Load(Text, 5, [2, 4, 1]);

        RunResult run = TestScenario.Run(mutant);
        RunResult again = TestScenario.Run(TestScenario.Load(mutant.Resolved).Single());

        Assert.Equal(run.Fingerprint, again.Fingerprint);
        Assert.Equal(run.Id, again.Id);
    }

    [Fact]
    public void Changing_the_workload_stream_changes_the_load_but_not_the_faults()
    {
        string other = Text.MustReplace("timeout: 1s", "timeout: 1s\n    stream: 2");

        RunResult one = TestScenario.Run(Load(Text, 5, []));
        RunResult two = TestScenario.Run(Load(other, 5, []));

        Assert.NotEqual(one.LoadFingerprint, two.LoadFingerprint);
        Assert.Equal(
            Load(Text, 5, []).Faults.Select(fault => fault.At),
            Load(other, 5, []).Faults.Select(fault => fault.At)
        );
        Assert.Equal(one.Faults.Select(fault => fault.Id), two.Faults.Select(fault => fault.Id));
    }

    [SlowTheory]
    [MemberData(nameof(Shipped))]
    public void Every_bundled_scenario_loads_with_swarm_faults_and_mutations(string file)
    {
        string path = Repository.PathOf(file);
        string text = File.ReadAllText(path);
        LoadResult plain = Load(path, text, isSwarm: false, []);
        LoadResult swarm = Load(path, text + "\n", isSwarm: true, []);

        Assert.True(plain.Cells.Count > 0 || swarm.Cells.Count == 0);
        for (int mutation = 1; mutation <= 5 && plain.Cells.Count > 0; mutation++)
        {
            LoadResult mutant = Load(path, text, isSwarm: true, [mutation, mutation]);

            Assert.True(mutant.Cells.Count > 0, RenderProblems(mutant, text));
        }
    }

    private static ScenarioCell Load(string text, ulong seed, IReadOnlyList<int> mutations)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "drawn.yaml",
            text,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
                Seed = seed,
                IsSwarm = true,
                Mutations = mutations,
            }
        );
        Assert.True(loaded.Cells.Count == 1, RenderProblems(loaded, text));
        return loaded.Cells[0];
    }

    private static LoadResult Load(string path, string text, bool isSwarm, IReadOnlyList<int> mutations) =>
        ScenarioLoader.Load(
            path,
            text,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = file => File.Exists(file) ? File.ReadAllText(file) : null,
                Seed = 9,
                IsSwarm = isSwarm,
                Mutations = mutations,
                IsLargeMeant = true,
            }
        );

    private static string RenderProblems(LoadResult loaded, string text) =>
        ProblemRenderer.Render(loaded.Problems, _ => text);
}
