using Simulation.Tests.Applications;
using static Simulation.Tests.Cli.StoredProject;

namespace Simulation.Tests.Cli;

/// <summary>Repeats runs whose extensions, applications or classes are no longer at their stored paths.</summary>
public sealed class MovedProjectTests : IDisposable
{
    private readonly StoredProject _project = new();

    public void Dispose() => _project.Dispose();

    [SlowTheory]
    [InlineData("replay RUN", "--code ../outside")]
    [InlineData("export RUN --to events", "--code ../outside/build")]
    [InlineData("export RUN --to events", "--extension ../outside/build/Shop.dll")]
    [InlineData("fill RUN", "--code ../outside/build")]
    public async Task An_extension_outside_the_project_is_loaded_from_a_named_place(
        string line,
        string option
    )
    {
        line = line.Replace("RUN", await StoreRunWithExtensionAsync(), StringComparison.Ordinal);
        Copy(_project.Site.PathOf("lib"), _project.Site.PathOf("../outside/build"));
        Directory.Move(_project.Site.PathOf("lib"), _project.Site.PathOf("../outside/lib"));

        (int exit, _, string error) = await _project.RunAsync(line);

        Assert.Equal(65, exit);
        Assert.Contains("--code", error, StringComparison.Ordinal);
        await _project.ExpectAsync(0, $"{line} {option}");
    }

    [SlowFact]
    public async Task The_stored_build_of_an_extension_is_chosen_among_files_with_its_name()
    {
        string run = await StoreRunWithExtensionAsync();
        File.Move(_project.Site.PathOf("lib/Shop.dll"), _project.Site.PathOf("Shop.dll"));
        _project.Site.Write("lib/Shop.dll", "another build");

        await _project.ExpectAsync(0, $"replay {run}");
        await _project.ExpectAsync(65, $"replay {run} --no-extensions");
    }

    [SlowFact]
    public async Task A_policy_class_is_found_after_the_project_moves()
    {
        _project.Site.Write(
            "policy.yaml",
            """
            scenario: v1
            name: policy
            duration: 2s
            components:
              back: {kind: service}
              front: {kind: service, calls: [back], policy: {type: Shop.PatientCalls, assembly: lib/Shop.dll}}
            workload: [{name: people, target: front, rate: 5/s}]
            """
        );
        await _project.ExpectAsync(0, "run policy.yaml --store lean --events scenes");
        MoveInto("../outside", "lib", "results");

        await _project.ExpectAsync(0, "export ../outside/results/policy/latest --to events");
    }

    [SlowFact]
    public async Task An_application_is_found_in_a_moved_project_although_another_build_has_its_old_path()
    {
        string app = "app/" + Path.GetFileName(ApplicationScenarios.App);
        Copy(Path.GetDirectoryName(ApplicationScenarios.App)!, _project.Site.PathOf("app"));
        _project.Site.Write(
            "it.yaml",
            ApplicationScenarios
                .Registers("env: {Database: '{db}'}", "")
                .Replace(ApplicationScenarios.App, app, StringComparison.Ordinal)
        );
        await _project.ExpectAsync(0, "run it.yaml --store lean --events scenes");
        MoveInto("../outside", "app", "results");
        Copy(_project.Site.PathOf("../outside/app"), _project.Site.PathOf("app"));
        File.Copy(_project.Site.PathOf("lib/Shop.dll"), _project.Site.PathOf(app), overwrite: true);

        await _project.ExpectAsync(0, "fill ../outside/results/it/latest");

        Assert.True(_project.Has("../outside/results/it/latest/events.jsonl.gz"));
    }

    [SlowFact]
    public async Task A_lean_run_replays_its_events_and_logs_without_its_application()
    {
        _project.Site.Write("it.yaml", ApplicationScenarios.Registers("env: {Database: '{db}'}", ""));
        await _project.ExpectAsync(0, "run it.yaml --store lean");

        string simulated = await _project.ExpectAsync(0, "replay it.yaml --at 2s");
        string stored = await _project.ExpectAsync(0, "replay results/it/latest --at 2s --no-extensions");

        Assert.Contains("log line", stored, StringComparison.Ordinal);
        Assert.Equal(simulated.Split("\nNodes\n")[0], stored);
    }

    private async Task<string> StoreRunWithExtensionAsync()
    {
        _project.Site.AddUserCode();
        File.Move(_project.Site.PathOf("My.dll"), _project.Site.PathOf("lib/Shop.dll"), overwrite: true);
        _project.Site.Write(
            "extended.yaml",
            """
            scenario: v1
            name: extended
            duration: 2s
            extensions: [lib/Shop.dll]
            components: {api: {kind: service}}
            workload: [{name: people, target: api, rate: 5/s}]
            """
        );
        await _project.ExpectAsync(0, "run extended.yaml --store lean --events scenes");
        return "results/extended/latest";
    }

    private void MoveInto(string target, params string[] folders) =>
        Array.ForEach(folders, folder =>
            Directory.Move(_project.Site.PathOf(folder), _project.Site.PathOf($"{target}/{folder}"))
        );
}
