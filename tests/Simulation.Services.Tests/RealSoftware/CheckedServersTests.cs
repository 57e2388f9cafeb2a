using Simulation.Histories;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests.RealSoftware;

/// <summary>
/// Compares health checking with measurements of HAProxy in front of three servers at 90 requests/s.
/// </summary>
public sealed class CheckedServersTests
{
    private const string Scenario = """
        scenario: v1
        name: checked
        duration: 32s
        params: {by: round-robin, inter: 2s, at: 10s}
        matrix: {at: [10s, 10.3s, 10.6s, 10.9s, 11.2s, 11.5s, 11.8s]}
        topology:
          regions: {lab: {nodes: [p1, s1, s2, s3]}, outside: {nodes: [c1]} }
          links: [{within: [lab], latency: 50us}, {between: [lab, outside], latency: 50us}]
        components:
          web: {kind: service, runs-on: [s1, s2, s3], workers: 100, service-time: 10ms}
          proxy:
            kind: service
            runs-on: [p1]
            workers: 1000
            service-time: 100us
            calls: [web]
            call-timeout: 2s
            balance: {by: "${by}", check: {inter: "${inter}", timeout: 1s} }
        workload:
          - name: visitors
            clients: {outside: 10}
            target: proxy
            rate: 90/s
            arrival: constant
            mix: {read: 100%}
            timeout: 10s
        faults:
          - {id: trouble, at: "${at}", for: 12s, nodes: [s3], inject: TROUBLE}
        expect:
          - {that: "web.arrivals{replica=web@s3} > 40", during: 30s..32s}
        """;

    // Measured on HAProxy 2.6 with inter 2 s, fall 3 and timeout check 1 s. A killed server causes 170 (144
    // to 174) errors before it is ejected. A paused server, whose checks all time out, causes 238 (214 to
    // 263).
    [Theory]
    [InlineData("crash, lose-unsynced: false", "2s", 144, 174)]
    [InlineData("pause", "2s", 214, 263)]
    [InlineData("crash, lose-unsynced: false", "500ms", 30, 50)]
    public void Server_is_ejected_after_three_failed_health_checks(
        string fault,
        string inter,
        int least,
        int greatest
    )
    {
        RunResult[] runs = Runs(fault, $"inter={inter}");

        double[] errors =
        [
            .. runs.Select(run =>
                (double)run.Workloads[0].History.Operations.Count(one => one.Outcome != Outcome.Succeeded)
            ),
        ];
        Assert.InRange(MeasuredScenarios.Median(errors), least, greatest);
        Assert.All(runs, run => Assert.Equal(Judgement.Held, run.Expectations[0].Judgement));
    }

    // Measured on HAProxy 2.6 with leastconn and one server 20 times slower: 47%, 47% and 6% of the requests.
    [Theory]
    [InlineData(3, 45, 49)]
    [InlineData(4, 30, 33)]
    public void Least_requests_balancing_rotates_among_equally_loaded_servers(
        int servers,
        int least,
        int greatest
    )
    {
        string others = string.Join(", ", Enumerable.Range(1, servers - 1).Select(number => $"s{number}"));
        string text = Scenario
            .MustReplace("[s1, s2, s3]", $"[{others}, slow]")
            .MustReplace("[p1, s1, s2, s3]", $"[p1, {others}, slow]")
            .MustReplace("nodes: [s3]", "nodes: [slow]")
            .Replace("TROUBLE", "slow-cpu, factor: 20", StringComparison.Ordinal);
        string share = "web.arrivals{replica=web@s1} / web.arrivals";
        string expected = $$"""
            expect:
              - {that: "{{share}} >= {{least}}%", during: 12s..20s}
              - {that: "{{share}} <= {{greatest}}%", during: 12s..20s}
              - {that: "{{share.MustReplace(
                "s1",
                "s2")}} >= {{least}}%", during: 12s..20s}
            """;

        RunResult run = MeasuredScenarios.Runs(
            text[..text.IndexOf("expect:", StringComparison.Ordinal)] + expected,
            "by=least-requests"
        )[0];

        TestScenario.AssertHeld(run);
    }

    [Theory]
    [InlineData("kind: kv-store, protocol: raft")]
    [InlineData("kind: kv-store, protocol: primary-backup, primary-backup: {reads: any}")]
    [InlineData("kind: cache, of: db")]
    public void Health_check_uses_reads_for_a_component_without_a_health_endpoint(string called)
    {
        RunResult run = MeasuredScenarios.Runs(
            $$"""
            scenario: v1
            name: stores
            duration: 20s
            topology: {regions: {lab: {nodes: [n1, n2, n3]}, home: {} } }
            components:
              db: {kind: kv-store, protocol: raft}
              called: { {{called}} }
              api: {kind: service, runs-on: [n1], calls: [called], balance: {check: {inter: 500ms} } }
            workload:
              - {name: c, clients: {home: 3}, target: api, rate: 50/s, mix: {read: 100%} }
            faults:
              - {id: dead, at: 5s, for: 8s, inject: crash, nodes: [n3]}
            expect:
              - that: api.ejections == 1
              - {that: availability == 100%, during: 9s..20s}
            """
        )[0];

        TestScenario.AssertHeld(run);
    }

    private static RunResult[] Runs(string fault, string set) =>
        MeasuredScenarios.Runs(Scenario.Replace("TROUBLE", fault, StringComparison.Ordinal), set);
}
