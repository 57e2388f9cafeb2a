using System.Diagnostics;
using System.Xml.Linq;
using Simulation.Checkers;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

[RealTime]
public sealed class InterruptTests : IDisposable
{
    private const string Scenario = """
        duration: ${length}
        params: {length: 2s, work: 1ms}
        matrix: {work: [1ms, 2ms]}
        topology: {regions: {dc: {nodes: 1}}}
        components: {api: {kind: service, service-time: "${work}"}}
        workload: [{name: users, target: api, rate: 100/s}]
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-interrupt-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    // One of the 200 time slices of such a run has over 50,000 trace records.
    [Theory]
    [InlineData("run --no-report --jobs 1")]
    [InlineData("run --no-report --fault api:down --fault-at 20h")]
    [InlineData("compare --jobs 1")]
    [InlineData("survey --no-report --jobs 1 --fault-for 20h")]
    [InlineData("capacity --jobs 1 --for 20h")]
    [InlineData("shrink --jobs 1")]
    [InlineData("replay --set work=1ms --at 10h")]
    public void A_simulation_stops_within_a_batch_of_events(string line)
    {
        string file = Path.Combine(_folder, "long.yaml");
        File.WriteAllText(file, "scenario: v1\nname: long\n" + Scenario);
        InterruptingSink? sink = null;

        (int exit, _, string error) = InProcessCli.Run(
            "",
            shell =>
            {
                sink = new InterruptingSink(shell);
                return new ObservedLaboratory { BeforeRun = (_, options) => options with { Sink = sink } };
            },
            [.. line.Split(' '), file, "--set", "length=20h"]
        );

        Assert.True(exit == 130, error);
        Assert.InRange(sink!.CountAfterInterrupt, 0, 2_000);
    }

    [Fact]
    public void A_check_that_is_cancelled_after_its_start_has_no_verdict()
    {
        RunResult run = Laboratory
            .Create()
            .Load(new ScenarioSource { Path = "hello-partition" })
            .Runs[0]
            .Run(new RunWishes())!;
        int polls = 0;

        Assert.Null(
            RunCancellation.TryRun(
                () => ++polls > 1,
                () => Judge.Check(run.Workloads[0].History, "linearizable", JudgeOptions.Default)
            )
        );
    }

    [Theory]
    [InlineData(true, 130, "interrupted after 2 of 5 seeds")]
    [InlineData(false, 2, "the time limit was reached after 2 of 5 seeds")]
    public void A_stopped_comparison_reports_the_finished_seeds_and_does_not_pass(
        bool isInterrupt,
        int expected,
        string message
    )
    {
        (int exit, string output, string error) = InProcessCli.Run(
            Scenario,
            shell => new ObservedLaboratory
            {
                BeforeRun = (run, options) =>
                {
                    // The first design has already finished this seed.
                    if (run.Label == "work=2ms seed=3")
                    {
                        shell.Stop.TimeLimit = TimeSpan.Zero;
                        (isInterrupt ? shell : null)?.Interrupt();
                    }

                    return options;
                },
            },
            ["compare", "-", "--jobs", "1", "--fail-on", "availability worse by 5%", "-o", "junit"]
        );

        Assert.Equal(expected, exit);
        Assert.Contains(message, error, StringComparison.Ordinal);
        Assert.Contains(XElement.Parse(output).Descendants("error"), one => one.Value == message);
    }

    [Fact]
    public void A_result_that_the_time_limit_cut_short_is_not_reported_as_nondeterministic()
    {
        (int exit, _, string error) = InProcessCli.Run(
            Scenario,
            shell => new ObservedLaboratory
            {
                BeforeRun = (run, options) =>
                {
                    shell.Stop.TimeLimit = run.Label == "work=2ms seed=1" ? TimeSpan.Zero : null;
                    return options;
                },
            },
            ["run", "-", "--jobs", "1", "--verify-determinism", "--out", _folder]
        );

        Assert.Equal(2, exit);
        Assert.Contains("determinism was not verified", error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_trial_limit_cancels_work_outside_the_event_loop()
    {
        bool wasCancelled = false;
        ObservedLaboratory laboratory = new()
        {
            BeforeRun = (_, options) =>
            {
                wasCancelled = SpinWait.SpinUntil(options.IsCancelled!, TimeSpan.FromMinutes(1));
                throw new OperationCanceledException();
            },
        };
        SweepBrief brief = new(
            "",
            "it.yaml",
            [],
            null,
            new() { ["it.yaml"] = "scenario: v1\nname: it\n" + Scenario },
            1,
            2
        )
        {
            TrialMilliseconds = 1,
            TrialMebibytes = 1 << 20,
        };
        SlotTrials trials = new(laboratory, brief);

        // Loading cannot be cancelled, so it must not count towards the grace period.
        trials.PlanTrial(0);
        using TrialThread thread = new(trials, brief, Assert.Fail);

        Assert.Equal([new ThreadTrial(null, HasOverrun: true)], thread.Run([0]));
        Assert.True(wasCancelled);
    }

    [SlowTheory]
    [InlineData("validate")]
    [InlineData("compare")]
    public async Task Sigterm_ends_a_command_that_waits_for_input(string command)
    {
        Requirement.Unix("SIGTERM");
        CancellationToken cancel = TestContext.Current.CancellationToken;
        ProcessStartInfo start = SimlabProgram.Command([command, "-"]);
        start.RedirectStandardInput = true;
        using Process simlab = SimlabProgram.Start(start);

        // This is more than a pipe holds, so the command is reading when the write returns.
        await simlab.StandardInput.WriteAsync(new char[1 << 20], cancel);
        using Process kill = Process.Start("kill", ["-TERM", $"{simlab.Id}"]);

        // Commands that save results get 30 s, and this one must not wait that long.
        await simlab.WaitForExitAsync(cancel).WaitAsync(TimeSpan.FromSeconds(15), cancel);
        Assert.Equal(130, simlab.ExitCode);
    }

    [Theory]
    [InlineData("PosixSignalRegistration.Create(", "Simulation.Cli/Invocation/Shell.cs")]
    [InlineData(
        "Process.Start(",
        "Simulation.Cli/Commands/GuardCommand.cs",
        "Simulation.Experiments/Invocation/ChildProcess.cs"
    )]
    public void Signals_and_child_processes_are_handled_in_one_place(string call, params string[] files) =>
        Assert.Equal(
            files,
            Repository
                .SourceFiles.Where(file =>
                    file.Split('/') is ["Simulation.Cli" or "Simulation.Experiments", not "Benchmarks", ..]
                )
                .Where(file => Repository.Source(file).Contains(call, StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
        );

    /// <summary>Interrupts the command in the middle of a run, and counts the trace records after that.</summary>
    private sealed class InterruptingSink(Shell shell) : ITraceSink
    {
        public int CountAfterInterrupt { get; private set; } = -5_000;

        public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail)
        {
            if (++CountAfterInterrupt == 0)
            {
                shell.Interrupt();
            }
        }
    }
}
