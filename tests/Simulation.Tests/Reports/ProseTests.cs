using Simulation.Reports;

namespace Simulation.Tests.Reports;

public sealed class ProseTests
{
    [Theory]
    [InlineData("14.192664005s to 14.293176721s", "14.192s to 14.293s")]
    [InlineData("14.192664005s to 14.192676721s", "14.19266s to 14.19267s")]
    [InlineData("9.973598527s..10.241592084s", "9.973s..10.241s")]
    [InlineData("at 26.2s and at 3s", "at 26.2s and at 3s")]
    public void Times_keep_enough_decimals_to_stay_distinct(string text, string expected) =>
        Assert.Equal(expected, Prose.WithShortTimes(text));

    [Theory]
    [InlineData("client 6 read k3 = 18", "Client 6 read k3 = 18.")]
    [InlineData("lost_writes was 208.", "lost_writes was 208.")]
    [InlineData("rto was 200.624s.", "rto was 200.624s.")]
    [InlineData("", "")]
    public void A_sentence_is_capitalized_and_ends_with_a_period(string text, string expected) =>
        Assert.Equal(expected, Prose.Sentence(text));
}
