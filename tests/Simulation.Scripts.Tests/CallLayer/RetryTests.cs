using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Scripts.Tests.CallLayer;

/// <summary>A round trip takes 100 ms, so an attempt with a timeout of 60 ms applies and times out.</summary>
public sealed class RetryTests
{
    private const string Raft = "db: {kind: kv-store, protocol: raft, runs-on: [far]}";
    private const string Sql = "db: {kind: database, isolation: read-committed, runs-on: [far]}";
    private const string CountApplied = """

        export async function verify() { for (let n = await db.get("n"); n > 0; n--) count("applied"); }
        """;

    [Theory]
    [InlineData("retry: {max: 2}")]
    [InlineData("retry: {max: 2}, bulkhead: {}")]
    [InlineData("hedge: {after: 10ms, max: 2}")]
    public void Each_attempt_of_a_policy_takes_effect(string policy) =>
        new ScriptedSystem(
            $"{Raft}\napi: {{kind: service, runs-on: [n1], policy: {{{policy}}}, endpoints: {{go: {{run: go}}}}}}",
            """
            export const user = () => api.go(null, {timeout: "8s"}).catch(error => check("unknown", error.unknown));
            export const go = () => db.add("n", 1, {timeout: "60ms"});
            """ + CountApplied
        ).AssertHolds("script.applied == 30", "duplicates == 10");

    [Fact]
    public void Each_attempt_of_a_workload_takes_effect() =>
        new ScriptedSystem(Raft, """export const user = () => db.add("n", 1);""" + CountApplied)
        {
            Load = "target: db, retry: {max: 2, attempt-timeout: 60ms}",
        }.AssertHolds("script.applied == 30", "duplicates == 10", "availability == 0%");

    [Theory]
    [InlineData("retry: {max: 2}")]
    [InlineData("retry: {max: 2}, bulkhead: {}")]
    [InlineData("hedge: {after: 10ms, max: 2}")]
    public void A_transaction_is_never_retried(string policy) =>
        new ScriptedSystem(
            $"{Sql}\napi: {{kind: service, runs-on: [n1], policy: {{{policy}}}, endpoints: {{go: {{run: go}}}}}}",
            """
            export const user = () => api.go().catch(error => check("definite", !error.unknown));
            export const go = () => db.transaction(tx => tx.put("k", 1), {timeout: "60ms"});
            """
        ).AssertHolds("api.attempts == 10");

    [Theory]
    [InlineData("for (const k of 'ab') { await db.putIfAbsent(k + id, 1); if (isFirst) fail('x'); }", 0)]
    [InlineData("for (const k of 'ab') await db.add(`n${id}`, 1);", 0)]
    [InlineData("for (const t of [60, 500]) await db.put(`n${id}`, 1, {timeout: t}).catch(() => {});", 10)]
    [InlineData(
        "await db.transaction(async tx => { for (const k of isFirst ? 'ab' : 'a') await tx.put(k + id, 1); });"
            + " if (isFirst) fail('x');",
        10
    )]
    public void A_duplicate_is_the_same_write_of_the_same_key(string body, int duplicates) =>
        new ScriptedSystem(
            Sql + "\napi: {kind: service, runs-on: [n1], endpoints: {go: {run: go}}}",
            $$"""
            export const user = ({id}) => api.go(id);
            export async function go(id) { const isFirst = count("tries", id) === 1; {{body}} }
            """
        )
        {
            Load = "target: api, timeout: 5s, retry: {max: 1, attempt-timeout: 2s}",
        }.AssertHolds($"duplicates == {duplicates}", "availability == 100%");

    [Theory]
    [InlineData(128, Judgement.Held)]
    [InlineData(129, Judgement.Unknown)]
    public void The_audit_is_unknown_past_its_limit(int writes, Judgement expected)
    {
        RunResult run = new ScriptedSystem(
            Raft + "\napi: {kind: service, runs-on: [far], endpoints: {go: {run: go}}}",
            $$"""
            export const user = ({id}) => id === 1 && api.go();
            export async function go() { for (let i = 0; i < {{writes}}; i++) await db.put(`k${i}`, 1); }
            """
        ).Run("duplicates == 0");

        Assert.Equal(expected, run.Expectations[0].Judgement);
    }

    [Fact]
    public void A_retried_request_repeats_only_the_write_of_the_same_line() =>
        new ScriptedSystem(
            $"{Raft}\napi: {{kind: service, runs-on: [n1], endpoints: {{go: {{run: go}}}}}}",
            """
            export const user = ({id}) => api.go(id);
            export async function go(id) {
              if (count("tries", id) === 1 || id <= 3) await db.put(`first/${id}`, 1);
              else for (let i = 0; i < 2; i++) await db.put(`second/${id}/${i}`, 1);
            }
            """
        )
        {
            Load = "target: api, retry: {max: 1, attempt-timeout: 60ms}",
        }.AssertHolds("script.tries == 20", "duplicates == 3");
}
