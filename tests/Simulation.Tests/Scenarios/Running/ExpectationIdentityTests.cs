using Simulation.Kernel.Metrics;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>Tests that an outcome keeps its expectation and its number as data.</summary>
public sealed class ExpectationIdentityTests
{
    [Theory]
    [InlineData(MetricUnit.Ratio, 0.823285, "82.3285%", "82.32%")]
    [InlineData(MetricUnit.Ratio, 0.9999996, "100%", "99.99%")]
    [InlineData(MetricUnit.Ratio, 0.000039, "0.0039%", "0.0039%")]
    [InlineData(MetricUnit.Duration, 99_155_045, "99.155045ms", "99.15ms")]
    [InlineData(MetricUnit.Duration, 1_239_000_000, "1.239s", "1.23s")]
    [InlineData(MetricUnit.Duration, 377_456_968_638, "377.456968638s", "377.45s")]
    [InlineData(MetricUnit.Count, 14_227, "14,227", "14,227")]
    [InlineData(MetricUnit.Rate, 111.1875, "111.188/s", "111.1/s")]
    [InlineData(MetricUnit.Bytes, 1536, "1.5KiB", "1.5KiB")]
    [InlineData(MetricUnit.Money, 308_660_000, "$308.66", "$308.66")]
    public void A_short_value_is_cut_off_and_never_rounded_up(
        MetricUnit unit,
        double value,
        string full,
        string shortened
    )
    {
        ObservedValue observed = new(unit, (decimal)value);

        Assert.Equal((full, shortened), (observed.ToString(), observed.ShortText));
    }

    [Fact]
    public void A_new_text_replaces_the_number()
    {
        ExpectationOutcome outcome = new ExpectationOutcome(
            "x",
            "",
            1,
            false,
            Judgement.Held,
            "",
            "",
            At: null
        ).WithValue(new(MetricUnit.Ratio, 0.123456m));

        Assert.Equal("12.34%", (outcome with { Because = "other" }).ShortWas);
        Assert.Equal("never", (outcome with { Was = "never" }).ShortWas);
    }

    // The only replica is down for the whole window of the fault, and up before it.
    [Fact]
    public void One_text_with_two_windows_is_two_expectations()
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                """
                scenario: v1
                name: two-windows
                duration: 4s
                topology: {regions: {eu: {nodes: 1}}}
                components: {api: {kind: service}}
                workload: [{name: users, target: api, rate: 100/s}]
                faults: [{id: down, at: 2s, inject: crash, service: api}]
                expect: [{that: availability > 90%, during: steady}, {that: availability > 90%, during: down}]
                """
            )[0]
        );

        Assert.Equal([0, 1], run.Expectations.Select(one => one.Id!.Value.Index));
        Assert.False(run.Expectations[0].IsSameCheckAs(run.Expectations[1]));
        Assert.Equal(0, run.Expectations[1].Observed!.Value);
    }
}
