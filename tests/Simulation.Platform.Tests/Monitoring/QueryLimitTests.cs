using CsCheck;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Tests.Monitoring;

public sealed class QueryLimitTests
{
    private static readonly KnownSeries[] Known = [new("a", true, null), new("h", true, null)];

    private static readonly string[] SeedQueries =
    [
        "sum by ( c ) ( rate ( a { c =~ \"x|y\" } [ 5m ] ) ) / sum ( increase ( a [ 2m ] ) ) by ( c ) > 1%",
        "histogram_quantile ( 0.9 , h { le != '1' } ) >= 250ms unless absent ( a { c = x , le = y } )",
        "- a * ( 2 + a ) or max ( h ) and count ( a { c !~ `.` } ) != 0",
        "topk without ( c ) ( 1 , a offset 1m ) > bool on ( c ) group_left ( le ) max_over_time ( h [ 5m : ] ) ^ 2",
        "label_replace ( a , \"c\" , \"$1\" , \"c\" , \"(.)\" ) % clamp ( vector ( time ( ) ) , 0 , Inf )",
    ];

    private static readonly string[] MutationTokens =
    [
        .. SeedQueries.SelectMany(query => query.Split(' ')),
        .. "\" ' ` \\ \"(\" \"a)|(b\" \"(?=x)\" \"\\\" é \0 . 1e3 0s".Split(' '),
        "99999999999999999d",
        "79228162514264337593543950335d",
    ];

    [Theory]
    [InlineData("(", ")", 64, "nested more than 64")]
    [InlineData("-", "", 64, "nested more than 64")]
    [InlineData("sum(", ")", 64, "nested more than 64")]
    [InlineData("absent(", ")", 64, "nested more than 64")]
    [InlineData("1^", "", 64, "nested more than 64")]
    [InlineData("1+", "", 256, "more than 256 operators")]
    [InlineData("", " or a", 256, "more than 256 operators")]
    [InlineData(" ", "", 8_191, "the limit is 8192")]
    public void Query_is_accepted_up_to_each_limit(string before, string after, int limit, string message)
    {
        Assert.NotNull(QueryParser.Parse(Repeat(limit), Known, out _));
        Assert.Null(QueryParser.Parse(Repeat(limit + 1), Known, out IReadOnlyList<TextMistake> mistakes));
        Assert.Contains(message, Assert.Single(mistakes).Message, StringComparison.Ordinal);
        Assert.Null(QueryParser.Parse(Repeat(100_000), Known, out _));

        string Repeat(int count) =>
            string.Concat([.. Enumerable.Repeat(before, count), "a", .. Enumerable.Repeat(after, count)]);
    }

    [Theory]
    [InlineData("rate(a[99999999999999999d])", "is too long")]
    [InlineData("a{c=~\"a)|(b\"}", "invalid regular expression")]
    [InlineData("a{c=~\"(?=x)\"}", "lookaround")]
    [InlineData("a{c=~\"(x{1000}){1000}\"}", "too many repetitions")]
    public void Unsupported_range_or_pattern_is_refused(string query, string message)
    {
        Assert.Null(QueryParser.Parse(query, Known, out IReadOnlyList<TextMistake> mistakes));
        Assert.Contains(message, Assert.Single(mistakes).Message, StringComparison.Ordinal);
    }

    [ScaledFact]
    public void Mutated_query_has_an_error_with_a_position_or_can_be_evaluated()
    {
        SeriesStore book = SeriesText.Load(
            SeriesText.Minute,
            "a{c=x} 1 2 3",
            "h{le=1} 0 1 2",
            "h{le=+Inf} 0 2 4"
        );
        int samples = TestScale.Iterations(5_000);
        int accepted = 0;
        Gen.UInt.Sample(
            seed =>
            {
                string text = Mutate(new RandomStream(seed));

                Query? query = QueryParser.Parse(text, Known, out IReadOnlyList<TextMistake> mistakes);

                Assert.Equal(query is null, mistakes.Count > 0);
                Assert.All(mistakes, mistake => Assert.InRange(mistake.Offset, 0, text.Length));
                if (query is not null)
                {
                    accepted++;
                    var evaluator = new QueryEvaluator(book, 2 * SeriesText.Minute, 5 * SeriesText.Minute);
                    Assert.True(
                        Record.Exception(() => evaluator.Evaluate(query)) is null or QueryFailedException
                    );
                }
            },
            iter: samples,
            threads: 1,
            print: seed => Mutate(new RandomStream(seed))
        );

        TestScale.AssertEnoughCases(accepted > samples / 50, $"only {accepted} were accepted");
    }

    private static string Mutate(RandomStream random)
    {
        List<string> tokens = [.. SeedQueries[random.NextBelow(SeedQueries.Length)].Split(' ')];
        for (int edits = 1 + random.NextBelow(2); edits > 0 && tokens.Count > 0; edits--)
        {
            int index = random.NextBelow(tokens.Count);
            int[] removed = [0, 1, 1, tokens.Count - index];
            tokens.RemoveRange(index, removed[random.NextBelow(removed.Length)]);
            if (random.NextBelow(4) > 0)
            {
                tokens.Insert(index, MutationTokens[random.NextBelow(MutationTokens.Length)]);
            }
        }

        return string.Join(' ', tokens);
    }
}
