using System.Diagnostics;
using static Simulation.Tests.Guards.GuardedScenarios;

namespace Simulation.Tests.Guards;

[Landing]
[RealTime]
public sealed class StuckUserCodeTests : IDisposable
{
    private readonly Site _site = new();

    public void Dispose() => _site.Dispose();

    [SlowTheory]
    [InlineData("run", "constructor", "the constructor of My.BlockingConstructor")]
    [InlineData("run", "reconciler", "op@eu-1; it uses this user code: My.SpinningReconciler")]
    [InlineData("run", "computation", "My.ComputingPolicy")]
    [InlineData("run", "retry loop", "My.CatchingPolicy.Build")]
    [InlineData("run", "system call", "My.BlockingRead")]
    [InlineData("run", "timer", "My.Restless")]
    [InlineData("run", "loading", "My.Restless.get_Kind")]
    [InlineData("sweep", "reconciler", "op@eu-1; it uses this user code: My.SpinningReconciler")]
    [InlineData("sweep", "computation", "My.ComputingPolicy")]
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
    [InlineData("My.BlockingConstructor")]
    [InlineData("My.BlockingRead")]
    [InlineData("My.ComputingPolicy")]
    public async Task The_runs_that_finished_before_a_stuck_one_are_printed_and_stored(string type)
    {
        _site.AddUserCode();
        _site.AddFifo("fifo");
        _site.Write(
            "it.yaml",
            WithPolicy("'${type}'")
                + $"\nparams: {{type: My.Policy}}\nmatrix: {{type: [My.Policy, {type}]}}\n"
        );
        Process simlab = _site.Start("run", "it.yaml", "--jobs", "1");

        await _site.TerminateWhenStuckAsync(simlab);
        (int exit, string output) = await Site.FinishAsync(simlab);

        Assert.Contains("only 1 of 10 planned runs finished", output, StringComparison.Ordinal);
        Assert.Equal(130, exit);
        Assert.True(File.Exists(_site.PathOf("results/guarded/latest/result.json")));
        Assert.Empty(
            Directory.GetDirectories(_site.PathOf("results"), "unfinished", SearchOption.AllDirectories)
        );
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
    public async Task Shrink_writes_its_result_although_a_candidate_is_stuck()
    {
        _site.AddUserCode();
        _site.Write("it.yaml", WithPolicy("My.ThrowingThenSpinningPolicy"));

        (int exit, string output) = await _site.RunAsync(
            "shrink",
            "it.yaml",
            "--jobs",
            "1",
            "--time-limit",
            "3s"
        );

        Assert.True(exit == 0, output);
        Assert.True(File.Exists(_site.PathOf("guarded.shrunk.yaml")));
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
                "computation" => WithPolicy("My.ComputingPolicy"),
                "retry loop" => WithPolicy("My.CatchingPolicy"),
                "system call" => WithPolicy("My.BlockingRead"),
                "reconciler" => WithReconciler("My.SpinningReconciler"),
                _ => RestlessComponent,
            }
        );
    }
}
