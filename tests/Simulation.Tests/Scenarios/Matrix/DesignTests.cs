using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Matrix;

public sealed class DesignTests
{
    private const string Header = "scenario: v1\nname: test\n";

    private const string Base = """
        duration: 5s
        params: {workers: 2}
        topology: {regions: {lab: {nodes: 3}}}
        components:
          api: {kind: service, replicas: 1, workers: "${workers}", service-time: 20ms, calls: [db]}
          db: {kind: kv-store, protocol: raft}
        workload: [{name: users, target: api, rate: 20/s, timeout: 2s}]
        faults: [{id: hit, at: 2s, for: 1s, inject: crash, replicas: 1, service: api}]

        """;

    private const string TwoStores = """
        designs:
          first: {components: {db: null, etcd: {kind: kv-store, protocol: raft}, api: {calls: [etcd]}}}
          second: {components: {db: null, dynamo: {kind: kv-store, protocol: quorum}, api: {calls: [dynamo]}}}
        """;

    [Theory]
    [InlineData("{components: {api: {service-time: 7ms}}}", "service-time: 7ms", "service-time: 20ms")]
    [InlineData("{components: {db: {kind: database}}}", "kind: database", "protocol: raft")]
    [InlineData("{components: {api: {calls: null}, db: null}}", "service-time: 20ms", "kv-store")]
    [InlineData("{workload: [{name: users, timeout: 3s}]}", "timeout: 3s", "timeout: 2s")]
    [InlineData("{faults: {hit: null}}", "name: users", "inject")]
    [InlineData("{faults: [{id: more, at: 4s, inject: pause}]}", "id: hit", "designs")]
    [InlineData("{params: {workers: 9}}", "workers: 9", "workers: 2")]
    [InlineData("{duration: 9s}", "duration: 9s", "duration: 5s")]
    public void A_design_overrides_only_what_it_names(string design, string present, string absent)
    {
        IReadOnlyList<ScenarioCell> cells = TestScenario.Load(
            $"{Header}{Base}designs: {{plain: {{}}, other: {design}}}"
        );

        Assert.Contains(present, cells[1].Resolved, StringComparison.Ordinal);
        Assert.DoesNotContain(absent, cells[1].Resolved, StringComparison.Ordinal);
        Assert.Equal(FingerprintOf(TestScenario.Load(Header + Base)[0]), FingerprintOf(cells[0]));
    }

    [Theory]
    [InlineData("cockroachdb", "kind: database, shards: 3, isolation: serializable", true)]
    [InlineData("'${store}'", "kind: database", true)]
    [InlineData("cockroachdb", "kind: database, product: cockroachdb", false)]
    [InlineData("cockroachdb", "kind: database, product: off", false)]
    [InlineData("cockroachdb", "kind: kv-store, protocol: chain", false)]
    [InlineData("cockroachdb", "kind: service", false)]
    public void A_design_that_drops_a_product_by_accident_gets_a_warning(
        string product,
        string keys,
        bool warns
    )
    {
        string text = $$"""
            {{Header}}duration: 5s
            params: {store: patroni}
            title: Instead of ${store}
            components: {db: {product: {{product}} } }
            workload: [{name: users, target: db, rate: 5/s}]
            designs: {plain: {}, other: {components: {db: { {{keys}} } } } }
            """;

        LoadResult loaded = ScenarioLoader.Load("test.yaml", text, new LoadOptions { ReadFile = _ => null });

        Assert.Equal(2, loaded.Cells.Count);
        Assert.Equal(
            warns,
            loaded.Problems.Any(one => one.Message.Contains("drops 'product", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("kind: database", "product: vitess", "'shards', 'cpu'")]
    [InlineData("product: citus", "product: vitess, shards: 2", "'cpu'")]
    [InlineData("kind: database", "kind: kv-store, protocol: raft", "'cpu'")]
    [InlineData("kind: database", "product: vitess, shards: 2, cpu: off", null)]
    [InlineData("kind: database", "kind: service", null)]
    public void A_design_that_drops_the_size_of_a_store_gets_a_warning(
        string model,
        string keys,
        string? dropped
    )
    {
        string text = $$"""
            {{Header}}duration: 5s
            components: {db: { {{model}}, shards: 4, cpu: {read: 2ms, write: 4ms, threads: 1} } }
            workload: [{name: users, target: db, rate: 5/s}]
            designs: {other: {components: {db: { {{keys}} } } } }
            """;

        LoadResult loaded = ScenarioLoader.Load("test.yaml", text, new LoadOptions { ReadFile = _ => null });

        Assert.Single(loaded.Cells);
        Assert.Equal(
            dropped,
            loaded.Problems.SelectMany(one => one.Message.Split("drops ").Skip(1)).SingleOrDefault()
        );
    }

    [Fact]
    public void Designs_combine_with_the_matrix_and_can_be_selected()
    {
        const string Text = Header + Base + TwoStores + "\nmatrix: {workers: [1, 2]}";

        Assert.Equal(
            ["first 1", "first 2", "second 1", "second 2"],
            TestScenario.Load(Text).Select(cell => string.Join(' ', cell.Cell.Select(one => one.Value)))
        );
        Assert.Contains(TestScenario.Load(Text, "design=second", "workers=1").Single().Components, one =>
            one.Name == "dynamo"
        );
    }

    [Fact]
    public void Designs_get_the_same_load_and_faults_and_report_their_own_components()
    {
        RunResult[] runs =
        [
            .. TestScenario.Load(Header + Base + TwoStores).Select(TestScenario.RunWithNamedModels),
        ];

        static IEnumerable<string> LoadOf(RunResult run) =>
            run.Workloads[0]
                .History.Operations.Select(one => $"{one.Invoked} {one.Function} {one.Key}")
                .Concat(run.Faults.Select(one => $"{one.Start} {one.Target}"));

        Assert.Equal(LoadOf(runs[0]), LoadOf(runs[1]));
        string page = HtmlReport.Write(new Report([runs[1]]));
        Assert.Contains("dynamo", page, StringComparison.Ordinal);
        Assert.DoesNotContain("etcd", page, StringComparison.Ordinal);
    }

    // Two and four workers serve 100/s and 200/s.
    [SlowTheory]
    [InlineData("capacity", @"(?s)small.*\b(9\d|10\d)(\.\d)?/s.*large.*\b(19|20)\d/s")]
    [InlineData("compare", "Same load and same faults")]
    public void Experiments_compare_the_designs(string command, string expected)
    {
        var result = InProcessCli.Run(
            Base + "designs: {small: {}, large: {components: {api: {workers: 4}}}}",
            [.. command.Split(' '), "-"]
        );

        Assert.Equal(0, result.Exit);
        Assert.Matches(expected, result.Output);
    }

    private static ulong FingerprintOf(ScenarioCell cell) =>
        TestScenario.RunWithNamedModels(cell).Fingerprint;
}
