using Simulation.Kernel.Options;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Tests.Monitoring;

/// <summary>Compares query results with those of <c>promtool test rules</c> from Prometheus 2.42.</summary>
public sealed class QueryTests
{
    private static readonly SeriesStore Store = SeriesText.Load(
        SeriesText.Minute,
        "h{le=0.1} 0 10 20",
        "h{le=0.2} 0 30 60",
        "h{le=1} 0 45 90",
        "h{le=+Inf} 0 50 100",
        "g{le=0.1} 0",
        "g{le=0.2} 7",
        "g{le=+Inf} 7",
        "f{le=0.1} 5",
        "f{le=0.2} 3",
        "f{le=+Inf} 10",
        "a{c=x,j=1} 1",
        "a{c=y,j=1} 3",
        "a{c=x,j=2} 5",
        "b{c=x,j=1} 2",
        "b{c=x,j=2} 0"
    );

    [Theory]
    [InlineData("histogram_quantile(0.5, h)", 2, "{} 0.17500000000000002")]
    [InlineData("histogram_quantile(0.9, h)", 2, "{} 1")]
    [InlineData("histogram_quantile(0.05, h)", 2, "{} 0.025")]
    [InlineData("histogram_quantile(99%, h)", 2, "{} 1")]
    [InlineData("histogram_quantile(0, h)", 2, "{} 0")]
    [InlineData("histogram_quantile(0.5, h)", 0, "{} NaN")]
    [InlineData("histogram_quantile(0.5, g)", 0, "{} 0.15000000000000002")]
    [InlineData("histogram_quantile(0.3, f)", 0, "{} 0.06")]
    [InlineData("histogram_quantile(0.5, f)", 0, "{} 0.1")]
    [InlineData("histogram_quantile(0.6, f)", 0, "{} 0.2")]
    [InlineData("sum by (j) (a)", 0, "{j=1} 4, {j=2} 5")]
    [InlineData("sum(a) by (j)", 0, "{j=1} 4, {j=2} 5")]
    [InlineData("avg(a)", 0, "{} 3")]
    [InlineData("max by (c) (a)", 0, "{c=x} 5, {c=y} 3")]
    [InlineData("min(a) + count(a) / 2", 0, "{} 2.5")]
    [InlineData("a / b", 0, "{c=x,j=1} 0.5, {c=x,j=2} Infinity")]
    [InlineData("a - b * 2 + 1", 0, "{c=x,j=1} -2, {c=x,j=2} 6")]
    [InlineData("10 - a > 6", 0, "{c=x,j=1} 9, {c=y,j=1} 7")]
    [InlineData("a > 1 and b", 0, "{c=x,j=2} 5")]
    [InlineData("a unless b or b", 0, "{c=y,j=1} 3, {c=x,j=1} 2, {c=x,j=2} 0")]
    [InlineData("a > b", 0, "{c=x,j=2} 5")]
    [InlineData("2 < a", 0, "{c=y,j=1} 3, {c=x,j=2} 5")]
    [InlineData("-a", 0, "{c=x,j=1} -1, {c=y,j=1} -3, {c=x,j=2} -5")]
    [InlineData("a{c!=x}", 0, "{c=y,j=1} 3")]
    [InlineData("a{c=\"y\", j='1'}", 0, "{c=y,j=1} 3")]
    [InlineData("absent(b{j=9})", 0, "{j=9} 1")]
    [InlineData("a{c=~\"y|z\"}", 0, "{c=y,j=1} 3")]
    [InlineData("a{c!~'x', j=~`\\d`}", 0, "{c=y,j=1} 3")]
    [InlineData("h{le=~\"1\"}", 1, "{le=1} 45")]
    [InlineData("h{le=~\"0\\\\.2|\\\\+.*\"}", 1, "{le=0.2} 30, {le=+Inf} 50")]
    [InlineData("count(a{missing=~\".*\"})", 0, "{} 3")]
    [InlineData("absent(b{j=~\"9\"})", 0, "{} 1")]
    [InlineData("histogram_quantile(0.5, absent(b{le=x}))", 0, "")]
    [InlineData("absent(b)", 0, "")]
    [InlineData("a", 4, "{c=x,j=1} 1, {c=y,j=1} 3, {c=x,j=2} 5")]
    [InlineData("a", 5, "")]
    public void Query_result_matches_Prometheus(string query, int minute, string expected) =>
        Assert.Equal(
            expected,
            SeriesText.Evaluate(Store, query, minute * SeriesText.Minute, "a", "b", "f", "g", "h")
        );

    [Theory]
    [InlineData("sum(rte(requests[5m]))", "rte", "no function is called 'rte'", "did you mean 'rate'?")]
    [InlineData("rate(reqests[5m])", "reqests", "no series is called 'reqests'", "did you mean 'requests'?")]
    [InlineData(
        "rate(queue[5m])",
        "queue",
        "'queue' is a gauge, but rate needs a counter",
        "counters are requests"
    )]
    [InlineData("rate(requests)", ")", "expected a range, as in rate(requests[5m]), found ')'", null)]
    [InlineData("rate(requests[5])", "5", "'5' is not a duration", "write 5m, 30s or 1h")]
    [InlineData("requests{cod=5xx}", "cod", "no label of 'requests' is called 'cod'", "did you mean 'code'?")]
    [InlineData("queue > 1z", "1z", "'1z' is not a number", "write 5, 1%, 250ms or 2m")]
    [InlineData("queue > ", "", "expected a series, a function or a number, the query ends", null)]
    [InlineData("queue queue", "queue", "expected an operator or the end, found 'queue'", null)]
    [InlineData("2 > 1", ">", "'>' needs series on a side", null)]
    [InlineData("sum(queue", "", "expected ')', the query ends", null)]
    [InlineData("queue & 1", "&", "expected an operator or the end, found '&'", null)]
    public void Query_error_reports_its_position(string query, string at, string message, string? suggestion)
    {
        KnownSeries[] known =
        [
            new("requests", IsCounter: true, ["code"]),
            new("queue", IsCounter: false, []),
        ];

        Assert.Null(QueryParser.Parse(query, known, out IReadOnlyList<TextMistake> mistakes));

        TextMistake mistake = Assert.Single(mistakes);
        Assert.Equal((message, suggestion), (mistake.Message, mistake.Suggestion));
        Assert.Equal(query.LastIndexOf(at, StringComparison.Ordinal), mistake.Offset);
    }
}
