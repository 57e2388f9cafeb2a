using Microsoft.Playwright;

namespace Simulation.Browser.Tests;

public sealed class FirstScreenTests(Browser browser) : IClassFixture<Browser>
{
    [SlowTheory]
    [InlineData(1280, 800)]
    [InlineData(390, 844)]
    public async Task The_first_screen_shows_what_differs_between_the_designs(int width, int height)
    {
        OpenReport report = await browser.OpenAsync();
        await report.Page.SetViewportSizeAsync(width, height);

        ILocator row = report.Page.Locator(".answer tbody tr", new() { HasText = "concurrent overwrites" });

        await Assertions.Expect(row.Locator("td.bad")).ToBeInViewportAsync(new() { Ratio = 0.99f });
    }

    [SlowFact]
    public async Task The_player_and_every_navigation_link_are_visible_at_1280_pixels()
    {
        OpenReport report = await browser.OpenAsync();
        await report.Page.SetViewportSizeAsync(1280, 800);

        await Assertions
            .Expect(report.Page.Locator(".player-transport").First)
            .ToBeInViewportAsync(new() { Ratio = 0.99f });
        await Assertions
            .Expect(report.Page.Locator("nav a").Last)
            .ToBeInViewportAsync(new() { Ratio = 0.99f });
    }
}
