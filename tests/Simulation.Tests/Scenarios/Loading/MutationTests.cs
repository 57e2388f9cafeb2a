using System.Text.RegularExpressions;
using CsCheck;
using Simulation.Measurement.Expectations;
using Simulation.Scenarios.Loading;
using Simulation.Tests.Scenarios.Expressions;

namespace Simulation.Tests.Scenarios.Loading;

public sealed partial class MutationTests
{
    private const string Letters = "[]{}\"'#:-&*!|>%@`,?~$\t\n 0x\\";

    private static readonly Gen<string> AnyFile = AnyOf([.. ScenarioFiles.Valid, .. ScenarioFiles.Broken]);

    private static readonly Gen<(int Kind, int First, int Second, char Letter)> AnyChange = Gen.Select(
        Gen.Int[0, 6],
        Gen.Int[0, 1_000_000],
        Gen.Int[0, 1_000_000],
        AnyOf([.. Letters])
    );

    [ScaledFact]
    public void A_mutated_scenario_file_yields_cells_or_problems_and_never_throws() =>
        Gen.Select(AnyFile, AnyChange.Array[1, 3])
            .Sample(
                (file, changes) =>
                {
                    string text = changes.Aggregate(ScenarioFiles.Text(file), Change);

                    LoadResult result = ScenarioFiles.Load(file, text);

                    return result.Cells.Count > 0 || result.Problems.Count > 0;
                },
                iter: TestScale.Iterations(2_000),
                threads: 1
            );

    [Theory]
    [InlineData("product: mongdb", "unknown product 'mongdb'")]
    [InlineData("product: [mongodb]", "'product' needs a name, not a list")]
    [InlineData("product: mongodb, kind: cache", "runs only as kind")]
    public void A_wrong_product_is_the_only_problem_of_a_workload_with_a_read_level(
        string keys,
        string message
    )
    {
        string text = $$"""
            scenario: v1
            name: shop
            duration: 10s
            topology: {regions: {eu: {nodes: 3} } }
            components: {db: { {{keys}} } }
            workload: [{name: users, target: db, rate: 10/s, reads: {level: majority} }]
            """;

        LoadResult result = ScenarioFiles.Load("shop.yaml", text);

        Assert.Contains(message, Assert.Single(result.Problems).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_bundled_scenario_reports_a_misspelled_product()
    {
        string[] files =
        [
            .. ScenarioFiles.Valid.Where(file => ProductName.IsMatch(ScenarioFiles.Text(file))),
        ];

        Assert.NotEmpty(files);
        Assert.All(files, file =>
            Assert.Contains(
                ScenarioFiles.Load(file, ProductName.Replace(ScenarioFiles.Text(file), "$0x")).Problems,
                problem => problem.Message.StartsWith("unknown product", StringComparison.Ordinal)
            )
        );
    }

    [ScaledFact]
    public void A_mutated_expectation_either_parses_or_reports_problems() =>
        Gen.Select(AnyOf(Sentences), AnyChange.Array[1, 4])
            .Sample(
                (sentence, changes) =>
                {
                    string text = changes.Aggregate(sentence, Change);

                    ParsedExpectation parsed = ExpectationParser.Parse(text, Vocabularies.Shop);

                    return parsed.Expectation is null == parsed.Problems.Count > 0
                        && parsed.Problems.All(problem =>
                            problem.Length >= 1 && problem.Offset <= text.Length
                        );
                },
                iter: TestScale.Iterations(20_000),
                threads: 1
            );

    [GeneratedRegex("{product: [a-z-]+")]
    private static partial Regex ProductName { get; }

    private static string[] Sentences { get; } =
    [
        "p99(latency, region=us) <= 50ms",
        "availability{region=us} >= 99.9%",
        "history(shoppers) satisfies linearizable, causal",
        "converged within 5s",
        "never leader-elected",
        "run stopped",
        "rate(refused) < 10/s",
    ];

    private static Gen<T> AnyOf<T>(IReadOnlyList<T> items) =>
        Gen.Int[0, items.Count - 1].Select(index => items[index]);

    private static string Change(string text, (int Kind, int First, int Second, char Letter) change)
    {
        List<string> lines = [.. text.Split('\n')];
        int line = change.First % lines.Count;
        int place = change.First % (text.Length + 1);
        switch (change.Kind)
        {
            case 0:
                lines.RemoveAt(line);
                return string.Join('\n', lines);
            case 1:
                lines.Insert(line, lines[line]);
                return string.Join('\n', lines);
            case 2:
                int other = change.Second % lines.Count;
                (lines[line], lines[other]) = (lines[other], lines[line]);
                return string.Join('\n', lines);
            case 3:
                return text[..place];
            case 4:
                return text.Insert(place, change.Letter.ToString());
            case 5:
                return place < text.Length ? text.Remove(place, 1) : text;
            default:
                return place < text.Length ? text[..place] + change.Letter + text[(place + 1)..] : text;
        }
    }
}
