using Simulation.Reports;
using Simulation.Tests.Guards;
using static Simulation.Tests.Applications.ApplicationScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Runs the commands that derive scenarios or show processes on a scenario with an application.</summary>
public sealed class ApplicationCommandTests : IDisposable
{
    private readonly Site _site = new();

    public ApplicationCommandTests() =>
        _site.Write(
            "it.yaml",
            Registers("env: {Database: '{db}'}", "")
                .MustReplace("nodes: [n1, n2]", "zones: [a, b], nodes: [n1, n2]")
        );

    public void Dispose() => _site.Dispose();

    [SlowFact]
    public async Task A_survey_tries_the_failures_of_an_application_and_its_zones()
    {
        (_, string output) = await _site.RunAsync(
            "survey",
            "it.yaml",
            "--fault-for",
            "2s",
            "--recover-for",
            "2s",
            "--all",
            "--jobs",
            "1"
        );

        Assert.All(["app:down", "app:hung", "app:one-down", "zone:"], id =>
            Assert.Contains(id, output, StringComparison.Ordinal)
        );
    }

    [SlowFact]
    public async Task A_replay_lists_the_instances()
    {
        (_, string output) = await _site.RunAsync("replay", "it.yaml", "--at", "2s");

        Assert.Matches(@"app@n2 +running, listening on port 8080", output);
        Assert.Matches(@"HTTP/1\.1 200 OK .*""value""", output);
    }

    [SlowFact]
    public async Task A_sweep_warns_of_an_instance_without_requests()
    {
        _site.Write("it.yaml", Registers("env: {}", "").MustReplace("{lab: 2}", "{lab: 1}"));

        (_, string output) = await _site.RunAsync("sweep", "it.yaml", "--seeds", "2..3", "--jobs", "1");

        Assert.Contains("WARN  2 trials  No request reached app@n2", output, StringComparison.Ordinal);
    }

    [SlowFact]
    public async Task Doctor_runs_code_on_the_patched_runtime()
    {
        (int exit, string output) = await _site.RunAsync("doctor");

        Assert.Contains("self-test  simulated time", output, StringComparison.Ordinal);
        Assert.Matches(@"servers +(PostgreSQL \S+ repeats|.*apt install postgresql|.*Linux|.*gcc)", output);
        Assert.Equal((int)ExitCode.Held, exit);
    }

    [Fact]
    public async Task Capacity_explains_why_it_cannot_measure_an_application()
    {
        (int exit, string output) = await _site.RunAsync("capacity", "it.yaml");

        Assert.Matches(@"no\s+simulated\s+time", output);
        Assert.Equal((int)ExitCode.WrongInput, exit);
    }
}
