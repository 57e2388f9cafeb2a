using Microsoft.AspNetCore.Builder;

namespace Simlab.Testing.Tests;

/// <summary>Tests that must fail although their body returns, or although no expectation fails.</summary>
public sealed class FalsePassTests
{
    [SlowFact]
    public async Task Fault_that_starts_after_the_body_has_returned_is_named()
    {
        string message = await Failure.Of(Simulate.Run(1, lab =>
            {
                lab.Node("server", () => Task.Delay(Timeout.Infinite));
                lab.Faults.Pause("server", TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(1));

                // The nodes still run at 5 s, but no longer at 60 s.
                lab.Faults.Crash("server", TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));
                lab.Faults.Pause("server", TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(1));
                return Task.Delay(3000);
            }));

        Assert.Contains("returned by 4s, so it did not test the crash at 5s or the pause at 60s.", message);
    }

    [SlowFact]
    public async Task Fault_that_is_not_applied_does_not_pass()
    {
        Task simulation = Simulate.Run(1, lab =>
        {
            lab.Node("server", () => Task.Delay(Timeout.Infinite));
            lab.Faults.Inject("crash", TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(1), "roles: [leader]");
            return Task.Delay(3000);
        });

        Assert.Contains("was not applied", await Failure.Of(simulation));
    }

    [SlowFact]
    public async Task Swarm_that_starts_no_fault_does_not_pass()
    {
        Task simulation = Simulate.Run(2, lab =>
        {
            lab.Node("server", () => Task.Delay(Timeout.Infinite));
            lab.Faults.Swarm(TimeSpan.FromSeconds(30));
            return Task.CompletedTask;
        });

        Assert.Contains("the swarm had not started a fault", await Failure.Of(simulation));
    }

    [SlowFact]
    public async Task Assertion_that_a_node_catches_fails_the_test()
    {
        Task simulation = Simulate.Run(1, lab =>
        {
            lab.Node("server", () => Task.FromResult(Record.Exception(() => Assert.Fail("in a handler"))));
            return Task.CompletedTask;
        });

        Assert.Matches(
            @"an assertion in server@server at FalsePassTests\.cs:\d+ \(FailException\)\n.*in a handler",
            await Failure.Of(simulation)
        );
    }

    [SlowFact]
    public async Task Assertion_in_a_task_of_the_body_counts_only_if_nothing_awaits_the_task()
    {
        string message = await Failure.Of(Simulate.Run(1, async lab =>
            {
                await Record.ExceptionAsync(() => Task.Run(() => Assert.Fail("retried")));
                _ = Task.Run(() => Assert.Fail("forgotten"));
                await Task.Delay(1000);
            }));

        Assert.Matches(@"a task that the test body did not await at .*\n.*forgotten", message);
    }

    [SlowFact]
    public async Task Assertion_in_a_server_of_the_body_fails_the_test()
    {
        Task simulation = Simulate.Run(1, async lab =>
        {
            await using WebApplication server = WebApplication.CreateSlimBuilder().Build();
            server.MapGet("/", () => Assert.Fail("in a handler"));
            server.Urls.Add("http://localhost:5000");
            await server.StartAsync();
            using var http = new HttpClient();
            await http.GetAsync(new Uri("http://localhost:5000"));
        });

        Assert.Matches(
            @"an assertion in a server of the test body at .*\n.*in a handler",
            await Failure.Of(simulation)
        );
    }

    [SlowFact]
    public async Task Node_that_must_finish_reaches_its_assertion_after_the_body_has_returned()
    {
        Task simulation = Simulate.Run(1, lab =>
        {
            lab.StartDate = new DateTimeOffset(2027, 3, 4, 5, 0, 0, TimeSpan.Zero);
            lab.Node("job", async () =>
                {
                    await Task.Delay(TimeSpan.FromMinutes(1));
                    Assert.Fail($"{Environment.ProcessorCount} processors at {DateTime.UtcNow:s}");
                })
                .MustFinish()
                .Processors(7)
                .ThreadSwitches("packages");
            return Task.CompletedTask;
        });

        Assert.Contains("7 processors at 2027-03-04T05:01:00", await Failure.Of(simulation));
    }

    [SlowFact]
    public async Task Scenario_without_assertions_does_not_pass()
    {
        string file = Path.Combine(AppContext.BaseDirectory, "no-assertions.yaml");
        await File.WriteAllTextAsync(
            file,
            """
            scenario: v1
            name: no-assertions
            duration: 2s
            components: {store: {kind: kv-store, consistency: linearizable} }
            workload: [{name: users, target: store, rate: 10/s}]
            """
        );

        Assert.Contains("asserts nothing", await Failure.Of(Simulate.Scenario(file)));
    }
}
