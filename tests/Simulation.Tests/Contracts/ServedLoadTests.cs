using Simulation.Catalogue;
using Simulation.Catalogue.Workloads;
using Simulation.Components.Workloads;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Compares the workloads that validation accepts for a component with those it really serves.</summary>
public sealed class ServedLoadTests
{
    private const string Scenario = """
        scenario: v1
        name: served
        seed: 3
        duration: 4s
        topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
        components:
          asked: {ASKED}
          base: {kind: kv-store, protocol: raft}
          books: {kind: database, isolation: serializable, shards: 1}
          web: {kind: service}
        workload:
          - {name: clients, kind: KIND, clients: {lab: 2}, target: TARGET, think: 20ms, keys: {count: 2}}
        """;

    public static TheoryData<string> Targets =>
        [
            .. StoreProtocol.All.Select(protocol => "kind: kv-store, protocol: " + protocol.Name),
            "kind: kv-store, conflict: merge, crdt: {type: or-set}",
            "kind: kv-store, protocol: crdt, crdt: {type: counter}",
            "kind: kv-store, failover: aurora",
            "kind: database",
            "kind: database, replication: {protocol: quorum}",
            "kind: database, isolation: serializable, index: {kind: global, update: transactional}",
            "kind: cache, of: base",
            "kind: cache, of: base, pattern: write-through",
            "kind: cache, of: base, pattern: write-behind",
            "kind: derived-store, source: books, sink: base, by: dual-writes",
            "kind: service",
            "kind: service, calls: [base]",
            "kind: service, calls: [web, base]",
            "kind: broadcast",
            "kind: membership",
            "kind: traffic-router, target: web, order: [lab]",
        ];

    [SlowTheory]
    [MemberData(nameof(Targets))]
    public void A_workload_is_rejected_exactly_if_none_of_its_operations_are_served(string target)
    {
        ScenarioCell cell = TestScenario.Load(TextFor(target, "register", "web"))[0];
        foreach (WorkloadKind kind in WorkloadCatalog.All.Where(IsOfOneKey))
        {
            RunResult run = TestScenario.Run(
                cell with
                {
                    Workloads = [cell.Workloads[0] with { Kind = kind.Name, Target = "asked" }],
                }
            );

            Assert.Equal(
                (kind.Name, ObservedSupport(run)),
                (kind.Name, DeclaredSupport(TextFor(target, kind.Name, "asked")))
            );
        }
    }

    [Fact]
    public void An_unsupported_workload_suggests_the_protocols_that_support_it()
    {
        Problem problem = Assert.Single(
            ProblemsIn(TextFor("kind: kv-store, protocol: quorum", "set", "asked"))
        );

        Assert.Equal("'asked' supports none of the operations of a workload of kind 'set'", problem.Message);
        Assert.Equal(
            "it supports register, cas-register, causal-pairs, visibility; a kv-store supports 'set' by protocol "
                + "raft, fast-read, follower-read, prefix-read, chain, craq, primary-backup, crdt (type: or-set)",
            problem.Suggestion
        );
    }

    private static bool IsOfOneKey(WorkloadKind kind) =>
        kind is { Language: ClientLanguage.Keys, AsksQueries: false, Name: not LockWorkload.Name };

    /// <summary>Classifies a run by whether each type of operation ever succeeded.</summary>
    private static string ObservedSupport(RunResult run)
    {
        bool[] served =
        [
            .. run.Workloads[0]
                .History.Operations.GroupBy(operation => operation.Function)
                .Select(group => group.Any(operation => operation.IsAnswered)),
        ];
        Assert.NotEmpty(served);
        return served.All(some => some) ? "served"
            : served.Any(some => some) ? "served in part"
            : "refused";
    }

    private static string DeclaredSupport(string text) =>
        ProblemsIn(text) switch
        {
            [] => "served",
            [{ Severity: ProblemSeverity.Warning }] => "served in part",
            _ => "refused",
        };

    private static IReadOnlyList<Problem> ProblemsIn(string text) =>
        [
            .. ScenarioLoader
                .Load("test.yaml", text, new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null })
                .Problems.Where(problem => !TestScenario.IsAboutUncalledComponent(problem.Message)),
        ];

    internal static string TextFor(string component, string kind, string target) =>
        Scenario
            .Replace("ASKED", component, StringComparison.Ordinal)
            .Replace("KIND", kind, StringComparison.Ordinal)
            .Replace("TARGET", target, StringComparison.Ordinal);
}
