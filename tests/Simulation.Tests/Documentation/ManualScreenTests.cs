using Simulation.Testing;

namespace Simulation.Tests.Documentation;

/// <summary>Compares the screens of the manual with real ones. <c>GOLDEN=update</c> rewrites them.</summary>
public sealed class ManualScreenTests : IDisposable
{
    /// <summary>This page needs a browser, so the class of the same name in the browser tests follows it.</summary>
    private const string GettingStarted = "src/docs/getting-started.md";

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-screens-").FullName;

    public static TheoryData<string> Pages =>
        [.. PagesWithBlocks("console").Where(file => file != GettingStarted)];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowTheory]
    [MemberData(nameof(Pages))]
    public void The_page_shows_what_its_commands_print(string page)
    {
        string path = Repository.PathOf(page);

        (string current, int[] exits) = ManualScreens.Regenerate(File.ReadAllText(path), _folder);

        Assert.All(exits, exit => Assert.InRange(exit, 0, 2));
        Assert.Equal(Golden.ExpectedAt(path, current), current);
    }

    [Fact]
    public void No_page_quotes_output_that_no_test_regenerates() => Assert.Empty(PagesWithBlocks("text"));

    [Theory]
    [InlineData("old", "title|a 1|new|b 2|a 3|end")]
    [InlineData("old|a 1|...", "title|a 1|...")]
    [InlineData("...|a 3|old", "...|a 3|end")]
    [InlineData("...|a   9|b 9|...", "...|a 1|new|b 2|...")]
    [InlineData("...|a 9|a 9|...", "...|a 1|new|b 2|a 3|...")]
    [InlineData("...|b 9|...|a 9|...", "...|b 2|...|a 3|...")]
    public void An_excerpt_follows_changed_numbers_and_added_lines(string shown, string expected) =>
        Assert.Equal(
            expected.Split('|'),
            ManualScreens.Excerpt(shown.Split('|'), ["title", "a 1", "new", "b 2", "a 3", "end"])
        );

    [Fact]
    public void An_excerpt_whose_line_is_gone_is_an_error() =>
        Assert.Throws<InvalidOperationException>(() => ManualScreens.Excerpt(["...", "gone"], ["title"]));

    private static IEnumerable<string> PagesWithBlocks(string language) =>
        MarkdownPage.Files.Where(file =>
            (file == "README.md" || file.StartsWith("src/docs/", StringComparison.Ordinal))
            && new MarkdownPage(file).CodeLines.Any(line => line.Language == language)
        );
}
