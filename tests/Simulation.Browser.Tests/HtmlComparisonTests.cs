using Simulation.Reports.Comparisons;
using Simulation.Reports.Rendering;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Browser.Tests;

public sealed class HtmlComparisonTests(Browser browser) : IClassFixture<Browser>
{
    [SlowFact]
    public async Task Comparison_opens_offline_without_errors_and_draws_every_interval()
    {
        OpenReport page = await OpenAsync();

        int narrow = await page.Page.EvaluateAsync<int>(
            """
            [...document.querySelectorAll('.intervals .mean')].filter(dot => {
              const box = dot.getBoundingClientRect();
              return box.width < 6 || box.height < 6;
            }).length
            """
        );

        Assert.True(await page.Page.Locator(".intervals .mean").CountAsync() >= 5);
        Assert.Equal(0, narrow);
        Assert.Empty(page.ConsoleErrors);
        Assert.All(page.Requests, url =>
            Assert.True(url.StartsWith("file:") || url.StartsWith("data:"), url)
        );
    }

    [SlowFact]
    public async Task Chart_labels_do_not_overlap()
    {
        OpenReport page = await OpenAsync();

        int overlaps = await page.Page.EvaluateAsync<int>(
            """
            [...document.querySelectorAll('svg.intervals')].map(svg => {
              const boxes = [...svg.querySelectorAll('text')].map(text => text.getBoundingClientRect());
              return boxes.filter((one, place) => boxes.slice(place + 1).some(other =>
                one.left < other.right - 1 && other.left < one.right - 1
                && one.top < other.bottom - 3 && other.top < one.bottom - 3)).length;
            }).reduce((sum, count) => sum + count, 0)
            """
        );

        Assert.Equal(0, overlaps);
    }

    [SlowFact]
    public async Task Fingerprints_expand_with_the_keyboard_and_the_theme_can_be_switched()
    {
        OpenReport page = await OpenAsync(isDark: true);
        const string BackgroundColor = "getComputedStyle(document.body).backgroundColor";

        await page.Page.Locator("summary").First.FocusAsync();
        await page.Page.Keyboard.PressAsync("Enter");
        bool isOpen = await page.Page.EvaluateAsync<bool>("document.querySelector('details').open");
        string dark = await page.Page.EvaluateAsync<string>(BackgroundColor);
        await page.Page.Locator("#theme").ClickAsync();

        Assert.True(isOpen);
        Assert.Equal(
            ("rgb(13, 17, 23)", "rgb(255, 255, 255)"),
            (dark, await page.Page.EvaluateAsync<string>(BackgroundColor))
        );
    }

    [SlowFact]
    public async Task Page_does_not_overflow_a_narrow_screen()
    {
        OpenReport page = await OpenAsync();

        await page.Page.SetViewportSizeAsync(420, 900);

        Assert.True(await page.Page.EvaluateAsync<int>("document.documentElement.scrollWidth") <= 420);
    }

    private async Task<OpenReport> OpenAsync(bool isDark = false)
    {
        string file = Path.Combine(Path.GetTempPath(), $"simlab-compared-{Environment.ProcessId}.html");
        await File.WriteAllTextAsync(
            file,
            HtmlRenderer.Render(ComparisonDocument.Of([Compared()], "simlab compare"))
        );
        return await browser.OpenAsync("file://" + file, isDark);
    }

    private static Comparison Compared()
    {
        List<ComparedDesign> designs = [];
        foreach (ScenarioCell cell in TestScenario.LoadFile("hello-partition.yaml"))
        {
            designs.Add(
                new ComparedDesign(
                    $"design {designs.Count}",
                    [MeasuredRun.Of(ScenarioRunner.Run(cell, new RunOptions()))]
                )
            );
        }

        return new Comparison("hello-partition", designs, 0);
    }
}
