using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Json;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class RunJudgeTests
{
    private const string Text = """
        scenario: v1
        name: elsewhere
        seed: 1
        duration: 20s
        topology: {regions: {here: {nodes: [p1]}}}
        components: {db: {kind: kv-store, protocol: primary-backup, runs-on: [p1]}}
        workload: [{name: users, kind: register, target: db, clients: {here: 1}, rate: 1/s, keys: {count: 1}}]
        expect:
          - {that: history(users) is linearizable}
          - {that: p99(latency) < 1s}
          - {that: lost_writes == 0}
          - {that: lost_writes > 0}
          - {that: duplicates == 0}
          - {that: rolled_back_writes == 0}
          - {that: converged within 1s}
          - {that: elections == 0}
          - {that: never failover}
          - {that: messages_sent > 0}
          - {that: max(db.resync-time) < 1s}
        """;

    private static readonly ScenarioCell Cell = TestScenario.Load(Text)[0];

    [Fact]
    public void Client_histories_from_a_real_system_are_checked()
    {
        RunResult run = Evaluate(losses: null);

        Assert.Equal(["Held", "Held"], run.Expectations.Take(2).Select(one => $"{one.Judgement}"));
        Assert.Equal("linearizable", run.Workloads[0].Observed);
        Assert.Equal(21, run.Workloads[0].Windows[0].Succeeded);
        Assert.Equal(20, run.Workloads[0].AcknowledgedWrites);
    }

    [Fact]
    public void Simulation_only_metrics_are_unknown_on_a_real_system_with_a_reason()
    {
        RunResult run = Evaluate(losses: null);

        Assert.Equal(9, run.Expectations.Count - 2);
        Assert.All(run.Expectations.Skip(2), one =>
        {
            Assert.Equal(Judgement.Unknown, one.Judgement);
            Assert.Matches("cannot see the data in a real system|only in simulated runs", one.Because);
        });
    }

    [Theory]
    [InlineData(false, "Failed", "Held", "at least 1")]
    [InlineData(true, "Failed", "Held", "1")]
    public void A_write_missing_from_the_final_read_is_lost(
        bool areAll,
        string none,
        string some,
        string count
    )
    {
        RunResult run = Evaluate(areAll, 3);

        Assert.Equal([none, some], run.Expectations.Skip(2).Take(2).Select(one => $"{one.Judgement}"));
        Assert.Equal(count, ClientView.Of(new Report([run]))[0].LostCount);
    }

    [Fact]
    public void A_complete_final_read_proves_that_no_write_was_lost()
    {
        RunResult run = Evaluate(areAll: true);

        Assert.Equal(["Held", "Failed"], run.Expectations.Skip(2).Take(2).Select(one => $"{one.Judgement}"));
    }

    [Fact]
    public void A_report_shows_simulated_and_real_runs_but_only_simulated_ones_as_reproducible()
    {
        RunResult simulated = TestScenario.Run(Cell);
        var report = new Report([simulated, Evaluate(losses: null)]);

        string page = TerminalReport.Plain(
            TerminalReport.Compose(report, new TerminalFacts(null, null, 2, null, false, report.Exit))
        );
        string stored = JsonText.Write(ReportJson.Of(report));

        Assert.Equal(["simulated", "real"], report.Designs.Select(design => design.Label));
        Assert.NotEqual(report.Runs[0].Id, report.Runs[1].Id);
        Assert.Contains("Runs on real systems are not exactly", page, StringComparison.Ordinal);
        Assert.DoesNotContain($"simlab replay {report.Runs[1].Id}", page, StringComparison.Ordinal);
        Assert.Contains("\"world\": \"real\"", stored, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "world",
            JsonText.Write(ReportJson.Of(new Report([simulated]))),
            StringComparison.Ordinal
        );
    }

    private static RunResult Evaluate(bool areAll, params int[] lost)
    {
        History history = CreateHistory();
        return Evaluate(new FoundLosses([.. lost.Select(index => history.Operations[index])], areAll));
    }

    private static RunResult Evaluate(FoundLosses? losses) =>
        new RunJudge(Cell).Judge(
            new RunFacts
            {
                World = "real",
                LoadFingerprint = 1,
                WorldEnd = SimTime.Zero + 21.Seconds,
                Faults = [],
                Records =
                [
                    new WorkloadRecord(CreateHistory(), ["here"])
                    {
                        Losses = losses,
                        Start = SimTime.Zero,
                        End = SimTime.Zero + 20.Seconds,
                    },
                ],
            }
        );

    /// <summary>Creates a history with one write per second and a final read, which take 1 ms each.</summary>
    private static History CreateHistory()
    {
        var recorder = new HistoryRecorder("users");
        for (int second = 0; second < 20; second++)
        {
            SimTime now = SimTime.Zero + second.Seconds;
            int operation = recorder.Invoke(0, Functions.Write, "key", Value.Of(second), now);
            recorder.Complete(operation, Outcome.Succeeded, Value.Nil, now + 1.Milliseconds);
        }

        SimTime end = SimTime.Zero + 19_500.Milliseconds;
        int read = recorder.Invoke(0, Functions.Read, "key", Value.Nil, end);
        recorder.Complete(read, Outcome.Succeeded, Value.Of(19), end + 1.Milliseconds);
        return recorder.ToHistory();
    }
}
