using System.Diagnostics;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Simulation.Browser.Tests;

public sealed class SweepTests(Browser browser) : IClassFixture<Browser>
{
    [SlowFact]
    public async Task Sweep_shows_a_reproduce_command_and_links_to_the_stored_counterexample()
    {
        await using ServingProcess lab = new();
        await lab.SimlabAsync("sweep", "hello-partition", "--seeds", "6..7");
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address);
        ILocator cause = open.Page.Locator(".causes li");
        ILocator counterexample = cause.GetByRole(AriaRole.Link, new() { NameString = "Counterexample" });

        await Expect(cause).ToHaveCountAsync(1);
        await Expect(cause).ToContainTextAsync("2 trials failed");
        await Expect(cause).ToContainTextAsync("history(people) is linearizable");
        await Expect(cause).ToContainTextAsync("Seeds 6, 7 with protocol=multi-leader");
        await Expect(counterexample).ToHaveCountAsync(0);
        string command = await cause.Locator(".command").InnerTextAsync();
        Assert.Equal("simlab run hello-partition --seed 6 --set protocol=multi-leader", command);
        int exit = await lab.SimlabAsync(command.Split(' ')[1..]);
        Assert.Equal(1, exit);

        await counterexample.ClickAsync();

        await Expect(open.Page.Locator("h1")).ToContainTextAsync("which loses writes?");
        await Expect(open.Page.Locator("body")).ToContainTextAsync("seed 6");
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task A_failing_seed_opens_while_the_sweep_runs_and_a_killed_sweep_says_how_to_resume()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        using Process sweep = lab.Start(["sweep", "hello-partition", "--seeds", "6..5000", "--jobs", "1"]);
        try
        {
            IPage page = (await browser.OpenAsync(lab.Address)).Page;
            await Expect(page.Locator(".campaign h3")).ToContainTextAsync("running");
            ILocator seed = page.Locator("[data-trial]").First;
            await Expect(seed).ToBeVisibleAsync();
            string number = await seed.EvaluateAsync<string>(
                "button => (button.click(), button.textContent)"
            );

            await Expect(page.Locator(".eyebrow")).ToContainTextAsync("failed");
            await Expect(page.Locator(".player-card")).ToContainTextAsync($"seed {number}");
            sweep.Kill(entireProcessTree: true);
            await page.GoBackAsync();

            await Expect(page.Locator(".campaign h3")).ToContainTextAsync("interrupted");
            await Expect(page.Locator(".campaign > p .command"))
                .ToHaveTextAsync("simlab sweep hello-partition --seeds 6..5000");
        }
        finally
        {
            sweep.Kill(entireProcessTree: true);
        }
    }
}
