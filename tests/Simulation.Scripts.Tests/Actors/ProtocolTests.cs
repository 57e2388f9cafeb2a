using System.Globalization;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Testing;
using static Simulation.Scripts.Tests.Actors.ActorScenario;

namespace Simulation.Scripts.Tests.Actors;

/// <summary>Runs protocols from the literature, whose papers give the verdicts.</summary>
public sealed class ProtocolTests
{
    [SlowTheory]
    [Generator]
    [InlineData("abd")]
    [InlineData("lease")]
    [InlineData("caspaxos")]
    [InlineData("raft")]
    [InlineData("counter")]
    [InlineData("shardkv")]
    [InlineData("percolator")]
    public void A_correct_protocol_passes_a_swarm(string name) => AssertSwarmHolds(Read(name));

    [SlowTheory]
    [InlineData("abd", "overwrite-newer", 1)]
    [InlineData("abd", "local-timestamp", 16)]
    [InlineData("abd", "no-write-back", 10)]
    [InlineData("abd", "reply-before-sync", 3)]
    [InlineData("abd", "tie-by-replica", 5)]
    [InlineData("lease", "no-expiry", 2)]
    [InlineData("lease", "async-backups", 10)]
    [InlineData("caspaxos", "breaks-promise", 1)]
    [InlineData("caspaxos", "first-reply", 1)]
    [InlineData("raft", "local-reads", 10)]
    [InlineData("counter", "one-slot", 1)]
    [InlineData("shardkv", "checks-owner-early", 5)]
    [InlineData("shardkv", "ids-stay-behind", 27)]
    [InlineData("percolator", "commit-unchecked", 2)]
    public void A_swarm_finds_a_planted_bug_within_100_trials(string name, string bug, int witness) =>
        FindFailure(Read(name), Enumerable.Range(1, 100), witness, $"bug={bug}");

    [SlowTheory]
    [InlineData(1, 6)]
    [InlineData(101, 102)]
    [InlineData(201, 253)]
    [InlineData(301, 320)]
    [InlineData(401, 412)]
    public void A_swarm_finds_a_forgotten_lease_within_100_trials(int firstSeed, int witness)
    {
        string text = Read("lease");

        ScenarioCell found = FindFailure(
            text,
            Enumerable.Range(firstSeed, 100),
            witness,
            "bug=forgets-lease"
        );

        Assert.False(Fails(SwarmTrial(text, (int)found.Seed)));
    }

    [Theory]
    [InlineData("gset", "down=4s", "Held Failed Unknown")]
    [InlineData("gset", "down=7s", "Held Held Unknown")]
    [InlineData("txn", "cas=true", "Held")]
    [InlineData("txn", "cas=false", "Failed")]
    [InlineData("counter", "bug=adds-twice", "Failed")]
    [InlineData("counter", "bug=one-slot", "Failed")]
    [InlineData("counter", "bug=no-gossip", "Failed")]
    public void One_run_gives_the_predicted_verdicts(string name, string set, string verdicts) =>
        Assert.Equal(verdicts, Verdicts(Run(Read(name), set)));

    [Fact]
    public void Deletes_in_a_correct_register_are_neither_stale_nor_lost() =>
        TestScenario.AssertHeld(
            Run(
                Read("abd")
                    .MustReplace("kind: register", "lasts: 3s, mix: {read: 40%, write: 20%, delete: 40%}")
                    .MustReplace(
                        "expect:",
                        "expect:\n  - that: lost_writes == 0\n  - that: stale_reads == 0\n  - that: "
                            + "history(load) is eventual"
                    )
            )
        );

    [SlowFact]
    public void The_counterexample_of_a_reply_before_a_sync_names_the_lost_write()
    {
        string text = Read("abd");

        ScriptExplanation found = TestScenario
            .Run(FindFailure(text, Enumerable.Range(1, 100), witness: 3, "bug=reply-before-sync"))
            .Expectations[0]
            .Explanation!;

        Assert.Equal("lost in a crash", found.Mechanism);
        Assert.Contains(found.Steps, step =>
            step.Role == StepRole.Evidence
            && step.Source.EndsWith("disk.put(key, row);", StringComparison.Ordinal)
        );
        Assert.Equal("return row.value;", found.Failure.Source);
    }

    [SlowTheory]
    [InlineData("shardkv", "installs-twice", 1, "n >= known", "\"k1\":4")]
    [InlineData("percolator", "ignores-locks", 5, "disk.put(key, row)", "lock.items[]=32")]
    [InlineData("percolator", "never-rolls-forward", 2, "disk.put(key, row)", "removes lock.items[]=17")]
    [InlineData("percolator", "never-rolls-forward", 2, "never-rolls-forward", "finish(\"k2\", 34, 0)")]
    public void A_counterexample_shows_the_decisive_step_of_another_request(
        string name,
        string bug,
        int seed,
        string source,
        string text
    ) =>
        Assert.Contains(
            TestScenario.Run(SwarmTrial(Read(name), seed, $"bug={bug}")).Expectations[0].Explanation!.Steps,
            step =>
                step is { Role: StepRole.Evidence, Request: "-" or "others" }
                && step.Source.Contains(source, StringComparison.Ordinal)
                && step.Text.Contains(text, StringComparison.Ordinal)
        );

