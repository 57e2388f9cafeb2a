using System.Text.RegularExpressions;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>
/// Tests that a reply counts only while its attempt is open, for every pair of an <see cref="AttemptCaller"/> and an
/// <see cref="AttemptCallee"/>. Each caller gives an attempt 1 s. Set <c>SIMLAB_CONNECTIONS</c> to choose the pairs.
/// </summary>
public sealed class AttemptLawTests
{
    /// <summary>The start of the load, which leaves time for elections and for consumer groups to form.</summary>
    private const int StartSeconds = 8;

    private static readonly (AttemptCaller Caller, AttemptCallee Callee)[] Pairs =
    [
        .. from caller in AttemptCaller.All
        from callee in AttemptCallee.All
        where caller.CanUse(callee)
        select (caller, callee),
    ];

    [Fact]
    public void No_caller_succeeds_if_every_request_takes_longer_than_its_attempt() =>
        CheckAll(
            pair => pair.Callee.CanBeSlowed,
            "{id: slow, inject: slow-service, service: to, add: 1500ms, at: 7s}",
            served: false
        );

    [Fact]
    public void No_caller_succeeds_if_the_network_is_slower_than_its_attempt() =>
        CheckAll(
            _ => true,
            "{id: slow, inject: latency, link: [caller, callee], add: 700ms, at: 7s}",
            served: false
        );

    [Fact]
    public void No_caller_succeeds_if_the_store_behind_its_callee_is_slower_than_its_attempt() =>
        CheckAll(
            pair => pair.Callee.Origin is not null,
            "{id: slow, inject: slow-service, service: origin, add: 1500ms, at: 7s}",
            served: false
        );

    [Fact]
    public void No_caller_succeeds_if_the_work_takes_longer_than_its_attempt() =>
        CheckAll(pair => pair.Callee.SlowWork is not null, fault: "", served: false);

    /// <summary>
    /// A store may answer a repeat from its record, which is not a slow reply. That happens if the client has not
    /// closed its attempt, if a saga reads its own write, and for a workload's transaction that has begun to commit,
    /// where the run prints an assumption.
    /// </summary>
    [Fact]
    public void No_write_succeeds_if_its_commit_takes_longer_than_its_attempt() =>
        CheckAll(
            pair =>
                pair.Callee.WaitsForDisk
                && pair.Caller.Name is not ("proxy-of-retrying-client" or "hedge" or "saga")
                && (pair.Caller.Options is not null || !pair.Callee.IsTransactional),
            "{id: slow, inject: disk-latency, zones: [callee], add: 1500ms, at: 7s}",
            served: false,
            mix: "write: 100%"
        );

    [Fact]
    public void Every_caller_succeeds_if_replies_are_slow_but_in_time() =>
        CheckAll(
            _ => true,
            "{id: slow, inject: latency, link: [caller, callee], add: 150ms, at: 7s}",
            served: true
        );

    [Fact]
    public void A_retry_succeeds_once_its_callee_is_fast_again() =>
        CheckAll(
            pair => pair.Caller.Retries,
            "{id: slow, inject: latency, link: [caller, callee], add: 700ms, at: 8s, for: 1s}",
            served: true
        );

    [Fact]
    public void A_retry_that_arrives_while_the_earlier_attempt_is_running_gets_its_own_reply() =>
        CheckAll(
            pair => pair.Caller.Retries,
            "{id: slow, inject: pause, service: STORE, at: 8500ms, for: 1400ms}",
            served: true
        );

    /// <summary>
    /// The first sync ends after 1.2 s, when the first attempt has timed out and only its hedges are open.
    /// </summary>
    [Theory]
    [InlineData("raft")]
    [InlineData("chain")]
    [InlineData("mongodb")]
    [InlineData("patroni-kv")]
    [InlineData("proxied-kv")]
    [InlineData("direct-kv")]
    public void A_hedge_is_answered_although_the_store_was_already_working_on_the_first_attempt(string callee)
    {
        AttemptCaller caller = AttemptCaller.All.Single(one => one.Name == "hedge");
        string scenario = ScenarioOf(
            caller,
            AttemptCallee.All.Single(one => one.Name == callee),
            "{id: slow, inject: disk-latency, zones: [callee], add: 1200ms, at: 8240ms, for: 12ms}",
            "write: 100%"
        );

        Assert.Equal((7, 7), Run(scenario, caller));
    }

