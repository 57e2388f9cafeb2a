using CsCheck;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;

namespace Simulation.Tests.Scenarios.Expressions;

public sealed class ExpectationParserTests
{
    [Theory]
    [InlineData(
        "p99(latency) < 60ms",
        Aggregate.P99,
        "latency",
        Comparison.Less,
        "60ms",
        MetricUnit.Duration
    )]
    [InlineData(
        "p999(response_time)<=1.5ms",
        Aggregate.P999,
        "latency",
        Comparison.LessOrEqual,
        "1.5ms",
        MetricUnit.Duration
    )]
    [InlineData("lost_writes == 0", null, "lost_writes", Comparison.Equal, "0", MetricUnit.Count)]
    [InlineData(
        "availability >= 99.9%",
        null,
        "availability",
        Comparison.GreaterOrEqual,
        "99.9%",
        MetricUnit.Ratio
    )]
    [InlineData("throughput > 30/m", null, "throughput", Comparison.Greater, "0.5/s", MetricUnit.Rate)]
    [InlineData(
        "rate(messages_sent) != 200/s",
        Aggregate.Rate,
        "messages_sent",
        Comparison.NotEqual,
        "200/s",
        MetricUnit.Rate
    )]
    [InlineData("count(staleness) < 5", Aggregate.Count, "staleness", Comparison.Less, "5", MetricUnit.Count)]
    public void A_comparison_is_parsed_into_metric_operator_and_limit(
        string text,
        Aggregate? aggregate,
        string metric,
        Comparison comparison,
        string limit,
        MetricUnit unit
    )
    {
        Expectation expectation = Vocabularies.Read(text);

        var compare = Assert.IsType<Expectation.Compare>(expectation);
        Assert.Equal(aggregate, compare.Metric.Aggregate);
        Assert.Equal(metric, compare.Metric.Metric);
        Assert.Equal(comparison, compare.Operator);
        Assert.Equal(unit, compare.Limit.Unit);
        Assert.Equal(limit, compare.Limit.ToString());
    }

    [Fact]
    public void Dividing_metrics_of_different_units_is_an_error()
    {
        ParsedExpectation parsed = ExpectationParser.Parse(
            "lost_writes / p99(latency) < 2",
            Vocabularies.Shop
        );

        ExpressionProblem problem = Assert.Single(parsed.Problems);
        Assert.Equal("both metrics of a quotient must have the same unit", problem.Message);
        Assert.Equal("lost_writes / ".Length, problem.Offset);
    }

    [Theory]
    [InlineData("availability{region=us, op=read} < 5%")]
    [InlineData("availability(region=us, op=read) < 5%")]
    [InlineData("availability(op=read){region=us} < 5%")]
    [InlineData("p50(latency, region=us, op=read) < 5s")]
    [InlineData("p50(latency{region=us, op=read}) < 5s")]
    [InlineData("p50(latency){op=read,region=us} < 5s")]
    public void All_filter_syntaxes_are_equivalent(string text)
    {
        Expectation expectation = Vocabularies.Read(text);

        var compare = Assert.IsType<Expectation.Compare>(expectation);
        Assert.Equal([("op", "read"), ("region", "us")], compare.Metric.Filters);
    }

    [Fact]
    public void Model_aliases_resolve_to_canonical_names()
    {
        Expectation one = Vocabularies.Read("history(shoppers) is strong");
        Expectation two = Vocabularies.Read("history(shoppers) satisfies read-your-writes, monotonic-reads");
        Expectation broken = Vocabularies.Read("history(shoppers) is not strong");

        Assert.Equal(new Expectation.IsModel("shoppers", "linearizable"), one);
        Assert.Equal(new Expectation.IsNotModel("shoppers", "linearizable"), broken);
        var satisfies = Assert.IsType<Expectation.Satisfies>(two);
        Assert.Equal("shoppers", satisfies.Workload);
        Assert.Equal(["read-your-writes", "monotonic-reads"], satisfies.Models);
    }

    [Fact]
    public void Expectations_without_a_metric_are_parsed()
    {
        Expectation converged = Vocabularies.Read("converged within 1.5m");
        Expectation never = Vocabularies.Read("never failover");
        Expectation stopped = Vocabularies.Read("run stopped");

        Assert.Equal(new Expectation.ConvergedWithin(90.Seconds), converged);
        Assert.Equal(new Expectation.Never("failover"), never);
        Assert.IsType<Expectation.RunStopped>(stopped);
    }

