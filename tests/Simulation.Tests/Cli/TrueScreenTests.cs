using System.Text.Json;
using Simulation.Tests.Availability;
using static Simulation.Tests.Cli.SeedTests;

namespace Simulation.Tests.Cli;

/// <summary>A printed number is right, a bound or unknown, and a written key is honoured or refused.</summary>
public sealed class TrueScreenTests
{
    private const string Users = "workload: [{name: users, target: db, rate: 20/s}]\n";

    /// <summary>A real leader with a stalled disk cannot do better than the model's, which commits without it.</summary>
    private const string StalledLeader = """
        seed: 1
        duration: 12s
        components: {db: {product: spanner}}
        workload: [{name: users, target: db, rate: 20/s}]
        faults: [{id: stall, at: 4s, for: 4s, inject: disk-stall, roles: [leader]}]

        """;

    /// <summary>The real provider replaces the only instance after ten minutes, and the model never does.</summary>
    private const string LostInstance = """
        seed: 1
        duration: 15m
        topology: {regions: {eu: {nodes: [n1]}}}
        components: {db: {product: aurora}}
        workload: [{name: users, target: db, rate: 1/s}]
        faults: [{id: down, at: 60s, inject: crash, nodes: [n1]}]

        """;

    [Theory]
    [InlineData(StalledLeader, "p99(latency) < 5s", 2)]
    [InlineData(StalledLeader, "p99(latency) < 1us", 1)]
    [InlineData(LostInstance, "availability > 20%", 2)]
    [InlineData(LostInstance, "availability < 1%", 1)]
    [InlineData(LostInstance, "availability > 1%", 0)]
    public void A_gap_withholds_only_the_verdicts_that_it_could_reverse(
        string scenario,
        string that,
        int exit
    ) => Assert.Equal(exit, Run($"{scenario}expect: [{{that: '{that}'}}]").Exit);

    [Theory]
    [InlineData(StalledLeader, @"availability +unknown[\s\S]*p99 latency +>= ")]
    [InlineData(LostInstance, @"availability +>= \d[\s\S]*RTO +unknown")]
    public void A_gap_makes_a_number_a_bound_or_unknown(string scenario, string rows) =>
        Assert.Matches(rows, Run(scenario).Output);

    [Theory]
    [InlineData("plain")]
    [InlineData("md")]
    [InlineData("html")]
    [InlineData("junit")]
    [InlineData("github")]
    public void Every_format_has_the_warnings(string format)
    {
        JsonElement warning = Assert.Single(
            JsonElement.Parse(Run(StalledLeader, "-o=json").Output).GetProperty("warnings").EnumerateArray()
        );

        Assert.Equal(
            ("known-gap", "Pause the node instead."),
            (warning.GetProperty("id").GetString(), warning.GetProperty("remedy").GetString())
        );
        Assert.Contains(
            "Pause the node instead.",
            Run(StalledLeader, $"-o={format}").Output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("", "raft", "", 65)]
    [InlineData("", "raft", "--set=duration=3s", 65)]
    [InlineData("", "quorum", "--set=components.db.protocol=raft", 0)]
    [InlineData("params: {p: raft}", "'${p}'", "", 0)]
    [InlineData("params: {p: raft}\nmatrix: {p: [raft, quorum]}", "'${p}'", "", 0)]
    public void A_key_without_effect_is_refused_unless_the_file_could_use_it(
        string head,
        string protocol,
        string flag,
        int exit
    ) =>
        Assert.Equal(
            exit,
            Run(
                $"{head}\nseed: 1\nduration: 2s\ncomponents: {{db: {{kind: kv-store, protocol: {protocol}, quorum: {{read-quorum: 3}}}}}}\n{Users}",
                flag
            ).Exit
        );

    [Theory]
    [InlineData(Users + "expect: [{that: history(users) is linearizable, during: 1s..2s}]", "whole history")]
    [InlineData(
        "workload: [{name: users, target: api, rate: 20/s}]",
        "keeps its own tokens",
        ", hot: {kind: cache, of: db}, api: {kind: service, calls: [hot], forward-session-tokens: true}"
    )]
    [InlineData(
        "workload: [{name: users, target: jobs, run: send, rate: 1/s, fail-fast: true}]\n"
            + "script: \"export async function send() { await jobs.publish('k', 1); }\"",
        "through its own driver",
        ", jobs: {kind: message-broker}"
    )]
    public void A_key_that_another_block_makes_idle_is_refused(string blocks, string cause, string more = "")
    {
        (int exit, _, string error) = Run(
            $"duration: 2s\ncomponents: {{db: {{kind: kv-store, protocol: raft}}{more}}}\n{blocks}"
        );

        Assert.Equal(65, exit);
        Assert.Contains(cause, error.Unwrapped(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_idle_setting_names_the_switch_that_it_needs() =>
        Assert.Contains(
            "'synchronous_mode: true'",
            Run(
                $"components: {{db: {{product: patroni, synchronous_mode_strict: true}}}}\nduration: 2s\n{Users}"
            )
                .Error.Unwrapped(),
            StringComparison.Ordinal
        );

    /// <summary>At 20 requests a second, one worker is half busy at 25 ms a request.</summary>
    [Theory]
    [InlineData("service-time: 20ms", 0)]
    [InlineData("service-time: 30ms", 65)]
    [InlineData("service-time: 30ms, workers: off", 0)]
    public void A_service_time_is_refused_if_its_two_readings_differ(string keys, int exit) =>
        Assert.Equal(
            exit,
            Run($"seed: 1\nduration: 2s\ncomponents: {{db: {{kind: database, {keys}}}}}\n{Users}").Exit
        );

    [SlowTheory, Landing]
    [InlineData("out-of-memory", "(?i)api ran out of memory")]
    [InlineData("out-of-memory", "a rate of 14/s[\\s\\S]*rises by a factor of 3")]
    [InlineData("failed-write-is-read", @"failed writes that took effect +[1-9]")]
    public void The_screen_has_the_answer(string name, string answer) =>
        Assert.Matches(answer, Run(Rule(name), "--seed=1").Output);

    [SlowTheory, Landing]
    [InlineData(
        "rate: 20/s",
        "for: 15s, inject: crash, service: db}, {at: 10s, for: 25s, inject: slow-service, service: api, add: 2s",
        @"Why From 5.*?because db had replicas down\. From 1"
    )]
    [InlineData("rate: 2/s, timeout: 30s", "for: 10s, inject: pause, service: db", @"Why\s+From ")]
    public void Why_starts_with_the_first_cause(string load, string faults, string why) =>
        Assert.Matches(
            why,
            Run(
                $$"""
                seed: 1
                duration: 45s
                components: {api: {kind: service, calls: [db], workers: 100}, db: {kind: database} }
                workload: [{name: users, target: api, {{load}} }]
                faults: [{at: 5s, {{faults}} }]
                """
            )
                .Output.Unwrapped()
        );

    [SlowFact]
    public void A_lost_balancer_is_the_bottleneck() =>
        Assert.Contains(
            "lb, which has no replica left",
            InProcessCli
                .Run(Rule("one-balancer"), "capacity", "-", "--load=20/s", "--survive=zone", "--for=20s")
                .Output,
            StringComparison.Ordinal
        );
}
