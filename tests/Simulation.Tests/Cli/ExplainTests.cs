using System.Text.RegularExpressions;
using Simulation.Cli;
using Simulation.Cli.Explaining;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Testing;
using Simulation.Tests.Documentation;

namespace Simulation.Tests.Cli;

/// <summary>Checks that <c>explain</c> is short, leads to what it omits, and knows the manual's words.</summary>
public sealed partial class ExplainTests
{
    /// <summary>Two screens of 40 lines, less some for the references to topics.</summary>
    private const int LinesMax = 74;

    private static readonly ILaboratory Lab = Laboratory.Create();
    private static readonly Meanings Brief = CreateMeanings();

    [Theory]
    [InlineData("zookeeper", "without a quorum")]
    [InlineData("galera", "no model of 'galera'")]
    [InlineData("database.shards", "The initial number of shards")]
    [InlineData("components[database].shards", "The initial number of shards")]
    [InlineData("service.endpoints.NAME.steps[].call", "endpoints.steps.call (scenario key)")]
    [InlineData("faults.at", "faults.at (scenario key)")]
    [InlineData("patroni.ttl", "The lifetime of the leader key")]
    [InlineData("dynamodb", "dynamodb-global-tables (product)")]
    [InlineData("patroni.left-out", "one process")]
    [InlineData("script.limits", "250,000 characters")]
    [InlineData("rabbitmq.product", "Add this to a scenario")]
    [InlineData("cache.metrics", "hits:")]
    [InlineData("mixture", "weight: 99%")]
    [InlineData("lab", "without a 'topology'")]
    [InlineData("Closed loop", "waits for each reply")]
    [InlineData("map-keeper", "map keeper")]
    [InlineData("fault-at", "survey")]
    [InlineData("max-p99", "in: capacity")]
    [InlineData("nobody took it", "no replica accepted the request")]
    [InlineData("two-leaders", "two replicas consider themselves the leader")]
    [InlineData("p99.9", "99.9% of all values")]
    public void A_word_is_explained(string word, string expected) =>
        Assert.Contains(expected, Explain(word), StringComparison.Ordinal);

    [Theory]
    [InlineData("database.shrads", "did you mean database.shards?")]
    [InlineData("script.limts", "did you mean script.limits?")]
    [InlineData("xyzzy.", "unknown name")]
    public void A_misspelled_part_is_an_error(string word, string expected)
    {
        (int exit, _, string error) = InProcessCli.Run("", "explain", word);

        Assert.Equal(64, exit);
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_verbose_output_has_every_section()
    {
        Assert.DoesNotContain("Limits:", Explain("script"), StringComparison.Ordinal);
        Assert.Contains(
            "Limits:",
            InProcessCli.Run("", "explain", "script", "-v").Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Each_word_that_the_manual_passes_to_explain_is_a_name()
    {
        IEnumerable<string> words = MarkdownPage
            .Files.Where(file => file.StartsWith("src/", StringComparison.Ordinal))
            .SelectMany(file => ExplainedWord().Matches(File.ReadAllText(Repository.PathOf(file))))
            .Select(match => match.Groups["word"].Value)
            .Distinct(StringComparer.Ordinal);

        Assert.All(words, word =>
            Assert.Contains(Brief.Of(word), one =>
                !one.Kind.StartsWith("mentioned", StringComparison.Ordinal)
            )
        );
    }

    [SlowFact]
    public void Every_name_fits_on_two_screens_and_each_name_that_it_offers_is_known()
    {
        IEnumerable<string> words = Lab
            .Entries.Select(entry => entry.Name)
            .Concat(Lab.Kinds.Products.SelectMany(product => product.Keywords))
            .Concat(Topic.All.SelectMany(topic => topic.Keywords))
            .Concat(ScenarioKey.All(Lab.Schema).Select(key => key.Name));
        List<string> problems = [];
        foreach (string word in words.Distinct(StringComparer.Ordinal))
        {
            string text = Explain(word);
            if (ExplanationLayout.LineCount(text) is (0 or > LinesMax) and var lines)
            {
                problems.Add($"{word} has {lines} lines");
            }

            problems.AddRange(
                from Match match in Offered().Matches(text)
                from name in match.Groups["names"].Value.Split(", ")
                where name != "..." && Brief.Of(name).Count == 0
                select $"{word} offers {name}"
            );
        }

        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }

    [SlowFact]
    public void Every_word_that_the_manual_sets_in_code_is_known_or_names_something_in_an_example()
    {
        string[] forDevelopers = ["src/docs/contributing.md", "src/docs/extending.md"];
        string[] examples = File.ReadAllLines(Repository.PathOf("tests", "data", "example-names.txt"));
        string[] unknown =
        [
            .. MarkdownPage
                .Files.Where(file => file.StartsWith("src/docs/", StringComparison.Ordinal))
                .Except(forDevelopers, StringComparer.Ordinal)
                .SelectMany(file => new MarkdownPage(file).CodeWords)
                .Except(examples, StringComparer.Ordinal)
                .Where(word =>
                    Term().IsMatch(word) && !BundledScenarios.Exists(word) && Brief.Of(word).Count == 0
                ),
        ];

        Assert.True(unknown.Length == 0, string.Join(' ', unknown));
    }

    private static string Explain(string word) =>
        ExplanationLayout.Format(word, Brief.Of(word), isComplete: false);

    private static Meanings CreateMeanings()
    {
        using var shell = Shell.OfProcess();
        return new Meanings(Lab, CommandLine.CreateRootCommand(shell, Lab), isComplete: false);
    }

    [GeneratedRegex(@"simlab explain (?<word>[a-z][\w.-]*)")]
    private static partial Regex ExplainedWord();

    [GeneratedRegex(
        @"names to 'simlab explain':\n  (?<names>.+)|'simlab explain (?<names>\S+)' describes one"
    )]
    private static partial Regex Offered();

    [GeneratedRegex(@"^-*[a-z][\w-]+$")]
    private static partial Regex Term();
}
