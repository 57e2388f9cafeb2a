using System.Text.Json;
using Simulation.Results.Running;
using Simulation.Scripts.Tests.Actors;
using Simulation.Scripts.Tests.Targets;
using Simulation.Testing.Schedules;

namespace Simulation.Scripts.Tests.Runbooks;

public sealed class PhantomTests
{
    /// <summary>Plays one step every 50 ms, and formats the outcome as <see cref="PlayedSchedule"/> does.</summary>
    private const string Player = """
        const show = rows => rows.map(row => row.value).join() || "none";
        async function play(schedule, table) {
          for (const [row, value] of [["x", 10], ["y", 20], ["z", 30]]) await db.put(table + row, value);
          const steps = schedule.split("; ").map(step => step.split(" "));
          const [results, start] = [steps.map(() => "-"), Date.now()];
          await Promise.all(["A", "B", "C"].map(name => {
            let index = -1;
            const end = text => {
              const position = Math.floor((Date.now() - start) / 50);
              if (index >= 0) results[index] = position > index ? `${text} @${position + 1}` : text;
            };
            return db.transaction(async tx => {
              for (const [next, [session, verb, rows, number]] of steps.entries()) {
                if (session !== name) continue;
                await sleep(Math.max(0, start + 50 * (index = next) - Date.now()));
                if (verb === "commit") return;
                if (verb === "abort") fail("abort");
                if (verb === "insert") await tx.putIfAbsent(table + rows, +number);
                if (verb === "delete") await tx.delete(table + rows);
                if (verb === "write") await tx.put(table + rows, +number);
                const options = {limit: number && +number, forUpdate: verb === "claim"};
                end(rows.length > 1 ? show(await tx.scan(table + rows[0], table + rows[1], options)) : "ok");
              }
            }).then(() => end("ok"), error => end(error.component ? "error" : "ok"));
          }));
          return `${results.join("; ")} => ${show(await db.scan(table + "p", table + "z"))}`;
        }
        """;

    public static MatrixTheoryData<string, string> Levels =>
        new(
            ["patroni", "mysql-orchestrator"],
            ["read-uncommitted", "read-committed", "repeatable-read", "serializable"]
        );

    [Theory]
    [MemberData(nameof(Levels))]
    public void A_script_gets_the_rows_waits_and_errors_of_the_real_server(string product, string level) =>
        new TargetScenario(
            $"db: {{product: {product}, kind: database, isolation: {level}{DeadlockTimeoutOf(product)}}}",
            $$"""
            {{Player}}
            async function test() {
              const schedules = {{JsonSerializer.Serialize(PhantomSchedules.All)}};
              const real = {{JsonSerializer.Serialize(
                File.ReadAllLines(PhantomSchedules.RecordOf(product, level))
            )}};
              for (const [round, one] of schedules.entries()) same(await play(one, `t${round}/`), real[round]);
            }
            """
        )
        {
            Seconds = 25,
        }.Run();

    [Theory]
    [InlineData("product: patroni, isolation: read-committed")]
    [InlineData("product: mysql-orchestrator, isolation: repeatable-read")]
    [InlineData("product: mongodb, isolation: snapshot-isolation")]
    [InlineData("product: cockroachdb, isolation: serializable, shards: 2")]
    [InlineData("product: cockroachdb, isolation: read-committed, shards: 2")]
    [InlineData("product: spanner, isolation: repeatable-read")]
    [InlineData("product: spanner, isolation: serializable, shards: 2")]
    [InlineData("isolation: read-committed, shards: 3")]
    public void Workers_that_lock_the_first_row_take_each_job_once(string options) =>
        new TargetScenario(
            $"db: {{kind: database, {options}}}",
            """
            async function take(tx) {
              const [job] = await tx.scan("job/", "job/~", {limit: 1, forUpdate: true});
              if (job) await tx.delete(job.key);
              return job?.value;
            }
            async function test() {
              const [jobs, taken] = [[1, 2, 3, 4, 5, 6], []];
              for (const job of jobs) await db.put(`job/${job}`, job);
              await Promise.all([1, 2, 3].map(async worker => {
                for (let job = 0; job !== undefined; await sleep(7 * worker))
                  if (job = await db.transaction(take).catch(() => 0)) taken.push(job);
              }));
              same(taken.sort(), jobs);
            }
            """
        )
        {
            Seconds = 20,
        }.Run();

    [Theory]
    [InlineData("reread", "phantom read")]
    [InlineData("book", "phantom write skew")]
    [InlineData("copy", "phantom row")]
    public void A_failed_check_shows_the_phantom(string function, string mechanism)
    {
        ScriptExplanation explanation = Run(function, "read-committed").Explanation!;

        Assert.Equal(mechanism, explanation.Mechanism);
        Assert.Contains(explanation.Steps, step =>
            step.Role == StepRole.Evidence && step.Request == "users#2"
        );
    }

    [Fact]
    public void No_phantom_is_claimed_for_a_row_beyond_the_limit() =>
        Assert.Empty(Run("beyond", "read-committed").Explanation!.Anomalies);

    [Theory]
    [InlineData("reread", "repeatable-read", Judgement.Held)]
    [InlineData("book", "repeatable-read", Judgement.Failed)]
    [InlineData("book", "serializable", Judgement.Held)]
    public void The_level_decides_which_phantoms_occur(string function, string level, Judgement verdict) =>
        Assert.Equal(verdict, Run(function, level).Judgement);

    /// <summary>The real player waits for the deadlock check, so here it must fall within the next step.</summary>
    private static string DeadlockTimeoutOf(string product) =>
        product == "patroni" ? ", deadlock-timeout: 60ms" : "";

    private static ExpectationOutcome Run(string function, string level) =>
        ActorScenario
            .Run(Runbook.Read("phantoms"), $"case={function}", $"level={level}")
            .Expectations.Single();
}
