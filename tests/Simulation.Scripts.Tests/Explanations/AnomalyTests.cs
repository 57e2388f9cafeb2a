using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Scripts.Tests.Explanations;

public sealed class AnomalyTests
{
    [SlowTheory]
    [InlineData("lost-update", "lost update")]
    [InlineData("blind-overwrite", "lost update")]
    [InlineData("both-absent", "check-then-act race")]
    [InlineData("write-skew", "write skew")]
    [InlineData("read-skew", "read skew")]
    [InlineData("unknown-outcome", "unknown outcome")]
    [InlineData("retried-write", "retried write, unknown outcome")]
    [InlineData("partial-failure", "partial failure")]
    [InlineData("crash", "interrupted handler")]
    public void A_planted_anomaly_is_named(string design, string mechanism) =>
        Assert.Equal(mechanism, ExplanationOf(Run(Planted, design)).Mechanism);

    [SlowTheory]
    [InlineData("serial")]
    [InlineData("rolled-back")]
    [InlineData("other-key")]
    [InlineData("cas-loop")]
    [InlineData("locked")]
    public void No_anomaly_is_claimed_if_the_keys_of_the_check_have_none(string design)
    {
        ScriptExplanation explanation = ExplanationOf(Run(Planted, design));

        Assert.Empty(explanation.Anomalies);
        Assert.Contains(explanation.Steps, step => step.Text == "db.get(\"b\") = 1");
    }

    [Fact]
    public void A_stale_entry_is_traced_to_the_delete_that_failed() =>
        Assert.Equal(
            "Failed invalidation",
            ExplanationOf(Run(Read("tests/data/explanations/failed-invalidation.yaml"))).Anomalies[0].Name
        );

    [Fact]
    public void A_redelivery_is_attributed_to_the_request_that_published() =>
        Assert.Equal(
            "Redelivered message: send() ran twice for users#2, with the same message.",
            ExplanationOf(Run(Read("tests/data/explanations/redelivery.yaml"))).Anomalies[0].ToString()
        );

    [SlowTheory]
    [InlineData("scenarios/flash-sale.yaml", "read-then-write", "lost update")]
    [InlineData("scenarios/move-tenant.yaml", "second-pass", "phantom row")]
    [InlineData("scenarios/move-tenant.yaml", "lagging-standby", "missed row")]
    [InlineData("scenarios/flash-sale.yaml", "failover", "write lost in a failover")]
    [InlineData("scenarios/double-delete.yaml", "delete-once", "stale cache fill, stale read")]
    [InlineData("scenarios/double-delete.yaml", "too-early", "stale cache fill, stale read")]
    [InlineData("scenarios/double-delete.yaml", "crash", "stale cache fill, stale read, interrupted handler")]
    [InlineData(
        "tests/data/explanations/idempotency-key.yaml",
        "check-then-record",
        "retried request, check-then-act race"
    )]
    [InlineData(
        "tests/data/explanations/idempotency-key.yaml",
        "release-on-error",
        "retried request, unknown outcome"
    )]
    [InlineData("scenarios/expiring-lock.yaml", "fixed-ttl", "lost update, expired key")]
    [InlineData("scenarios/expiring-lock.yaml", "paused", "lost update, expired key")]
    [InlineData("scenarios/unique-name.yaml", "read-then-write", "check-then-act race")]
    [InlineData("scenarios/unique-name.yaml", "partition", "two winners, stale replica")]
    [InlineData("scenarios/dual-write.yaml", "publish-once", "partial failure")]
    [InlineData("scenarios/dual-write.yaml", "crash", "interrupted handler")]
    [InlineData("tests/data/explanations/move-tenant.yaml", "flip", "write to another store")]
    [InlineData("tests/data/explanations/move-tenant.yaml", "directory-stop", "write to another store")]
    public void A_failing_design_names_its_mechanism(string file, string design, string mechanism) =>
        Assert.Equal(mechanism, ExplanationOf(Run(Read(file), design)).Mechanism);

    [SlowFact]
    public void A_key_that_never_expires_is_traced_to_the_add_that_created_it() =>
        Assert.Equal(
            "lost ttl",
            ExplanationOf(Run(Read("tests/data/explanations/key-never-expires.yaml"))).Mechanism
        );

