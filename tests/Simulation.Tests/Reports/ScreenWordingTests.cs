using Simulation.Reports.Designs;
using Simulation.Testing;
using static Simulation.Tests.Reports.FirstScreenTests;

namespace Simulation.Tests.Reports;

public sealed class ScreenWordingTests
{
    private const string Header = """
        scenario: v1
        name: wording
        duration: 15s
        topology: {regions: {dc: {nodes: [a, b, c]}}}

        """;

    [Fact]
    public void The_typical_failure_lies_where_faults_overlap() =>
        Assert.Matches(
            @"A typical failed request .* It failed at (9|10)\.",
            Screen(
                """
                components: {config: {product: etcd}}
                workload: [{name: agents, target: config, rate: 30/s, timeout: 1s}]
                faults:
                  - {id: first, at: 4s, for: 10s, inject: crash, nodes: [a]}
                  - {id: second, at: 9s, for: 4s, inject: crash, nodes: [b]}
                expect: [{that: availability > 95%}]
                """
            )
        );

    [Fact]
    public void The_reason_for_a_failed_latency_limit_includes_failed_requests() =>
        Assert.Matches(
            @"\nWhy\n  Requests took over 120 ms .* requests failed",
            Screen(
                """
                components: {api: {kind: service, replicas: 1, workers: 2, service-time: 50ms}}
                workload: [{name: users, target: api, rate: 52/s, timeout: 2s}]
                expect: [{that: p99(latency) < 120ms}]
                """
            )
        );

    [Fact]
    public void Designs_share_only_the_lines_that_are_true_of_all()
    {
        Report report = Run(
            Header
                + """
                params: {node: b}
                matrix: {node: [b, c]}
                components:
                  db: {kind: kv-store, protocol: quorum, quorum: {copies: 3, read-quorum: 3, write-quorum: 3}}
                workload: [{name: users, target: db, rate: 40/s, keys: {count: 200}, timeout: 1s}]
                faults: [{id: down, at: 4s, for: 5s, inject: crash, nodes: ["${node}"]}]
                expect: [{that: availability > 95%}]
                """
        );

        string text = Brief(
            new Report([
                report.Runs[0] with
                {
                    Warnings = [new("note", "One."), new("note", "Both.")],
                },
                report.Runs[1] with
                {
                    Warnings = [new("note", "Both.")],
                },
            ])
        );

        Assert.Matches(@"'down' from 4s to 9s: b crashes \(b\) or c crashes \(c\)\n", text);
        Assert.Matches("because db had 1 of 3 replicas down", text);
        Assert.Matches(
            @"because db returned an error \(quorum \w+ or quorum \w+\)\.",
            Brief(
                new Report([
                    report.Runs[0] with
                    {
                        Causes = [.. report.Runs[0].Causes.Select(one => one with { Condition = null })],
                    },
                ])
            )
        );
        Assert.Matches(@"\n  For node=b: One\.\n  Both\.\n", text);
        Assert.Matches("0 of 1 passed in every run\n", text);
    }

    [Fact]
    public void An_amount_is_marked_as_one_of_several_cases() =>
        Assert.Matches(
            @"\(the largest of 2 such cases\)",
            Screen(
                """
                components:
                  orders: {kind: message-broker, partitions: 2, replication.factor: 2, runs-on: [a, b]}
                  mailer:
                    {kind: consumers, of: orders, runs-on: [c], members: 1, session: 2s, heartbeat: 500ms, commit: auto}
                workload: [{name: shop, kind: messages, target: orders, rate: 15/s, drain: 5s}]
                faults: [{id: down, inject: crash, nodes: [c], at: 8s, for: 1s}]
                expect: [{that: duplicates == 0}]
                """
            )
        );

    [Fact]
    public void A_latency_limit_samples_only_its_operation()
    {
        Report report = Run(
            Header
                + """
                components:
                  search: {kind: service, service-time: 20ms}
                  upload: {kind: service, service-time: 50ms}
                workload:
                  - {name: readers, target: search, rate: 10/s, mix: {read: 100%}}
                  - {name: writers, target: upload, rate: 20/s, mix: {write: 100%}}
                expect: [{that: "p50(latency, op=read) < 5ms"}, {that: "p50(latency, op=write) < 5ms"}]
                """
        );

        Assert.Equal(
            ["search", "upload"],
            report.Runs[0].Expectations.Select(one => one.Delay?.Cause.Component)
        );
    }

    [Theory]
    [InlineData(2, "crash, nodes: [b2]", "partition 0 had 1 of 2 replicas down")]
    [InlineData(3, "crash, nodes: [b2, b5]", "partition 0 had 1 of 3 replicas down")]
    [InlineData(2, "partition, groups: [[b1], [b2]]", "partition 0 was cut off from all other replicas")]
    public void The_replicas_of_a_partition_are_not_all_brokers(
        int replicas,
        string fault,
        string expected
    ) =>
        Assert.Matches(
            expected,
            Brief(
                Run(
                    $$"""
                    scenario: v1
                    name: brokers
                    duration: 12s
                    topology: {regions: {lab: {nodes: [b1, b2, b3, b4, b5]} } }
                    components: {log: {kind: message-broker, partitions: 1, replicas: {{replicas}}, min-in-sync: 2} }
                    workload: [{name: writer, kind: messages, target: log, rate: 20/s, producer: {timeout: 1s, attempt-timeout: 500ms} }]
                    faults: [{id: f, at: 4s, inject: {{fault}} }]
                    """
                )
            )
        );

    [SlowTheory]
    [InlineData("half-dead-region", @"stayed in rotation in eu-west from 6[\d.]+s to [67][\d.]+s, because")]
    [InlineData("bounded-staleness-wrong-clock", "stale reads +[1-9]")]
    [InlineData("idempotency-key", "(?s)lost writes .*duplicates ")]
    public void A_passing_screen_states_the_extent_of_the_harm(string name, string expected) =>
        Assert.Matches(
            expected,
            Brief(Run(File.ReadAllText(Repository.PathOf("scenarios", name + ".yaml"))))
        );

    private static string Screen(string scenario) => Brief(Run(Header + scenario));
}
