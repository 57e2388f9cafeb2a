using Simulation.Components;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

public sealed class BatchRunnerTests : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private readonly CancellationTokenSource _interrupt = new();

    public void Dispose() => _interrupt.Dispose();

    [Fact]
    public void Results_are_in_plan_order_although_the_first_run_ends_last()
    {
        int finished = 0;

        IReadOnlyList<string?> results = CreateRunner(jobs: 2)
            .Run(Plan(4), (index, _) =>
            {
                Assert.True(index > 0 || SpinWait.SpinUntil(() => Volatile.Read(ref finished) == 3, Timeout));
                Interlocked.Increment(ref finished);
                return $"{index}";
            });

        Assert.Equal(["0", "1", "2", "3"], results);
    }

    [Fact]
    public void The_first_error_in_plan_order_is_thrown_although_a_later_one_came_sooner()
    {
        bool hasFailed = false;
        string Execute(int index, RunWishes options)
        {
            Assert.True(index > 0 || SpinWait.SpinUntil(() => Volatile.Read(ref hasFailed), Timeout));
            Volatile.Write(ref hasFailed, true);
            throw new InvalidOperationException($"run {index}");
        }

        Exception thrown = Assert.Throws<InvalidOperationException>(() =>
            CreateRunner(jobs: 2).Run(Plan(4), Execute)
        );

        Assert.Equal("run 0", thrown.Message);
    }

    [Fact]
    public void An_interrupt_cancels_the_active_run_and_keeps_the_finished_ones()
    {
        string? Execute(int index, RunWishes options)
        {
            if (index == 1)
            {
                _interrupt.Cancel();
            }

            return index == 1 && options.IsCancelled!() ? null : "done";
        }

        Assert.Equal(["done", null, null], CreateRunner(jobs: 1).Run(Plan(3), Execute));
    }

    [Theory]
    [InlineData(Isolation.Machine, 8)]
    [InlineData(Isolation.ThreadPool, 1)]
    public void Runs_that_need_isolation_stay_on_the_calling_thread(Isolation isolation, int count)
    {
        List<PlannedRun> plan = Plan(8);
        plan[0] = plan[0] with { Isolation = isolation };

        IReadOnlyList<Thread?> threads = CreateRunner(jobs: 4).Run(plan, (_, _) => Thread.CurrentThread);

        Assert.All(threads.Take(count), thread => Assert.Same(Thread.CurrentThread, thread));
    }

    [SlowFact]
    public void A_comparison_is_the_same_for_any_number_of_jobs()
    {
        string[] command = ["compare", "hello-partition", "--seeds", "2", "-o", "json", "--jobs"];

        (int Exit, string Output, string Error) alone = SimlabProgram.Run([.. command, "1"]);

        Assert.Equal(0, alone.Exit);
        Assert.Equal(alone, SimlabProgram.Run([.. command, "3"]));
    }

    private static List<PlannedRun> Plan(int count) =>
        [.. Enumerable.Range(0, count).Select(index => new PlannedRun($"{index}", 1, "", _ => null))];

    private BatchRunner CreateRunner(int jobs) =>
        new(new StopRule(_interrupt.Token)) { Jobs = jobs, CanUseThreads = true };
}
