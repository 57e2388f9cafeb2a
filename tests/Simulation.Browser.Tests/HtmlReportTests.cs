using Microsoft.Playwright;

namespace Simulation.Browser.Tests;

public sealed class HtmlReportTests(Browser browser) : IClassFixture<Browser>
{
    [SlowFact]
    public async Task Consistency_map_is_expanded_for_the_design_with_a_violation()
    {
        OpenReport report = await browser.OpenAsync();

        string[] open = await report.Page.EvaluateAsync<string[]>(
            "[...document.querySelectorAll('.map[open] summary')].map(summary => summary.textContent)"
        );

        Assert.Equal(["Consistency models: protocol=multi-leader"], open);
    }

    [SlowFact]
    public async Task Report_opens_without_errors_or_network_requests()
    {
        OpenReport report = await OpenTimelineAsync();

        await report.Page.WaitForSelectorAsync(".uplot canvas");

        Assert.Empty(report.ConsoleErrors);
        Assert.All(report.Requests, url =>
            Assert.True(url.StartsWith("file:") || url.StartsWith("data:"), url)
        );
    }

    [SlowFact]
    public async Task Every_chart_is_drawn_with_a_series_per_design()
    {
        OpenReport report = await OpenTimelineAsync();

        int charts = await report.Page.Locator(".chart").CountAsync();
        int inked = await report.Page.EvaluateAsync<int>(
            """
            [...document.querySelectorAll('.uplot canvas')].filter(canvas => {
              const pixels = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
              return pixels.some(value => value > 0);
            }).length
            """
        );
        int designs = await report.Page.Locator(".chart").First.Locator(".u-legend .u-series").CountAsync();

        Assert.True(charts >= 4);
        Assert.Equal(charts, inked);
        Assert.Equal(3, designs);
    }

    [SlowFact]
    public async Task Hovering_over_one_chart_updates_the_legends_of_the_others()
    {
        OpenReport report = await OpenTimelineAsync();
        ILocator first = report.Page.Locator("#timeline .chart").First;
        ILocator last = report.Page.Locator("#timeline .chart").Last;
        string before = await last.Locator(".u-legend").InnerTextAsync();

        await first.ScrollIntoViewIfNeededAsync();
        await first.Locator(".u-over").HoverAsync();

        Assert.NotEqual(before, await last.Locator(".u-legend").InnerTextAsync());
    }

    [SlowFact]
    public async Task Arrow_keys_move_the_cursor_and_plus_zooms_in()
    {
        OpenReport report = await OpenTimelineAsync();
        ILocator chart = report.Page.Locator("#timeline .chart").First;
        ILocator time = chart.Locator(".u-legend .u-value").First;
        await chart.FocusAsync();

        await report.Page.Keyboard.PressAsync("Home");
        string start = await time.InnerTextAsync();
        await report.Page.Keyboard.PressAsync("ArrowRight");
        string next = await time.InnerTextAsync();
        await report.Page.Keyboard.PressAsync("+");
        string? shown = await chart.GetAttributeAsync("data-seconds");
        string? alsoShown = await report
            .Page.Locator("#timeline .chart")
            .Last.GetAttributeAsync("data-seconds");

        Assert.Equal(("0.5 s", "1.5 s"), (start, next));
        Assert.True(double.Parse(shown!) < 12, shown);
        Assert.Equal(shown, alsoShown);
        Assert.Empty(report.ConsoleErrors);
    }

    [SlowFact]
    public async Task A_link_opens_a_folded_section()
    {
        OpenReport report = await browser.OpenAsync();
        ILocator term = report.Page.Locator("#words dt").First;
        await Assertions.Expect(term).ToBeHiddenAsync();

        await report.Page.Locator("nav a[href='#words']").ClickAsync();

        await Assertions.Expect(term).ToBeVisibleAsync();
    }

    [SlowFact]
    public async Task Theme_follows_the_system_preference_and_can_be_switched()
    {
        OpenReport report = await browser.OpenAsync(isDark: true);
        const string BackgroundColor = "getComputedStyle(document.body).backgroundColor";

        string dark = await report.Page.EvaluateAsync<string>(BackgroundColor);
        await report.Page.Locator("#theme").ClickAsync();
        string light = await report.Page.EvaluateAsync<string>(BackgroundColor);

        Assert.Equal(("rgb(13, 17, 23)", "rgb(255, 255, 255)"), (dark, light));
    }

    [SlowFact]
    public async Task Page_does_not_overflow_a_narrow_screen()
    {
        OpenReport report = await browser.OpenAsync();

        await report.Page.SetViewportSizeAsync(420, 900);
        int width = await report.Page.EvaluateAsync<int>("document.documentElement.scrollWidth");

        Assert.True(width <= 420, $"{width}");
    }

    private async Task<OpenReport> OpenTimelineAsync()
    {
        OpenReport report = await browser.OpenAsync();
        await report.Page.Locator("#timeline summary").First.ClickAsync();
        return report;
    }
}
