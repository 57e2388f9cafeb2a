using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Serving;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Sweeps;
using Simulation.Testing;
using Simulation.Tests.Cli;
using Simulation.Trial;

namespace Simulation.Tests.Examples;

/// <summary>Tests user assemblies named in a scenario or on the command line.</summary>
public sealed class ExtensionTests : IDisposable
{
    private const string Rest = """
        scenario: v1
        name: notes
        duration: 5s
        components:
          notes: {kind: note-book}
        workload:
          - {name: people, target: notes, rate: 20/s, keys: {count: 5, pick: uniform} }
        reached: [page-turned]
        expect:
          - that: notes.notes > 10
          - that: history(people) is kept-notes

        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("extension").FullName;

    private static string Trial { get; } = typeof(NoteBook).Assembly.Location;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowFact]
    public void An_extension_path_is_relative_to_the_scenario_and_a_repeat_requires_the_same_build()
    {
        string assembly = CopyExtension();
        string file = WriteScenario("extensions: [My.dll]\n" + Rest);
        string results = Path.Combine(_folder, "results");

        (int ran, string text, string error) = Simlab("run", file, "--out", results, "-o", "plain", "-v");
        string run = Directory
            .GetDirectories(Path.Combine(results, "notes"))
            .Single(one => !one.EndsWith("latest", StringComparison.Ordinal));
        (int replayed, string again, _) = Simlab("replay", run, "--at", "1s");
        File.AppendAllText(assembly, "another build");
        (int refused, _, string why) = Simlab("replay", run, "--at", "1s", "--allow-changed");
        (int opened, string stored, _) = Simlab("replay", run, "--at", "1s");
        (_, string rebuilt, _) = Simlab("run", file, "--out", results, "-o", "plain", "-v");

        Assert.Equal("", error);
        Assert.Equal((0, 0, 65, 0), (ran, replayed, refused, opened));
        Assert.Equal(again.Split("\nNodes\n")[0], stored);
        Assert.Contains("3 of 3 passed", text, StringComparison.Ordinal);
        Assert.Contains("KvReply", again, StringComparison.Ordinal);
        Assert.Contains("My.dll' is not the build that", why, StringComparison.Ordinal);
        Assert.Contains("3 of 3 passed", rebuilt, StringComparison.Ordinal);
        Assert.DoesNotContain(Path.GetFileName(run), rebuilt, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("note-book  ", "list", "components")]
    [InlineData("The node that keeps the notes.", "explain", "note-book")]
    [InlineData("\"const\": \"note-book\"", "schema")]
    [InlineData("never-empty-again  ", "list", "models")]
    [InlineData("what a client has read once is never gone for it", "explain", "never-empty-again")]
    public void Commands_list_and_explain_kinds_from_an_extension(string text, params string[] words)
    {
        (int exit, string output, _) = Simlab([.. words, "--extension", Trial]);

        Assert.Equal(0, exit);
        Assert.Contains(text, output, StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_store_without_the_cpu_option_is_told_to_set_a_message_cost()
    {
        string file = WriteScenario(Rest.MustReplace("> 10", "> 1000"));

        (_, _, string error) = Simlab("validate", file, "--extension", Trial);

        Assert.Contains("topology.message-cost", error, StringComparison.Ordinal);
    }

    [SlowFact]
    public void Validate_reports_the_loaded_extensions()
    {
        (int exit, _, string error) = Simlab("validate", WriteScenario(Rest), "--extension", Trial);

        Assert.Equal(0, exit);
        Assert.Equal(
            $"loaded {Trial}: component 'note-book', model 'never-empty-again', checker 'never-empty'\n",
            error
        );
    }

    [SlowFact]
    public void All_unusable_extensions_are_reported_together_with_their_locations()
    {
        File.WriteAllText(Path.Combine(_folder, "words.dll"), "words");
        File.WriteAllBytes(Path.Combine(_folder, "Old.dll"), BuiltAgainstAnother());
        WriteThrowing("Throws", isOnlyDeployed: false);
        Directory.CreateDirectory(Path.Combine(_folder, "more"));
        WriteThrowing("more/Throws", isOnlyDeployed: true);
        string lab = AppContext.BaseDirectory;
        string file = WriteScenario(
            $"""
            extensions:
              - gone.dll
              - words.dll
              - Old.dll
              - Throws.dll
              - {lab}Simulation.Histories.dll
              - {lab}Simulation.Kernel.dll
              - [more]
              - more/Throws.dll
              - ""
            colour: red

