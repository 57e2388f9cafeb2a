using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Scripts.Tests.CallLayer;

public sealed class UnawaitedWorkTests
{
    [Fact]
    public void A_failed_call_that_verify_does_not_await_leaves_its_checks_unknown()
    {
        RunResult run = On(
                """
                export const user = () => db.put("k", 1);
                export function verify() {
                  [1, 500].forEach(async timeout => check("read", await db.get("k", {timeout}) === 1));
                }
                """
            )
            .Run();

        Assert.Equal(Judgement.Unknown, Assert.Single(run.Expectations).Judgement);
    }

    [Fact]
    public void A_test_of_a_list_of_promises_ends_the_run()
    {
        ScriptedSystem system = On(
            """
            export function user() { const all = []; all.push(db.cas("k", 5, 6)); check("won", all.every(x => x)); }
            """
        );

        Assert.Contains(
            "await Promise.all",
            Assert.ThrowsAny<Exception>(() => system.Run()).GetBaseException().Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_condition_can_choose_the_metric_of_work_after_the_return() =>
        On("""export function user({id}) { db.get("k").then(() => count(id <= 3 ? "early" : "late")); }""")
            .AssertHolds("script.early == 3", "script.late == 7");

    private static ScriptedSystem On(string script) =>
        new("db: {kind: kv-store, protocol: raft, runs-on: [far]}", script) { Load = "target: db" };
}
