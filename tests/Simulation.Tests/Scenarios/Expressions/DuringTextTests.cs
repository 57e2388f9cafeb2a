using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;

namespace Simulation.Tests.Scenarios.Expressions;

public sealed class DuringTextTests
{
    [Fact]
    public void A_window_is_given_by_keyword_fault_id_or_time_range()
    {
        During?[] parts =
        [
            .. new[] { "steady", "recovery", "cut", "65s..1.5m" }.Select(text =>
                DuringText.Parse(text, ["cut"]).During
            ),
        ];

        Assert.Equal(
            [
                new During.Steady(),
                new During.Recovery(),
                new During.WhileFault("cut"),
                new During.Between(new SimTime(65_000_000_000), new SimTime(90_000_000_000)),
            ],
            parts
        );
    }

    [Theory]
    [InlineData("cutt", 0, "unknown fault 'cutt'", "did you mean 'cut'?")]
    [InlineData("steadi", 0, "unknown fault 'steadi'", "did you mean 'steady'?")]
    [InlineData("65s..115", 5, "'115' needs a unit", "write 115s, 115ms or 115m")]
    [InlineData("2s..1s", 0, "the range '2s..1s' must end after it starts", "write 1s..2s")]
    public void An_invalid_window_is_reported_with_its_position_and_a_suggestion(
        string text,
        int offset,
        string message,
        string suggestion
    )
    {
        ParsedDuring parsed = DuringText.Parse(text, ["cut"]);

        ExpressionProblem problem = Assert.Single(parsed.Problems);
        Assert.Null(parsed.During);
        Assert.Equal((offset, message, suggestion), (problem.Offset, problem.Message, problem.Suggestion));
    }
}