    [Fact]
    public void A_lost_write_that_no_reply_depended_on_is_not_the_cause()
    {
        // Reads are wrong because they ignore the disk. Node c always crashes before its method replies.
        const string Members =
            "get() { return null; } async put(k, v) { self.replicas[2].send.keep(k, v); await sleep(200); } "
            + "async keep(k, v) { self.disk.put(k, v); await sleep(500); await self.disk.sync(); }";
        const string Rest =
            "faults: [{id: f, at: 50ms, for: 1ms, every: 100ms, until: 3s, inject: crash, nodes: [c]}]\n"
            + "expect: [{that: history(load) is linearizable}]";

        ScriptExplanation found = Run(Of(Members, rest: Rest)).Expectations[0].Explanation!;

        Assert.Contains(found.Steps, step =>
            step.Request != "-" && step.Text.Contains("has lost", StringComparison.Ordinal)
        );
        Assert.Empty(found.Anomalies);
    }

    [SlowFact]
    public void The_counterexample_of_a_missing_write_back_ends_with_the_read()
    {
        string text = File.ReadAllText(Repository.PathOf("scenarios", "quorum-register.yaml"));

        ScriptExplanation found = Run(text, "design=no-write-back").Expectations[0].Explanation!;

        Assert.Equal("return (await this.collect(key)).value;", found.Failure.Source);
    }

    [SlowTheory]
    [InlineData("none", "read-index", "Held")]
    [InlineData("local-reads", "local", "Failed")]
    public void Raft_as_a_script_has_the_verdict_of_the_built_in_one(string bug, string reads, string verdict)
    {
        string script =
            Read("raft").MustReplace("timeout: 1s", "timeout: 1s, roam: 50%")
            + "faults: [{id: cut, at: 4s, for: 5s, inject: partition, roles: [leader]}]";

        Assert.Equal(verdict, Verdicts(Run(script, $"bug={bug}")));
        Assert.Equal(verdict, Verdicts(Run(BuiltIn(script, reads), "bug=none")));
    }

    [SlowTheory]
    [InlineData("p50(latency) < 1s")]
    [InlineData("p90(latency) < 1s")]
    [InlineData("messages_sent > 0")]
    public void Raft_as_a_script_costs_within_a_tenth_of_the_built_in_one(string metric)
    {
        string script = Read("raft").MustReplace("history(load) is linearizable", metric);
        static double ValueOf(string text) =>
            double.Parse(
                Run(text, "bug=none").Expectations[0].Was.TrimEnd('m', 's'),
                CultureInfo.InvariantCulture
            );

        Assert.InRange(ValueOf(script) / ValueOf(BuiltIn(script, "read-index")), 0.9, 1.1);
    }

    [SlowFact]
    [Generator]
    public void Each_step_of_the_guide_has_its_stated_verdict()
    {
        string[] blocks = File.ReadAllText(Repository.PathOf("src", "docs", "protocols.md"))
            .ReplaceLineEndings("\n")
            .Split("```");
        string[] BlocksOf(string language) =>
            [
                .. blocks
                    .Where(one => one.StartsWith(language + "\n", StringComparison.Ordinal))
                    .Select(one => one[(language.Length + 1)..]),
            ];
        (string[] yaml, string[] code) = (BlocksOf("yaml"), BlocksOf("js"));

        // A later method of a class replaces an earlier one.
        static string Step(string scenario, string type, string methods = "") =>
            scenario.MustReplace(
                "register.js",
                $"|\n{type.TrimEnd()[..^1]}{methods}}}".Replace("\n", "\n  ", StringComparison.Ordinal)
            );
        string outage = yaml[0] + yaml[1];

        Assert.Equal("Failed", Verdicts(Run(Step(yaml[0], code[0]))));
        Assert.Equal("Held", Verdicts(Run(Step(yaml[0], code[1]))));
        Assert.Equal("Failed", Verdicts(Run(Step(outage, code[1]))));
        Assert.Equal("Held", Verdicts(Run(Step(outage, code[1], code[2]))));
        FindFailure(Step(outage, code[1], code[2]), Enumerable.Range(1, 200), witness: 2);
        AssertSwarmHolds(Step(outage, code[1], code[2] + code[3]));
    }

    private static string BuiltIn(string script, string reads) =>
        script.MustReplace(
            "kind: actors, run: Raft, call-timeout: 250ms",
            $"kind: kv-store, protocol: raft, raft: {{reads: {reads}, heartbeat-interval: 150ms, "
                + "election-timeout-min: 400ms, election-timeout-max: 1s}"
        );
}
