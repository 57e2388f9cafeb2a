using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;
using static Simulation.Browser.Tests.WhatIfTests;

namespace Simulation.Browser.Tests;

/// <summary>The server's list of work, and the editor's drafts.</summary>
public sealed class WorkTests(Browser browser) : IClassFixture<Browser>
{
    private const string Shop = """
        name: shop
        duration: 5s
        components: {api: {kind: service}}
        workload: {rate: 50/s}

        """;

    [SlowFact]
    public async Task A_double_click_starts_one_run_which_another_page_can_stop_without_a_trace()
    {
        await using ServingProcess lab = new();
        IPage page = await EditAsync(lab, Shop.Replace("5s", "5h"));
        string results = Path.Combine(lab.Folder, "results");

        await Button(page, "Run").DblClickAsync();
        await Expect(page.Locator("#words")).ToContainTextAsync("runs done");
        await page.GotoAsync(lab.Address);

        ILocator work = page.Locator(".work-bar li");
        await Expect(work).ToContainTextAsync(["the run of shop.yaml: "]);
        Assert.NotEmpty(Directory.GetDirectories(results, ".staging-*", SearchOption.AllDirectories));
        await Button(page, "Stop").ClickAsync();
        await Expect(work).ToContainTextAsync("was stopped");
        Assert.Empty(Directory.GetFileSystemEntries(results, ".staging-*", SearchOption.AllDirectories));
    }

    [SlowFact]
    public async Task Seven_tabs_work_and_each_recovers_from_a_stopped_server()
    {
        await using ServingProcess lab = new();
        IPage editor = await EditAsync(lab, Shop);
        List<IPage> tabs = [];
        for (int index = 0; index < 7; index++)
        {
            tabs.Add(await editor.Context.NewPageAsync());
            await tabs[^1].GotoAsync(lab.Address);
        }

        await lab.StopAsync();
        await StartTests.ReplaceAsync(TextOf(editor), Shop + "sead: 1");
        await Expect(editor.Locator(".work-bar")).ToContainTextAsync("not responding");
        await Expect(tabs[^1].Locator(".work-bar")).ToContainTextAsync("not responding");
        await lab.SimlabAsync("run", "shop.yaml");
        await lab.ServeAsync();

        await Expect(tabs[^1].Locator("table.runs")).ToContainTextAsync("shop");
        await Expect(editor.Locator(".work-bar")).ToBeHiddenAsync();
        await Expect(editor.Locator("#problems")).ToContainTextAsync("did you mean 'seed'?");
    }

    [SlowFact]
    public async Task The_editor_starts_the_table_of_its_scenario()
    {
        await using ServingProcess lab = new();
        IPage page = await EditAsync(
            lab,
            Shop + "designs: {one: {}, two: {components: {api: {service-time: 9ms}}}}"
        );

        await Button(page, "Compare in a table").ClickAsync();

        await page.WaitForURLAsync(new Regex("/table$"), new() { Timeout = 300_000 });
        await Expect(page.Locator("body")).ToContainTextAsync(new Regex("(?s)one.*two.*p99 latency"));
    }

    [SlowFact]
    public async Task A_draft_survives_its_tab_shows_a_changed_file_and_can_be_reverted()
    {
        await using ServingProcess lab = new();
        IPage first = await EditAsync(lab, Shop);
        await StartTests.ReplaceAsync(TextOf(first), Shop + "# mine");
        await Expect(first.Locator("#draft")).ToContainTextAsync("differs from the file");
        IPage page = await first.Context.NewPageAsync();
        await first.CloseAsync();
        await WriteAsync(lab, Shop + "# theirs");

        await page.GotoAsync(lab.Address + "new?name=shop.yaml");

        await Expect(TextOf(page)).ToContainTextAsync("# mine");
        await Expect(page.Locator("#scenario option:checked")).ToHaveTextAsync("shop.yaml (draft)");
        await Expect(page.Locator("#draft")).ToContainTextAsync("has changed on disk");
        await Button(page, "Revert").ClickAsync();
        await Expect(TextOf(page)).ToContainTextAsync("# theirs");
        await Expect(page.Locator("#draft")).ToBeHiddenAsync();
        await TextOf(page).PressAsync("Control+z");
        File.Delete(Path.Combine(lab.Folder, "shop.yaml"));
        await page.ReloadAsync();
        await Expect(TextOf(page)).ToContainTextAsync("# mine");
        await Expect(page.Locator("#draft")).ToContainTextAsync("cannot be read");
    }

