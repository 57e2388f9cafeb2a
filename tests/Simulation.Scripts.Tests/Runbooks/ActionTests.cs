using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scripts.Tests.Actors;
using Simulation.Testing;

namespace Simulation.Scripts.Tests.Runbooks;

public sealed class ActionTests
{
    private const string Stop = "id: stop-it, upon: call, inject: crash, service: db, roles: [trigger]";

    [Fact]
    public void Status_has_the_role_and_the_log_position() =>
        new Runbook(
            "",
            """
            const before = await a.status();
            for (const key of "xyz") await db.put(key, 1);
            await sleep(100);
            const seen = await Promise.all(db.replicas.map(one => one.status()));
            same(seen.map(one => one.role), "primary,backup,backup");
            same(seen.map(one => one.position - before.position), "3,3,3");
            same([a === db.replicas[0], c.name, c.index, c.shard], "true,c,2,0");
            """
        ).AssertHeld();

    [Fact]
    public void A_command_does_not_cross_a_partition()
    {
        RunResult run = new Runbook(
            $"{{{Stop}}}, {{id: cut, at: 1s, for: 3s, inject: partition, groups: [[a], [b, c, ops]]}}",
            """
            same(await probe(), "silent,ok,ok");
            same(await outcome(a.stopIt()), "silent");
            await sleep("3s");
            same(await probe(), "ok,ok,ok");
            """
        ).AssertHeld();

        Assert.Empty(run.Faults[0].Activations);
    }

    [Fact]
    public void A_command_whose_reply_is_lost_takes_effect() =>
        new Runbook(
            $"{{{Stop}}}, {{id: cut, at: 1s, for: 3s, inject: partition, groups: [[a], [ops]], direction: from}}",
            """
            same(await outcome(a.stopIt()), "silent");
            await sleep("2s");
            same(await probe(), "refused,ok,ok");
            """
        ).AssertHeld();

    [Fact]
    public void Each_called_replica_has_its_own_duration() =>
        new Runbook(
            $"{{{Stop}, for: 2s}}",
            """
            await b.stopIt();
            await sleep("1s");
            await c.stopIt();
            same(await probe(), "ok,refused,refused");
            await sleep("1.5s");
            same(await probe(), "ok,ok,refused");
            await sleep("1s");
            await b.stopIt();
            same(await probe(), "ok,refused,ok");
            """
        ).AssertHeld();

    [Fact]
    public void A_count_ends_all_activations_at_once()
    {
        RunResult run = new Runbook(
            $"{{{Stop}, ends-upon: script.resume}}",
            """
            await Promise.all([b.stopIt(), c.stopIt()]);
            await sleep("3s");
            same(await probe(), "ok,refused,refused");
            count("resume");
            await sleep(500);
            same(await probe(), "ok,ok,ok");
            """
        ).AssertHeld();

        Assert.Equal(
            [5.0, 5.0],
            run.Faults[0].Activations.Select(one => Math.Round(one.End!.Value.TotalSeconds, 1))
        );
    }

    [Theory]
    [InlineData("inject: move-leaders, component: db", 2)]
    [InlineData("inject: slow-cpu, factor: 2, roles: [trigger]", 1)]
    public void Only_a_new_call_repeats_an_action_and_none_stacks_a_lasting_fault(string keys, int starts)
    {
        RunResult run = new Runbook(
            $"{{id: act, upon: call, {keys}}}, {{id: echo, at: 1s, inject: duplicate, share: 100%}}",
            "await a.act(); await sleep('3s'); await a.act();"
        ).AssertHeld();

        Assert.Equal(starts, run.Faults[0].Activations.Count);
    }

    [Fact]
    public void An_action_is_refused_before_its_time_and_after_the_run() =>
        new Runbook($"{{{Stop}, at: 5s}}", "same(await outcome(a.stopIt()), 'refused');")
        {
            Functions =
                "export async function verify() { same(await outcome(db.replicas[0].stopIt()), 'refused'); }",
        }.AssertHeld();

    [Fact]
    public void A_count_starts_a_fault_between_two_statements_even_in_the_warm_up() =>
        new Runbook(
            "{id: stop, upon: script.half, inject: crash, service: db, nodes: [b]}",
            "same(await probe(), 'ok,ok,ok'); count('half'); same(await probe(), 'ok,refused,ok');"
        )
        {
            Keys = "warmup: 5s",
        }.AssertHeld();

