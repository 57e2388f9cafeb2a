using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class KnownGapTests
{
    private const string NoLoss = "lost_writes == 0";

    private static readonly Dictionary<string, string> Cases = new(StringComparer.Ordinal)
    {
        ["mysql"] = Scenario(
            "product: mysql-orchestrator",
            "kind: bank, rate: 10/s",
            "",
            "history(w) is bank"
        ),
        ["postgres"] = Scenario(
            "product: patroni, isolation: repeatable-read",
            "kind: list-append, rate: 10/s",
            "",
            "history(w) is serializable"
        ),
        ["empty master"] = Scenario(
            "product: redis-cluster, cluster-node-timeout: 3000",
            "rate: 5/s",
            "{id: f, at: 5s, for: 1s, restart-after: 10s, inject: wipe, nodes: [n1]}",
            "availability > 1%"
        ),
        ["sentinel"] = Scenario(
            "product: redis-sentinel",
            "rate: 5/s",
            "{id: f, at: 5s, inject: move-leaders, component: db}",
            NoLoss
        ),
        ["slow disk"] = Scenario("product: etcd, disk: {fsync: 40ms}", "rate: 40/s", "", "p50(latency) < 1s"),
        ["buffer"] = Scenario(
            "product: vitess, shards: 2, enable_buffer: true",
            "rate: 5/s",
            "{id: f, at: 1s, inject: crash, roles: [primary], mode: one}",
            "availability > 1%"
        ),
        ["each quorum"] = Scenario(
            "product: cassandra, consistency_level: EACH_QUORUM",
            "rate: 5/s",
            "{id: f, at: 5s, inject: crash, nodes: [n1]}",
            "availability > 1%"
        ),
        ["skew"] = Scenario(
            "product: cockroachdb, kind: database, shards: 2",
            "rate: 30/s, keys: {count: 5}, clients: {dc: 6}",
            "{id: f, at: 8s, inject: clock-skew, offset: 200ms, nodes: [n1]}",
            "stale_reads > 0"
        ),
    };

    [Theory]
    [InlineData("empty master", "for: 1s", "for: 9s")]
    [InlineData("empty master", "wipe", "crash")]
    [InlineData("sentinel", NoLoss, "availability > 50%")]
    [InlineData("buffer", "true", "false")]
    [InlineData("slow disk", "40ms", "4ms")]
    [InlineData("slow disk", "40/s", "4/s")]
    [InlineData("each quorum", "EACH_", "")]
    public void A_gap_makes_only_the_passes_that_it_bears_on_unknown(
        string name,
        string old,
        string neighbour
    )
    {
        RunResult run = Run(Cases[name]);

        Assert.Equal((ExitCode.Unknown, true), (Verdicts.Exit([run]), run.Expectations[0].HeldOnlyInModel));
        Assert.Single(run.Notes, IsGap);
        Assert.Equal(ExitCode.Held, Verdicts.Exit([Run(Cases[name].MustReplace(old, neighbour))]));
    }

    [Theory]
    [InlineData("sentinel", "{that", "{severity: warn, that", ExitCode.Held)]
    [InlineData("each quorum", "> 1%", "< 1%", ExitCode.Unknown)]
    [InlineData("sentinel", NoLoss, "lost_writes > 0", ExitCode.Unknown)]
    [InlineData("each quorum", "> 1%", "> 99.99%", ExitCode.Failed)]
    public void A_failure_stays_only_if_the_real_product_cannot_avoid_it(
        string name,
        string old,
        string changed,
        ExitCode exit
    )
    {
        RunResult run = Run(Cases[name].MustReplace(old, changed));

        Assert.Equal(exit, Verdicts.Exit([run]));
        Assert.Single(run.Notes, IsGap);
    }

    [Theory]
    [InlineData("n3, n4]", 330, Judgement.Unknown)]
    [InlineData("n3, n4]", 60, Judgement.Held)]
    [InlineData("n3]", 330, Judgement.Held)]
    public void CockroachDB_needs_five_minutes_and_a_spare_node_to_replace_a_replica(
        string nodes,
        int secondCrash,
        Judgement expected
    )
    {
        const string Kill = "inject: crash, roles: [leader]";
        string text = Scenario(
            "product: cockroachdb",
            "rate: 1/s",
            $"{{id: f, at: 20s, {Kill}}}, {{id: g, at: {secondCrash}s, {Kill}}}",
            "availability < 1%, during: 340s..350s"
        );

        RunResult run = Run(
            text.MustReplace("duration: 20s", "duration: 350s")
                .MustReplace("[n1, n2, n3]", "[n2, n1, " + nodes)
        );

        Assert.Equal(expected, run.Expectations[0].Judgement);
    }

    [Theory]
    [InlineData("sentinel", Judgement.Unknown)]
    [InlineData("each quorum", Judgement.Unknown)]
    [InlineData("mysql", Judgement.Held)]
    public void A_users_own_check_is_unknown_if_a_loss_or_an_outage_is_hidden(string name, Judgement expected)
    {
        RunResult run = Run(Cases[name]);
        ExpectationOutcome own = run.Expectations[0] with { Judgement = Judgement.Held };

        Assert.Equal(expected, ClaimJudge.Apply(own, run, Claim.OfProgram).Judgement);
    }

    [Theory]
    [InlineData("mysql")]
    [InlineData("postgres")]
    [InlineData("skew")]
    public void A_products_own_isolation_level_meets_no_gap(string name)
    {
        RunResult run = Run(Cases[name]);
        Assert.NotEqual(ExitCode.Unknown, Verdicts.Exit([run]));
        Assert.DoesNotContain(run.Notes, IsGap);
    }

    [Fact]
    public void Every_listed_gap_has_a_decision()
    {
        KindCatalog kinds = Load(Cases["mysql"]).Kinds;
        ModelGap[] gaps = [.. kinds.Models.SelectMany(model => model.Assumptions.Concat(model.LeftOut))];

        Assert.All(kinds.Products, product =>
            Assert.Equal(product.LeftOut, product.Gaps.Select(gap => gap.Text))
        );
        Assert.DoesNotContain(kinds.Products.SelectMany(one => one.Gaps), gap => gap.Conditions.Count > 0);
        Assert.Contains(gaps, gap => gap.Decision == GapDecision.Conditional);
    }

    private static bool IsGap(string note) => note.StartsWith("Known gap", StringComparison.Ordinal);

    private static ScenarioCell Load(string text) => TestScenario.Load(text).Single();

    private static RunResult Run(string text) => TestScenario.RunWithNamedModels(Load(text));

    private static string Scenario(string component, string load, string faults, string claim) =>
        $$"""
            scenario: v1
            name: it
            duration: 20s
            topology: {regions: {dc: {nodes: [n1, n2, n3]} } }
            components: {db: { {{component}} } }
            workload: [{name: w, target: db, {{load}} }]
            faults: [{{faults}}]
            expect: [{that: {{claim}} }]
            """;
}
