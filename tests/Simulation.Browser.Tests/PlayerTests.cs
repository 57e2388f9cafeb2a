using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Simulation.Browser.Tests;

public sealed class PlayerTests(Browser browser) : IClassFixture<Browser>
{
    [SlowFact]
    public async Task The_player_opens_paused_in_the_partition_and_plays_to_the_end()
    {
        OpenReport open = await browser.OpenAsync();
        (ILocator play, ILocator slider) = (
            open.Page.Locator(".player-play"),
            open.Page.GetByRole(AriaRole.Slider)
        );
        await Expect(play).ToHaveTextAsync("Play");
        await Expect(open.Page.Locator(".rift")).ToHaveCountAsync(2);

        await slider.FillAsync("29000");
        await play.ClickAsync();

        await Expect(slider).ToHaveValueAsync("30000");
        await Expect(play).ToHaveTextAsync("Play");
        await Expect(open.Page.Locator(".rift")).ToHaveCountAsync(0);
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task Dots_move_only_while_playing_and_never_with_reduced_motion()
    {
        IPage page = (await browser.OpenAsync()).Page;
        ILocator dots = page.Locator(".player-card .dots").First;
        await Expect(dots).ToHaveCSSAsync("animation-name", "none");

        await page.GetByRole(AriaRole.Slider).FillAsync("2000");
        await page.Keyboard.PressAsync("Space");
        await Expect(dots).ToHaveCSSAsync("animation-name", "stage-flow");
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });

