using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Plants a cause in a run with an application, and requires the results to name it.</summary>
[Collection(Collection)]
public sealed class ApplicationCauseTests
{
    private const string Crash = "inject: crash, nodes: [db-1]";
    private const string Harmless =
        "{id: harmless, at: 5s, for: 2s, inject: latency, nodes: [app-1], add: 0.1ms}";

    [SlowTheory]
    [InlineData("postgres", Crash, "no primary")]
    [InlineData("redis", Crash, "no primary")]
    [InlineData("redis", "inject: pause, nodes: [db-1]", "paused")]
    [InlineData("redis", "inject: partition, groups: [[db-1], [app-1]]", "unreachable from app")]
    public void Failures_are_traced_to_the_server_and_its_fault(string server, string fault, string detail)
    {
        RunResult run = Run(Outage(server, fault));

        CauseOutcome[] causes = [.. run.Causes.Where(cause => cause.Failed > 0)];
        Assert.Contains(detail, causes[0].Cause.ToString(), StringComparison.Ordinal);
        Assert.All(causes, cause => Assert.Equal("outage", cause.Fault));
        Assert.All(causes, cause =>
            Assert.Contains(" db (", cause.Cause.ToString(), StringComparison.Ordinal)
        );
    }

    [SlowFact]
    public void Blame_is_tested_without_changing_the_run()
    {
        string text = Outage("redis", Crash)
            .Replace("lost_writes == 0", "availability > 99%", StringComparison.Ordinal);

        RunResult run = Load(text)
            .Runs[0]
            .Run(new RunWishes { SkipsRepeat = true, Blame = BlameScope.Likeliest })!;

        BlameOutcome blame = run.Expectations.Single(one => one.That == "availability > 99%").Blame!;
        Assert.Equal(["outage"], Assert.Single(blame.Needs));
        Assert.Equal(Run(text).Fingerprint, run.Fingerprint);
    }

    [SlowFact]
    public void Errors_that_occur_anyway_are_not_blamed_on_a_standby()
    {
        const string Fault = "faults: [{id: harmless, at: 6s, for: 3s, inject: crash, nodes: [db-2]}]";

        RunResult run = Run(Orders("redis", "replicas: 2, settings: {maxmemory: 1}", Fault, seconds: 12));

        Assert.NotEmpty(run.Causes);
        Assert.All(run.Causes, cause => Assert.Equal((null, "app"), (cause.Fault, cause.Component)));
    }

    [SlowFact]
    public void The_topology_has_the_observed_call_and_counts_no_arbiter()
    {
        TopologyOutcome topology = Run(Orders("redis", "replicas: 2", "", seconds: 6)).Topology!;

        string NameOf(int member) => topology.Members[member].Name;
        Assert.Equal(
            ["buyers app", "app db"],
            topology.Calls.Select(call => $"{NameOf(call.From)} {NameOf(call.To)}")
        );
        Assert.Equal(2, topology.Units.Count(one => NameOf(one.Member) == "db"));
    }

    [SlowTheory]
    [InlineData(
        "select seat from v group by seat having count(*) > 1",
        @"Row \(7,ann\) of t .* by app@app-1 at 1\..*\(3 \+ 4, 'ann'\)",
        @"Row \(7,bob\) of t .* by app@app-1 at 4\..*: begin; insert into t values \(7, 'bob'\); commit"
    )]
    [InlineData(
        "select count(*) from v having count(*) > 3",
        "once, by .*'bob'.*",
        "3 times, last by .*'eve'.*"
    )]
    public void A_failed_invariant_names_the_writers_of_its_rows(string sql, string first, string second)
    {
        RunResult run = Run(
            Script(
                $"{KeysOf("postgres")}, invariants: {{it: {{sql: {sql}}}}}",
                "",
                "a 0 create table t(seat int, who text); create table other(seat int); create view v as table t",
                "a 1 create procedure unused() language sql as 'insert into t values (0)'",
                "a 1.5 insert into t values (3 + 4, 'ann')",
                "b 2 begin",
                "b 2 insert into t values (7, 'bob')",
                "a 3 insert into t values (7 + 1, 'joe')",
                "a 3 insert into other select 7 where '*900*' > ''",
                "a 3 insert into t values (7 + 2, 'eve')",
                "b 4.5 commit"
            )
        );

        Assert.Matches($"^.*\n.*:\n{first}\n{second}$", run.Expectations[1].Because);
        Assert.Matches("<p>(Row |[Oo]nce, by)", HtmlReport.Write(new Report([run])));
    }

    [Fact]
    public void Errors_are_counted_with_their_inner_exceptions()
    {
        (string Process, string Text)[] log =
        [
            ("api@a", "      Content root path: /app"),
            ("api@a", "      NpgsqlException (0x80004005): No order 1"),
            ("api@a", "       ---> System.IO.IOException: Reset"),
            ("api@a", "         at Shop.OnException(Exception e)"),
            ("db@c", "[12] ERROR:  deadlock detected"),
            ("api@b", "      NpgsqlException (0x80004005): No order 22"),
            ("api@b", "       ---> System.IO.IOException: Reset"),
            ("api@b", "Unhandled exception. Shop.Failure: no stock"),
        ];
        ApplicationLogLine[] lines =
        [
            .. log.Select(
                (line, index) =>
                    new ApplicationLogLine(SimTime.Zero + index.Seconds, line.Process, line.Text)
                    {
                        Component = line.Process.Split('@')[0],
                    }
            ),
        ];

        Assert.Equal(
            [
                "   1.000s api@a  2 × NpgsqlException (0x80004005): No order 1 ---> System.IO.IOException: Reset",
                "   7.000s api@b  1 × Unhandled exception. Shop.Failure: no stock",
                "and 1 other error",
            ],
            LoggedErrors.Summarize(lines, countMax: 2)
        );
    }

    [Theory]
    [InlineData("7:M 01 Jan 2030 00:00:03.020 * DB loaded from append only file: 0.000 seconds", true)]
    [InlineData("7:M 01 Jan 2030 00:00:03.020 # Background saving error", false)]
    public void Only_the_start_up_messages_of_redis_are_left_out(string text, bool isRoutine) =>
        Assert.Equal(isRoutine, LoggedErrors.IsRoutine(new ApplicationLogLine(SimTime.Zero, "db@a", text)));

    private static string Outage(string server, string fault) =>
        Orders(
            server,
            "replicas: 1",
            $"warmup: 1s\nfaults: [{{id: outage, at: 4s, for: 6s, {fault}}}, {Harmless}]",
            seconds: 14
        );
}
