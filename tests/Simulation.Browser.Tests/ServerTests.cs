using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Simulation.Browser.Tests;

public sealed class ServerTests(Browser browser) : IClassFixture<Browser>
{
    [SlowFact]
    public async Task Two_selected_runs_can_be_compared()
    {
        await using ServedRuns runs = await ServedRuns.StartAsync();
        OpenReport open = await browser.OpenAsync(runs.Address);
        ILocator button = open.Page.GetByRole(AriaRole.Button, new() { Name = "Compare selected" });

        await Expect(button).ToBeDisabledAsync();
        await open.Page.Locator("input[name=run]").Nth(0).CheckAsync();
        await open.Page.Locator("input[name=run]").Nth(1).CheckAsync();
        await button.ClickAsync();

        await Expect(open.Page.Locator("h1")).ToHaveTextAsync("hello-partition");
        await Expect(open.Page.GetByText("Same load and same faults")).ToBeVisibleAsync();
        await Expect(open.Page.Locator("td:visible", new() { HasText = "baseline" }).First)
            .ToBeVisibleAsync();
        Assert.Empty(open.ConsoleErrors);
        Assert.All(open.Requests, request =>
            Assert.StartsWith(runs.Address, request, StringComparison.Ordinal)
        );
    }

    [SlowFact]
    public async Task New_run_appears_automatically_and_the_selection_is_kept()
    {
        await using ServedRuns runs = await ServedRuns.StartAsync();
        OpenReport open = await browser.OpenAsync(runs.Address);
        ILocator boxes = open.Page.Locator("input[name=run]");
        await Expect(boxes).ToHaveCountAsync(2);
        await boxes.Nth(1).CheckAsync();

        runs.Add(design: 0, name: "another");

        await Expect(boxes).ToHaveCountAsync(3);
        await Expect(open.Page.Locator("input[name=run]:checked")).ToHaveCountAsync(1);
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task Filter_applies_while_typing_and_is_kept_in_the_URL()
    {
        await using ServedRuns runs = await ServedRuns.StartAsync();
        OpenReport open = await browser.OpenAsync(runs.Address);
        string id = await open.Page.Locator("table.runs code").First.InnerTextAsync();

        await open.Page.GetByRole(AriaRole.Searchbox).FillAsync(id);
        await Expect(open.Page.Locator("input[name=run]")).ToHaveCountAsync(1);
        await open.Page.ReloadAsync();

        await Expect(open.Page.Locator("input[name=run]")).ToHaveCountAsync(1);
        Assert.Contains("name=" + id, open.Page.Url, StringComparison.Ordinal);
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task Ticks_survive_the_filter_and_Back_and_the_older_run_is_the_baseline()
    {
        await using ServingProcess lab = new();
        await lab.SimlabAsync("run", "hello-partition", "--seed", "1", "--set", "protocol=raft");
        await lab.SimlabAsync("run", "hello-partition", "--seeds", "1..2", "--set", "protocol=multi-leader");
        await lab.ServeAsync();
        IPage page = (await browser.OpenAsync(lab.Address)).Page;
        ILocator boxes = page.Locator("input[name=run]");
        await boxes.Nth(0).CheckAsync();
        await boxes.Nth(1).CheckAsync();
        string run = Path.GetFileName(
            Directory.GetDirectories(Path.Combine(lab.Folder, "results/hello-partition/latest/runs"))[0]
        );

        await page.GetByRole(AriaRole.Searchbox).FillAsync(run.Split('-')[0]);
        await Expect(boxes).ToHaveCountAsync(1);
        await page.GetByRole(AriaRole.Button, new() { Name = "Compare selected" }).ClickAsync();

        await Expect(page.Locator("[name=baseline] option")).ToHaveCountAsync(2);
        await Expect(page.Locator("[name=baseline] option[selected]")).ToContainTextAsync("raft");
        await page.GoBackAsync();
        await Expect(page.Locator("#ticked")).ToHaveTextAsync("2 selected, of which 1 not in this list");
    }

    [SlowFact]
    public async Task Keyboard_steps_through_a_run()
    {
        await using ServedRuns runs = await ServedRuns.StartAsync();
        OpenReport open = await browser.OpenAsync(runs.Address);
        await open.Page.GetByRole(AriaRole.Link, new() { NameString = "Step through" }).First.ClickAsync();
        ILocator now = open.Page.Locator("#now");
        await Expect(now).ToContainTextAsync("#0 ");

        for (int press = 0; press < 3; press++)
        {
            await open.Page.Keyboard.PressAsync("ArrowRight");
        }

        await Expect(now).ToContainTextAsync("#3 ");
        await open.Page.Keyboard.PressAsync("ArrowLeft");
        await Expect(now).ToContainTextAsync("#2 ");
        await Expect(open.Page.Locator("#nodes")).ToContainTextAsync("leader at ");
        await open.Page.Keyboard.PressAsync("End");
        await Expect(open.Page.Locator("#records tr").Last).ToHaveAttributeAsync("aria-current", "true");
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task Stepper_recreates_the_events_of_a_lean_result()
    {
        await using ServingProcess lab = new();
        await lab.SimlabAsync("run", "crash-and-recover", "--store", "lean", "--events", "scenes");
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address);

        await open.Page.GetByRole(AriaRole.Link, new() { NameString = "Step through" }).First.ClickAsync();

        await Expect(open.Page.Locator("#now")).ToContainTextAsync("#0 ", new() { Timeout = 60_000 });
        Assert.Empty(Directory.GetFiles(lab.Folder, "events.jsonl.gz", SearchOption.AllDirectories));
    }

    [SlowFact]
    public async Task Stepper_can_jump_to_the_first_failure()
    {
        await using ServedRuns runs = await ServedRuns.StartAsync();
        OpenReport open = await browser.OpenAsync(runs.Address + "?verdict=failed");
        await open.Page.GetByRole(AriaRole.Link, new() { NameString = "Step through" }).ClickAsync();
        await Expect(open.Page.Locator("#now")).ToContainTextAsync("#0 ");

        await open.Page.GetByRole(AriaRole.Button, new() { Name = "First failure" }).ClickAsync();

        // The first write that the partition lost was acknowledged at this time, which the report also shows.
        await Expect(open.Page.Locator("#now")).ToContainTextAsync("10.023402263 s");
        await open.Page.EvaluateAsync("location.hash = 'wrong'");
        await open.Page.ReloadAsync();
        await Expect(open.Page.Locator("#now")).ToContainTextAsync("10.023402263 s");
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task Stored_report_draws_its_charts_in_a_sandboxed_origin()
    {
        await using ServedRuns runs = await ServedRuns.StartAsync();
        OpenReport open = await browser.OpenAsync(runs.Address);

        await open.Page.GetByRole(AriaRole.Link, new() { NameString = "Report of" }).First.ClickAsync();

        await open.Page.Locator("summary", new() { HasTextString = "Timeline" }).ClickAsync();
        await Expect(open.Page.Locator(".chart canvas:visible").First).ToBeVisibleAsync();
        Assert.Equal("null", await open.Page.EvaluateAsync<string>("self.origin"));
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowTheory]
    [InlineData("")]
    [InlineData("compare")]
    [InlineData("step")]
    public async Task No_page_overflows_a_narrow_screen(string page)
    {
        await using ServedRuns runs = await ServedRuns.StartAsync();
        OpenReport open = await browser.OpenAsync(runs.Address);
        string[] keys = await open.Page.EvaluateAsync<string[]>(
            "[...document.querySelectorAll('input[name=run]')].map(box => box.value)"
        );
        string path = page switch
        {
            "compare" => $"compare?run={keys[0]}&run={keys[1]}",
            "step" => $"runs/{keys[0]}/step",
            _ => page,
        };

        await open.Page.SetViewportSizeAsync(420, 900);
        await open.Page.GotoAsync(runs.Address + path);
        await Expect(open.Page.Locator("tbody tr:visible").First).ToBeVisibleAsync();
        int width = await open.Page.EvaluateAsync<int>("document.documentElement.scrollWidth");

        Assert.True(width <= 420, $"{width}");
    }
}
