using Simulation.Catalogue;
using Simulation.Components.Products;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Settings;

/// <summary>A path in <c>--set</c> must give the scenario that editing the file gives.</summary>
public sealed class ChangeTests
{
    private const string Header = "scenario: v1\nname: change\n";

    private const string Shop = """
        duration: 3s
        params: {size: 2}
        topology: {regions: {West Europe: {nodes: 3}}}
        components:
          pg: {product: patroni, ttl: 40}
          store: {kind: kv-store, protocol: raft}
          topic: {kind: message-broker, replication.factor: 3, min.insync.replicas: 2}
          api: {kind: service, calls: [pg, store], workers: "${size}"}
        workload:
          - {name: users, target: api, rate: 20/s}
          - {name: events, target: topic, kind: messages, rate: 5/s}
        faults: [{id: stop, at: 1s, for: 1s, inject: pause, service: api}]
        """;

    public static TheoryData<string> Products =>
        [.. LabCatalog.Kinds.Models.Select(one => one.Name).Distinct()];

    [Theory]
    [InlineData("components.pg.ttl=60", "ttl: 40", "ttl: 60")]
    [InlineData("components.pg.ttl=null", ", ttl: 40", "")]
    [InlineData("components.pg.synchronous_mode=true", "ttl: 40", "ttl: 40, synchronous_mode: true")]
    [InlineData("components.pg.replication.factor=2", "ttl: 40", "ttl: 40, replication: {factor: 2}")]
    [InlineData("components.pg.product=mongodb", "patroni, ttl: 40", "mongodb")]
    [InlineData("components.store.consistency=eventual", "protocol: raft", "consistency: eventual")]
    [InlineData("components.topic.min.insync.replicas=3", "replicas: 2", "replicas: 3")]
    [InlineData("components.topic.min-in-sync=3", "replicas: 2", "replicas: 3")]
    [InlineData("components.topic.retention.ms=9000", "replicas: 2", "replicas: 2, retention.ms: 9000")]
    [InlineData("components.api.calls=[store, pg]", "[pg, store]", "[store, pg]")]
    [InlineData("workload.users.keys.pick=zipf(0.9)", "20/s", "20/s, keys: {pick: zipf(0.9)}")]
    [InlineData("workload.0.clients.West Europe=3", "20/s", "20/s, clients: {West Europe: 3}")]
    [InlineData("topology.regions.West Europe.nodes=5", "nodes: 3", "nodes: 5")]
    [InlineData("faults.stop.for=500ms", "for: 1s", "for: 500ms")]
    [InlineData("params.size=7", "size: 2", "size: 7")]
    [InlineData("duration=4s", "duration: 3s", "duration: 4s")]
    public void A_change_equals_the_same_edit_of_the_file(string set, string before, string after) =>
        Assert.Equal(
            TestScenario.Load(Header + Shop.MustReplace(before, after)).Single().Resolved,
            TestScenario.Load(Header + Shop, set).Single().Resolved
        );

    [Theory]
    [MemberData(nameof(Products))]
    public void A_change_of_each_setting_of_a_product_equals_the_edit(string name)
    {
        ProductModel product = LabCatalog.Kinds.FindModel(name)!;
        string text = $"{Header}duration: 3s\n{product.Snippet}";
        string written = $"product: {name}{(product.Example is null ? "" : ", " + product.Example)}";
        (string Key, string Value)[] edits =
        [
            .. from setting in product.Settings
            from value in setting.Choices.DefaultIfEmpty(setting.Default)
            select (setting.Name, value),
            ("disk", "{fsync: 3ms}"),
        ];
        string Edit((string Key, string Value) edit) =>
            text.MustReplace(written, $"{written}, {edit.Key}: {edit.Value}");

        edits = Array.FindAll(edits, edit => TestScenario.Problems(Edit(edit)) is []);

        Assert.NotEmpty(edits);
        Assert.All(edits, edit =>
            Assert.Equal(
                TestScenario.Load(Edit(edit)).Single().Resolved,
                TestScenario.Load(text, $"components.db.{edit.Key}={edit.Value}").Single().Resolved
            )
        );
    }

    [Fact]
    public void A_change_skips_the_designs_without_its_component()
    {
        const string Designs = "\ndesigns: {a: {}, b: {components: {pg: null, api: {calls: [store]}}}}";

        Assert.Equal(
            TestScenario
                .Load(Header + Shop.MustReplace("ttl: 40", "ttl: 60") + Designs)
                .Select(one => one.Resolved),
            TestScenario.Load(Header + Shop + Designs, "components.pg.ttl=60").Select(one => one.Resolved)
        );
    }

    [Theory]
    [InlineData("component.pg.ttl=60", 65, "did you mean 'components.pg.ttl'?")]
    [InlineData("components.stoer.protocol=chain", 65, "did you mean 'components.store.protocol'?")]
    [InlineData("workload.usrs.rate=1/s", 65, "did you mean 'workload.users.rate'?")]
    [InlineData("components.api.wrokers=3", 65, "did you mean 'workers'?")]
    [InlineData("components.pg.synchronous_mode=maybe", 65, "quorum")]
    [InlineData("components.pg.shards=null", 65, "the scenario has no 'components.pg.shards'")]
    [InlineData("components.api.calls=[pg", 65, "not valid YAML")]
    [InlineData("components.api.calls.7=pg", 65, "the scenario has no 'components.api.calls.7'")]
    [InlineData("components.api.workers.x=1", 65, "--set components.api.workers.x")]
    [InlineData("components..ttl=1", 65, "write a path such as")]
    [InlineData("extensions.0=other.dll", 65, "neither a parameter nor the path")]
    [InlineData("components.api.workers=3", 0, "only this use of a parameter")]
    [InlineData("components.pg.product=mongodb", 0, "'ttl' is left out")]
    [InlineData("components.store.primary-backup.mode=sync", 0, "has no effect with the raft protocol")]
    public void A_doubtful_change_gets_a_diagnostic(string set, int exit, string expected)
    {
        (int actual, _, string error) = InProcessCli.Run(Shop, "validate", "-", "--set", set);

        Assert.Contains(expected, error, StringComparison.Ordinal);
        Assert.Equal(exit, actual);
    }
}