    /// <summary>
    /// A write with a global index is a transaction of two steps, which its coordinator cannot run again. A component's
    /// session sends several such writes.
    /// </summary>
    [Theory]
    [InlineData("client")]
    [InlineData("client-through-proxies")]
    [InlineData("consumers")]
    [InlineData("saga")]
    public void A_database_with_a_global_index_answers_the_retry_of_a_write_that_it_has_committed(string name)
    {
        AttemptCaller caller = AttemptCaller.All.Single(one => one.Name == name);
        string scenario = ScenarioOf(
            caller,
            new(
                "global-index",
                "kind: database, isolation: serializable, index: {kind: global, update: transactional}"
            ),
            "{id: slow, inject: latency, link: [caller, callee], add: 700ms, at: 8s, for: 1s}",
            "write: 100%"
        );

        Assert.Equal((7, 7), Run(scenario, caller));
    }

    private static void CheckAll(
        Func<(AttemptCaller Caller, AttemptCallee Callee), bool> applies,
        string fault,
        bool served,
        string mix = "read: 50%, write: 50%"
    )
    {
        (AttemptCaller Caller, AttemptCallee Callee)[] pairs = [.. Choose([.. Pairs.Where(applies)])];
        (string Summary, string Scenario)[] failures =
        [
            .. from pair in pairs
            let scenario = ScenarioOf(pair.Caller, pair.Callee, fault, mix)
            let result = Run(scenario, pair.Caller)
            where result.Sent == 0 || result.Served != (served ? result.Sent : 0)
            select (
                $"{pair.Caller.Name} -> {pair.Callee.Name}: {result.Served} of {result.Sent} served",
                scenario
            ),
        ];

        Assert.NotEmpty(pairs);
        Assert.True(
            failures.Length == 0,
            string.Join(
                '\n',
                [.. failures.Select(one => one.Summary), .. failures.Take(1).Select(one => one.Scenario)]
            )
        );
    }

    private static string ScenarioOf(AttemptCaller caller, AttemptCallee callee, string fault, string mix)
    {
        static string Line(string name, string? options, string zone) =>
            options is null ? "" : $"{name}: {{{options}{(zone == "" ? "" : $", runs-on: [{zone}]")}}}";

        string operations = caller.Operations
            ?? $"mix: {{{(callee.IsBroker ? "write: 100%" : mix)}}}, keys: {{count: 100000}}";
        return $$"""
            scenario: v1
            name: attempts
            duration: 20s
            topology: {regions: {lab: {zones: [caller, callee, rest], nodes: 9} } }
            components:
              {{Line("to", fault == "" ? callee.SlowWork : callee.Options, "callee")}}
              {{Line("origin", callee.Origin, "rest")}}
              {{Line("copy", callee.Copy, "rest")}}
              {{Line("it", caller.Options, "caller")}}
              {{Line(
                "other",
                caller.Other,
                caller.Other?.Contains("mesh", StringComparison.Ordinal) == true ? "" : "caller"
            )}}
            workload:
              - {name: w, clients: {caller: 1}, rate: 4/s, arrival: constant, starts: {{StartSeconds}}s, lasts: 2s,
                 {{caller.Workload}}, {{operations}} }
            faults: [{{fault.Replace(
                "STORE",
                callee.Origin is null ? "to" : "origin",
                StringComparison.Ordinal
            )}}]
            {{caller.Script}}
            """;
    }

    private static (int Sent, long Served) Run(string scenario, AttemptCaller caller)
    {
        long finished = 0;
        World? world = null;
        var options = new RunOptions
        {
            NamesObserved = false,
            RecordsTopology = false,
            RecordsCauses = false,
            OnWorldCreated = created => world = created,
            AtEnd = _ =>
                finished = world!
                    .Metrics.Series.OfType<CountSeries>()
                    .Where(one => one.Identity.Component == "it" && one.Identity.Metric == caller.Finished)
                    .Sum(one => one.Total),
        };
        RunResult run = ScenarioRunner.Run(TestScenario.Load(scenario).Single(), options);
        Operation[] sent = [.. run.Workloads[0].History.InvokedIn(SimTime.Zero, SimTime.MaxValue)];
        return (
            sent.Length,
            caller.Finished is null ? sent.Count(one => one.Outcome == Outcome.Succeeded) : finished
        );
    }

    /// <summary>Returns the pairs to test. The stride is prime, so that a tenth of them is varied.</summary>
    private static IEnumerable<(AttemptCaller, AttemptCallee)> Choose(
        (AttemptCaller Caller, AttemptCallee Callee)[] pairs
    ) =>
        Environment.GetEnvironmentVariable("SIMLAB_CONNECTIONS") is { } pattern
            ? pairs.Where(pair =>
                Regex.IsMatch(
                    $"{pair.Caller.Name} -> {pair.Callee.Name}",
                    pattern,
                    RegexOptions.NonBacktracking
                )
            )
            : Enumerable
                .Range(1, TestScale.Members(pairs.Length))
                .Select(index => pairs[index * 7919 % pairs.Length]);
}
