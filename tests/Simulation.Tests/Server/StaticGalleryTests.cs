using System.Text.RegularExpressions;
using Simulation.Reports.Html.Parts;
using Simulation.Server.Answers;
using Simulation.Server.Gallery;
using Simulation.Testing;

namespace Simulation.Tests.Server;

/// <summary>
/// Derives <c>results/gallery</c> from the pages of a read-only server. <c>.ci/run update-gallery</c> rewrites it.
/// </summary>
public sealed partial class StaticGalleryTests
{
    private const int BytesMax = 2_000_000;

    private const string Notice =
        "<small>These runs are recorded. To add faults and change designs, run <code>simlab serve</code>.</small>";

    /// <summary>Replaces <c>play.js</c>, because a browser loads no module from the disk.</summary>
    private const string PlayScript = """
        {
          const { create, followAddress, mount, offerFaults, readPlayback } = SimlabPlayer;
          const section = document.getElementById("play");
          const runs = [...section.querySelectorAll("data")].map(readPlayback);
          const player = mount(section.appendChild(create("div", "")), runs, { expectsHarm: true });
          offerFaults(player);
          followAddress(player);
        }

        """;

    private static readonly string Folder = Repository.PathOf("results", "gallery");

    [Fact]
    public async Task The_static_gallery_has_the_current_pages_and_needs_no_server()
    {
        Dictionary<string, string> files = await WriteFilesAsync();

        Assert.All(files, file =>
            Assert.True(
                Golden.ExpectedAt(Path.Combine(Folder, file.Key), file.Value) == file.Value,
                $"results/gallery/{file.Key} is out of date: run .ci/run update-gallery"
            )
        );
        FileInfo[] stored = new DirectoryInfo(Folder).GetFiles();
        Assert.Equal(files.Keys.Order(), stored.Select(file => file.Name).Order());
        Assert.InRange(stored.Sum(file => file.Length), 1, BytesMax);
        Assert.Empty(AddressesIn(files.Values).Except(files.Keys));
    }

    private static async Task<Dictionary<string, string>> WriteFilesAsync()
    {
        HtmlText home = new();
        GallerySections.Write(home, workbench: null, exercises: []);
        Dictionary<string, string> files = new()
        {
            ["index.html"] = Detach(Layout.Write("simlab", "What happens when things fail?", home)),
            ["play.js"] = PlayScript,
        };
        await using ServedFolder server = await ServedFolder.WithAsync();
        foreach (Example example in Example.All)
        {
            files[example.Scenario + ".html"] = Detach(await server.TextAsync(example.Address));
        }

        foreach (string name in AddressesIn(files.Values).Except(files.Keys).ToArray())
        {
            files[name] = Assets.Find(name)?.Text
                ?? throw new InvalidOperationException($"{name} needs a server");
        }

        return files;
    }

    /// <summary>Returns a page with relative addresses and classic scripts, and without the lists of results.</summary>
    private static string Detach(string page) =>
        ExampleAddress()
            .Replace(ResultsLink().Replace(page, ""), "\"$1.html\"")
            .Replace("\"/assets/", "\"", StringComparison.Ordinal)
            .Replace("href=\"/\"", "href=\"index.html\"", StringComparison.Ordinal)
            .Replace("<script type=\"module\"", "<script defer", StringComparison.Ordinal)
            .Replace(
                "<li class=\"views\"></li>",
                $"<li class=\"views\">{Notice}</li>",
                StringComparison.Ordinal
            );

    private static IEnumerable<string> AddressesIn(IEnumerable<string> files) =>
        files
            .Where(text => text.StartsWith("<!DOCTYPE", StringComparison.Ordinal))
            .SelectMany(text => Address().Matches(text))
            .Select(match => match.Groups[1].Value);

    [GeneratedRegex("\"/examples/([^/\"]+)/play\"")]
    private static partial Regex ExampleAddress();

    [GeneratedRegex("<li><a href=\"/#.*?</li>\n")]
    private static partial Regex ResultsLink();

    [GeneratedRegex(" (?:href|src)=\"(?!data:)([^\"]*)\"")]
    private static partial Regex Address();
}
