using System.Net;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using static Simulation.Tests.Guards.GuardedScenarios;

namespace Simulation.Tests.Guards;

/// <summary>Tries every key that names a file with paths that leave the folder or are not regular files.</summary>
[Landing]
public sealed class FileConfinementTests : IDisposable
{
    private const string Outside = "is outside the folder";
    private const string Secret = "SECRET";

    private readonly Site _site = new();

    public FileConfinementTests()
    {
        _site.Write("../outside/notes.yaml", $"scenario: v1\nseed: {Secret}\n");
        _site.Write("../site-2.yaml", $"seed: {Secret}\n");
    }

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData("../outside/notes.yaml")]
    [InlineData("../outside/missing.yaml")]
    [InlineData("../site-2.yaml")]
    [InlineData("link.yaml", true)]
    [InlineData("chain.yaml", true)]
    [InlineData("door/notes.yaml", true)]
    [InlineData("door/missing.yaml", true)]
    public void A_path_that_leaves_the_folder_is_refused_whether_or_not_it_exists(
        string name,
        bool usesLinks = false
    )
    {
        if (usesLinks)
        {
            AddLinksToOutside();
        }

        foreach (string text in Uses(Path.Combine(_site.PathOf(""), name)))
        {
            string problems = Problems(text, _site.PathOf(""));

            Assert.Contains(Outside, problems, StringComparison.Ordinal);
            Assert.DoesNotContain(Secret, problems, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_link_that_stays_inside_the_folder_is_followed()
    {
        Requirement.Unix("a symbolic link");
        _site.Write("latencies.csv", "1ms\n2ms\n");
        File.CreateSymbolicLink(_site.PathOf("results/alias.csv"), "../latencies.csv");

        Assert.Equal("", Problems(WithLatencyFile(_site.PathOf("results/alias.csv")), _site.PathOf("")));
    }

    [Fact]
    public void A_scenario_in_a_terminal_may_read_any_regular_file()
    {
        AddLinksToOutside();

        Assert.Contains(
            Secret,
            Problems(Uses(_site.PathOf("link.yaml"))[0], root: null),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_cycle_of_links_is_a_missing_file()
    {
        Requirement.Unix("a symbolic link");
        File.CreateSymbolicLink(_site.PathOf("loop"), "loop");

        Assert.Contains(
            "not found",
            Problems(Uses(_site.PathOf("loop"))[0], root: null),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public void A_pipe_is_refused_without_being_opened()
    {
        _site.AddFifo("fifo");

        Assert.All(Uses(_site.PathOf("fifo")), text =>
            Assert.Contains("not a regular file", Problems(text, root: null), StringComparison.Ordinal)
        );
    }

    [SlowFact]
    [RealTime]
    public async Task The_page_reads_only_inside_the_folder_of_the_server()
    {
        AddLinksToOutside();
        _site.AddFifo("fifo.yaml");
        _site.Write("inside.yaml", "seed: 7\n");
        using HttpClient client = await _site.ServeAsync();
        CancellationToken cancel = TestContext.Current.CancellationToken;

        foreach (string text in Uses("../outside/notes.yaml").Take(2))
        {
            string replies =
                await Site.PostAsync(client, "new/check", text) + await Site.RunFromPageAsync(client, text);

            Assert.Equal(3, replies.Split(Outside).Length);
            Assert.DoesNotContain(Secret, replies, StringComparison.Ordinal);
        }

        Assert.DoesNotContain(
            "message",
            await Site.PostAsync(client, "new/check", Uses("inside.yaml")[0]),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "link.yaml",
            await client.GetStringAsync("new", cancel),
            StringComparison.Ordinal
        );
        using HttpResponseMessage linked = await client.GetAsync("new/text?name=link.yaml", cancel);
        Assert.Equal(HttpStatusCode.NotFound, linked.StatusCode);
    }

    private void AddLinksToOutside()
    {
        Requirement.Unix("symbolic links");
        File.CreateSymbolicLink(_site.PathOf("link.yaml"), "../outside/notes.yaml");
        Directory.CreateSymbolicLink(_site.PathOf("door"), _site.PathOf("../outside"));
        File.CreateSymbolicLink(_site.PathOf("chain.yaml"), "door/../outside/notes.yaml");
    }

    /// <summary>Returns a scenario for each way of naming a file.</summary>
    private static string[] Uses(string path) =>
        [
            $"include: ['{path}']\n" + Plain,
            WithLatencyFile(path),
            $"params: {{file: '{path}'}}\n" + WithLatencyFile("${file}"),
            $"params: {{file: x}}\nmatrix: {{file: ['{path}']}}\n" + WithLatencyFile("${file}"),
            WithLatencyFile($"${{file:-{path}}}"),
        ];

    private static string Problems(string text, string? root)
    {
        IReadOnlyList<Problem> found = Laboratory
            .Create()
            .Load(
                new ScenarioSource
                {
                    Path = "-",
                    Text = text,
                    FileRoot = root,
                }
            )
            .Found;
        return string.Join('\n', found.Select(problem => problem.Message));
    }
}
