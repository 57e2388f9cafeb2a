using Simulation.Histories;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Scripts.Tests.Actors.ActorScenario;

namespace Simulation.Scripts.Tests.Actors;

public sealed class ActorStoreTests
{
    private const string Expect =
        "expect: [{that: history(load) is linearizable}, {that: history(load) is eventual}, {that: lost_writes == 0}]";
    private const string LateCrash =
        "\nfaults: [{id: f, at: 2500ms, for: 100ms, inject: crash, service: store, nodes: [a]}]";
    private const string Lists =
        "rows = {}; transaction(steps) { return steps.map(([f, k, v]) => f === 'read' ? this.rows[k] : "
        + "this.rows[k] = [...this.rows[k] ?? [], v]); }";

    [Theory]
    [InlineData(Local, 1, "Held Held Held")]
    [InlineData(Local, 3, "Failed Failed Unknown")]
    [InlineData("get() {} put() {}", 3, "Failed Failed Failed")]
    [InlineData("get() { return -7; } put() {}", 3, "Failed Failed Unknown")]
    [InlineData("get() {} put() { return new Promise(() => {}); }", 3, "Unknown Unknown Unknown")]
    [InlineData(
        Local + " get(k) { return Date.now() > 9000 ? fail('no') : this.rows[k]; }",
        1,
        "Held Unknown Unknown"
    )]
    [InlineData(
        Local + " get(k) { return Date.now() < 9000 ? fail('no') : this.rows[k]; }",
        1,
        "Unknown Held Held"
    )]
    [InlineData(
        Local
            + " put(k, v) { sleep(60_000).then(() => self.replicas.forEach(r => r.send.set(k, v))); "
            + "this.set(k, v); } set(k, v) { this.rows[k] = v; }",
        3,
        "Failed Held Unknown"
    )]
    public void A_register_passes_only_what_its_reads_show(string members, int replicas, string verdicts) =>
        Assert.Equal(verdicts, Verdicts(Run(Of(members, rest: Expect, replicas: replicas))));

    [Theory]
    [InlineData("await self.peers[0].status()", "Held")]
    [InlineData("await new Promise(() => {})", "Unknown")]
    public void A_count_of_zero_in_an_endless_loop_passes_only_if_the_loop_ran(string probe, string verdict)
    {
        string text = Of(
            $"async start() {{ for (;;) {{ await sleep(200); if (!({probe})) count('alarms'); }} }}",
            rest: "  db: {kind: kv-store, protocol: raft}\nexpect: [{that: script.alarms == 0}]"
        );

        Assert.Equal(verdict, Verdicts(Run(text.MustReplace("target: store", "target: db"))));
    }

    [Fact]
    public void Replicas_that_never_converge_have_no_consistency_model() =>
        Assert.Equal(
            "none",
            Run(Of("get() { return -7 - self.index; } put() {}", rest: Expect)).Workloads[0].Observed
        );

    [Theory]
    [InlineData(
        "set",
        "rows = {}; get(k) { return this.rows[k]; } insert(k, v) { (this.rows[k] ??= []).push(v); }"
    )]
    [InlineData(
        "counter",
        "rows = {}; get(k) { return this.rows[k] ?? 0; } add(k, n) { this.rows[k] = this.get(k) + n; }"
    )]
    [InlineData("list-append", Lists)]
    [InlineData("register", Local)]
    public void A_crash_after_the_load_loses_every_write_in_memory(string kind, string members)
    {
        string text = Of(
            members,
            $"kind: {kind}, lasts: 2s",
            "expect: [{that: lost_writes == 0}]",
            replicas: 1
        );

        WorkloadOutcome crashed = Run(text + LateCrash).Workloads[0];

        Assert.Equal(
            "Held",
            Verdicts(
                Run(
                    text
                        + "\nfaults: [{id: f, at: 500ms, inject: duplicate-request, workload: load, share: "
                        + "50%, optional: true}]"
                )
            )
        );
        Assert.NotEmpty(crashed.LostWrites);
        Assert.Equal(crashed.History.Operations.Count(one => !one.OnlyReads), crashed.LostWrites.Count);
    }

    [Theory]
    [InlineData("front: {kind: service, calls: [store]}")]
    [InlineData("front: {kind: service, endpoints: {main: {steps: [{call: store}]}}}")]
    [InlineData("front: {kind: cache, of: store, pattern: write-through}")]
    [InlineData("front: {kind: cache, of: store, pattern: cache-aside}")]
    [InlineData("front: {kind: gateway, routes: [{to: store}]}")]
    [InlineData(
        "front: {kind: service, calls: [keys]}\n  keys: {kind: key-router, routes: [{keys: k1, to: store}, "
            + "{to: db}]}\n  db: {kind: kv-store, protocol: raft}"
    )]
    public void Losses_are_found_behind_another_component(string front)
    {
        string text = Of(
                Local,
                "starts: 1s, lasts: 1s",
                $"  {front}\nexpect: [{{that: lost_writes == 0}}]",
                replicas: 1
            )
            .MustReplace("target: store", "target: front");

        Assert.Equal("Held", Verdicts(Run(text)));
        Assert.Equal("Failed", Verdicts(Run(text + LateCrash)));
    }

