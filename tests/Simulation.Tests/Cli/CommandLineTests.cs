using System.Net;
using System.Text.Json;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Scenarios.Running;
using Simulation.Tests.Reports;

namespace Simulation.Tests.Cli;

public sealed class CommandLineTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-cli-").FullName;
    private readonly StringWriter _out = new();
    private readonly StringWriter _error = new();
    private readonly SampleLaboratory _laboratory = new();

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _out.Dispose();
        _error.Dispose();
    }

    [Theory]
    [InlineData("linearizable", ExitCode.Held)]
    [InlineData("session", ExitCode.Failed)]
    public void The_exit_code_of_run_reflects_the_expectations(string level, ExitCode expected)
    {
        int exit = Run("run", Scenario(level), "--out", _folder, "-o", "plain");

        Assert.Equal((int)expected, exit);
        Assert.Contains($"(exit code {(int)expected})", _out.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Run_writes_one_results_folder_per_run()
    {
        Run("run", Scenario("linearizable"), "--out", _folder, "-o", "plain");

        string latest = LatestFolder();

        Assert.Equal(2, Directory.GetDirectories(Path.Combine(latest, "runs")).Length);
        Assert.True(File.Exists(Path.Combine(latest, "meta.json")));
        Assert.All(Directory.GetDirectories(Path.Combine(latest, "runs")), run =>
            Assert.True(new FileInfo(Path.Combine(run, "events.jsonl.gz")).Length > 0)
        );
    }

    [Fact]
    public void Stored_runs_are_compared()
    {
        Run("run", Scenario("linearizable"), "--out", _folder, "-o", "plain");
        Run("run", Scenario("eventual"), "--out", _folder, "-o", "plain");
        string[] folders =
        [
            .. Directory
                .GetDirectories(Path.Combine(_folder, "consistency-under-partition"))
                .Where(folder => Path.GetFileName(folder) != "latest")
                .Order(StringComparer.Ordinal),
        ];

        int exit = Run(["compare", .. folders, "-o", "plain"]);

        Assert.Equal((int)ExitCode.Held, exit);
        Assert.Contains("Same load and same faults", _out.ToString(), StringComparison.Ordinal);
        Assert.Contains("not significant", _out.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Compare_writes_an_HTML_report_in_addition_to_terminal_output()
    {
        string[] folders = [RunAndStore("linearizable"), RunAndStore("eventual")];
        string page = Path.Combine(_folder, "compared.html");

        int exit = Run(["compare", .. folders, "--html", page, "-o", "plain"]);

        Assert.Equal((int)ExitCode.Held, exit);
        Assert.Contains("Same load and same faults", _out.ToString(), StringComparison.Ordinal);
        Assert.Contains("<h2>Comparison</h2>", File.ReadAllText(page), StringComparison.Ordinal);
        Assert.Contains(
            $"simlab compare {ShellArgument.Quote(LatestLink.Resolve(folders[0]))}",
            WebUtility.HtmlDecode(File.ReadAllText(page)),
            StringComparison.Ordinal
        );
    }

    private string RunAndStore(string level)
    {
        string root = Path.Combine(_folder, level);
        Run("run", Scenario(level), "--out", root, "-o", "plain");
        return Path.Combine(root, "consistency-under-partition", "latest");
    }

    [Theory]
    [InlineData("bash")]
    [InlineData("zsh")]
    [InlineData("fish")]
    public void Completion_scripts_call_simlab_for_suggestions(string which)
    {
        int exit = Run("completion", which);

        Assert.Equal((int)ExitCode.Held, exit);
        Assert.Contains("[suggest:", _out.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void New_copies_a_scenario_and_never_overwrites_a_file()
    {
        string path = Path.Combine(_folder, "mine.yaml");

        int first = Run("new", "hello-partition", "--file", path);
        int second = Run("new", "hello-partition", "--file", path);

        Assert.Equal((int)ExitCode.Held, first);
        Assert.Equal((int)ExitCode.CannotWrite, second);
        Assert.Contains("name: hello-partition", File.ReadAllText(path), StringComparison.Ordinal);
    }

    [Fact]
    public void Init_writes_a_swarm_of_the_latest_version()
    {
        Run("init", "--folder", _folder);

        string text = File.ReadAllText(Path.Combine(_folder, "scenarios", "swarm.yaml"));
        Assert.Contains("swarm: {", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Report_prints_a_stored_run_in_the_requested_format()
    {
        Run("run", Scenario("session"), "--out", _folder, "-o", "plain");
        _out.GetStringBuilder().Clear();
        string latest = Path.Combine(_folder, "consistency-under-partition", "latest");

        int exit = Run("report", latest, "--format", "json");

        using JsonDocument document = JsonDocument.Parse(_out.ToString());
        Assert.Equal((int)ExitCode.Held, exit);
        Assert.Equal(2, document.RootElement.GetProperty("runs").GetArrayLength());
    }

    [Fact]
    public void Compare_rejects_a_single_design()
    {
        int exit = Run("compare", Scenario("eventual"), "--by", "consistency", "--seeds", "2", "-o", "json");

        Assert.Equal((int)ExitCode.WrongCommand, exit);
        Assert.Contains("one design only", _error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void No_report_option_writes_no_files()
    {
        Run("run", Scenario("linearizable"), "--out", Path.Combine(_folder, "none"), "--no-report");

        Assert.False(Directory.Exists(Path.Combine(_folder, "none")));
    }

    [Fact]
    public void JSON_output_is_a_single_document()
    {
        Run("run", Scenario("session"), "--out", _folder, "-o", "json");

        using JsonDocument document = JsonDocument.Parse(_out.ToString());

        Assert.Equal(2, document.RootElement.GetProperty("runs").GetArrayLength());
        Assert.Empty(_error.ToString());
    }

    [Fact]
    public void All_files_are_validated_before_any_scenario_runs()
    {
        int exit = Run("run", Scenario("linearizable"), Scenario("broken"), "--out", _folder, "-o", "plain");

        Assert.Equal((int)ExitCode.WrongInput, exit);
        Assert.Equal(0, _laboratory.RunCount);
        Assert.Contains("two problems", _error.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run", "missing.yaml", ExitCode.NoSuchFile, "no such file: missing.yaml")]
    [InlineData(
        "run",
        "x.yaml --outptu json",
        ExitCode.WrongCommand,
        "--outptu is not an option of run, did you mean --output?"
    )]
    [InlineData("rnu", "x.yaml", ExitCode.WrongCommand, "'rnu' is not a command, did you mean run?")]
    [InlineData("run", "", ExitCode.WrongCommand, "simlab: run needs FILES\nrun 'simlab run --help'")]
    [InlineData("run", "x.yaml --seed many", ExitCode.WrongCommand, "--seed takes an integer from 0")]
    [InlineData("check", "h.jsonl", ExitCode.WrongCommand, "simlab: check needs --model\nrun '")]
    [InlineData("run", "x.yaml --jobs 0", ExitCode.WrongCommand, "--jobs must be at least 1")]
    [InlineData("run", "x.yaml --time-limit 60", ExitCode.WrongCommand, "such as 60s")]
    [InlineData("run", "x.yaml -o jsn", ExitCode.WrongCommand, "not 'jsn', did you mean json?")]
    [InlineData("run", "/", ExitCode.NoSuchFile, "/ is a folder, not a file")]
    [InlineData("bench", "--fail-on 5%", ExitCode.WrongCommand, "--fail-on needs a --baseline")]
    [InlineData("bench", "--baseline x.json --fail-on 5", ExitCode.WrongCommand, "a percentage such as 5%")]
    [InlineData("bench", "--baseline missing.json", ExitCode.NoSuchFile, "no such file: missing.json")]
    [InlineData("bench", "--only processes --rounds 2", ExitCode.WrongCommand, "no effect with --only")]
    [InlineData("bench", "--launches 0", ExitCode.WrongCommand, "--launches must be at least 1")]
    [InlineData("bench", "--beside ns3", ExitCode.WrongCommand, "did you mean ns-3?")]
    [InlineData("list", "fautls", ExitCode.WrongCommand, "did you mean faults?")]
    [InlineData("explain", "partion", ExitCode.WrongCommand, "did you mean partition?")]
    [InlineData("check", "h.jsonl --model lineraizable", ExitCode.WrongCommand, "did you mean linearizable?")]
    [InlineData(
        "check",
        "missing.jsonl --model linearizable",
        ExitCode.NoSuchFile,
        "no such file: missing.jsonl"
    )]
    [InlineData("replay", "ffffff", ExitCode.NoSuchFile, "no run 'ffffff'")]
    public void An_invalid_command_line_gets_an_error_with_a_suggestion(
        string verb,
        string rest,
        ExitCode expected,
        string expectedMessage
    )
    {
        int exit = Run([verb, .. rest.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

        Assert.Equal((int)expected, exit);
        Assert.Contains(expectedMessage, _error.ToString(), StringComparison.Ordinal);
        Assert.Empty(_out.ToString());
    }

    [Fact]
    public void An_internal_error_prints_a_reproduction_command_and_no_stack_trace()
    {
        SampleLaboratory defective = new() { Defect = new InvariantViolation("time >= Now") };
        string file = Scenario("linearizable");

        int exit = Run(defective, "run", file, "--seed", "7", "--out", _folder);

        Assert.Equal((int)ExitCode.LabBug, exit);
        Assert.Contains(
            $"to reproduce: simlab run {ShellArgument.Quote(file)} --seed 7",
            _error.ToString(),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("   at ", _error.ToString(), StringComparison.Ordinal);
        Assert.Empty(
            Directory.EnumerateFileSystemEntries(Path.Combine(_folder, "consistency-under-partition"))
        );
    }

    [Fact]
    public void Running_out_of_memory_is_not_reported_as_a_bug()
    {
        SampleLaboratory large = new()
        {
            Defect = new SimulationFailure(new InsufficientMemoryException(), SimTime.Zero),
        };

        int exit = Run(large, "run", Scenario("linearizable"), "--no-report");

        Assert.Equal((int)ExitCode.Unknown, exit);
        Assert.Contains("not enough memory", _error.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("bug", _error.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("none", "")]
    [InlineData("scenes", "events-of-scenes.jsonl.gz")]
    [InlineData("all", "events.jsonl.gz")]
    public void The_events_option_selects_which_event_log_is_written(string events, string expected)
    {
        Run("run", Scenario("session"), "--seed", "7", "--out", _folder, "--events", events);

        string latest = LatestFolder();
        Assert.Equal(
            expected,
            string.Join(' ', Directory.GetFiles(latest, "events*").Select(Path.GetFileName))
        );
        Assert.True(File.Exists(Path.Combine(latest, "report.html")));
    }

    [Fact]
    public void An_unwritable_results_folder_exits_with_CannotWrite()
    {
        string taken = Path.Combine(_folder, "file");
        File.WriteAllText(taken, "not a folder");

        int exit = Run("run", Scenario("linearizable"), "--out", taken);

        Assert.Equal((int)ExitCode.CannotWrite, exit);
    }

    [Fact]
    public void Reaching_the_time_limit_exits_with_Unknown()
    {
        int exit = Run("run", Scenario("linearizable"), "--out", _folder, "--time-limit", "1ns");

        Assert.Equal((int)ExitCode.Unknown, exit);
        Assert.Contains(
            "the time limit was reached before a run",
            _error.ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Command_line_options_are_passed_to_the_scenario_loader()
    {
        Run(
            "run",
            Scenario("linearizable"),
            "--seed",
            "7",
            "--set",
            "cut=30s",
            "--set",
            "a=b",
            "--no-report",
            "--yes"
        );

        var source = Assert.Single(_laboratory.Sources);
        Assert.Equal(7ul, source.Seed);
        Assert.Equal(["cut=30s", "a=b"], source.Sets);
        Assert.True(source.IsLargeMeant);
    }

    [Fact]
    public void A_stored_run_is_found_by_its_id_and_replayed_with_focus()
    {
        Run("run", Scenario("linearizable"), "--out", _folder, "-o", "plain");
        RunResult stored = SampleRuns.Run("linearizable", 42);
        ReplaceResolved(stored.Id, "linearizable");
        _out.GetStringBuilder().Clear();

        int exit = Run("replay", stored.Id, "--out", _folder, "--at", "4s", "--focus", "key-1");

        string text = _out.ToString();
        Assert.Equal(0, exit);
        Assert.Contains("stopped at 4s", text, StringComparison.Ordinal);
        Assert.Contains("Write key-1\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("key-17", text, StringComparison.Ordinal);
        Assert.Contains("leader of term 3", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Replay_includes_node_states_in_JSON_output()
    {
        Run("run", Scenario("linearizable"), "--out", _folder, "-o", "plain");
        RunResult stored = SampleRuns.Run("linearizable", 42);
        ReplaceResolved(stored.Id, "linearizable");
        _out.GetStringBuilder().Clear();

        int exit = Run(
            "replay",
            stored.Id,
            "--out",
            _folder,
            "--until",
            "26s",
            "--focus",
            "key-17",
            "-o",
            "json"
        );

        using JsonDocument document = JsonDocument.Parse(_out.ToString());
        Assert.Equal((int)ExitCode.Held, exit);
        Assert.Equal(
            "leader of term 3",
            document.RootElement.GetProperty("nodes")[0].GetProperty("state").GetString()
        );
        Assert.Equal(1, document.RootElement.GetProperty("records").GetArrayLength());
        Assert.Equal(26_000_000_000, document.RootElement.GetProperty("until_ns").GetInt64());
    }

    [Fact]
    public void Replay_of_an_unstored_seed_shows_the_failure()
    {
        int exit = Run("replay", Scenario("session"), "--seed", "43", "--out", _folder, "--mutate", "3+1");

        var source = Assert.Single(_laboratory.Sources);
        Assert.Equal((int)ExitCode.Failed, exit);
        Assert.Equal(43ul, source.Seed);
        Assert.True(source.IsSwarm);
        Assert.Equal([3, 1], source.Mutations);
        Assert.Contains("lost_writes == 0: n4 acknowledged", _out.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Piped_step_mode_prints_each_record_and_node_state_change()
    {
        Run("replay", Scenario("linearizable"), "--seed", "43", "--at", "4s", "--step");

        string text = _out.ToString();
        Assert.Contains("Write key-17\n", text, StringComparison.Ordinal);
        Assert.Contains("Write key-1\n      n1  follower\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("> ", text.Replace("-> ", ""), StringComparison.Ordinal);
    }

    [Fact]
    public void Replay_rejects_a_scenario_with_several_runs()
    {
        int exit = Run("replay", Scenario("linearizable"));

        Assert.Equal((int)ExitCode.WrongCommand, exit);
        Assert.Contains("choose one with --seed and --set", _error.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("3+")]
    [InlineData("x")]
    public void An_invalid_mutation_chain_is_rejected(string text)
    {
        int exit = Run("run", Scenario("linearizable"), "--mutate", text);

        Assert.Equal((int)ExitCode.WrongCommand, exit);
        Assert.Contains(
            "--mutate takes up to 32 positive numbers",
            _error.ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Stored_runs_are_listed_with_their_verdict()
    {
        Run("run", Scenario("session"), "--out", _folder, "-o", "plain");
        _out.GetStringBuilder().Clear();

        Run("list", "runs", "--out", _folder);

        Assert.Contains(
            "consistency-under-partition: 2 runs, exit 1",
            _out.ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Replay_of_a_folder_with_several_runs_lists_their_names()
    {
        Run("run", Scenario("session"), "--out", _folder, "-o", "plain");
        string latest = Path.Combine(_folder, "consistency-under-partition", "latest");

        int exit = Run("replay", latest, "--out", _folder);

        Assert.Equal((int)ExitCode.NoSuchFile, exit);
        Assert.Contains("contains several runs; choose one: ", _error.ToString(), StringComparison.Ordinal);
        Assert.Contains("-seed-43", _error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Color_always_applies_to_piped_output()
    {
        Run("run", Scenario("linearizable"), "--no-report", "--color", "always");

        Assert.Contains("\u001b[", _out.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_reference_is_written_to_the_given_folder()
    {
        int exit = Run("list", "--reference", Path.Combine(_folder, "reference"));

        Assert.Equal(0, exit);
        Assert.StartsWith(
            "<!-- Made by `simlab list --reference",
            File.ReadAllText(Path.Combine(_folder, "reference", "README.md")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_summary_contains_the_page_the_charts_and_the_generating_command()
    {
        string file = Scenario("session");

        Run("run", file, "--set", "cut=30s", "--no-report", "--summary", _folder);
        string folder = Path.Combine(_folder, "consistency-under-partition");

        Assert.Equal(
            [
                "availability.svg",
                "comparison.svg",
                "latency.svg",
                "playback.svg",
                "summary.md",
                "throughput.svg",
            ],
            Directory.GetFiles(folder).Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)
        );
        Assert.StartsWith(
            $"<!-- Generated by `simlab run {file} --set=cut=30s --summary results/reports`",
            File.ReadAllText(Path.Combine(folder, "summary.md")),
            StringComparison.Ordinal
        );
        Assert.All(Directory.GetFiles(folder, "*.svg"), path =>
            Assert.NotNull(System.Xml.Linq.XDocument.Load(path).Root)
        );
    }

    [Fact]
    public void A_stopped_run_writes_no_summary()
    {
        Run("run", Scenario("linearizable"), "--no-report", "--time-limit", "1ns", "--summary", _folder);

        Assert.False(Directory.Exists(Path.Combine(_folder, "consistency-under-partition")));
        Assert.Contains("so no summary was written", _error.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("help")]
    [InlineData("--help")]
    public void Help_lists_the_commands(string word)
    {
        int exit = Run(word);

        Assert.Equal(0, exit);
        Assert.Contains("  learn  ", _out.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Help_shows_examples()
    {
        int exit = Run("run", "--help");

        Assert.Equal(0, exit);
        Assert.Contains("simlab run scenarios/", _out.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, ExitCode.Held)]
    [InlineData(2, ExitCode.Failed)]
    public void Check_verdict_depends_on_the_value_read(int read, ExitCode expected)
    {
        string path = Path.Combine(_folder, "history.jsonl");
        File.WriteAllText(
            path,
            $$"""
            {"index":0,"type":"invoke","process":0,"f":"write","key":"x","value":1,"time":0}
            {"index":1,"type":"ok","process":0,"f":"write","key":"x","value":1,"time":5}
            {"index":2,"type":"invoke","process":1,"f":"read","key":"x","value":null,"time":6}
            {"index":3,"type":"ok","process":1,"f":"read","key":"x","value":{{read}},"time":9}

            """
        );

        int exit = Run("check", path, "--model", "linearizable");

        Assert.Equal((int)expected, exit);
    }

    [Fact]
    public void A_malformed_history_is_rejected_with_line_and_column()
    {
        string path = Path.Combine(_folder, "history.jsonl");
        File.WriteAllText(path, "not a history\n");

        int exit = Run("check", path, "--model", "linearizable");

        Assert.Equal((int)ExitCode.WrongInput, exit);
        Assert.Contains(path + ":1:", _error.ToString(), StringComparison.Ordinal);
    }

    private string Scenario(string level)
    {
        string path = Path.Combine(_folder, level + ".yaml");
        File.WriteAllText(path, level + "\n");
        return path;
    }

    private string LatestFolder() =>
        LatestLink.Resolve(Path.Combine(_folder, "consistency-under-partition", "latest"));

    private void ReplaceResolved(string id, string text)
    {
        string runs = Path.Combine(LatestFolder(), "runs");
        string folder = Directory
            .GetDirectories(runs)
            .Single(path => Path.GetFileName(path).StartsWith(id, StringComparison.Ordinal));
        File.WriteAllText(Path.Combine(folder, "scenario.resolved.yaml"), text);
    }

    [Fact]
    public void All_models_are_checked_in_one_pass_and_a_violation_is_drawn()
    {
        string path = Path.Combine(_folder, "history.jsonl");
        File.WriteAllText(
            path,
            """
            {"index":0,"type":"invoke","process":0,"f":"write","key":"x","value":1}
            {"index":1,"type":"ok","process":0,"f":"write","key":"x","value":1}
            {"index":2,"type":"invoke","process":1,"f":"read","key":"x","value":null}
            {"index":3,"type":"ok","process":1,"f":"read","key":"x","value":null}
            """
        );
        string picture = Path.Combine(_folder, "why.svg");

        int exit = Run("check", path, "--model", "all", "--picture", picture);

        Assert.Equal((int)ExitCode.Failed, exit);
        Assert.Matches("linearizable +violated", _out.ToString());
        Assert.Matches("sequential +holds", _out.ToString());
        Assert.Contains("observed sequential", _out.ToString(), StringComparison.Ordinal);
        Assert.Contains("not linearizable", File.ReadAllText(picture), StringComparison.Ordinal);
    }

    [Fact]
    public void Determinism_is_not_claimed_if_the_runtime_check_failed()
    {
        using Shell shell = NewShell(["the thread pool cannot be pumped"]);

        int exit = CommandLine.Run(
            ["run", Scenario("linearizable"), "--out", _folder, "--verify-determinism"],
            shell,
            _laboratory
        );

        Assert.Equal((int)ExitCode.NotDeterministic, exit);
        Assert.Contains("determinism is not guaranteed", _error.ToString(), StringComparison.Ordinal);
    }

    private int Run(params string[] words) => Run(_laboratory, words);

    private int Run(SampleLaboratory laboratory, params string[] words)
    {
        using Shell shell = NewShell([]);
        return CommandLine.Run(words, shell, laboratory);
    }

    private Shell NewShell(string[] problems) =>
        new()
        {
            Out = _out,
            Error = _error,
            In = new StringReader(""),
            IsTerminal = false,
            HasProgress = false,
            Variable = _ => null,
            DeterminismProblems = problems,
        };
}
