using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Swarms;

public sealed class LivenessTests
{
    /// <summary>The store never has a leader again, but the cache still serves reads.</summary>
    private const string DeadStore = """
        scenario: v1
        name: dead-store
        duration: 30s
        topology: {regions: {dc: {nodes: 3}}}
        components:
          db: {kind: kv-store, protocol: raft}
          cache: {kind: cache, of: db, ttl: 10m, negative-ttl: 10m, runs-on: [dc-3]}
        workload:
          - {name: users, target: cache, rate: 20/s, keys: {count: 200}, mix: {read: 50%, write: 50%}, timeout: 1s}
        faults:
          - {id: damage, at: 8s, for: 1s, inject: bit-rot, nodes: [dc-1, dc-2, dc-3]}
          - {id: down, at: 10s, for: 2s, inject: crash, service: db}
        liveness: {heal-at: 15s, must-progress-within: 10s}
        """;

    [Fact]
    public void Cache_hits_do_not_hide_a_store_that_takes_no_writes()
    {
        ExpectationOutcome outcome = Check(DeadStore);

        Assert.Equal((Judgement.Failed, "never"), (outcome.Judgement, outcome.Was));
        Assert.Contains("no write succeeded", outcome.Because, StringComparison.Ordinal);
    }

    [Fact]
    public void One_response_is_enough_with_any_operation() =>
        Assert.Equal(
            Judgement.Held,
            Check(DeadStore.MustReplace("heal-at", "any-operation: true, heal-at")).Judgement
        );

    [Theory]
    [InlineData("", "mix: {write: 100%}", "no write on shard 0 of db")]
    [InlineData("isolation: serializable, ", "kind: list-append", "no txn on shard 0 of db")]
    public void A_live_shard_does_not_hide_a_dead_one(string isolation, string load, string reason)
    {
        ExpectationOutcome outcome = Check(
            $$"""
            scenario: v1
            name: dead-shard
            duration: 30s
            topology:
              regions:
                dc: {nodes: 6}
            components:
              db: {kind: database, {{isolation}}shards: 2, replication: {factor: 3}, placement: in-order}
            workload: [{name: users, target: db, rate: 20/s, {{load}}, keys: {count: 200}, timeout: 1s}]
            faults:
              - {id: damage, at: 8s, for: 1s, inject: bit-rot, nodes: [dc-1, dc-2]}
              - {id: down, at: 10s, for: 2s, inject: crash, nodes: [dc-1, dc-2]}
            liveness: {heal-at: 15s, must-progress-within: 10s}
            """
        );

        Assert.Equal(Judgement.Failed, outcome.Judgement);
        Assert.Contains(reason, outcome.Because, StringComparison.Ordinal);
    }

    // One character per second, with the deadline at 10 s: x failed, m mismatch, + succeeded, ? still in flight.
    [Theory]
    [InlineData("mmmmmmmmmmmm", Judgement.Held)]
    [InlineData("         ?", Judgement.Held)]
    [InlineData("xx       ???", Judgement.Unknown)]
    [InlineData("x", Judgement.Unknown)]
    [InlineData("xx  +", Judgement.Held)]
    [InlineData("xxx         +", Judgement.Held)]
    [InlineData("xxxxxxxxx+xxx", Judgement.Held)]
    [InlineData("  x        x +", Judgement.Unknown)]
    [InlineData("xxx      ?", Judgement.Unknown)]
    [InlineData("xxxxxxxxxx", Judgement.Failed)]
    [InlineData("xxxxxxxxxxxx+", Judgement.Failed)]
    [InlineData("???       ", Judgement.Failed)]
    public void A_kind_fails_only_if_its_failures_last_until_the_deadline(string requests, Judgement expected)
    {
        Operation[] operations =
        [
            .. requests
                .Index()
                .Where(one => one.Item != ' ')
                .Select(
                    (one, index) =>
                        new Operation
                        {
                            Index = index,
                            Process = 0,
                            Function = Functions.Cas,
                            Outcome = one.Item switch
                            {
                                '+' => Outcome.Succeeded,
                                '?' => Outcome.Lost,
                                _ => Outcome.Refused,
                            },
                            Error = one.Item == 'm' ? Functions.CasMismatch : null,
                            Invoked = At(one.Index),
                            Completed = one.Item == '?' ? null : At(one.Index) + 100.Milliseconds,
                            InvokedOrder = 2 * index,
                            CompletedOrder = (2 * index) + 1,
                        }
                ),
        ];
        WorkloadRecord record = new(new History("users", operations), ["dc"])
        {
            Start = At(0),
            End = At(requests.Length),
        };

        Assert.Equal(expected, Assert.Single(RequestProgress.Of(record, new(At(0), At(10)))).Judgement);
    }

    private static SimTime At(int second) => SimTime.Zero + second.Seconds;

    private static ExpectationOutcome Check(string scenario) =>
        Assert.Single(TestScenario.RunWithNamedModels(TestScenario.Load(scenario).Single()).Expectations);
}