    [Theory]
    [InlineData("duplicates == 0")]
    [InlineData("destroyed_writes == 0")]
    [InlineData("concurrent_overwrites == 0")]
    [InlineData("rolled_back_writes == 0")]
    [InlineData("orphaned_writes == 0")]
    [InlineData("converged within 1s")]
    [InlineData("history(load) is exactly-once")]
    [InlineData("history(load) is at-least-once")]
    [InlineData("history(load) is strong-eventual")]
    [InlineData("rpo == 0s")]
    public void A_class_that_loses_its_data_passes_nothing_that_needs_ground_truth(string claim) =>
        Assert.NotEqual(
            "Held",
            Verdicts(Run(Of(Local, "lasts: 2s", $"expect: [{{that: {claim}}}]{LateCrash}", replicas: 1))),
            StringComparer.Ordinal
        );

    [Fact]
    public void A_built_in_store_keeps_its_ground_truth_beside_a_class()
    {
        RunResult run = Run(
            Of(
                Local,
                "lasts: 2s }, {name: other, target: db, rate: 10/s",
                "  db: {kind: kv-store, protocol: raft}"
            )
        );

        Assert.Equal([false, true], run.Workloads.Select(one => one.IsConvergenceKnown));
    }

    [Fact]
    public void The_losses_of_a_script_in_a_class_are_unknown() =>
        Assert.Equal(
            "Unknown",
            Verdicts(
                Run(
                    Of(
                        Local + " } export function f({key}) { return store.put(key, {a: 1});",
                        "run: f",
                        "expect: [{that: lost_writes == 0}]"
                    )
                )
            )
        );

    [Fact]
    public void Resurrected_keys_inside_a_class_are_unknown() =>
        Assert.Equal(
            "Unknown",
            Verdicts(
                Run(
                    Of(
                        Local + " delete(k) { this.put(k); }",
                        "mix: {read: 40%, write: 30%, delete: 30%}",
                        "expect: [{that: resurrected_keys == 0}]",
                        replicas: 1
                    )
                )
            )
        );

    [Theory]
    [InlineData("++this.term", "Held")]
    [InlineData("this.term", "Failed")]
    public void A_check_judges_classes_that_call_each_other_without_a_workload(string term, string verdict)
    {
        string members =
            "async start() { check('one-leader', count('elected', await master.replicas[0].next()) === 1); } } "
            + $"export class Master {{ term = store.replicas.length; next() {{ return {term}; }}";
        string text = Of(members, rest: "  master: {kind: actors, run: Master, runs-on: [a]}");

        Assert.Equal(verdict, Verdicts(Run(text.MustReplace("workload: ", "workload: [] # "))));
    }