        await Expect(dots).ToHaveCSSAsync("animation-name", "none");
        await Expect(page.Locator(".player-play")).ToHaveTextAsync("Pause");
    }

    [SlowFact]
    public async Task A_card_has_a_time_axis_and_folds_all_but_its_first_failed_check()
    {
        ILocator card = (await browser.OpenAsync()).Page.Locator(".player-card.verdict-bad");
        await Expect(card.Locator(".player-ticks text"))
            .ToHaveTextAsync(["0 s", "5 s", "10 s", "15 s", "20 s", "25 s", "30 s"]);
        await Expect(card.Locator(".player-finding:visible")).ToHaveCountAsync(1);

        await card.GetByText("More, and 1 other check").ClickAsync();

        await Expect(card.Locator(".player-finding:visible")).ToHaveCountAsync(2);
    }

    [SlowFact]
    public async Task The_stage_follows_the_theme()
    {
        IPage page = (await browser.OpenAsync(isDark: true)).Page;
        ILocator region = page.Locator(".ground").First;
        await Expect(region).ToHaveCSSAsync("fill", "rgb(22, 27, 34)");

        await page.Locator("#theme").ClickAsync();

        await Expect(region).ToHaveCSSAsync("fill", "rgb(246, 248, 250)");
    }

    [SlowFact]
    public async Task Findings_and_charts_share_the_cursor()
    {
        IPage page = (await browser.OpenAsync()).Page;
        (ILocator link, ILocator slider) = (
            page.Locator(".findings .moment").First,
            page.GetByRole(AriaRole.Slider)
        );
        await link.ClickAsync();
        double time = await link.EvaluateAsync<double>("link => Number(/t=([\\d.]+)/.exec(link.hash)[1])");
        await Expect(slider).ToHaveValueAsync($"{Math.Ceiling(time)}");

        await page.Locator("nav a[href='#timeline']").ClickAsync();
        await page.Locator(".chart").First.PressAsync("Home");
        await Expect(slider).ToHaveAttributeAsync("aria-valuetext", "0.5 s");
        await slider.FillAsync("15000");

        double position = await page.Locator(".u-over .now")
            .Last.EvaluateAsync<double>(
                "line => parseFloat(getComputedStyle(line, '::after').left) / line.clientWidth"
            );
        Assert.Equal(0.5, position, 0.01);
    }

    [SlowFact]
    public async Task A_damaged_playback_costs_only_its_card()
    {
        OpenReport intact = await browser.OpenAsync();
        string path = new Uri(intact.Page.Url).LocalPath;
        string html = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(
            path + ".html",
            html.Remove(html.IndexOf("{\"calls\"", StringComparison.Ordinal), 20),
            TestContext.Current.CancellationToken
        );

        OpenReport open = await browser.OpenAsync(intact.Page.Url + ".html");

        await Expect(open.Page.Locator(".player-problems")).ToContainTextAsync("its playback is damaged");
        await Expect(open.Page.Locator(".player-card")).ToHaveCountAsync(1);
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task The_keyboard_follows_a_failover_without_stored_events()
    {
        await using ServingProcess lab = new();
        IPage page = await RunAsync(
            lab,
            """
            scenario: v1
            name: drawn
            duration: 10s
            params: {nodes: 3}
            matrix: {nodes: [3, 5]}
            topology: {regions: {eu: {nodes: "${nodes}"}}}
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: users, target: db, rate: 5/s}]
            faults: [{id: kill, at: 4s, for: 5s, inject: leader-kill}]
            """
        );
        ILocator slider = page.GetByRole(AriaRole.Slider);
        ILocator card = page.Locator(".player-card").First;
        ILocator leader = card.Locator(".chip.leads title");

        await slider.FillAsync("3900");
        await slider.PressAsync("ArrowRight");
        await Expect(slider).ToHaveValueAsync("3950");
        string first = (await leader.TextContentAsync())!;
        await slider.PressAsync("Shift+ArrowRight");
        await Expect(slider).ToHaveValueAsync("4000");
        await Expect(leader).ToHaveCountAsync(0);
        await Expect(card.Locator(".chip.down title"))
            .ToHaveTextAsync(first.Replace("leader", "down", StringComparison.Ordinal));
        await card.Locator(".future button", new() { HasText = "is elected leader" })
            .First.PressAsync("Enter");
        await Expect(leader).ToHaveTextAsync(new Regex("^db on eu-"));
        Assert.NotEqual(first, await leader.TextContentAsync());
    }

    [SlowFact]
    public async Task Twenty_services_on_200_nodes_stay_readable_on_wide_and_narrow_screens()
    {
        IEnumerable<string> services =
            from number in Enumerable.Range(0, 20)
            let calls = Enumerable.Range((3 * number) + 1, 3).Where(other => other < 20)
            let names = string.Join(", ", calls.Select(other => $"service-{other}"))
            select $"  service-{number}: {{kind: service, calls: [{names}], replicas: 10}}";
        await using ServingProcess lab = new();
        IPage page = await RunAsync(
            lab,
            $$$"""
            scenario: v1
            name: drawn
            duration: 3s
            topology:
              regions:
                eu: {cloud: aws, zones: [a, b], nodes: 100}
                us: {cloud: gcp, zones: [c, d], nodes: 100}
            components:
            {{{string.Join('\n', services)}}}
            workload: [{name: users, target: service-0, rate: 2/s}]
            faults: [{id: fault, at: 1s, inject: region-outage, region: us}]
            """
        );

        await Expect(page.Locator(".chip")).ToHaveCountAsync(200);
        await Expect(page.Locator(".region.down")).ToHaveCountAsync(1);
        foreach (int width in new[] { 1280, 390 })
        {
            await page.SetViewportSizeAsync(width, 900);
            await page.ReloadAsync();
            Assert.True(await page.EvaluateAsync<bool>("document.documentElement.scrollWidth <= innerWidth"));
            Assert.Empty(
                await page.EvaluateAsync<string[]>(
                    """
                    () => {
                      const texts = [...document.querySelectorAll(".player-stage text")].filter(one => one.textContent);
                      const boxes = texts.map(one => one.getBoundingClientRect());
                      const overlap = (one, other) => one !== other && one.left < other.right && other.left < one.right
                        && one.top + 2 < other.bottom && other.top + 2 < one.bottom;
                      return texts
                        .filter((_, index) => boxes[index].height < 8 || boxes.some(box => overlap(box, boxes[index])))
                        .map(one => one.textContent);
                    }
                    """
                )
            );
        }
    }

    private async Task<IPage> RunAsync(ServingProcess lab, string scenario)
    {
        await File.WriteAllTextAsync(
            Path.Combine(lab.Folder, "drawn.yaml"),
            scenario,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(0, await lab.SimlabAsync("run", "drawn.yaml", "--events", "none"));
        string report = Path.Combine(lab.Folder, "results", "drawn", "latest", "report.html");
        return (await browser.OpenAsync("file://" + report)).Page;
    }
}
