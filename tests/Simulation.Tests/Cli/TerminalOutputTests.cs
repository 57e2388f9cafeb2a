using System.CommandLine;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Tests output width, quiet mode, completion and the files that new and init write.</summary>
public sealed class TerminalOutputTests : IDisposable
{
    private static readonly ILaboratory Lab = Laboratory.Create();

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-terminal-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_help_of_every_command_fits_and_keeps_every_word()
    {
        using Shell shell = NewShell(TextWriter.Null, null);
        foreach (Command command in CommandLine.CreateRootCommand(shell, Lab).Subcommands)
        {
            AssertWrapsWithoutLoss(command.Name, "--help");
        }
    }

    [Theory]
    [InlineData("list")]
    [InlineData("explain kv-store")]
    [InlineData("explain workload")]
    [InlineData("explain min.insync.replicas")]
    [InlineData("explain LAB103")]
    [InlineData("learn")]
    [InlineData("learn 1")]
    [InlineData("bench models --help")]
    [InlineData("bench ycsb --help")]
    public void Reference_output_fits_and_keeps_every_word(string line) =>
        AssertWrapsWithoutLoss(line.Split(' '));

    [Fact]
    public void Product_examples_are_never_wrapped() =>
        Assert.All(Lab.Kinds.Products, product =>
            Assert.Contains(
                product.Example,
                Run(40, "explain", product.Keywords[0]),
                StringComparison.Ordinal
            )
        );

    [Fact]
    public void The_end_of_a_path_finds_its_key() =>
        Assert.Contains(
            "components[database].partition.by (scenario key)",
            Run(200, "explain", "partition.by"),
            StringComparison.Ordinal
        );

    [SlowFact]
    public void The_scenario_of_the_readme_fits_on_one_screen()
    {
        string output = Run(
            80,
            "run",
            Repository.PathOf("scenarios", "consistency-under-partition.yaml"),
            "--out",
            _folder
        );

        Assert.InRange(output.Count(letter => letter == '\n'), 20, 34);
        Assert.Matches(
            @"\nFaults .*us off from region eu[\s\S]+\n  destroyed writes +0 [\s\S]+\nWhy\n  raft [\s\S]+"
                + @"\n  quorum [\s\S]+\n  primary-backup [\s\S]+\n  multi-leader [\s\S]+\nPassed [\s\S]+\nReport ",
            output
        );
    }

    [Fact]
    public void Quiet_prints_only_the_failures()
    {
        string quiet = RunSample("-q");

        Assert.Contains("FAIL", quiet, StringComparison.Ordinal);
        Assert.Contains("Client metrics", RunSample("-v"), StringComparison.Ordinal);
        Assert.DoesNotContain("Client metrics", RunSample(), StringComparison.Ordinal);
        Assert.DoesNotContain("Faults", quiet, StringComparison.Ordinal);
    }

    [Fact]
    public void A_report_fits_and_its_split_table_keeps_every_column()
    {
        string report = RunSample("-v");

        AssertFits(report);
        Assert.All(["p50", "p99", "stale", "lost writes"], name =>
            Assert.Contains(name, report, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void An_empty_folder_lists_the_bundled_scenarios_once()
    {
        Assert.Equal(
            BundledScenarios.Names,
            ScenarioFiles.ListWithBundled(_folder).Select(entry => entry.Name)
        );

        File.WriteAllText(
            Path.Combine(_folder, "hello-partition.yaml"),
            BundledScenarios.Find("hello-partition")
        );

        Assert.Equal(BundledScenarios.Names.Count, ScenarioFiles.ListWithBundled(_folder).Count);
    }

    [Theory]
    [InlineData("explain lineariz", "linearizable")]
    [InlineData("explain kaf", "kafka")]
    [InlineData("explain min.ins", "min.insync.replicas")]
    [InlineData("run hello", "hello-partition")]
    [InlineData("sweep hello", "hello-partition")]
    [InlineData("list scen", "scenarios")]
    public void Completion_offers_names(string line, string expected) =>
        Assert.Contains(expected, Suggest(line));

    [Theory]
    [InlineData("replay", "bbbbbb")]
    [InlineData("export", "bbbbbb")]
    [InlineData("check", "bbbbbb")]
    [InlineData("shrink", "bbbbbb")]
    [InlineData("compare", "aaaaaa")]
    [InlineData("report", "aaaaaa")]
    public void Completion_offers_stored_run_ids(string command, string expected)
    {
        StoreRun();

        Assert.Contains(expected, Suggest($"{command} --out \"{_folder}\" "));
    }

    [Fact]
    public void Check_reads_the_history_of_a_stored_run()
    {
        File.WriteAllText(
            Path.Combine(StoreRun(), "history.jsonl"),
            """
            {"process":0,"type":"invoke","f":"write","value":1}
            {"process":0,"type":"ok","f":"write","value":1}
            {"process":0,"type":"invoke","f":"read","value":null}
            {"process":0,"type":"ok","f":"read","value":2}
            """
        );

        string output = Run(null, "check", "bbbbbb", "--out", _folder, "-m", "linearizable");

        Assert.Contains("not linearizable", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("new hello-partition --file", "a.yaml", "a.yaml")]
    [InlineData("new real-postgres --file", "a.yaml", "a.yaml")]
    [InlineData("init --folder", "", "scenarios/hello-partition.yaml")]
    public void A_new_scenario_links_to_a_schema_that_exists(string command, string argument, string written)
    {
        Run(null, [.. command.Split(' '), Path.Combine(_folder, argument)]);

        string path = Path.Combine(_folder, written);
        string link = Assert.Single(File.ReadLines(path), line =>
            line.Contains("$schema=", StringComparison.Ordinal)
        );
        Assert.Equal(
            Lab.Schema,
            File.ReadAllText(Path.Combine(Path.GetDirectoryName(path)!, link.Split('=')[1]))
        );
    }

    private string StoreRun()
    {
        string run = Directory
            .CreateDirectory(Path.Combine(_folder, "s/aaaaaa/runs/bbbbbb-raft-seed-1"))
            .FullName;
        File.WriteAllText(Path.Combine(run, StoredResult.ScenarioFile), "");
        return run;
    }

    private string RunSample(params string[] options)
    {
        using StringWriter output = new();
        using Shell shell = NewShell(output, 80);
        string file = Path.Combine(_folder, "sample.yaml");
        File.WriteAllText(file, "session");
        CommandLine.Run(["run", file, "--no-report", .. options], shell, new SampleLaboratory());
        return output.ToString();
    }

    private static string[] Suggest(string line) =>
        Run(80, $"[suggest:{line.Length}]", line).Split('\n', StringSplitOptions.TrimEntries);

    private static void AssertWrapsWithoutLoss(params string[] arguments)
    {
        string wrapped = Run(80, arguments);

        AssertFits(wrapped);
        Assert.Equal(Words(Run(null, arguments)), Words(wrapped));
    }

    private static string[] Words(string text) =>
        text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private static void AssertFits(string text) =>
        Assert.All(text.Split('\n').Where(line => line.Length > 80), line =>
            Assert.Matches(@"(^|  )simlab [a-z]", line)
        );

    private static string Run(int? width, params string[] arguments)
    {
        using StringWriter output = new();
        using Shell shell = NewShell(output, width);
        CommandLine.Run(arguments, shell, Lab);
        return output.ToString();
    }

    private static Shell NewShell(TextWriter output, int? width) =>
        new()
        {
            Out = output,
            Error = output,
            In = TextReader.Null,
            IsTerminal = false,
            HasProgress = false,
            Variable = _ => null,
            Width = width,
        };
}