    [Theory]
    [InlineData("lost_wirtes == 0", 0, 11, "unknown metric 'lost_wirtes'", "did you mean 'lost_writes'?")]
    [InlineData("p99(latnecy) < 1s", 4, 7, "unknown metric 'latnecy'", "did you mean 'latency'?")]
    [InlineData(
        "availabilty(region=us) < 1%",
        0,
        11,
        "unknown metric 'availabilty'",
        "did you mean 'availability'?"
    )]
    [InlineData("maen(latency) < 1s", 0, 4, "unknown aggregate 'maen'", "did you mean 'mean'?")]
    [InlineData(
        "availability(regoin=us) < 1%",
        13,
        6,
        "'availability' has no filter 'regoin'",
        "did you mean 'region'?"
    )]
    [InlineData("p99(latency) < 60", 15, 2, "'60' needs a unit", "write 60s, 60ms or 60m")]
    [InlineData(
        "p99(latency) < 60 ms",
        18,
        2,
        "expected the unit directly after the number, but found 'ms'",
        "write 60ms"
    )]
    [InlineData("p99(latency) < 60xs", 15, 4, "unknown unit 'xs'", "write 60s, 60ms or 60m")]
    [InlineData("availability > 0.99", 15, 4, "'0.99' needs a unit", "write 99%")]
    [InlineData("lost_writes == 5s", 15, 2, "'5s' is a duration, not a count", "write a plain number: 5")]
    [InlineData(
        "latency < 5s",
        0,
        7,
        "'latency' is a distribution and needs an aggregate",
        "write p50(latency), p99(latency) or max(latency)"
    )]
    [InlineData(
        "p99(lost_writes) == 0",
        0,
        3,
        "'lost_writes' is a single value, so p99 does not apply",
        "write lost_writes"
    )]
    [InlineData(
        "lost_writes",
        11,
        1,
        "expected a comparison, but the expression ends",
        "write <, <=, >, >=, == or !="
    )]
    [InlineData("history(shopers) is strong", 8, 7, "unknown workload 'shopers'", "did you mean 'shoppers'?")]
    [InlineData(
        "history(shoppers) is linearisable",
        21,
        12,
        "unknown consistency model 'linearisable'",
        "did you mean 'linearizable'?"
    )]
    [InlineData("never failovr", 6, 7, "unknown event 'failovr'", "did you mean 'failover'?")]
    [InlineData("never", 5, 1, "expected an event, but the expression ends", null)]
    [InlineData("run stopped now", 12, 3, "expected the end of the expression, but found 'now'", null)]
    [InlineData("availability{region=us < 1%", 23, 1, "expected ',' or '}', but found '<'", null)]
    [InlineData("", 0, 1, "expected a metric, but the expression ends", null)]
    public void An_invalid_expectation_is_reported_with_its_position_and_a_suggestion(
        string text,
        int offset,
        int length,
        string message,
        string? suggestion
    )
    {
        ParsedExpectation parsed = ExpectationParser.Parse(text, Vocabularies.Shop);

        ExpressionProblem problem = Assert.Single(parsed.Problems);
        Assert.Null(parsed.Expectation);
        Assert.Equal((offset, length), (problem.Offset, problem.Length));
        Assert.Equal(message, problem.Message);
        Assert.Equal(suggestion, problem.Suggestion);
    }

    [Fact]
    public void All_unknown_names_in_an_expectation_are_reported_together()
    {
        ParsedExpectation parsed = ExpectationParser.Parse(
            "history(nobody) satisfies read-your-wirtes, monotonic-raeds",
            Vocabularies.Shop
        );

        Assert.Equal([8, 26, 44], parsed.Problems.Select(problem => problem.Offset));
        Assert.All(parsed.Problems, problem => Assert.Equal(ExpressionProblemKind.Name, problem.Kind));
    }

    [ScaledFact]
    public void Parsing_random_text_returns_an_expectation_or_problems_and_never_throws()
    {
        string[] words =
        [
            "p99",
            "latency",
            "(",
            ")",
            "{",
            "}",
            "region",
            "=",
            "us",
            ",",
            "<",
            "==",
            "!",
            "5s",
            "9%",
            "0",
            "history",
            "shoppers",
            "is",
            "satisfies",
            "strong",
            "converged",
            "within",
            "never",
            "failover",
            "run",
            "stopped",
            "99999999999999999999999999999999/s",
            "1.2.3",
            "é",
            " ",
            "-",
        ];
        Gen<string> text = Gen.Select(Gen.Int[0, words.Length - 1].Array[0, 10], Gen.String[0, 3])
            .Select((pieces, tail) => string.Join(" ", pieces.Select(index => words[index])) + tail);

        text.Sample(
            sample =>
            {
                ParsedExpectation parsed = ExpectationParser.Parse(sample, Vocabularies.Shop);
                Assert.NotEqual(parsed.Expectation is null, parsed.Problems.Count == 0);
                Assert.All(parsed.Problems, problem => Assert.InRange(problem.Offset, 0, sample.Length));
            },
            iter: TestScale.Iterations(5_000)
        );
    }

    [Fact]
    public void Every_catalogue_metric_can_be_used_in_an_expectation()
    {
        IEnumerable<string> sentences = MetricCatalog.All.Select(metric =>
        {
            string call = metric.IsDistribution ? $"max({metric.Name})" : metric.Name;
            string limit = metric.Unit switch
            {
                MetricUnit.Count => "1",
                MetricUnit.Duration => "1s",
                MetricUnit.Ratio => "1%",
                MetricUnit.Rate => "1/s",
                MetricUnit.Money => "$1",
                _ => "1KiB",
            };
            return $"{call} < {limit}";
        });

        Assert.Equal(43, sentences.Count());
        Assert.All(sentences, sentence => Vocabularies.Read(sentence));
    }
}
