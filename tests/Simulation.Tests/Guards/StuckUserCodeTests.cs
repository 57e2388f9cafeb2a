using System.Diagnostics;
using static Simulation.Tests.Guards.GuardedScenarios;

namespace Simulation.Tests.Guards;

[Landing(LandingStage.Guards)]
public sealed class StuckUserCodeTests : IDisposable
{
    private readonly Site _site = new();

    public void Dispose() => _site.Dispose();

    [SlowTheory]
    [InlineData("run", "constructor", "the constructor of My.BlockingConstructor")]
    [InlineData("run", "reconciler", "My.SpinningReconciler.Reconcile")]
    [InlineData("run", "system call", "My.BlockingRead")]
    [InlineData("run", "timer", "My.Restless")]
    [InlineData("run", "loading", "My.Restless.get_Kind")]
    [InlineData("sweep", "reconciler", "My.SpinningReconciler.Reconcile")]
    [InlineData("sweep", "system call", "My.BlockingRead")]
    public async Task Sigterm_stops_stuck_user_code_and_names_its_type(
        string command,
        string place,
        string name
    )
    {
        Prepare(place);
        Process simlab = _site.Start(command, "it.yaml", "--jobs", "1");

        await _site.TerminateWhenStuckAsync(simlab);
        (int exit, string output) = await Site.FinishAsync(simlab);

        Assert.Contains(name, output, StringComparison.Ordinal);
        Assert.Equal(130, exit);
    }

    [SlowTheory]
    [InlineData("run")]
    [InlineData("sweep")]
    public async Task The_time_limit_stops_stuck_user_code_with_an_unknown_verdict(string command)
    {
        // Loading is reached however short the limit is.
        Prepare("loading");

        (int exit, string output) = await _site.RunAsync(command, "it.yaml", "--time-limit", "1s");

        Assert.Matches(@"did not stop when asked to.*My\.", output);
        Assert.Equal(2, exit);
    }

    [SlowFact]
    public async Task A_reconciler_that_always_requeues_at_once_is_reported_without_a_time_limit()
    {
        _site.AddUserCode();
        _site.Write("it.yaml", WithReconciler("My.ZeroDelay"));

        (int exit, string output) = await _site.RunAsync("run", "it.yaml", "--no-report");

        Assert.Matches(@"My\.dll.*My\.ZeroDelay keeps returning a delay of zero", output);
        Assert.Equal(70, exit);
    }

    private void Prepare(string place)
    {
        _site.AddUserCode();
        _site.AddFifo("fifo");
        _site.Write(place == "loading" ? "block-loading" : "unused", "");
        _site.Write(
            "it.yaml",
            place switch
            {
                "constructor" => WithPolicy("My.BlockingConstructor"),
                "system call" => WithPolicy("My.BlockingRead"),
                "reconciler" => WithReconciler("My.SpinningReconciler"),
                _ => RestlessComponent,
            }
        );
    }
}
