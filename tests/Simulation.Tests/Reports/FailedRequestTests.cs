using System.Text.Json;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Json;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

public sealed class FailedRequestTests
{
    /// <summary>The last of three services is overloaded throughout, and the first is down for a second.</summary>
    private static readonly Lazy<RunResult> Chain = new(() =>
        TestScenario.Run(
            TestScenario.Load(
                """
                scenario: v1
                name: chain
                duration: 10s
                warmup: 1s
                topology: {regions: {lab: {nodes: [a, b, c]}}}
                components:
                  web: {kind: service, calls: [api], workers: 100, runs-on: [a]}
                  api: {kind: service, calls: [stock], workers: 100, runs-on: [b]}
                  stock: {kind: service, workers: 1, service-time: 50ms, queue: {limit: 1}, runs-on: [c]}
                workload: [{name: users, target: web, rate: 40/s, timeout: 500ms, mix: {read: 100%}}]
                faults:
                  - {id: down, at: 6s, for: 1s, inject: crash, nodes: [a]}
                expect:
                  - {that: availability > 99%, during: 3s..10s}
                  - {that: availability < 1%}
                """
            )[0]
        )
    );

    [Fact]
    public void A_failed_call_of_a_script_belongs_to_the_component_that_it_called()
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                """
                scenario: v1
                name: two-stores
                duration: 5s
                warmup: 1s
                topology: {regions: {lab: {nodes: [a, b]}}}
                components:
                  db: {kind: kv-store, protocol: raft, runs-on: [a]}
                  audit: {kind: kv-store, protocol: raft, runs-on: [b]}
                workload: [{name: users, target: db, run: visit, rate: 10/s, timeout: 200ms}]
                faults: [{id: stall, at: 2s, for: 2s, inject: pause, nodes: [b]}]
                script: |
                  export async function visit() {
                    await db.get("k");
                    await audit.get("k");
                  }
                expect: [{that: availability(of=requests) > 99%}]
                """
            )[0]
        );

        Assert.Equal(["audit"], run.Workloads[0].Failures.Select(one => one.Component).Distinct());
        Assert.Contains("(audit: ", run.Expectations[0].Because, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failure_is_attributed_to_the_component_that_caused_it()
    {
        IReadOnlyList<FailureOutcome> failures = Chain.Value.Workloads[0].Failures;

        Assert.Equal(("stock", "queue full"), (failures[0].Component, failures[0].Reason));
        Assert.Contains(failures, one => one.Component == "web" && one.First >= SimTime.Zero + 6.Seconds);
        Assert.DoesNotContain(failures, one => one.Component == "api");
    }

    [Fact]
    public void A_failed_optional_step_is_not_blamed_for_a_failed_request()
    {
        const string Scenario = """
            scenario: v1
            name: steps
            duration: 2s
            components:
              web:
                kind: service
                endpoints: {home: {steps: [{call: ads, optional: true}, {call: stock}]}}
              ads: {kind: service, errors: 100%}
              stock: {kind: service, errors: 100%}
            workload: [{name: users, target: web, rate: 10/s, mix: {read: 100%}}]
            """;

        RunResult run = TestScenario.Run(TestScenario.Load(Scenario)[0]);

        FailureOutcome failure = Assert.Single(run.Workloads[0].Failures);
        Assert.Equal(("stock", "application error"), (failure.Component, failure.Reason));
    }

    [Fact]
    public void The_reasons_add_up_to_the_failed_requests()
    {
        WorkloadOutcome workload = Chain.Value.Workloads[0];

        Assert.Equal(
            workload.Windows[0].Refused + workload.Windows[0].Lost,
            workload.Failures.Sum(one => one.Count)
        );
    }

    [Fact]
    public void Replay_stops_at_the_first_failed_request_of_the_window()
    {
        IEnumerable<Operation> sent = Chain
            .Value.Workloads[0]
            .History.InvokedIn(SimTime.Zero + 3.Seconds, SimTime.MaxValue);

        Assert.Equal(
            sent.Where(one => !one.IsAnswered).Min(one => one.Completed),
            FailureSignature.MomentOf(Chain.Value)
        );
        Assert.Contains("(stock: queue full)", Chain.Value.Expectations[0].Because, StringComparison.Ordinal);
    }

    [Fact]
    public void A_check_that_wanted_more_failures_names_no_request() =>
        Assert.Null(Chain.Value.Expectations[1].At);

    [Fact]
    public void The_failure_signature_keeps_faults_that_began_after_the_first_failed_request() =>
        Assert.Equal(Chain.Value.Faults[0].Class, FailureSignature.Of(Chain.Value)!.FaultClasses);

    [Fact]
    public void Every_format_has_the_reasons()
    {
        Report report = new([Chain.Value]);
        var facts = new TerminalFacts(null, null, 1, 80, false, report.Exit);
        using var json = JsonDocument.Parse(JsonText.Write(RunJson.Of(Chain.Value)));

        Assert.Matches(
            @"stock: queue full +\d+\n",
            TerminalReport.Plain(TerminalReport.Compose(report, facts))
        );
        Assert.Contains("| stock: queue full |", SummaryMarkdown.Write(report, []), StringComparison.Ordinal);
        Assert.Contains(">stock: queue full</th>", HtmlReport.Write(report), StringComparison.Ordinal);
        JsonElement first = json.RootElement.GetProperty("workloads")[0].GetProperty("failures")[0];
        Assert.Equal("the service is overloaded", first.GetProperty("error").GetString());
    }

    [Theory]
    [InlineData("nobody took it", "no replica accepted the request")]
    [InlineData("shop: the circuit is open", "circuit breaker open")]
    [InlineData("pg did not answer", "call timed out")]
    [InlineData("an error of an extension: code 7", "an error of an extension: code 7")]
    public void An_error_has_a_readable_label(string error, string label) =>
        Assert.Equal(label, new FailureOutcome("x", error, 1, SimTime.Zero).Reason);
}
