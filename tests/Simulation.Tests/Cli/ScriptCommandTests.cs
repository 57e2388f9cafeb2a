using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;
using Simulation.Cli.Commands;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Testing;
using Simulation.Tests.Documentation;

namespace Simulation.Tests.Cli;

/// <summary>Runs the commands on the template <c>script</c>, in which two guests race for each seat.</summary>
public sealed class ScriptCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-script-").FullName;

    public ScriptCommandTests()
    {
        File.WriteAllText(
            PathOf("seats.yaml"),
            ScenarioTemplate.ReadTemplate("script").MustReplace("duration: 10s", "duration: 2s")
        );
        File.WriteAllText(PathOf("script.js"), BundledScenarios.FindScript("templates/script.js"));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void New_copies_the_script_and_overwrites_none()
    {
        Assert.Equal(0, InProcessCli.Run("", "new", "script", "--file", PathOf("mine.yaml")).Exit);
        Assert.Equal(74, InProcessCli.Run("", "new", "script", "--file", PathOf("script.yaml")).Exit);
        File.Delete(PathOf("script.js"));

        string typings = InProcessCli.Run("", "schema", "script", PathOf("mine.yaml")).Output;

        Assert.Contains("book(body", typings, StringComparison.Ordinal);
        Assert.Equal(typings, File.ReadAllText(PathOf("simlab.d.ts")));
    }

    [Fact]
    public void Only_bundled_scripts_load_without_permission()
    {
        int ErrorsIn(string path, string? text = null) =>
            Laboratory.Create().Load(new ScenarioSource { Path = path, Text = text }).ProblemCount;

        Assert.Equal(1, ErrorsIn(PathOf("seats.yaml")));
        string bundled = BundledScenarios.Find("flash-sale")!;
        Assert.Equal(0, ErrorsIn("-", bundled.MustReplace("name: flash-sale", "name: mine")));
        Assert.Equal(1, ErrorsIn("-", bundled.MustReplace("script: |\n", "script: |\n  // edited\n")));
    }

    [Fact]
    public void A_remote_worker_needs_permission()
    {
        ScenarioSource source = new() { Path = PathOf("seats.yaml"), ExtensionsRefused = null };
        SweepBrief brief = SweepPlan
            .Of(
                source,
                Laboratory.Create().Load(source),
                new SeedRange(1, 1),
                new TrialLimits(TimeSpan.FromMinutes(1), 512),
                isGuided: false
            )
            .Brief;
        List<string> warnings = [];
        File.Delete(PathOf("script.js"));

        Assert.Null(TrialSlot.Open(brief.Write(), warnings.Add, null, allowsPrograms: false));
        Assert.Contains("--allow-programs", Assert.Single(warnings), StringComparison.Ordinal);
        Assert.Single(Laboratory.Create().Load(brief.RunnableSource(0)).Runs);
    }

    [SlowTheory]
    [InlineData("run seats.yaml")]
    [InlineData("replay seats.yaml")]
    [InlineData("sweep seats.yaml --seeds 1..1")]
    [InlineData("compare seats.yaml seats.yaml")]
    [InlineData("survey seats.yaml")]
    [InlineData("capacity seats.yaml")]
    public void A_mistake_at_run_time_is_the_users(string command)
    {
        Edit("script.js", "const seat =", "(await db.get('none')).name; const seat =");

        string output = Simlab(65, command);

        Assert.Contains("script.js:17:", output, StringComparison.Ordinal);
        Assert.DoesNotContain("a bug", output, StringComparison.Ordinal);
    }

    [SlowFact]
    [Landing]
    public void A_race_is_found_and_then_replayed_and_shrunk_without_the_script_file()
    {
        Edit("seats.yaml", "handler: claim", "handler: readThenWrite");
        Edit("seats.yaml", "100/s", "10/s");
        string seed = Regex
            .Match(Simlab(1, "sweep seats.yaml --seeds 1..60 --until-fail --jobs 1"), @"--seed \d+")
            .Value;
        Simlab(1, $"run seats.yaml {seed} --store lean");
        File.Delete(PathOf("script.js"));

        Assert.Contains(
            "script.booked-once",
            Simlab(1, "replay results/script/latest"),
            StringComparison.Ordinal
        );
        Simlab(0, "shrink results/script/latest --jobs 1 --time-limit 5s");

        Assert.Contains(
            "script.booked-once == 100%",
            Simlab(1, "run script.shrunk.yaml --no-report"),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public void A_shrunk_file_warns_once_the_original_script_differs()
    {
        const string Warning = "own copy";
        Directory.CreateDirectory(PathOf("small"));
        Simlab(
            0,
            "shrink seats.yaml --set handler=readThenWrite --jobs 1 --time-limit 0s --file small/seats.yaml"
        );
        Assert.DoesNotContain(Warning, Simlab(0, "validate small/seats.yaml"), StringComparison.Ordinal);

        File.AppendAllText(PathOf("script.js"), "const isFixed = true;\n");

        Assert.Contains(Warning, Simlab(0, "validate small/seats.yaml"), StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_survey_reports_a_failed_check()
    {
        string output = Simlab(
            1,
            "survey seats.yaml --set handler=readThenWrite --fault api:one-down --fault-for 3s "
                + "--recover-for 2s --fail-on consistency --no-report"
        );

        Assert.Contains("violates script.booked-once", output, StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_survey_keeps_the_actions_of_a_script()
    {
        File.Copy(Repository.PathOf("tests", "data", "runbooks", "grow.yaml"), PathOf("grow.yaml"));

        // Without the action, its call would stop each run as a mistake.
        Simlab(0, "survey grow.yaml --fault db:one-down --fault-for 3s --recover-for 2s --no-report");
    }

    [SlowFact]
    public void Compare_can_fail_on_a_check()
    {
        File.Copy(PathOf("seats.yaml"), PathOf("race.yaml"));
        Edit("race.yaml", "handler: claim", "handler: readThenWrite");

        Simlab(1, "compare seats.yaml race.yaml --seeds 8 --fail-on \"script.booked-once worse\"");
    }

    [SlowFact]
    public void Compare_leaves_out_the_stale_reads_of_a_window() =>
        Assert.Contains(
            "availability",
            Simlab(0, "compare seats.yaml seats.yaml --seeds 3 --during 1s..2s"),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_load_of_a_scripted_workload_is_its_arrivals()
    {
        Edit("seats.yaml", "rate: 100/s", "rate: 10/s, arrival: constant, lasts: 1.05s");
        Edit("script.js", "const seat =", "await db.get('other'); const seat =");
        ScenarioSource source = new()
        {
            Path = PathOf("seats.yaml"),
            ExtensionsRefused = null,
            MeasuresLoad = true,
        };

        var load = Laboratory.Create().Load(source).Runs[0].Run(new RunWishes())!.Load!.Workloads[0];

        Assert.Equal((10, 20), (load.Arrivals, load.Requests));
    }

    [SlowFact]
    public void Real_refuses_a_script() =>
        Assert.Contains("only in the simulation", Simlab(65, "real seats.yaml"), StringComparison.Ordinal);

    [SlowFact]
    [Landing]
    public void Only_a_scenario_with_a_script_loads_the_engine()
    {
        ProcessStartInfo start = SimlabProgram.LauncherCommand(["try"], _folder);
        start.RedirectStandardInput = true;
        using Process simlab = SimlabProgram.Start(start);
        string[] EnginesAfter(string scenario)
        {
            simlab.StandardInput.WriteLine(JsonSerializer.Serialize(scenario));
            Assert.Contains("operations", simlab.StandardOutput.ReadLine(), StringComparison.Ordinal);
            string mapped = File.ReadAllText($"/proc/{simlab.Id}/maps");
            return Array.FindAll(["Acornima.dll", "Jint.dll"], name =>
                mapped.Contains(name, StringComparison.Ordinal)
            );
        }

        using (simlab.StandardInput)
        {
            Assert.SkipUnless(OperatingSystem.IsLinux(), "The loaded assemblies are read from /proc.");
            Assert.Empty(
                EnginesAfter(
                    ScenarioTemplate
                        .ReadTemplate("script")
                        .MustReplace("script: script.js\nparams: {handler: claim}", "")
                        .MustReplace("run: \"${handler}\"", "steps: [{call: db}]")
                        .MustReplace("run: guest, ", "")
                )
            );
            Assert.Equal(2, EnginesAfter(ScenarioTemplate.ReadWithScript("script")).Length);
        }
    }

    private string PathOf(string file) => Path.Combine(_folder, file);

    private void Edit(string file, string text, string replacement) =>
        File.WriteAllText(PathOf(file), File.ReadAllText(PathOf(file)).MustReplace(text, replacement));

    /// <summary>Runs a command, checks its exit code, and returns all of its output.</summary>
    private string Simlab(int exit, string command)
    {
        (int actual, string output, string error) = SimlabProgram.Run(
            [.. ShellLine.Simlab("simlab " + command)!],
            _folder
        );
        Assert.True(actual == exit, $"{command} exited with {actual}:\n{output}{error}");
        return output + error;
    }
}
