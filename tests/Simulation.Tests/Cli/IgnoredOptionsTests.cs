using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

public sealed class IgnoredOptionsTests
{
    private static readonly string Stored = Repository.PathOf(
        "tests",
        "data",
        "released-results",
        "failing",
        "c6d738"
    );

    [Theory]
    [InlineData("compare RUN RUN --seeds 8", "--seeds")]
    [InlineData("compare RUN hello-partition --seeds 8", "--seeds")]
    [InlineData("compare RUN RUN --set a=1", "--set")]
    [InlineData("compare RUN RUN --extension a.dll", "--extension")]
    [InlineData("compare RUN RUN --by protocol", "--by")]
    [InlineData("compare RUN RUN -o junit", "-o")]
    [InlineData("compare hello-partition --on real.yaml", "--on")]
    [InlineData("replay RUN --set a=1", "--set")]
    [InlineData("shrink RUN --swarm", "--swarm")]
    [InlineData("check h.edn --model serializable --with real-time --without real-time", "--without")]
    [InlineData("check h.edn --model ,", "--model")]
    public void An_option_that_would_change_the_answer_is_an_error(string line, string option)
    {
        (int exit, string error) = Run(line);

        Assert.Equal(64, exit);
        Assert.StartsWith($"simlab: {option} ", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("compare RUN RUN -o csv --color always", "--color")]
    [InlineData("compare hello-partition --by protocol --skip-impossible", "--skip-impossible")]
    [InlineData("run hello-partition --no-report --events scenes", "--events")]
    [InlineData("replay RUN --at 1s --until 2s", "--until")]
    [InlineData("replay RUN --step -o json", "--step")]
    [InlineData("check h.edn --model linearizable --max-age 1s", "--max-age")]
    [InlineData("list faults --out elsewhere", "--out")]
    public void Any_other_option_without_effect_is_a_warning(string line, string option)
    {
        (int exit, string error) = Run(line);

        Assert.NotEqual(64, exit);
        Assert.StartsWith($"warning: {option} has no effect", error, StringComparison.Ordinal);
    }

    private static (int Exit, string Error) Run(string line)
    {
        using StringWriter error = new();
        using Shell shell = InProcessCli.CreateShell(TextWriter.Null, error);
        string[] words = [.. line.Split(' ').Select(word => word == "RUN" ? Stored : word)];
        return (CommandLine.Run(words, shell, new SampleLaboratory()), error.ToString());
    }
}
