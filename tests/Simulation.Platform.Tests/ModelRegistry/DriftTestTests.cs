using Simulation.Kernel.Randomness;
using Simulation.Platform.ModelRegistry;

namespace Simulation.Platform.Tests.ModelRegistry;

public sealed class DriftTestTests
{
    private static readonly InputDistribution Trained = new(0, 1_000_000);

    [Fact]
    public void Inputs_from_the_training_distribution_show_little_drift()
    {
        long?[] inputs = Draw(Trained, 1_000);

        Assert.InRange(Index(inputs), 0, 30_000);
        Assert.InRange(Distance(inputs), 0, 60_000);
    }

    [Fact]
    public void Shift_of_half_a_standard_deviation_is_detected_as_drift()
    {
        long?[] inputs = Draw(Trained.ShiftedBy(500_000), 1_000);

        Assert.InRange(Index(inputs), 150_000, 350_000);
        Assert.InRange(Distance(inputs), 130_000, 260_000);
    }

    [Fact]
    public void Missing_inputs_are_detected_as_drift()
    {
        long?[] inputs = [.. Draw(Trained, 800), .. Enumerable.Repeat<long?>(null, 200)];

        Assert.True(Index(inputs) > 500_000);
        Assert.InRange(Distance(inputs), 180_000, 240_000);
    }

    [Theory]
    [InlineData("normal(0, 1)", 0, 1_000_000)]
    [InlineData("normal(-2.5,0.5)", -2_500_000, 500_000)]
    public void Normal_distribution_is_parsed(string text, long mean, long deviation) =>
        Assert.Equal(new InputDistribution(mean, deviation), InputDistribution.Parse(text));

    [Theory]
    [InlineData("")]
    [InlineData("normal(0)")]
    [InlineData("normal(0, 0)")]
    [InlineData("normal(0, -1)")]
    [InlineData("normal(0, 1, 2)")]
    [InlineData("normal(x, 1)")]
    [InlineData("uniform(0, 1)")]
    [InlineData("normal(0, 99999999999)")]
    public void Invalid_distribution_is_rejected(string text) => Assert.Null(InputDistribution.Parse(text));

    private static long Index(long?[] inputs) => new DriftTest(Trained, bins: 10).StabilityIndex(inputs);

    private static long Distance(long?[] inputs) => new DriftTest(Trained, bins: 10).KsStatistic(inputs);

    private static long?[] Draw(InputDistribution distribution, int count)
    {
        var random = new RandomStream(1);
        return [.. Enumerable.Range(0, count).Select(_ => (long?)distribution.Draw(random))];
    }
}