    [SlowFact]
    public async Task A_draft_stays_with_its_file_while_the_server_is_away_and_ends_when_the_file_equals_it()
    {
        await using ServingProcess lab = new();
        IPage page = await EditAsync(lab, Shop);
        await lab.StopAsync();
        await page.EvaluateAsync("dispatchEvent(new Event('focus'))");
        await Expect(page.Locator(".work-bar")).ToContainTextAsync("not responding");

        await StartTests.ReplaceAsync(TextOf(page), Shop + "# mine");

        await Expect(page.Locator("#draft")).ToContainTextAsync("differs from the file");
        await WriteAsync(lab, Shop + "# mine");
        await lab.ServeAsync();
        await page.ReloadAsync();
        await Expect(TextOf(page)).ToContainTextAsync("# mine");
        await Expect(page.Locator("#draft")).ToBeHiddenAsync();
    }

    [SlowFact]
    public async Task An_unknown_name_is_reported_and_a_new_scenario_is_blank()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        IPage page = (await browser.OpenAsync(lab.Address + "new?name=nothing")).Page;
        await Expect(page.Locator("#draft")).ToContainTextAsync("Cannot open “nothing”");
        await Expect(TextOf(page)).ToHaveTextAsync("");

        await StartTests.ReplaceAsync(TextOf(page), "name: kept");
        await Button(page, "New scenario").ClickAsync();

        await Expect(TextOf(page)).ToHaveTextAsync("");
        await TextOf(page).PressAsync("Control+Space");
        await Expect(page.Locator(".cm-completionLabel").First).ToHaveTextAsync("name");
        await page.GetByLabel("Start from").SelectOptionAsync("draft:untitled");
        await Expect(TextOf(page)).ToHaveTextAsync("name: kept");
    }

    [SlowFact]
    public async Task An_exercise_keeps_its_rules_and_its_edited_text()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        IPage page = (await browser.OpenAsync(lab.Address + "examples/survive-a-spike/play")).Page;
        await Button(page, "Edit").ClickAsync();
        await Expect(page.Locator("#checked")).ToHaveTextAsync("No problems");

        await TextOf(page).PressAsync("Control+End");
        await page.Keyboard.InsertTextAsync("\nstop: {when: lost_writes > 7}");

        await Expect(page.Locator("#problems")).ToContainTextAsync("is fixed in this exercise");
        await page.Locator("#run").EvaluateAsync("button => { button.disabled = false; button.click(); }");
        await Expect(page.Locator("#said")).ToContainTextAsync("is fixed in this exercise");
        await page.GoBackAsync();
        await Button(page, "Edit").ClickAsync();
        await Expect(page.Locator("#checked")).ToHaveTextAsync("No problems");
        await page.GetByLabel("Start from").SelectOptionAsync("draft:survive-a-spike");
        await Expect(page.Locator("#problems")).ToContainTextAsync("is fixed in this exercise");
    }

    private static ILocator TextOf(IPage page) =>
        page.GetByRole(AriaRole.Textbox, new() { Name = "Scenario" });

    private static Task WriteAsync(ServingProcess lab, string text) =>
        File.WriteAllTextAsync(
            Path.Combine(lab.Folder, "shop.yaml"),
            text,
            TestContext.Current.CancellationToken
        );

    private async Task<IPage> EditAsync(ServingProcess lab, string text)
    {
        await WriteAsync(lab, text);
        await lab.ServeAsync();
        IPage page = (await browser.OpenAsync(lab.Address + "new?name=shop.yaml")).Page;
        await Expect(page.Locator("#checked")).ToHaveTextAsync("No problems");
        return page;
    }
}
