using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Simulation.Testing;
using static Microsoft.Playwright.Assertions;

namespace Simulation.Browser.Tests;

public sealed class StartTests(Browser browser) : IClassFixture<Browser>
{
    [SlowFact]
    public async Task Scenario_can_be_edited_validated_and_run_from_the_browser()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address);
        await open.Page.GetByRole(AriaRole.Link, new() { Name = "Run a scenario" }).ClickAsync();
        ILocator text = open.Page.GetByRole(AriaRole.Textbox, new() { Name = "Scenario" });
        ILocator problems = open.Page.Locator("#problems li");
        ILocator run = open.Page.GetByRole(AriaRole.Button, new() { Name = "Run", Exact = true });
        await open.Page.GetByLabel("Start from").SelectOptionAsync("hello-partition");
        await Expect(text).ToContainTextAsync("name: hello-partition");
        await Expect(run).ToBeEnabledAsync();
        string scenario = await File.ReadAllTextAsync(
            Repository.PathOf("scenarios", "hello-partition.yaml"),
            TestContext.Current.CancellationToken
        );

        await ReplaceAsync(text, scenario.MustReplace("\nseed: 7", "\nsead: 7"));
        await Expect(problems).ToHaveCountAsync(1);
        await Expect(problems).ToContainTextAsync("did you mean 'seed'?");
        await Expect(run).ToBeDisabledAsync();
        int line =
            1
            + scenario[..scenario.IndexOf("\nseed: 7", StringComparison.Ordinal)].Count(one => one == '\n')
            + 1;
        await problems.GetByRole(AriaRole.Button, new() { Name = $"line {line}" }).ClickAsync();
        await Expect(open.Page.Locator(".cm-lintRange-error")).ToHaveTextAsync("sead");
        await open.Page.Keyboard.InsertTextAsync("seed");
        await Expect(text).ToContainTextAsync("seed: 7");
        await Expect(problems).ToHaveCountAsync(0);

        // Make the run long enough for its progress to be displayed.
        await ReplaceAsync(
            text,
            scenario.MustReplace("\nseed: 7", "\nseed: 8").MustReplace("\nduration: 30s", "\nduration: 5m")
        );
        await Expect(problems).ToHaveCountAsync(0);
        await run.ClickAsync();

        await Expect(open.Page.Locator("#words")).ToContainTextAsync(new Regex("[1-9]\\d* % .*protocol="));
        await open.Page.WaitForURLAsync(
            new Regex("/runs/[0-9a-f]+/play"),
            new PageWaitForURLOptions { Timeout = 300_000 }
        );
        await Expect(open.Page.Locator("h1")).ToContainTextAsync("which loses writes?");
        await Expect(open.Page.Locator("body")).ToContainTextAsync("seed 8");
        Assert.Empty(open.ConsoleErrors);

        await open.Page.GoBackAsync();
        await Expect(text).ToContainTextAsync("seed: 8");
    }

    [SlowFact]
    public async Task Editor_offers_and_inserts_completions()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address + "new?name=hello-partition");
        ILocator text = open.Page.GetByRole(AriaRole.Textbox, new() { Name = "Scenario" });
        ILocator completions = open.Page.Locator(".cm-tooltip-autocomplete li");
        await Expect(text).ToContainTextAsync("name: hello-partition");

        await ReplaceAsync(text, "components:\n  store:\n    kind: kv-store\n    ");
        await text.PressSequentiallyAsync("protoc");
        await Expect(completions.First).ToContainTextAsync(new Regex("^protocol ?The replication protocol"));
        await text.PressAsync("Tab");
        await open.Page.Keyboard.InsertTextAsync("raft\nfaults:\n  - {inject: ");
        await text.PressSequentiallyAsync("parti");
        await Expect(completions.First).ToContainTextAsync(new Regex("^partition ?Partitions the network"));
        await text.PressAsync("Enter");
        await text.PressSequentiallyAsync(", gro");
        await Expect(completions.First).ToContainTextAsync("groups");
        await text.PressAsync("Tab");

        await Expect(text).ToContainTextAsync("groups:");
        Assert.Equal(
            "components:\n  store:\n    kind: kv-store\n    protocol: raft\nfaults:\n  - {inject: partition, groups: ",
            string.Join('\n', await text.Locator(".cm-line").AllTextContentsAsync())
        );
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task Read_only_server_does_not_offer_to_run_scenarios()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync("--read-only");
        OpenReport open = await browser.OpenAsync(lab.Address);

        await Expect(open.Page.Locator("h1")).ToBeVisibleAsync();
        await Expect(open.Page.Locator("a[href='/new']")).ToHaveCountAsync(0);
        IResponse? answer = await open.Page.GotoAsync(lab.Address + "new");

        Assert.Equal(404, answer!.Status);
    }

    [SlowFact]
    public async Task Diagram_follows_the_text_and_the_selected_design()
    {
        const string Scenario = """
            scenario: v1
            name: live
            duration: 5s
            params: {nodes: 3}
            matrix: {nodes: [2, 3]}
            topology: {regions: {eu: {nodes: "${nodes}"}}}
            components: {checkout: {kind: service}}
            workload: [{name: users, target: checkout, rate: 5/s}]
            """;
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address + "new?name=hello-partition");
        ILocator text = open.Page.GetByRole(AriaRole.Textbox, new() { Name = "Scenario" });
        ILocator diagram = open.Page.Locator("#diagram");
        ILocator nodes = diagram.Locator(".chip title");
        await Expect(diagram).ToContainTextAsync("cut: A partition cuts");

        await ReplaceAsync(text, Scenario);
        await Expect(nodes).ToHaveTextAsync(["checkout on eu-1", "checkout on eu-2"]);
        await open.Page.GetByLabel("Design in the diagram").SelectOptionAsync("nodes=3");
        await Expect(nodes).ToHaveTextAsync(["checkout on eu-1", "checkout on eu-2", "checkout on eu-3"]);
        await ReplaceAsync(text, Scenario + "\nunknown: 1");

        await Expect(diagram).ToHaveClassAsync("old");
        await Expect(nodes).ToHaveCountAsync(3);
        // The content security policy would log an error for a blocked style, and the layout would be missing.
        await Expect(open.Page.Locator(".cm-scroller")).ToHaveCSSAsync("display", "flex");
        Assert.Empty(open.ConsoleErrors);
        Assert.All(open.Requests, request => Assert.StartsWith(lab.Address, request));
    }

    /// <summary>Replaces the text through the keyboard, because the editor renders only the visible lines.</summary>
    [SlowFact]
    public async Task A_script_file_can_be_edited_and_run_with_permission()
    {
        await using ServingProcess lab = new();
        await lab.SimlabAsync("new", "script");
        await lab.ServeAsync("--allow-scripts");
        IPage page = (await browser.OpenAsync(lab.Address + "new?name=script.yaml")).Page;
        ILocator text = page.GetByRole(AriaRole.Textbox, new() { Name = "Scenario" });
        await Expect(page.Locator("#checked")).ToHaveTextAsync("No problems");

        await text.PressAsync("Control+End");
        await page.Keyboard.TypeAsync(
            "  export const verify = async () => check('edited', await dbb.get('k') === null);"
        );
        await Expect(page.Locator("#problems li")).ToContainTextAsync("did you mean 'db'?");
        await page.Locator("#problems button").ClickAsync();
        await page.Keyboard.InsertTextAsync("db");
        await Expect(page.Locator("#checked")).ToHaveTextAsync("No problems");
        await page.Locator("#run").ClickAsync();

        await page.WaitForURLAsync(new Regex("/play"), new PageWaitForURLOptions { Timeout = 300_000 });
        await page.Locator("[data-view=Report]").ClickAsync();
        await Expect(page.Locator("body")).ToContainTextAsync("script.edited");
    }

    [SlowFact]
    public async Task A_script_is_refused_without_permission()
    {
        await using ServingProcess lab = new();
        await lab.SimlabAsync("new", "script");
        await lab.ServeAsync();
        IPage page = (await browser.OpenAsync(lab.Address + "new?name=script.yaml")).Page;
        await Expect(page.Locator("#problems li")).ToContainTextAsync("--allow-scripts");

        // The run must refuse it too, and not only the button.
        await page.Locator("#run").EvaluateAsync("button => { button.disabled = false; button.click(); }");

        await Expect(page.Locator("#said")).ToContainTextAsync("scripts are refused");
    }

    internal static async Task ReplaceAsync(ILocator editor, string text)
    {
        await editor.PressAsync("Control+a");
        await editor.PressAsync("Backspace");
        await editor.Page.Keyboard.InsertTextAsync(text);
    }
}
