using Simulation.Kernel.Options;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Tests.Monitoring;

/// <summary>Tests PromQL's modifiers, functions and errors. <c>validate-real</c> compares many more results.</summary>
public sealed class PromqlTests
{
    private static readonly string[] Names = ["a", "b", "c"];

    private static readonly SeriesStore Store = SeriesText.Load(
        SeriesText.Minute,
        "a{c=x,j=1} 1 2 4",
        "a{c=y,j=1} 3 9 6",
        "b{j=1,v=new} 2 2 2",
        "c 0 60 30"
    );

    [Theory]
    [InlineData("sum without (c) (a)", "{j=1} 10")]
    [InlineData("SUM(a) BY (j,)", "{j=1} 10")]
    [InlineData("a offset 1m", "{c=x,j=1} 2, {c=y,j=1} 9")]
    [InlineData("max_over_time(a[1h30m] offset 2m)", "{c=x,j=1} 1, {c=y,j=1} 3")]
    [InlineData("a{c=x} / on (j) b", "{j=1} 2")]
    [InlineData("a / ignoring (c, v) group_left (v) b", "{c=x,j=1,v=new} 2, {c=y,j=1,v=new} 3")]
    [InlineData("b - on (j) group_right a", "{c=x,j=1} -2, {c=y,j=1} -4")]
    [InlineData("a > bool 5", "{c=x,j=1} 0, {c=y,j=1} 1")]
    [InlineData("sum(a > 9) or vector(1e3)", "{} 1000")]
    [InlineData("irate(c[5m])", "{} 0.5")]
    [InlineData("idelta(c[5m])", "{} -30")]
    [InlineData("resets(c[5m]) + changes(c[5m])", "{} 3")]
    [InlineData("predict_linear(c[5m], 60)", "{} 60")]
    [InlineData("topk(1, a)", "{c=y,j=1} 6")]
    [InlineData("quantile(0.25, a)", "{} 4.5")]
    [InlineData("clamp(a, 4.5, 5)", "{c=x,j=1} 4.5, {c=y,j=1} 5")]
    [InlineData("max(a{c=x} * NaN or a)", "{} 6")]
    [InlineData("sum_over_time(sum(a)[2m:1m])", "{} 21")]
    [InlineData("absent_over_time(a{c=z}[5m])", "{c=z} 1")]
    [InlineData("label_replace(b, \"v\", \"${first}$2\", \"v\", \"(?P<first>n).*\")", "{j=1,v=n} 2")]
    [InlineData("-2 ^ 2 ^ 3 # a comment", "{} -256")]
    [InlineData("7%4 + c % 4 + 50% + 5e-1 + 0x10", "{} 22")]
    public void Query_gives_the_result_of_Prometheus(string query, string expected) =>
        Assert.Equal(expected, SeriesText.Evaluate(Store, query, 2 * SeriesText.Minute, Names));

    [Theory]
    [InlineData("b + on (j) a")]
    [InlineData("a + on (j) b")]
    [InlineData("label_replace(a, \"c\", \"\", \"c\", \".*\")")]
    [InlineData("topk(NaN, a)")]
    public void Ambiguous_query_fails_to_evaluate(string query) =>
        Assert.Throws<QueryFailedException>(() => SeriesText.Evaluate(Store, query, 0, Names));

    [Theory]
    [InlineData("a @ 100", "@", "the '@' modifier is PromQL that simlab does not support")]
    [InlineData("a offset -1m", "-", "a negative offset is PromQL that")]
    [InlineData("a and hour() > 9", "hour", "the function 'hour' is PromQL that")]
    [InlineData("count_values by (j) (\"v\", a)", "count_values", "is PromQL that")]
    [InlineData("a atan2 b", "atan2", "is PromQL that")]
    [InlineData("sum({j=\"1\"})", "{", "a selector without a series name is PromQL that")]
    [InlineData("sum by (__name__) (a)", "__name__", "is PromQL that")]
    [InlineData("a{c=~\"[[:alpha:]]\"}", "\"[[", "POSIX character classes")]
    [InlineData("a[5m] > 1", ">", "expected series or a number, found a range")]
    [InlineData("sum(a) offset 1m", "offset", "must directly follow")]
    [InlineData("rate(sum(a)[5m])", "[", "must directly follow")]
    [InlineData("a + bool b", "+", "cannot have 'bool'")]
    [InlineData("a and on (j) group_left b", "and", "cannot have 'group_left'")]
    [InlineData("clamp_min(a)", "clamp_min", "wrong number of arguments")]
    [InlineData("time(a)", "time", "wrong number of arguments")]
    [InlineData("topk(b, a)", "b", "expected a number, found series")]
    [InlineData("max_over_time(max_over_time(a[2h:1m])[120m:1m])", "[120m", "more than 11000 steps")]
    public void Unsupported_or_invalid_query_is_reported_at_its_position(
        string query,
        string at,
        string message
    )
    {
        KnownSeries[] known = [.. Names.Select(name => new KnownSeries(name, IsCounter: true, Labels: null))];

        Assert.Null(QueryParser.Parse(query, known, out IReadOnlyList<TextMistake> mistakes));

        TextMistake mistake = Assert.Single(mistakes);
        Assert.Contains(message, mistake.Message, StringComparison.Ordinal);
        Assert.Equal(query.IndexOf(at, StringComparison.Ordinal), mistake.Offset);
    }
}