            """ + Rest
        );

        (int exit, _, string error) = Simlab("validate", file);

        Assert.Equal(65, exit);
        string[] expected =
        [
            $":2:5: error LAB170: there is no file '{_folder}/gone.dll'",
            $":3:5: error LAB170: '{_folder}/words.dll' is not a .NET assembly that can be loaded",
            ":4:5: error LAB170: the assembly was built against another version of simlab: Method not found",
            ":5:5: error LAB170: 'Broken.Kind' throws InvalidOperationException: no ink",
            ":6:5: error LAB170: the assembly defines no component, workload, fault, model or checker",
            ":7:5: error LAB170: the assembly defines names that are already in use: fault '",
            ":8:5: error LAB113: 'extensions' needs a list of files, not a list",
            ":9:5: error LAB170: another assembly named 'Throws' was loaded before",
            $":10:5: error LAB170: '{_folder}' is a folder, not an assembly",
            ":11:1: error LAB110: 'colour' is not a key",
            "10 problems in 1 file",
        ];
        Assert.All(expected, line => Assert.Contains(line, error, StringComparison.Ordinal));
    }

    [SlowFact]
    public void Check_uses_a_model_from_an_extension()
    {
        string history = WriteScenario(
            """
            {"index":0,"type":"invoke","process":0,"f":"write","key":"k","value":1,"time":1}
            {"index":1,"type":"ok","process":0,"f":"write","key":"k","value":1,"time":2}
            {"index":2,"type":"invoke","process":0,"f":"read","key":"k","value":null,"time":3}
            {"index":3,"type":"ok","process":0,"f":"read","key":"k","value":1,"time":4}
            {"index":4,"type":"invoke","process":0,"f":"read","key":"k","value":null,"time":5}
            {"index":5,"type":"ok","process":0,"f":"read","key":"k","value":null,"time":6}

