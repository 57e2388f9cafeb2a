using Simulation.Reports;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Composition;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>The test process does not capture the thread pool, like a program that only references simlab.</summary>
public sealed class ThreadPoolWarningTests
{
    private const string Bulkhead = "{bulkhead: {limit: 20}}";

    [Fact]
    public void A_pipeline_without_the_thread_pool_gives_a_warning_and_keeps_the_exit_code()
    {
        RunResult run = TestScenario.Run(TestScenario.Load(Scenario(Bulkhead)).Single());

        Assert.Contains("'api'", Assert.Single(run.Notes, IsWarning), StringComparison.Ordinal);
        Assert.Equal(ExitCode.Held, Verdicts.Exit([run]));
    }

    [Fact]
    public void A_policy_without_a_pipeline_gives_no_warning()
    {
        RunResult run = TestScenario.Run(TestScenario.Load(Scenario("{retry: {max: 2}}")).Single());

        Assert.DoesNotContain(run.Notes, IsWarning);
    }

    [SlowFact, Landing]
    public void A_pipeline_in_a_process_that_captures_the_thread_pool_gives_no_warning() =>
        Assert.DoesNotContain(ArchitectureRunner.Run(Scenario(Bulkhead)).Notes, IsWarning);

    private static bool IsWarning(string note) =>
        note.Contains("DeterminismLayer.Install()", StringComparison.Ordinal);

    // No request enters the pipeline, because its work on the real thread pool would race with the test.
    private static string Scenario(string policy) =>
        $$"""
            scenario: v1
            name: policy
            duration: 3s
            components:
              backend: {kind: service}
              api:
                kind: service
                policy: {{policy}}
                endpoints:
                  get: {steps: [{call: backend}]}
                  health: {service-time: 1ms}
            workload: [{name: people, target: api, endpoint: health, rate: 10/s}]
            expect: [{that: availability == 100%}]
            """;
}
