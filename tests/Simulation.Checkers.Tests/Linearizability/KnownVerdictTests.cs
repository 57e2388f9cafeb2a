using System.Text.Json;
using Simulation.Histories.Reading;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Linearizability;

public sealed class KnownVerdictTests
{
    [Theory]
    [InlineData("porcupine-etcd")]
    [InlineData("porcupine-kv")]
    [InlineData("knossos/cas-register")]
    public void Every_shared_history_gets_its_published_verdict(string folder) =>
        AssertPublishedVerdicts(folder, file => file);

    [Theory]
    [InlineData("porcupine-etcd")]
    [InlineData("porcupine-kv")]
    [InlineData("knossos/cas-register")]
    public void Every_shared_history_gets_the_same_verdict_as_JSON_lines(string folder) =>
        AssertPublishedVerdicts(folder, file => Path.ChangeExtension(file, ".events.jsonl"));

    [Theory]
    [InlineData("synth-uniqreg-200-5-11.log", true)]
    [InlineData("synth-uniqreg-200-5-12-bad.log", false)]
    [InlineData("synth-register-500-8-14.log", true)]
    [InlineData("synth-kv-2000-16-16-8.txt", true)]
    public void Every_synthetic_history_gets_its_verdict(string file, bool isLinearizable)
    {
        string verdict = VerdictOn(Repository.PathOf("tests", "data", "histories", "synthetic", file));

        Assert.Equal(isLinearizable ? "linearizable=true" : "linearizable=false", verdict);
    }

    [Fact]
    public void Every_small_history_gets_its_exhaustive_verdict()
    {
        string text = File.ReadAllText(
            Repository.PathOf("tests", "data", "histories", "small-exact", "register.jsonl")
        );
        string[] lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

        HistoryFile file = HistoryReader.Read("register", text);

        Assert.Equal(lines.Length, file.Histories.Count);
        for (int i = 0; i < lines.Length; i++)
        {
            using JsonDocument document = JsonDocument.Parse(lines[i]);
            bool isBroken = document
                .RootElement.GetProperty("exact_violated")
                .EnumerateArray()
                .Any(model => model.GetString() == "linearizable");
            Verdict verdict = Judge.Check(file.Histories[i], "linearizable", JudgeOptions.Default);
            Assert.True(
                isBroken ? verdict is Verdict.Violated : verdict is Verdict.Holds,
                file.Histories[i].Name
            );
        }
    }

    [Fact]
    public void At_least_95_percent_of_counterexamples_have_at_most_eight_operations()
    {
        int[] sizes =
        [
            .. SharedHistories
                .Manifest()
                .Where(row => row.Verdict == "linearizable=false")
                .Select(row => SharedHistories.Require(row.File))
                .Select(path => HistoryReader.Read(path, File.ReadAllText(path)).Histories[0])
                .Select(history => Judge.Check(history, "linearizable", JudgeOptions.Default))
                .Select(verdict => Assert.IsType<Verdict.Violated>(verdict).Operations.Count)
                .Order(),
        ];

        Assert.True(sizes.Length > 40);
        Assert.True(sizes[sizes.Length * 95 / 100] <= 8, string.Join(' ', sizes));
    }

    private static void AssertPublishedVerdicts(string folder, Func<string, string> nameOf)
    {
        (string Path, string Verdict)[] histories =
        [
            .. from row in SharedHistories.Manifest()
            where row.File.StartsWith(folder, StringComparison.Ordinal)
            select (SharedHistories.Require(nameOf(row.File)), row.Verdict),
        ];

        Assert.NotEmpty(histories);
        Assert.All(histories, history => Assert.Equal(history.Verdict, VerdictOn(history.Path)));
    }

    private static string VerdictOn(string path)
    {
        HistoryFile file = HistoryReader.Read(path, File.ReadAllText(path));
        Assert.Empty(file.Problems);
        return Judge.Check(file.Histories[0], "linearizable", JudgeOptions.Default) switch
        {
            Verdict.Holds => "linearizable=true",
            Verdict.Violated => "linearizable=false",
            _ => "undecided",
        };
    }
}