            """
        );

        (int judged, string output, _) = Simlab("check", history, "-m", "kept-notes", "--extension", Trial);
        (int unknown, _, string why) = Simlab("check", history, "-m", "kept-notes");

        Assert.Equal((1, 64), (judged, unknown));
        Assert.Contains("was there, and then not", output, StringComparison.Ordinal);
        Assert.Contains("kept-notes", why, StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_sweep_includes_the_extension_in_its_replay_command()
    {
        string file = WriteScenario(Rest.MustReplace("> 10", "> 300"));

        (int exit, string output, string error) = Simlab(
            "sweep",
            file,
            "--seeds=1..3",
            "--out",
            _folder,
            "--extension",
            Trial
        );

        Assert.Equal("", error);
        Assert.Equal(1, exit);
        Assert.Contains("3 of 3 trials: 0 passed, 3 failed", output, StringComparison.Ordinal);
        Assert.Contains($"--extension={Trial}", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(true, true, true)]
    public void A_worker_runs_trials_with_user_code_only_if_allowed(
        bool hasCode,
        bool allowsPrograms,
        bool isTaken
    )
    {
        var messages = new StringWriter();
        using Shell shell = InProcessCli.CreateShell(messages, messages);
        SweepBrief brief = new(SimlabExecutable.Version, "notes.yaml", [], null, [], FirstSeed: 1, Cells: 1)
        {
            ExtensionHashes = hasCode ? ["00"] : null,
        };

        using TrialSlot? slot = TrialSlot.Open(brief.Write(), shell.Say, laboratory: null, allowsPrograms);

        Assert.Equal(isTaken, slot is not null);
        Assert.Equal(!isTaken, $"{messages}".Contains("--allow-programs", StringComparison.Ordinal));
        Assert.Equal(hasCode, brief.RunnableSource(0).ExtensionsRefused is null);
        Assert.NotNull(brief.Source(0).ExtensionsRefused);
    }

    [SlowFact]
    public void Typos_are_reported_together_with_a_missing_assembly()
    {
        string file = WriteScenario(
            "extensions: [gone.dll]\n"
                + Rest.MustReplace("target: notes", "target: note")
                + "faults:\n"
                + "  - {id: it, at: 1s, inject: crsh}\n"
                + "  - {id: my, at: 1s, inject: ink-spill}\n"
        );

        (_, _, string error) = Simlab("validate", file);

        Assert.Contains("did you mean 'crash'?", error, StringComparison.Ordinal);
        Assert.Contains("did you mean 'notes'?", error, StringComparison.Ordinal);
        Assert.DoesNotContain("ink-spill", error, StringComparison.Ordinal);
        Assert.DoesNotContain("note-book", error, StringComparison.Ordinal);
    }

    [SlowFact]
    public void An_exception_in_an_extension_is_attributed_to_the_extension()
    {
        WriteThrowing("My", isOnlyDeployed: true);
        string file = WriteScenario(
            """
            scenario: v1
            name: broken
            duration: 5s
            extensions: [My.dll]
            components: {it: {kind: broken} }
            topology: {regions: {eu: {nodes: 1} } }
            workload: []
            """
        );

        (int exit, _, string error) = Simlab("run", file, "--no-report");

        Assert.Equal(70, exit);
        Assert.StartsWith($"simlab: a bug in {_folder}/My.dll: no ink\n", error, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("run", "--no-extensions")]
    public void No_extensions_rejects_a_scenario_that_names_one(string command, string option)
    {
        (int exit, _, string error) = Simlab(
            command,
            WriteScenario($"extensions: [{Trial}]\n" + Rest),
            option
        );

        Assert.Equal(65, exit);
        Assert.Contains(":1:1: error LAB170: extensions are refused here: ", error, StringComparison.Ordinal);
        Assert.Contains("1 problem in 1 file", error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_browser_editor_rejects_extensions()
    {
        string text = $"extensions: [{Trial}]\n" + Rest;

        string messages = Assert.Single(Workbench.Check(Laboratory.Create(), text)).Message;

        Assert.StartsWith("extensions are refused here: ", messages, StringComparison.Ordinal);
    }

    private static (int Exit, string Output, string Error) Simlab(params string[] words) =>
        SimlabProgram.Run(words);

    /// <summary>Copies the sample extension out of simlab's own folder.</summary>
    private string CopyExtension()
    {
        string file = Path.Combine(_folder, "My.dll");
        File.Copy(Trial, file);
        return file;
    }

    private string WriteScenario(string text)
    {
        string file = Path.Combine(_folder, "notes.yaml");
        File.WriteAllText(file, text);
        return file;
    }

    /// <summary>Returns the sample extension, patched to call a kernel method that does not exist.</summary>
    private static byte[] BuiltAgainstAnother()
    {
        byte[] bytes = File.ReadAllBytes(Trial);
        int place = bytes.AsSpan().IndexOf("TakeRole\0"u8);
        Assert.True(place > 0);
        "TookRole"u8.CopyTo(bytes.AsSpan(place));
        return bytes;
    }

    /// <summary>Writes an assembly whose only kind throws, either on deployment or on discovery.</summary>
    private void WriteThrowing(string name, bool isOnlyDeployed)
    {
        const string Throw = """throw new System.InvalidOperationException("no ink")""";
        string source = $$"""
            using Simulation.Components;

            public sealed record BrokenOptions;

            public sealed class Broken : ComponentDefinition<BrokenOptions>
            {
                public static ComponentKind Kind => {{(isOnlyDeployed ? "new Broken()" : Throw)}};
                public override string Name => "broken";
                public override string Summary => "Breaks.";
                public override Component Deploy(ComponentDeployment deployment, BrokenOptions options) => {{Throw}};
            }
            """;
        File.WriteAllBytes(
            Path.Combine(_folder, name + ".dll"),
            Guards.Site.Compile(Path.GetFileName(name), source)
        );
    }
}
