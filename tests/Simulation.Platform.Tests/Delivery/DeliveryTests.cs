using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Platform.Delivery;
using Simulation.Services.Options;

namespace Simulation.Platform.Tests.Delivery;

public sealed class DeliveryTests
{
    private static readonly AnalysisOptions Analysis = new()
    {
        Monitoring = "watch",
        Query = "up",
        Success = "> 0",
        Count = 3,
        Failures = 1,
    };

    [Theory]
    [InlineData(10, 10, true, 1, 9)]
    [InlineData(10, 41, true, 4, 6)]
    [InlineData(10, 1, true, 1, 10)]
    [InlineData(10, 1, false, 1, 9)]
    [InlineData(10, 99, true, 10, 1)]
    [InlineData(10, 99, false, 9, 1)]
    [InlineData(10, 100, true, 10, 0)]
    [InlineData(10, 0, true, 0, 10)]
    [InlineData(3, 50, false, 2, 1)]
    [InlineData(3, 50, true, 2, 2)]
    [InlineData(2, 10, true, 1, 2)]
    [InlineData(1, 20, true, 1, 1)]
    [InlineData(1, 20, false, 0, 1)]
    public void Canary_weight_gives_the_closest_pod_counts(
        int replicas,
        int percent,
        bool canSurge,
        int canary,
        int stable
    ) => Assert.Equal((canary, stable), CanaryWeight.Split(replicas, new Ratio(percent * 10_000), canSurge));

    [Theory]
    [InlineData("ggg", "Good")]
    [InlineData("gbg", "Good")]
    [InlineData("gbb", "Bad")]
    [InlineData("bb", "Bad")]
    [InlineData("gg", "Open")]
    [InlineData("------", "Open")]
    [InlineData("--gg-g", "Good")]
    public void Analysis_verdict_depends_on_measurements_and_ignores_missing_ones(
        string answers,
        string expected
    )
    {
        var run = new AnalysisRun(Analysis, SimTime.Zero);

        foreach (char answer in answers)
        {
            run.RecordResult(answer == '-' ? null : answer == 'g');
        }

        Assert.Equal(expected, run.Verdict.ToString());
    }

    [Fact]
    public void Last_setting_of_a_key_wins()
    {
        KeyValuePair<string, string>[] settings =
        [
            new("web.version", "v2"),
            new("web.replicas", "3"),
            new("api.replicas", "5"),
            new("web.version", "v3"),
        ];

        Assert.Equal(
            [("api", new DesiredDeployment(null, 5)), ("web", new DesiredDeployment("v3", 3))],
            DesiredState.Resolve(settings).Select(one => (one.Key, one.Value))
        );
    }

    [Fact]
    public void Version_overrides_only_the_options_that_it_sets()
    {
        var first = new ServiceOptions { Errors = new Ratio(10_000), Capacity = new Rate(50, 1.Seconds) };
        Distribution slow = Distribution.Constant(30_000_000);

        Assert.Equal(first, new VersionOptions().ApplyTo(first));
        Assert.Equal(
            first with
            {
                ServiceTime = slow,
                Capacity = null,
            },
            new VersionOptions { ServiceTime = slow }.ApplyTo(first)
        );
        Assert.Equal(
            first with
            {
                Errors = default,
            },
            new VersionOptions { Errors = default(Ratio) }.ApplyTo(first)
        );
    }

    [Theory]
    [InlineData("web.replicas", "many")]
    [InlineData("web.replicas", "-1")]
    [InlineData("web.colour", "red")]
    [InlineData("version", "v2")]
    public void Invalid_setting_is_rejected(string key, string value) =>
        Assert.NotNull(DesiredState.Validate(new(key, value)));
}
