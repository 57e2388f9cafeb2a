using Simulation.Kernel.Time;
using Simulation.Platform.Pipelines.Dags;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Pipelines.Dags;

public sealed class DagTests
{
    [Fact]
    public void Failed_step_resumes_from_its_last_checkpoint()
    {
        var options = new StepOptions
        {
            Takes = 50.Minutes,
            Round = 4.Minutes,
            Checkpoint = new StepCheckpointOptions { Every = 10.Minutes, Cost = 1.Minutes },
        };
        var progress = new StepProgress(options, SimDuration.Zero);
        List<(StepActivity, SimDuration)> passed = [];
        while (progress.CompletedWork < 12.Minutes)
        {
            passed.Add(progress.NextActivity());
            progress.Advance();
        }

        progress.Fail();

        Assert.Equal(
            [
                (StepActivity.Setup, SimDuration.Zero),
                (StepActivity.Work, 4.Minutes),
                (StepActivity.Work, 4.Minutes),
                (StepActivity.Work, 2.Minutes),
                (StepActivity.Save, 1.Minutes),
                (StepActivity.Work, 4.Minutes),
            ],
            passed
        );
        Assert.Equal(10.Minutes, progress.CompletedWork);
        Assert.Equal(StepActivity.Setup, progress.NextActivity().Activity);
    }

    [Theory]
    [InlineData(true, new[] { "a" })]
    [InlineData(false, new string[0])]
    public void Two_steps_can_deadlock_on_nodes_without_gang_scheduling(bool isGang, string[] complete)
    {
        var pool = new NodePool(6);
        pool.RequestWorkers("a", 4, isGang);
        pool.RequestWorkers("b", 4, isGang);

        Assert.Equal(complete, pool.Allocate(_ => true));
        Assert.Equal(isGang ? 0 : 3, pool.WorkersOf("b").Length);
        pool.Release("a");
        Assert.Equal(["b"], pool.Allocate(_ => true));
    }

    [Fact]
    public void Step_waits_for_its_dependencies_and_its_slowest_worker()
    {
        RunResult run = Run(
            "one: {takes: 10m}, two: {after: [one], takes: 10m, workers: 2}",
            "{id: slow, at: 0s, inject: slow-cpu, nodes: [g2], factor: 2}"
        );

        Assert.Equal(2, Metric(run, "steps-done"));
        Assert.Equal(10, Metric(run, "step-time.p50") / 60e9, 0.1);
        Assert.Equal(20, Metric(run, "step-time.max") / 60e9, 0.1);
    }

    [Theory]
    [InlineData("retry: {max: 0}", 0, 1)]
    [InlineData("retry: {max: 1}", 1, 0)]
    [InlineData("retry: {max: off}, checkpoint: {every: 10m}", 1, 0)]
    public void Step_that_loses_a_worker_fails_or_retries(string options, int done, int failed)
    {
        RunResult run = Run(
            $"fit: {{takes: 30m, workers: 2, {options}}}",
            "{id: lost, at: 25m, for: 5s, inject: crash, nodes: [g2]}"
        );

        Assert.Equal((done, failed), (Metric(run, "steps-done"), Metric(run, "steps-failed")));
        Assert.Equal(
            options.Contains("every", StringComparison.Ordinal) ? 5 : 25,
            Metric(run, "work-lost.max") / 60e9,
            0.1
        );
    }

    [Fact]
    public void Restarted_master_resumes_from_checkpoints()
    {
        RunResult run = Run(
            "one: {takes: 10m}, two: {after: [one], takes: 30m, checkpoint: {every: 10m}}",
            "{id: lost, at: 25m, for: 5s, inject: crash, nodes: [m1]}"
        );

        Assert.Equal(2, Metric(run, "steps-done"));
        Assert.InRange(Metric(run, "step-time.max") / 60e9, 19, 21);
    }

    [Fact]
    public void Lost_assignment_is_resent_to_the_worker()
    {
        RunResult run = Run(
            "one: {takes: 10m}, two: {after: [one], takes: 10m, workers: 2}",
            "{id: missed, at: 598s, for: 4s, inject: partition, nodes: [g2]}"
        );

        Assert.Equal(2, Metric(run, "steps-done"));
    }

    /// <summary>
    /// The workers' completion messages are lost, and they send no further progress reports.
    /// </summary>
    [Theory]
    [InlineData("crash", "m1", "2m")]
    [InlineData("partition", "g2", "3m")]
    public void Step_completes_after_its_completion_messages_are_lost(
        string fault,
        string node,
        string lasting
    )
    {
        RunResult run = Run(
            "fit: {takes: 10m, workers: 2, retry: {max: off}}",
            $"{{id: missed, at: 9m, for: {lasting}, inject: {fault}, nodes: [{node}]}}"
        );

        Assert.Equal(1, Metric(run, "steps-done"));
    }

    [Theory]
    [InlineData("one: {takes: 1m, workers: 4}", "4 workers of a step of 'training' need one node each")]
    [InlineData("one: {takes: 1m, after: [two]}, two: {takes: 1m, after: [one]}", "form a cycle")]
    [InlineData("one: {takes: 1m, after: [zero]}", "unknown step 'zero'")]
    [InlineData(
        "one: {takes: 1m, checkpoint: {every: 1m, cost: 2m}}",
        "must be longer than the checkpoint 'cost'"
    )]
    [InlineData("one: {takes: 1m}}, window: {tumbling: 1m", "'window' requires 'mode: stream'")]
    public void Invalid_DAG_options_are_rejected(string steps, string message) =>
        Assert.Contains(TestScenario.Problems(Text(steps, "")), problem =>
            problem.Contains(message, StringComparison.Ordinal)
        );

    private static double Metric(RunResult run, string name) => FaultScenario.Metric(run, "training." + name);

    private static RunResult Run(string steps, string faults) =>
        TestScenario.Run(TestScenario.Load(Text(steps, faults)).Single());

    private static string Text(string steps, string faults) =>
        $$"""
            scenario: v1
            name: test
            duration: 90m
            topology:
              regions: {lab: {nodes: [g1, g2, m1]} }
            components:
              training: {kind: pipeline, mode: dag, runs-on: [g1, g2], master-on: m1, steps: { {{steps}} } }
            workload: []
            faults: [{{faults}}]
            """;
}