    [Fact]
    public void The_first_statement_of_setup_can_start_a_fault() =>
        new Runbook(
            "{id: stop, upon: script.early, inject: crash, service: db, nodes: [b]}",
            "same(await probe(), 'ok,refused,ok');"
        )
        {
            Functions = "export function setup() { count('early'); }",
        }.AssertHeld();

    [Theory]
    [InlineData("call", "Held Held")]
    [InlineData("call, optional: false", "Unknown Unknown")]
    [InlineData("script.never", "Unknown Unknown")]
    [InlineData("script.never, optional: true", "Held Held")]
    public void A_fault_that_never_starts_withholds_a_pass_unless_it_is_optional(string upon, string verdicts)
    {
        var runbook = new Runbook($"{{id: f, inject: crash, upon: {upon}}}", "if (a === b) count('never');");

        Assert.Equal(verdicts, ActorScenario.Verdicts(runbook.Run()));
    }

    [Theory]
    [InlineData("id: status, upon: call", "already has the member 'status'")]
    [InlineData("id: f, upon: call, for: 1s, every: 2s", "'every' has no effect")]
    [InlineData("id: f, upon: script.finished", "unknown trigger 'script.finished'")]
    [InlineData("id: f, at: 1s, for: 1s, ends-upon: call", "unknown trigger 'call'")]
    public void A_mistaken_fault_is_reported(string keys, string message) =>
        Assert.Contains(
            message,
            Assert.Single(TestScenario.Problems(new Runbook($"{{inject: crash, {keys}}}", "").Text)),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("await a.stopit();", "did you mean 'stopIt'")]
    [InlineData("await a.stopIt(1);", "too many arguments")]
    [InlineData("await a.status({timout: 1});", "did you mean 'timeout'")]
    [InlineData("same(a.status().role, 1);", "await")]
    public void A_mistaken_call_stops_the_run(string statement, string message) =>
        Assert.Contains(
            message,
            Assert.ThrowsAny<Exception>(new Runbook($"{{{Stop}}}", statement).Run).GetBaseException().Message,
            StringComparison.Ordinal
        );

    [SlowTheory]
    [InlineData("product: cassandra")]
    [InlineData("product: citus, shards: 2")]
    [InlineData("product: redis-cluster, shards: 3")]
    public void Calls_beyond_the_reserved_nodes_are_applied_or_reported(string store)
    {
        string text = Runbook
            .Read("grow")
            .MustReplace("kind: database, shards: 3, partition: {slots: 64}", store)
            .MustReplace("topology:", "# topology:")
            .MustReplace("await db.replicas", "for (let n = 0; n < 6; n++) await db.replicas");

        FaultOutcome grow = ActorScenario.Run(text).Faults[0];

        Assert.Equal(6, grow.Activations.Count);
        Assert.Matches("6 shards added|2 not applied because|unfinished", grow.Effect);
    }

    /// <summary>The cut leaves half of 20 writes/s on the old primary for at least 8 s, and at most 15 s.</summary>
    [SlowTheory]
    [InlineData("controller", false, "lost_writes > 55\n  - that: lost_writes < 190")]
    [InlineData("controller", true, "lost_writes == 0")]
    [InlineData("controller-crash", true, "lost_writes == 0")]
    public void A_controller_loses_writes_if_it_takes_a_timeout_for_a_crash(
        string name,
        bool fence,
        string claim
    ) =>
        TestScenario.AssertHeld(
            ActorScenario.Run(
                Runbook.Read(name).Replace("lost_writes == 0", claim, StringComparison.Ordinal),
                $"fence={fence}"
            )
        );

    [SlowTheory]
    [InlineData("grow")]
    [InlineData("own-watchdog")]
    public void A_runbook_meets_its_expectations_and_repeats(string name)
    {
        RunResult run = ActorScenario.Run(Runbook.Read(name));

        TestScenario.AssertHeld(run);
        Assert.Equal(run.Fingerprint, ActorScenario.Run(Runbook.Read(name)).Fingerprint);
    }
}
