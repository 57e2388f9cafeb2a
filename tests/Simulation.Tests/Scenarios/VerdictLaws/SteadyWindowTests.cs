using Simulation.Results.Running;
using static Simulation.Results.Running.Judgement;

namespace Simulation.Tests.Scenarios.VerdictLaws;

/// <summary>A service takes 200 ms, so 20 of its 100 requests a second are in flight when it crashes at 10 s.</summary>
public sealed class SteadyWindowTests
{
    [Theory]
    [InlineData("", "availability == 100%", Held)]
    [InlineData("", "served > 97%", Held)]
    [InlineData("", "max(latency) < 250ms", Held)]
    [InlineData("", "throughput > 99/s", Held)]
    [InlineData("", "operations > 975", Held)]
    [InlineData(", timeout: 100ms", "availability > 0%", Failed)]
    public void The_requests_that_the_first_fault_catches_do_not_count(
        string load,
        string expectation,
        Judgement verdict
    ) => Assert.Equal(verdict, VerdictOf(load, "", expectation));

    [Fact]
    public void A_failure_just_before_the_fault_counts() =>
        Assert.Equal(
            Failed,
            VerdictOf(
                "",
                "- {name: late, target: api, rate: 100/s, starts: 9900ms, timeout: 10ms}",
                "availability(late) > 0%"
            )
        );

    private static Judgement VerdictOf(string load, string otherWorkload, string expectation) =>
        CheckForms
            .Run(
                $$"""
                duration: 20s
                components: {api: {kind: service, workers: 100, service-time: 200ms} }
                workload:
                  - {name: app, target: api, rate: 100/s, arrival: constant{{load}} }
                  {{otherWorkload}}
                faults: [{id: f, at: 10s, inject: crash, service: api}]
                """,
                [(expectation, "during: steady")]
            )
            .Expectations[0]
            .Judgement;
}
