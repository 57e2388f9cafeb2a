using Simulation.Reports.Designs;
using Simulation.Results.Running;

namespace Simulation.Tests.Reports.Setup;

public sealed class ServedRowTests
{
    private const string Service = """
        duration: 8s
        components: {api: {kind: service, workers: 1000, service-time: 200ms}}

        """;

    [SlowFact, Landing]
    public void Only_the_side_with_a_majority_is_served() =>
        SetupScreen
            .Of(SetupScreen.RunCase("three-way-split"))
            .Shows(
                "Results\n served during 'cut' in a 100.0%\n served during 'cut' in b 0.0%\n served during "
                    + "'cut' in c 0.0%\n"
            );

    [Theory]
    [InlineData("{name: users, target: db, rate: 50/s}", "")]
    [InlineData(
        "{name: users, target: db, run: visit, rate: 25/s}",
        "script: 'export async function visit() { await db.put(\"a\", 0); await db.put(\"a\", 1); }'"
    )]
    public void The_row_equals_the_metric(string workload, string script)
    {
        Report report = SetupScreen.Run(
            $$"""
            duration: 8s
            components: {db: {kind: kv-store, protocol: raft} }
            workload: [{{workload}}]
            faults: [{id: down, at: 2s, for: 4s, inject: crash, roles: [leader]}]
            expect: [{that: served > 0%, during: down}]
            {{script}}
            """
        );
        HeadlineOutcome metric = report.Runs[0].Headlines.Single(one => one.Claim.Metric == "served");

        Assert.InRange(metric.Value!.Value, 0.01, 0.99);
        Assert.Equal(
            HeadlineRow.Format(metric.Value.Value, metric.Unit),
            ServedRows.Of(report).Single().Row.Cells[0].Text
        );
        SetupScreen.Of(report).Lacks("served during down");
    }

    [Fact]
    public void The_pauses_of_a_repeated_fault_do_not_count()
    {
        // The only replica is down five times for 2 s, so all 5 x 2 s x 50/s = 500 requests of that time fail.
        Report report = SetupScreen.Run(
            """
            duration: 60s
            components: {api: {kind: service}}
            workload: [{name: users, target: api, rate: 50/s, arrival: constant, fail-fast: true}]
            faults: [{id: down, at: 5s, for: 2s, every: 10s, until: 50s, inject: crash, service: api}]
            """
        );
        WindowOutcome window = report.Runs[0].Workloads[0].Windows[1];

        Assert.Equal((0, 500), (window.Succeeded, window.Refused + window.Lost));
        SetupScreen.Of(report).Shows("served during 'down' 0.0%\n");
    }

    [Fact]
    public void Requests_in_flight_do_not_lower_a_period_without_failures()
    {
        string screen = SetupScreen.Of(
            Service
                + "workload: [{name: users, target: api, rate: 50/s}]\nfaults: [{id: slow, at: 2s, for: 5s, "
                + "inject: slow-service, service: api, add: 10ms}]"
        );

        screen.Shows("Results\n served during 'slow' 100.0%\n");
        screen.Lacks("answered only after");
    }

    [Fact]
    public void Requests_that_only_outlast_a_fault_have_their_own_row() =>
        SetupScreen
            .Of(
                Service
                    + "workload: [{name: users, target: api, rate: 50/s, timeout: 9s}]\nfaults: [{id: hang, "
                    + "at: 2s, for: 3s, inject: pause, service: api}]"
            )
            .Shows("served during 'hang' all, but late\n answered only after 'hang' 100.0%\n");

    [Fact]
    public void Workloads_that_differ_get_a_row_each() =>
        SetupScreen
            .Of(
                """
                duration: 5s
                components: {pay: {kind: service}, search: {kind: service}}
                workload: [{name: buyers, target: pay, rate: 20/s}, {name: visitors, target: search, rate: 20/s}]
                faults: [{id: down, at: 1s, for: 3s, inject: crash, service: pay}]
                """
            )
            .Shows("buyers: served during 'down' 0.0%\n visitors: served during 'down' 100.0%\n");

    [Theory]
    [InlineData("faults: [{id: f, at: 2s, inject: cache-flush, component: cache}]")]
    [InlineData(
        "faults: [{id: f, at: 2s, for: 1s, inject: crash, service: db}]\nreport: {table: {ok: availability}}"
    )]
    public void An_instant_fault_and_a_chosen_table_get_no_row(string rest) =>
        SetupScreen
            .Of(
                """
                duration: 4s
                components: {cache: {kind: cache, of: db}, db: {product: etcd}}
                workload: [{name: users, target: cache, rate: 20/s}]

                """ + rest
            )
            .Lacks("served during");
}