    [SlowFact]
    public void A_commit_on_only_one_shard_is_not_a_lost_update()
    {
        string mechanism = ExplanationOf(Run(Read("tests/data/explanations/partial-commit.yaml"))).Mechanism;

        Assert.Contains("partial commit", mechanism, StringComparison.Ordinal);
        Assert.DoesNotContain("lost update", mechanism, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("early-message", "message before commit", "users#1 send")]
    [InlineData("skew", "write skew", "shifts#1 leave 2")]
    public void Handlers_of_one_request_are_told_apart(string file, string mechanism, string lane)
    {
        ScriptExplanation explanation = ExplanationOf(Run(Read($"tests/data/explanations/{file}.yaml")));

        Assert.Equal(mechanism, explanation.Mechanism);
        Assert.Contains(explanation.Steps, step => step.Request == lane);
        Assert.Contains(explanation.Steps, step => step is { Text: "commit", Role: not StepRole.Detail });
    }

    [SlowTheory]
    [InlineData("await Promise.all(keys.map(async k => { await db.get(k); check('fails', k !== 'b'); }));")]
    [InlineData("await Promise.all(keys.map(k => db.get(k))); keys.forEach(k => check('fails', k !== 'b'));")]
    public void A_check_among_parallel_reads_is_explained_by_its_own_read(string code)
    {
        string text = Planted.Replace(
            "verify() {",
            $"verify() {{ const keys = ['a', 'b', 'c']; {code}",
            StringComparison.Ordinal
        );

        Assert.Equal(
            ["db.get(\"b\") = 1", "check(\"fails\") failed"],
            ExplanationOf(Run(text, "serial"))
                .Steps.Where(step => step.Request == "verify")
                .Select(step => step.Text)
        );
    }

    [SlowTheory]
    [InlineData("tx.get('a', {forUpdate: true})", """tx.get("a", {forUpdate: true}) = 1""")]
    [InlineData("tx.scan('a', 'b', {forUpdate: true})", """tx.scan("a", "b", {forUpdate: true}) = 1 row""")]
    public void A_step_shows_that_its_read_locks_rows(string call, string expected)
    {
        string text = $$$"""
            scenario: v1
            name: locks
            duration: 3s
            components: {db: {product: patroni, isolation: read-committed}}
            workload: [{name: w, target: db, run: go, rate: 2/s, starts: 1s}]
            script: |
              export const setup = () => db.put('a', 1);
              export const go = () => db.transaction(async tx => check('absent', await {{{call}}} === null));
            """;

        Assert.Contains(ExplanationOf(Run(text)).Steps, step => step.Text == $"db: {expected}");
    }

    [SlowFact]
    public void A_lost_write_is_named_by_its_call_and_position() =>
        Assert.Matches(
            """first: db\.cas\("stock", \d+, \d+\) = true at test\.yaml:\d+:\d+, request buyers#\d+""",
            Run(Read("scenarios/flash-sale.yaml"), "failover")
                .Writes.Single(one => one.Component == "db")
                .Explanations[0]
                .Because
        );

    [SlowFact]
    public void One_race_in_the_middle_of_a_long_run_is_found()
    {
        RunResult run = Run(
            """
            scenario: v1
            name: long
            duration: 250s
            components: {db: {product: patroni}}
            workload: [{name: users, target: db, run: user, rate: 80/s, arrival: constant, starts: 2s}]
            script: |
              let expected = 0;
              export async function user({id}) {
                const value = await db.get("n");
                if (id === 9000) await sleep(18);
                await db.put("n", value + 1);
                expected++;
              }
              export const verify = async () => check("exact", await db.get("n") === expected);
            """
        );

        Assert.Equal(
            ["users#9000", "users#9001"],
            ExplanationOf(run)
                .Steps.Where(step => step.Role == StepRole.Evidence)
                .Select(step => step.Request)
                .Distinct(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void A_trial_is_not_explained_and_has_the_same_fingerprint()
    {
        string text = Read("tests/data/explanations/redelivery.yaml");

        RunResult trial = TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]);

        Assert.Equal(
            (Judgement.Failed, null),
            (trial.Expectations[0].Judgement, trial.Expectations[0].Explanation)
        );
        Assert.Equal(Run(text).Fingerprint, trial.Fingerprint);
    }

    private static string Planted => Read("tests/data/explanations/anomalies.yaml");

    private static string Read(string file) => File.ReadAllText(Repository.PathOf(file.Split('/')));

    private static RunResult Run(string text, string? design = null) =>
        TestScenario.Run(TestScenario.Load(text, design is null ? [] : [$"design={design}"]).Single());

    private static ScriptExplanation ExplanationOf(RunResult run) =>
        run.Expectations.Select(one => one.Explanation).OfType<ScriptExplanation>().First();
}
