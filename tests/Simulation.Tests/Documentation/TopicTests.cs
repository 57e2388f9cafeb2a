using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Experiments.Lab;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Documentation;

/// <summary>Checks that <c>explain</c> finds the rules that the manual leaves out.</summary>
public sealed class TopicTests
{
    private static readonly ILaboratory Lab = Laboratory.Create();

    [Fact]
    public void Each_file_is_a_topic_of_an_example_headings_and_lists()
    {
        IEnumerable<string> files = Directory
            .GetFiles(Repository.PathOf("src", "Simulation.Cli", "Reference", "Topics"))
            .Select(file => Path.GetFileNameWithoutExtension(file));

        Assert.Equal(files.Order(StringComparer.Ordinal), Topic.All.Select(topic => topic.Name));
        Assert.All(Topic.All, topic => Assert.NotEmpty(topic.Example));
        // A longer line would be wrapped, and could no longer be copied.
        Assert.All(Topic.All.SelectMany(topic => topic.Example), line => Assert.InRange(line.Length, 0, 76));
        Assert.All(Topic.All.SelectMany(topic => topic.Body.Split("```")[^1].Split('\n')), line =>
            Assert.Matches(@"^(## .*|- .*|  \S.*|)$", line)
        );
    }

    [Fact]
    public void Each_YAML_example_is_valid()
    {
        string[] defaults = ["duration: 60s", "components: {db: {kind: kv-store, protocol: raft}}"];
        Assert.All(
            Topic
                .All.Where(topic => topic.Body.StartsWith("```yaml", StringComparison.Ordinal))
                .Select(topic => topic.Example),
            example =>
            {
                bool Has(string key) =>
                    example.Any(line => line.StartsWith(key + ":", StringComparison.Ordinal));
                string load = Has("components")
                    ? "workload: []"
                    : "workload: [{name: users, target: db, rate: 1/s}]";
                IEnumerable<string> missing = defaults.Append(load).Where(line => !Has(line.Split(':')[0]));

                (int exit, _, string error) = Cli.InProcessCli.Run(
                    string.Join('\n', example.Concat(missing)),
                    "validate",
                    "-"
                );

                Assert.True(exit == 0, error);
            }
        );
    }

    [Theory]
    [InlineData("shard-map", "run one at a time, in batches")]
    [InlineData("resharding", "run one at a time, in batches")]
    [InlineData("Bottlenecks", "The bottleneck is the saturated resource")]
    [InlineData("split-brain", "time_with_two_primaries")]
    [InlineData("rto", "simlab explain recovery")]
    [InlineData("kubernetes", "simlab explain pods")]
    [InlineData("dotnet", "simlab explain applications")]
    public void A_word_leads_to_its_topic(string word, string expected) =>
        Assert.Contains(expected, Explain(word), StringComparison.Ordinal);

    private static string Explain(string word)
    {
        using StringWriter output = new();
        using Shell shell = InProcessCli.CreateShell(output, output);
        CommandLine.Run(["explain", word], shell, Lab);
        return output.ToString();
    }
}
