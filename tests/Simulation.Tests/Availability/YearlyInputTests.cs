using Simulation.Language.Format;
using static Simulation.Tests.Availability.YearlyScenarios;

namespace Simulation.Tests.Availability;

public sealed class YearlyInputTests
{
    [Theory]
    [InlineData("2/year", 2)]
    [InlineData("0.5/yr", 0.5)]
    [InlineData("2 / Y", 2)]
    [InlineData("1/month", 12)]
    [InlineData("3/quarter", 12)]
    [InlineData("7/week", 365)]
    [InlineData("1/d", 365)]
    [InlineData("1/5years", 0.2)]
    [InlineData("1/6 months", 2)]
    [InlineData("3%/year", 0.03)]
    [InlineData("2 per year", 2)]
    [InlineData("4x/year", 4)]
    [InlineData("3 times a year", 3)]
    [InlineData("once a month", 12)]
    [InlineData("every 10 years", 0.1)]
    [InlineData("1 in 20 years", 0.05)]
    [InlineData("monthly", 12)]
    [InlineData("0/year", 0)]
    public void A_rate_is_read_as_people_write_it(string text, double perYear)
    {
        Assert.True(YearlyRate.Try(text, out YearlyRate rate, out _));
        Assert.Equal(perYear, (double)rate.PerYear, 9);
    }

    [Theory]
    [InlineData("node: {rate: 2, repair: 1h}", "9:27", "write 2/year or 2/month")]
    [InlineData("node: {rate: 1/m, repair: 1h}", "9:27", "write 1/month")]
    [InlineData("node: {rate: '0,5/year', repair: 1h}", "9:27", "write 0.5/year")]
    [InlineData("node: {rate: -1/year, repair: 1h}", "9:27", "such as 2/year")]
    [InlineData("node: {rate: /year, repair: 1h}", "9:27", "such as 2/year")]
    [InlineData("node: {rate: 1/0y, repair: 1h}", "9:27", "such as 2/year")]
    [InlineData("node: {rate: 2/year}", "9:20", "{rate: 2/year, repair: 1h}")]
    [InlineData("node: 2/year", "9:20", "{rate: 2/year, repair: 1h}")]
    [InlineData("node: {repair: 1h}", "9:20", "{rate: 2/year, repair: 1h}")]
    [InlineData("node: {rate: 2/year, repair: 4}", "9:43", "'repair' needs a unit")]
    [InlineData("node: {rate: 1/day, repair: 1d}", "9:42", "would take the whole year")]
    [InlineData("nodes: {rate: 2/year, repair: 1h}", "9:14", "did you mean node?")]
    [InlineData("restart: {rate: 2/year, repair: 1h}", "9:14", "did you mean planned-restart?")]
    [InlineData("'web:dwn': {rate: 2/year, repair: 1h}", "9:14", "did you mean web:down?")]
    [InlineData("'zone:x:lost': {rate: 2/year, repair: 1h}", "9:14", "no row 'zone:x:lost'")]
    [InlineData("", "9:3", "node: {rate: 2/year, repair: 1h}")]
    public void A_bad_entry_is_an_error_that_shows_the_right_form(
        string entry,
        string position,
        string advice
    )
    {
        (int exit, string output, string error) = RunSurvey(Rated(OneNode, entry));

        Assert.Equal((65, ""), (exit, output));
        Assert.Contains($":{position}", error, StringComparison.Ordinal);
        Assert.Contains(advice, error.Unwrapped(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("8h", "100%")]
    [InlineData("12h", "150%")]
    public void The_planned_restarts_of_all_nodes_must_fit_in_a_year(string repair, string share)
    {
        (int exit, string output, string error) = RunSurvey(
            Rated(Replicated(3), $"planned-restart: {{rate: 1/day, repair: {repair}}}")
        );

        Assert.Equal((65, ""), (exit, output));
        Assert.Contains(":9:14", error, StringComparison.Ordinal);
        Assert.Contains(
            $"3 nodes would take {share} of the year",
            error.Unwrapped(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("'node:n1:lost': {rate: 0/year}", 0)]
    [InlineData("'node:n1:lost': 0/year", 0)]
    [InlineData("'node:n9:lost': {rate: 0/year}", 7_200)]
    public void A_rate_of_zero_needs_no_repair(string entry, double seconds) =>
        AssertDowntime(
            seconds,
            0.001,
            Years(Rated(OneNode, $"node: {{rate: 2/year, repair: 1h}}, {entry}"), Short)[0]
        );
}
