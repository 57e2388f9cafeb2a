using Simulation.Platform.Monitoring.Queries;

namespace Simulation.Platform.Tests.Monitoring;

public sealed class QueryDurationTests
{
    [Theory]
    [InlineData("1h30m", 5_400_000)]
    [InlineData("1m30s", 90_000)]
    [InlineData("1m5ms", 60_005)]
    [InlineData("1w1d", 691_200_000)]
    public void Compound_duration_is_the_sum_of_its_parts(string text, int milliseconds) =>
        Assert.Equal(milliseconds, QueryToken.Tokenize(text)[0].Number * 1_000);

    [Theory]
    [InlineData("")]
    [InlineData("30m1h")]
    [InlineData("1m1m")]
    [InlineData("1m30")]
    [InlineData("1.5h30m")]
    [InlineData("1h5%")]
    [InlineData("99999999999999999999y1s")]
    public void Malformed_compound_duration_is_not_a_number(string text) =>
        Assert.Null(QueryToken.Tokenize(text)[0].Number);
}
