namespace Simlab.Testing.Tests;

public sealed class BadInputTests
{
    private readonly int _delay = 5;

    [Fact]
    public async Task Body_that_captures_a_variable_is_refused()
    {
        int delay = 5;

        string message = await Failure.Of(Simulate.Run(1, _ => Task.Delay(delay)));

        Assert.Contains("captures 'delay'", message);
        Assert.Contains("Simulate.Run(seeds, argument, body)", message);
    }

    [Fact]
    public async Task Body_that_captures_the_test_instance_is_refused() =>
        Assert.Contains("captures 'this'", await Failure.Of(Simulate.Run(1, _ => Task.Delay(_delay))));

    [Fact]
    public void Argument_that_would_lose_its_value_is_refused()
    {
        void Call() => _ = Simulate.Run(1, new Orders().With(5), (_, _) => Task.CompletedTask);

        Assert.Contains("public setters", Assert.Throws<SimulationException>(Call).Message);
    }

    [SlowFact]
    public async Task Fault_after_the_end_of_a_swarm_is_refused() =>
        Assert.Contains("a swarm ends all faults at 10s", await Failure.Of(Simulate.Run(1, lab =>
                {
                    lab.Node("server", () => Task.Delay(Timeout.Infinite));
                    lab.Faults.Crash("server", TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(1));
                    lab.Faults.Swarm(TimeSpan.FromSeconds(10));
                    return Task.Delay(30_000);
                })));

    [Fact]
    public Task Zero_seeds_are_refused() =>
        Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => Simulate.Run(0, _ => Task.CompletedTask));

    [Theory]
    [InlineData("", "single-file")]
    [InlineData("nowhere/Simlab.Testing.dll", "Reference the package")]
    public void Unsupported_build_is_refused(string location, string advice) =>
        Assert.Contains(advice, Assert.Throws<SimulationException>(() => TestProject.Of(location)).Message);

    [Fact]
    public async Task Missing_scenario_file_is_named() =>
        Assert.Contains("missing.yaml", await Failure.Of(Simulate.Scenario("missing.yaml")));

    [SlowFact]
    public async Task Body_that_never_finishes_fails_at_the_time_limit_and_skips_the_other_seeds()
    {
        string message = await Failure.Of(Simulate.Run(1000, _ => new TaskCompletionSource().Task));

        Assert.Contains("still running at the time limit of 600s", message);
        Assert.Contains("were skipped", message);
    }

    [SlowFact]
    public async Task Declaration_after_an_await_is_refused() =>
        Assert.Contains("before the first await", await Failure.Of(Simulate.Run(1, async lab =>
                {
                    await Task.Delay(1000);
                    lab.Sqlite("late");
                })));

    [SlowFact]
    public async Task Missing_application_is_reported_with_the_build_command() =>
        Assert.Contains(
            "Missing.dll does not exist",
            await Failure.Of(Simulate.Run(1, lab => Task.FromResult(lab.App("shop", "Missing.dll"))))
        );

    private sealed class Orders
    {
        public int Count { get; private set; }

        public Orders With(int count)
        {
            Count = count;
            return this;
        }
    }
}
