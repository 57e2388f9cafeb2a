using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>
/// The audit counts as lost exactly the acknowledged writes that a script cannot read back, and a call that
/// definitely failed has written nothing. The script uses only the store's replies, and the audit its ground truth.
/// </summary>
[Landing]
public sealed class ScriptWriteLawTests
{
    [SlowFact]
    [Generator]
    public void A_script_and_the_audit_agree_on_every_write() => Law.AssertHolds(Check);

    private static LawCase? Check(int seed)
    {
        string text = Generate(seed);
        if (TestScenario.Problems(text) is [string problem, ..])
        {
            return problem.Contains("transaction", StringComparison.Ordinal)
                ? null
                : new LawCase(problem, text);
        }

        RunResult run = ArchitectureRunner.Run(text);
        string unmet = FaultScenario.UnmetExpectations(run);
        return new LawCase(
            unmet.Length > 0 ? unmet
                : run.Expectations[0].Was == run.Expectations[1].Was ? null
                : $"the script misses {run.Expectations[0].Was} writes, and the audit {run.Expectations[1].Was}",
            text
        );
    }

    private static string Generate(int seed)
    {
        ArchitectureBuilder choices = LawDesign.ChoicesOf(seed);
        string product = ArchitecturePart.Products[seed % ArchitecturePart.Products.Count].Name;
        string write = choices.Pick(
            "db.put(key, {a: 1})",
            "db.putIfAbsent(key, 'same')",
            "db.add(key, 1)",
            "db.transaction(tx => tx.put(key, 1))"
        );
        string call = choices.Pick("store", "api.store", "edge.store", "web.relay");
        string policy = choices.Pick(
            "",
            "pools: {db: {size: 2, timeout: 200ms}},",
            "policy: {bulkhead: {limit: 2}},"
        );
        string node = choices.Pick("a1", "a1", "a2");
        string others = string.Join(", ", "a1 a2 a3 b1 b2 b3".Split(' ').Where(one => one != node));
        string failover =
            $"inject: partition, groups: [[{node}], [{others}]]}}, "
            + $"{{id: g, at: 6s, for: 50s, inject: crash, nodes: [{node}]";
        string fault = choices.Pick(
            failover,
            failover,
            $"inject: pause, nodes: [{node}]",
            "inject: partition, groups: [[s1], [a1, a2, a3]]",
            "inject: crash, nodes: [s1]"
        );

        // Cassandra's default level reads one replica, which may lack a write that another one keeps.
        string level = product == "cassandra" ? ", {level: 'all'}" : "";
        return $$$"""
            scenario: v1
            name: script-writes-{{{seed}}}
            seed: {{{seed}}}
            duration: 60s
            topology:
              regions: {lab: {nodes: [a1, a2, a3, b1, b2, b3, s1, s2]}}
            components:
              {{{LawDesign.Store($"product: {product}")}}}
              api: {kind: service, runs-on: [s1], {{{policy}}} endpoints: {store: {run: store}} }
              web: {kind: service, runs-on: [s2], endpoints: {relay: {run: relay}} }
              edge: {kind: gateway, runs-on: [s2], routes: [{to: api}]}
            workload: [{name: w, target: {{{(
                call == "store" ? "db" : call.Split('.')[0]
            )}}}, run: user, rate: 10/s, timeout: 4s, starts: 2s, lasts: 6s}]
            faults: [{id: f, at: 4s, for: 2s, optional: true, {{{fault}}} }]
            expect: [{that: script.missing >= 0}, {that: lost_writes >= 0}]
            script: |
              export async function store(key) { await {{{write}}}; count("acknowledged", key); }
              export const relay = key => api.store(key);
              const mayExist = new Map();
              export async function user({id}) {
                mayExist.set(`k${id}`, await {{{call}}}(`k${id}`).then(() => true, error => error.unknown));
              }
              export async function verify() {
                for (const [key, may] of mayExist) {
                  const exists = await db.get(key{{{level}}}) !== null;
                  check("failed-has-no-effect", may || !exists, key);
                  if (!exists && count("acknowledged", key) > 1) count("missing");
                }
              }
            """;
    }
}
