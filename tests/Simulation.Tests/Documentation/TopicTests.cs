using System.Text.RegularExpressions;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Testing;

namespace Simulation.Tests.Documentation;

/// <summary>Checks that <c>explain</c> finds the rules that the manual leaves out.</summary>
public sealed partial class TopicTests
{
    private static readonly ILaboratory Lab = Laboratory.Create();

    [Fact]
    public void Each_file_is_a_topic_of_headings_and_lists()
    {
        IEnumerable<string> files = Directory
            .GetFiles(Repository.PathOf("src", "Simulation.Cli", "Reference", "Topics"))
            .Select(file => Path.GetFileNameWithoutExtension(file));

        Assert.Equal(files.Order(StringComparer.Ordinal), Topic.All.Select(topic => topic.Name));
        Assert.All(
            Topic.All.SelectMany(topic => topic.Body.Split('\n')),
            line => Assert.Matches(@"^(## .*|- .*|  \S.*|)$", line)
        );
    }

    [Theory]
    [InlineData("shard-map", "Changes run one at a time, in batches")]
    [InlineData("resharding", "Changes run one at a time, in batches")]
    [InlineData("Bottlenecks", "The bottleneck is the saturated resource")]
    [InlineData("split-brain", "time_with_two_primaries")]
    [InlineData("rto", "simlab explain recovery")]
    [InlineData("kubernetes", "simlab explain pods")]
    [InlineData("dotnet", "simlab explain applications")]
    public void A_word_leads_to_its_topic(string word, string expected) =>
        Assert.Contains(expected, Explain(word), StringComparison.Ordinal);

    [Fact]
    public void Each_word_that_the_manual_explains_is_known()
    {
        IEnumerable<string> words = MarkdownPage
            .Files.Where(file => file.StartsWith("src/docs/", StringComparison.Ordinal))
            .SelectMany(file => ExplainedWord().Matches(File.ReadAllText(Repository.PathOf(file))))
            .Select(match => match.Groups["word"].Value)
            .Distinct(StringComparer.Ordinal);

        Assert.All(
            words,
            word => Assert.Contains($"{word} (", Explain(word), StringComparison.OrdinalIgnoreCase)
        );
    }

    internal static string Explain(string word)
    {
        using StringWriter output = new();
        using Shell shell = new()
        {
            Out = output,
            Error = output,
            In = TextReader.Null,
            IsTerminal = false,
            HasProgress = false,
            Variable = _ => null,
        };
        CommandLine.Run(["explain", word], shell, Lab);
        return output.ToString();
    }

    [GeneratedRegex(@"simlab explain (?<word>[a-z][\w.-]*)")]
    private static partial Regex ExplainedWord();
}
