using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Experiments.Runs;

namespace Simulation.Tests.Cli;

public sealed class TimeEstimateTests : IDisposable
{
    private const string Scenario = """
        scenario: v1
        name: shop
        duration: 5s
        components: {api: {kind: service}}
        workload: [{name: users, target: api, rate: 5/s}]
        expect: [{that: availability > 50%}]
        """;

    private readonly StringWriter _output = new();
    private readonly StringWriter _error = new();
    private readonly Shell _shell;
    private double _seconds;

    public TimeEstimateTests() =>
        _shell = new()
        {
            Out = _output,
            Error = _error,
            In = new StringReader(Scenario),
            IsTerminal = false,
            HasProgress = false,
            Variable = _ => null,
            DeterminismProblems = [],
            EstimateClock = () => TimeSpan.FromSeconds(_seconds),
        };

    private string[] Notes =>
        [.. _error.ToString().Split('\n').Where(line => line.Contains("roughly", StringComparison.Ordinal))];

    [Theory]
    [InlineData(1, 120, "needs roughly 60 seconds.")]
    [InlineData(20, 30, "needs about 20 runs, or roughly 5 minutes.")]
    [InlineData(100, 288, "needs about 100 runs, or roughly 4 hours.")]
    public void A_long_command_prints_half_the_time_that_its_first_seconds_suggest_once(
        int runs,
        int secondsPerRun,
        string note
    )
    {
        BatchDisplay display = new(_shell, hasBar: false);

        Advance(display, until: 2, runs, time => time / secondsPerRun);
        Assert.Empty(Notes);
        Advance(display, until: 3, runs, time => time / secondsPerRun);
        Assert.Contains(note, Assert.Single(Notes), StringComparison.Ordinal);
        Advance(display, until: 50, runs, time => time / secondsPerRun);
        Assert.Single(Notes);
    }

    [Fact]
    public void A_command_of_14_seconds_prints_nothing()
    {
        Advance(new(_shell, hasBar: false), until: 14, runs: 7, time => time / 2);

        Assert.Equal("", _error.ToString());
    }

    [Fact]
    public void A_command_of_20_seconds_waits_for_a_better_estimate()
    {
        BatchDisplay display = new(_shell, hasBar: false);

        Advance(display, until: 6, runs: 1, time => time / 20);
        Assert.Empty(Notes);
        Advance(display, until: 7, runs: 1, time => time / 20);
        Assert.Contains("roughly 20 seconds", Assert.Single(Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void The_note_is_repeated_only_if_further_runs_double_the_estimate()
    {
        BatchDisplay display = new(_shell, hasBar: false);

        Advance(display, until: 10, runs: 12, time => time / 10);
        Advance(display, until: 20, runs: 13, time => time / 10);
        Advance(display, until: 30, runs: 30, time => time / 10);

        Assert.Collection(
            Notes,
            first => Assert.Contains("12 runs, or roughly 60 seconds", first, StringComparison.Ordinal),
            second => Assert.Contains("30 runs, or roughly 4 minutes", second, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void The_last_note_is_within_a_factor_of_two_if_the_runs_become_five_times_as_fast()
    {
        // Ten runs take 10 s, and the other 590 take 118 s.
        Advance(new(_shell, hasBar: false), until: 127, runs: 600, time =>
            time < 10 ? time : 10 + (5 * (time - 10))
        );

        Assert.Contains("roughly 5 minutes", Notes[0], StringComparison.Ordinal);
        Assert.Matches("roughly [234] minutes", Notes[^1]);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3.5)]
    public void Every_note_is_within_a_factor_of_two_if_the_first_seconds_are_slower(double factor)
    {
        // The runs take 20 minutes, of which the first five seconds are slow.
        Advance(new(_shell, hasBar: false), until: 1190, runs: 1200, time =>
            time < 5 ? time / factor : time - 5 + (5 / factor)
        );

        Assert.NotEmpty(Notes);
        Assert.All(Notes, note => Assert.Matches("roughly [123][0-9] minutes", note));
    }

    [Fact]
    public void The_estimate_of_a_table_counts_the_runs_of_its_later_sections()
    {
        _shell.EstimateClock = () => TimeSpan.FromSeconds(_seconds++);

        CommandLine.Run(["compare", "-", "--only", "capacity"], _shell, Laboratory.Create());

        // Five seeds as written, and a typical search of eight runs.
        Assert.Contains("about 13 runs", Notes[0], StringComparison.Ordinal);
    }

    [Fact]
    public void The_bar_shows_the_time_that_is_left_at_the_speed_of_a_preview()
    {
        BatchDisplay display = new(_shell, hasBar: true);
        Advance(display, until: 5, runs: 18, time => time / 10);
        display.Report(new(0, 0, 0, Label: null));

        display.Report(new(0, 0, 18, "first"));

        Assert.Contains("0/18  2 minutes left  first", _error.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run - --no-report", true)]
    [InlineData("run - --no-report -o json", true)]
    [InlineData("run - --no-report -q", false)]
    [InlineData("survey -", true)]
    [InlineData("vary -", true)]
    public void The_estimate_needs_no_terminal_and_stays_off_standard_output(string command, bool isPrinted)
    {
        _shell.EstimateClock = () => TimeSpan.FromSeconds(_seconds++);

        CommandLine.Run(command.Split(' '), _shell, Laboratory.Create());

        Assert.Equal(isPrinted, Notes.Length > 0);
        Assert.DoesNotContain("roughly", _output.ToString(), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _shell.Dispose();
        _output.Dispose();
        _error.Dispose();
    }

    /// <summary>Reports the runs that are done at each second until a time.</summary>
    private void Advance(BatchDisplay display, int until, int runs, Func<double, double> doneAt)
    {
        for (double time = _seconds; time <= until; time++)
        {
            _seconds = time;
            double done = doneAt(time);
            display.Report(new BatchProgress((int)done, done % 1, runs, "label"));
        }
    }
}
