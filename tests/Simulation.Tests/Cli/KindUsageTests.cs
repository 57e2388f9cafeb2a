using System.CommandLine;
using Simulation.Cli.Explaining;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Language.Format;
using Simulation.Language.Options;

namespace Simulation.Tests.Cli;

public sealed class KindUsageTests
{
    [Fact]
    public void A_kind_starts_with_an_example_and_its_most_used_options()
    {
        string[] parts = InProcessCli
            .Run("", "explain", "database")
            .Output.Split(["Most used options:", "Other options:"], StringSplitOptions.None);

        string[] keys =
        [
            .. parts[1]
                .Split('\n')
                .Where(line => line is [' ', ' ', not ' ', ..])
                .Select(line => line.Trim()),
        ];
        Assert.Contains("kind: database", parts[0], StringComparison.Ordinal);
        Assert.InRange(keys.Length, 4, 10);
        Assert.Contains("deadlock-timeout", parts[2], StringComparison.Ordinal);
        Assert.Contains("isolation", keys, StringComparer.Ordinal);
    }

    [Fact]
    public void The_faults_key_lists_the_keys_that_all_kinds_share()
    {
        string[] keys = [.. Explain("faults", "-v").Select(line => line.Trim().Split(' ')[0])];

        Assert.Empty(
            OptionProperty
                .Of(typeof(FaultOptions))
                .Select(option => option.Key)
                .Except(keys, StringComparer.Ordinal)
        );
        Assert.DoesNotContain("groups", keys, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("counter", "kv-store, database", "redis gitops sqlite rabbitmq saga broadcast")]
    [InlineData("register", "kv-store, database", "postgres mesh consumers monitoring membership")]
    [InlineData("lock", "kv-store, database", "cache service")]
    public void A_workload_lists_only_targets_that_can_serve_it(string kind, string first, string absent)
    {
        string[] lines = Explain(kind);

        Assert.Contains(lines, line => line.StartsWith($"  targets: {first}", StringComparison.Ordinal));
        Assert.Empty(
            lines
                .TakeWhile(line => !line.Contains("(scenario key)", StringComparison.Ordinal))
                .Skip(2)
                .SelectMany(line => line.Split(' ', ','))
                .Intersect(absent.Split(' '), StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("then-clean", "fsync-error-then-clean (fault)")]
    [InlineData("isolated-primary", "step-down-after")]
    public void A_hyphenated_term_leads_to_the_names_and_keys_that_contain_it(string term, string expected) =>
        Assert.Contains(Explain(term), line => line.Contains(expected, StringComparison.Ordinal));

    [SlowFact]
    public void Every_kind_keeps_all_its_options_and_has_no_parameter_in_its_example()
    {
        ILaboratory laboratory = Laboratory.Create();
        Meanings meanings = new(laboratory, new RootCommand(), isComplete: true);
        foreach (
            CatalogueEntry entry in laboratory.Entries.Where(one => one.Catalogue is "components" or "faults")
        )
        {
            string[] lines = meanings
                .Of(entry.Name)
                .Single(one => one.Kind == Meanings.KindOf(entry))
                .Lead.Split('\n');
            string[] options = entry.Detail.Split("\n\n")[0].Split('\n');

            Assert.Empty(options.Except(lines, StringComparer.Ordinal));
            Assert.DoesNotContain(lines.Except(entry.Detail.Split('\n'), StringComparer.Ordinal), line =>
                line.Contains("${", StringComparison.Ordinal)
            );
        }
    }

    private static string[] Explain(params string[] words) =>
        InProcessCli.Run("", ["explain", .. words]).Output.Split('\n');
}