    [Fact]
    public void A_store_that_loses_the_write_of_a_class_does_not_pass()
    {
        const string Rest = """
              db: {kind: kv-store, protocol: multi-leader}
            expect: [{that: lost_writes == 0}]
            faults: [{id: f, at: 1s, for: 100ms, inject: wipe, nodes: [a, b, c]}]
            """;
        string text = Of(
                "async start() { if (self.incarnation === 1) await db.put('own', 1); }",
                "starts: 2s",
                Rest,
                replicas: 1
            )
            .MustReplace("target: store", "target: db");

        Assert.Contains(
            "Writes that store made to db were lost",
            Run(text).Expectations[0].Because,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("own", "db")]
    [InlineData("own", "front")]
    [InlineData("store", "db")]
    public void A_lost_write_of_a_class_is_unknown_where_no_workload_writes(string target, string callee)
    {
        string text = WithWorker(callee).MustReplace("target: store", $"target: {target}");

        ExpectationOutcome wiped = Run(
            text + "\nfaults: [{id: f, at: 2s, for: 100ms, inject: wipe, nodes: [c]}]"
        ).Expectations[0];

        Assert.Equal("Held", Verdicts(Run(text)));
        Assert.Equal(Judgement.Unknown, wiped.Judgement);
        Assert.Contains("Writes that worker made to db were lost", wiped.Because, StringComparison.Ordinal);
    }

    [Fact]
    public void The_losses_of_a_class_in_another_class_are_unknown() =>
        Assert.Equal("Unknown", Verdicts(Run(WithWorker("store"))));

    [Fact]
    public void A_model_has_the_same_steps_under_check_and_expect()
    {
        RunResult expected = Run(Of(Local, rest: "expect: [{that: history(load) is linearizable}]"));
        RunResult listed = Run(Of(Local, rest: "check: [{history: load, models: [linearizable]}]"));

        Assert.Equal(expected.Expectations[0].Explanation!.Steps, listed.Models[0].Check.Explanation!.Steps);
    }

    [Theory]
    [InlineData("store", "duplicate-request, workload: load")]
    [InlineData("front", "duplicate")]
    public void A_copy_of_a_refused_write_causes_no_violation(string target, string fault)
    {
        const string Members =
            " seen = new Set(); put(k, v, id) { if (v % 2 && !this.seen.has(id) && this.seen.add(id)) "
            + "fail('busy'); this.rows[k] = v; }";
        string rest =
            "  front: {kind: service, calls: [store], runs-on: [b]}\nexpect: [{that: history(load) is linearizable}]\n"
            + $"faults: [{{id: f, at: 100ms, inject: {fault}, share: 100%}}]";

        Assert.Equal(
            "Held",
            Verdicts(
                Run(
                    Of(Local + Members, rest: rest, replicas: 1)
                        .MustReplace("target: store", $"target: {target}")
                )
            )
        );
    }

    [Theory]
    [InlineData(" get(k) { return self.index ? self.redirect(self) : this.rows[k]; }", 3, "")]
    [InlineData("", 1, ", max-age: 1s")]
    public void Convergence_is_unknown_with_a_redirect_loop_or_a_deadline(
        string members,
        int replicas,
        string option
    ) =>
        Assert.Equal(
            Judgement.Unknown,
            Run(
                Of(
                    Local + members,
                    rest: $"check: [{{history: load, models: [eventual]{option}}}]",
                    replicas: replicas
                )
            )
                .Models[0]
                .Judgement
        );

    [Fact]
    public void A_workloads_call_to_a_replica_is_an_operation()
    {
        RunResult run = Run(
            Of(
                "async twice(n) { await sleep(n % 2 ? 50 : 5000); return 2 * n; } } "
                    + "export async function f({id}) { check('twice', await store.replicas[1].twice(id) === 2 * id);",
                "run: f"
            )
        );

        Assert.Equal("Held", Verdicts(run));
        Assert.Equal(
            [(Outcome.Succeeded, 50), (Outcome.Lost, 1000)],
            run.Workloads[0]
                .History.Operations.Select(one =>
                    (one.Outcome, (int)((one.Completed!.Value - one.Invoked).Nanoseconds / 1_000_000))
                )
                .Distinct()
        );
    }

    [Fact]
    public void Clients_keep_reading_from_a_replica_that_redirects_only_writes()
    {
        const string Members =
            " put(k, v) { if (self.index) self.redirect(self.replicas[0]); this.rows[k] = v; } "
            + "get(k) { if (self.index) count('backup'); return this.rows[k]; }";

        // Two of the three clients send about 20 of the 30 reads.
        Assert.Equal(
            "Held",
            Verdicts(Run(Of(Local + Members, rest: "expect: [{that: script.backup > 10}]")))
        );
    }

    [Fact]
    public void A_note_names_the_replicas_that_no_client_read_from() =>
        Assert.Contains(Run(Of(Local).MustReplace("clients: 3", "clients: 1")).Notes, note =>
            note.StartsWith("No client read from Mine on b, c,", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("", "")]
    [InlineData("start() { self.become(self.index ? 'follower' : 'leader'); }", "leader follower")]
    [InlineData("take(role) { self.become(role); }", "leader follower candidate")]
    public void A_class_has_the_roles_that_it_can_take(string members, string roles) =>
        Assert.Equal(roles, string.Join(' ', TestScenario.Load(Of(Local + members))[0].Components[0].Roles));

    [Fact]
    public void A_replica_describes_its_fields_and_the_synced_part_of_its_compacted_disk()
    {
        const string Members = """
            #life = self.incarnation; seen = new Set([1]); get() {} put() {}
              async start() {
                for (let n = 1; n <= 3000 && this.#life === 1; n++) self.disk.put("synced", n);
                await self.disk.sync();
                if (this.#life === 1) self.disk.put("unsynced", 1);
              }
            """;
        string? state = null;

        ScenarioRunner.Run(
            TestScenario.Load(Of(Members, rest: LateCrash.MustReplace("service: store, ", "")))[0],
            new RunOptions { AtEnd = processes => state = processes[0].CurrentProcess!.Describe() }
        );

        Assert.Equal("seen=[1] #life=2 disk[\"synced\"]=3000", state);
    }

    private static string WithWorker(string callee) =>
        Of(
            Local
                + $" }} export class Worker {{ async start() {{ await sleep(500); await {callee}.put('job', 1); }}",
            rest: """
              worker: {kind: actors, run: Worker, runs-on: [b]}
              own: {kind: kv-store, protocol: multi-leader, runs-on: [a]}
              db: {kind: kv-store, protocol: multi-leader, runs-on: [c]}
              front: {kind: key-router, routes: [{keys: k1, to: own}, {to: db}]}
            expect: [{that: lost_writes == 0}]
            """,
            replicas: 1
        );
}
