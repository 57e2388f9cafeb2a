using Simulation.Catalogue;
using Simulation.Cli.Reference;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Tests every pair of a caller and a target in the reference's table of connections.</summary>
public sealed class ConnectionTests
{
    private static readonly string[] Databases = ["SQL", "SQL with standbys"];

    public static TheoryData<string, string> Accepted { get; } = Pairs(isAccepted: true);

    public static TheoryData<string, string> Rejected { get; } = Pairs(isAccepted: false);

    [SlowTheory]
    [MemberData(nameof(Accepted))]
    public void An_accepted_connection_serves_and_loses_nothing(string caller, string target)
    {
        string scenario = Find(caller, target)
            .Scenario.MustReplace("expect: [", "expect: [{that: lost_writes == 0}, ");

        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(TestScenario.Load(scenario)[0]));
    }

    [Theory]
    [MemberData(nameof(Rejected))]
    public void A_rejected_connection_is_a_validation_error(string caller, string target) =>
        Assert.Equal(
            ProblemCode.DoesNotFit,
            ConnectionsPage.FindError(Find(caller, target), LabCatalog.Kinds)?.Code
        );

    [Theory]
    [InlineData("it: {kind: service, calls: [topic]}", "sends reads to 'it'", "write: 100%")]
    [InlineData("it: {kind: gateway, routes: [{to: topic}]}", "sends reads to 'it'", "write: 100%")]
    [InlineData("it: {kind: service, calls: [topic, sql]}", "only reads from", "end of 'calls'")]
    [InlineData("it: {kind: service, calls: [group]}", "does not accept calls", "name a service")]
    [InlineData("it: {kind: service, calls: [sql], call-order: fan-out}", "has no effect", "parallel")]
    [InlineData(
        "it: {kind: service, calls: [sql], balance: {outliers: {}}}",
        "has no effect",
        "remove 'balance'"
    )]
    [InlineData("it: {kind: service, calls: [topic], idempotent: true}", "has no effect", "once: true")]
    [InlineData("it: {kind: gateway, routes: [{to: sql, together: [topic]}]}", "only reads", "own route")]
    [InlineData(
        "it: {kind: gateway, routes: [{to: sql}], limit: {rate: 5/s, shared: sql}}",
        "accepts transactions",
        "calls: [sql]"
    )]
    [InlineData(
        "it: {kind: cache, of: api}\n  api: {kind: service, calls: [topic]}",
        "cannot load",
        "consumers"
    )]
    [InlineData(
        "it: {kind: derived-store, by: outbox, source: sql, sink: topic}",
        "reads go to",
        "reads: source"
    )]
    [InlineData(
        "it: {kind: saga, steps: [{call: topic, lock: true, undo: true}, {call: sql}]}",
        "'lock'",
        "database"
    )]
    public void A_connection_that_cannot_work_names_an_alternative(
        string caller,
        string cause,
        string alternative
    )
    {
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            $$"""
            scenario: v1
            name: invalid
            duration: 10s
            topology: {regions: {lab: {nodes: 3} } }
            components:
              topic: {kind: message-broker}
              group: {kind: consumers, of: topic}
              sql: {kind: database, isolation: serializable}
              {{caller}}
            workload: [{name: w, target: it, rate: 10/s}]
            """,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Contains(loaded.Problems, problem =>
            problem.Severity == ProblemSeverity.Error
            && problem.Message.Contains(cause, StringComparison.Ordinal)
            && problem.Suggestion?.Contains(alternative, StringComparison.Ordinal) == true
        );
    }

    private static ExampleConnection Find(string caller, string target) =>
        ExampleConnection.All.Single(pair => pair.Caller == caller && pair.Target == target);

    private static TheoryData<string, string> Pairs(bool isAccepted) =>
        [
            .. ExampleConnection
                .All.Where(pair => IsAccepted(pair) == isAccepted)
                .Select(pair => (pair.Caller, pair.Target)),
        ];

    private static bool IsAccepted(ExampleConnection pair) =>
        pair.Caller switch
        {
            "cache `of`" => pair.Target is not ("topic" or "queue"),
            "outbox `source`" or "choreographed saga `steps`" => Databases.Contains(pair.Target),
            _ => true,
        };
}
