using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Simulation.Browser.Tests;

public sealed class WhatIfTests(Browser browser) : IClassFixture<Browser>
{
    private const string Small = """
        scenario: v1
        name: small
        duration: 12s
        params: {protocol: raft}
        matrix: {protocol: [raft, quorum]}
        topology: {regions: {West Europe: {nodes: [n1, n2, n3]}}}
        components: {db: {kind: kv-store, protocol: "${protocol}"}}
        workload: [{name: users, target: db, rate: 20/s}]
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [SlowFact]
    public async Task A_fault_and_two_changes_give_a_scenario_that_repeats_with_the_same_fingerprint()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address);
        IPage page = open.Page;
        await Expect(page.Locator(".tile svg")).ToHaveCountAsync(6);
        await Link(page, "Network partitions").ClickAsync();
        await page.GetByLabel("Time", new() { Exact = true }).FillAsync("25000");

        await AddFaultAsync(page, "n3", "crashes");

        await Expect(Panel(page)).ToContainTextAsync("Same past. Both runs are identical until 25.0 s");
        await ChangeAsync(page, "n4", "topology.regions.eu.nodes", "4");
        await ChangeAsync(page, "n4", "topology.regions.eu.nodes", "5");

        // Europe has 3 of 5 replicas. For half of the cut, it then has 2 of 5, 3 of 6 and 4 of 7.
        await Expect(Row(page, "EU served").Locator("td"))
            .ToHaveTextAsync([new Regex(@"^9\d"), new(@"^[45]\d"), new(@"^[45]\d"), new(@"^[89]\d")]);
        await Expect(Panel(page)).Not.ToContainTextAsync("Same past");
        IDownload download = await page.RunAndWaitForDownloadAsync(() => Link(page, "Download").ClickAsync());
        Assert.Empty(Directory.GetFileSystemEntries(lab.Folder));
        await download.SaveAsAsync(Path.Combine(lab.Folder, download.SuggestedFilename));

        Assert.Equal(0, await lab.SimlabAsync("run", "what-if.yaml"));
        string result = await File.ReadAllTextAsync(
            Path.Combine(lab.Folder, "results/what-if/latest/result.json"),
            Cancel
        );
        string fingerprint = JsonElement
            .Parse(result)
            .GetProperty("runs")[0]
            .GetProperty("fingerprint")
            .GetString()!;
        await Expect(Link(page, "Download")).ToHaveAttributeAsync("title", new Regex(fingerprint));

        await page.Locator("[data-label=n4]").First.ClickAsync();
        await Expect(page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("active until 40.0 s");
        await Button(page, "Go to a quiet moment").ClickAsync();
        await Expect(page.GetByRole(AriaRole.Dialog)).Not.ToContainTextAsync("active until");
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task Faults_can_be_added_applied_to_all_designs_undone_and_edited()
    {
        await using ServingProcess lab = new();
        OpenReport open = await OpenSmallAsync(lab);
        IPage page = open.Page;
        ILocator faults = Panel(page).Locator("thead button[title*=inject]");
        ILocator designs = Panel(page).Locator(".by-design thead button");
        await page.SetViewportSizeAsync(390, 800);

        await AddFaultAsync(page, "n1", "freezes", length: "5 s");
        await Expect(faults)
            .ToHaveAttributeAsync("title", "{id: what-if-1, at: 4s, for: 5s, inject: pause, nodes: [n1]}");
        await AddFaultAsync(page, "region West Europe", "goes down", length: "the rest of the run");
        await Expect(faults).ToHaveCountAsync(2);
        await Button(page, "Apply to both designs").ClickAsync();
        await Expect(designs).ToHaveCountAsync(2);
        Assert.Equal(390, await page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
        await Button(page, "Undo").ClickAsync();
        await Expect(designs).ToHaveCountAsync(0);
        await Button(page, "Undo").ClickAsync();
        await Expect(faults).ToHaveCountAsync(1);
        await page.ReloadAsync();
        await Expect(faults).ToHaveCountAsync(1);

        await Panel(page).GetByText("Edit").ClickAsync();
        await Expect(page.Locator("#checked")).ToHaveTextAsync("No problems");
        await Expect(page.Locator(".cm-content").GetByText("what-if-1")).ToBeInViewportAsync();
        IDownload draft = await page.RunAndWaitForDownloadAsync(() =>
            Button(page, "Download YAML").ClickAsync()
        );
        Assert.Contains(
            "raft: what if n1 freezes",
            await File.ReadAllTextAsync(await draft.PathAsync(), Cancel)
        );
        await Button(page, "Run").ClickAsync();
        await Expect(page.Locator(".player")).ToContainTextAsync("what-if-1");
        await AddFaultAsync(page, "users", "sends twice the load");
        await Expect(faults).ToHaveAttributeAsync("title", new Regex("id: what-if-2"));
        await Button(page, "Save report").ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex(@"/report#t=\d+"));
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task The_views_of_a_run_keep_the_moment_and_a_report_shows_only_YAML()
    {
        await using ServingProcess lab = new();
        OpenReport open = await OpenSmallAsync(lab);
        IPage page = open.Page;
        Task OpenViewAsync(string view) => page.Locator($".views [data-view={view}]").ClickAsync();

        await OpenViewAsync("Report");
        await page.WaitForURLAsync(new Regex("/report"));
        await AddFaultAsync(page, "n2", "cannot hear other servers");
        await Expect(page.GetByRole(AriaRole.Dialog))
            .ToContainTextAsync("at: 4s, for: 2s, inject: partition, nodes: [n2], direction: to}");
        await OpenViewAsync("Step");
        await Expect(page.Locator("#now")).ToContainTextAsync(new Regex(@"^4\.0\d+ s"));
        await OpenViewAsync("Editor");
        await Expect(page.Locator(".cm-content")).ToContainTextAsync("name: small");
        await OpenViewAsync("Player");

        await Expect(page.Locator(".player-clock")).ToHaveTextAsync("4.0 s");
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task Stepping_opens_the_design_that_is_shown_with_its_added_faults()
    {
        await using ServingProcess lab = new();
        IPage page = (await OpenSmallAsync(lab)).Page;
        ILocator step = page.Locator(".views [data-view=Step]");
        string? quorum = await page.Locator("data").Last.GetAttributeAsync("data-key");
        await page.GotoAsync(new Uri(new Uri(page.Url), $"/runs/{quorum}/play#t=4000").AbsoluteUri);
        await Expect(step).ToHaveAttributeAsync("href", $"/runs/{quorum}/step");

        // The first card is Raft's.
        await AddFaultAsync(page, "n1", "crashes");
        await Expect(step).ToBeHiddenAsync();
        await Button(page, "Save and step").ClickAsync();

        await Expect(page).ToHaveURLAsync(new Regex(@"/step#t=\d+"));
        await Expect(page.Locator("main")).ToContainTextAsync("what-if-1");
        await page.Locator(".views [data-view=Editor]").ClickAsync();
        await Expect(page.Locator(".cm-content")).ToContainTextAsync("raft");
    }

    [SlowFact]
    public async Task A_rerun_can_be_cancelled_or_refused_and_a_changed_past_is_reported()
    {
        await using ServingProcess lab = new();
        IPage page = (await OpenSmallAsync(lab)).Page;
        ILocator status = page.Locator(".what-if-status");
        string[] files = Directory.GetFiles(
            Path.Combine(lab.Folder, "results/small/latest/runs"),
            "scenario.written.yaml",
            SearchOption.AllDirectories
        );
        void Edit(string from, string to) =>
            Array.ForEach(files, file =>
                File.WriteAllText(file, File.ReadAllText(file).MustReplace(from, to))
            );

        Edit("duration: 12s", "duration: 2s");
        await AddFaultAsync(page, "n1", "crashes");
        await Expect(status).ToContainTextAsync("starts outside the run");
        Edit("duration: 2s", "duration: 20h");
        await AddFaultAsync(page, "n1", "crashes");
        await Button(page, "Cancel").ClickAsync();
        await Expect(status).ToBeEmptyAsync();
        await AddFaultAsync(page, "n1", "crashes");
        await Expect(status.Locator("progress[value]")).ToBeVisibleAsync();
        await Button(page, "Cancel").ClickAsync();
        Edit("duration: 20h", "duration: 12s");
        Edit("rate: 20/s", "rate: 30/s");
        await AddFaultAsync(page, "n2", "freezes");

        await Expect(Panel(page).Locator("thead button"))
            .ToHaveTextAsync(["raft, as written", "+ n2 freezes at 4.0 s, for 2 s"]);
        await Expect(Panel(page)).ToContainTextAsync("Different past");
    }

    [SlowFact]
    public async Task A_refusal_keeps_the_choices_and_only_a_difference_under_all_seeds_is_emphasized()
    {
        await using ServingProcess lab = new();
        IPage page = (await OpenSmallAsync(lab)).Page;
        await AddFaultAsync(page, "region West Europe", "goes down", length: "5 s");
        await Expect(Row(page, "failed requests").Locator("strong")).ToHaveCountAsync(1);
        await page.Locator("[data-label=users]").First.ClickAsync();
        await page.Locator("[name='workload.users.rate']").SelectOptionAsync("Other…");
        ILocator typed = page.GetByLabel("Other value of rate");

        await typed.FillAsync("fast");
        await Button(page, "Run with these changes").ClickAsync();
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("'fast'");
        await Expect(typed).ToHaveValueAsync("fast");
        await typed.FillAsync("20.5/s");
        await Button(page, "Run with these changes").ClickAsync();

        // The outage fails about 100 requests, with a standard deviation of 10. The new rate adds fewer than 3.
        await Expect(Panel(page)).ToContainTextAsync(new Regex("20/s → 20.5/s.*the range of 5 seeds"));
        await Expect(Row(page, "failed requests").Locator("strong")).ToHaveCountAsync(1);
    }

    [SlowFact]
    public async Task A_failing_card_searches_for_settings_and_plays_a_result()
    {
        // One worker serves 10 of the 15 requests of each second.
        const string Overloaded = """
            scenario: v1
            name: overloaded
            duration: 10s
            components: {api: {kind: service, replicas: 1, workers: 1, service-time: 100ms}}
            workload: [{name: users, target: api, rate: 15/s, timeout: 2s}]
            expect: [{that: availability > 99%}]
            """;
        await using ServingProcess lab = new();
        await File.WriteAllTextAsync(Path.Combine(lab.Folder, "overloaded.yaml"), Overloaded, Cancel);
        Assert.Equal(1, await lab.SimlabAsync("run", "overloaded.yaml"));
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address);
        IPage page = open.Page;
        await Link(page, "Play overloaded").ClickAsync();

        await Button(page, "Find settings that pass").ClickAsync();
        await Button(page, "Cancel").ClickAsync();
        await Button(page, "Find settings that pass").ClickAsync();
        await Expect(page.Locator(".search-view a[download]")).ToBeVisibleAsync(new() { Timeout = 120_000 });
        await page.ReloadAsync();
        await Button(page, "components.api.workers: 2").ClickAsync();

        await Expect(page.Locator(".player-card h3"))
            .ToHaveTextAsync(["overloaded, as written", "+ components.api.workers: 2"]);
        await Expect(page.Locator(".player-card.branch")).Not.ToContainTextAsync("Failed");
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task A_second_fault_adds_to_a_running_one_and_a_column_shows_its_cards()
    {
        await using ServingProcess lab = new();
        IPage page = (await OpenSmallAsync(lab)).Page;
        await page.SetViewportSizeAsync(1280, 900);
        TaskCompletionSource isHeld = new();
        await page.RouteAsync("**/new/what-if", async route =>
        {
            await isHeld.Task;
            await route.ContinueAsync();
        });

        await AddFaultAsync(page, "n1", "crashes");
        await AddFaultAsync(page, "n2", "freezes");
        isHeld.SetResult();

        ILocator columns = Panel(page).Locator("thead button");
        await Expect(columns)
            .ToHaveTextAsync([new Regex("as written"), new("n1 crashes"), new("n2 freezes")]);
        await columns.Nth(1).ClickAsync();
        await Expect(page.Locator(".player-card h3"))
            .ToHaveTextAsync([new Regex("as written"), new("n1 crashes")]);
    }

    [SlowFact]
    public async Task A_phone_can_close_the_menu_and_sees_the_progress_of_a_typed_node_count()
    {
        await using ServingProcess lab = new();
        IPage page = (await OpenSmallAsync(lab)).Page;
        await page.SetViewportSizeAsync(390, 800);
        await page.Locator("[data-label=n1]").First.ClickAsync();
        await Button(page, "Close the menu").ClickAsync();
        await Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();
        await page.Locator("[data-label=n1]").First.ClickAsync();
        await page.Locator("[name='topology.regions.West Europe.nodes']").SelectOptionAsync("Other…");
        await page.GetByLabel("Other value of nodes").FillAsync("7");
        TaskCompletionSource isHeld = new();
        await page.RouteAsync("**/new/what-if", async route =>
        {
            await isHeld.Task;
            await route.ContinueAsync();
        });

        await Button(page, "Run with these changes").ClickAsync();

        // A trial click fails if another element covers the button.
        await Button(page, "Cancel").ClickAsync(new() { Trial = true });
        isHeld.SetResult();
        await Expect(page.Locator(".player-card.branch [data-label=n3]")).ToHaveCountAsync(1);
        await Expect(page.Locator(".player-card.branch [data-label='West Europe-7']")).ToHaveCountAsync(1);
    }

    [SlowFact]
    public async Task The_table_counts_the_failed_requests_of_the_run_and_an_example_loses_its_expected_harm()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        IPage page = (
            await browser.OpenAsync(lab.Address + "examples/cache-in-front-of-postgres/play#t=2000")
        ).Page;

        // The warm-up ends at 10 s.
        await AddFaultAsync(page, "region eu", "goes down", length: "10 s");

        await Expect(Link(page, "Download")).ToBeVisibleAsync(new() { Timeout = 120_000 });
        IDownload download = await page.RunAndWaitForDownloadAsync(() => Link(page, "Download").ClickAsync());
        await download.SaveAsAsync(Path.Combine(lab.Folder, "what-if.yaml"));
        string scenario = await File.ReadAllTextAsync(Path.Combine(lab.Folder, "what-if.yaml"), Cancel);
        Assert.DoesNotContain("lost_writes > 0", scenario);
        Assert.Contains("availability >= 99%", scenario);
        Assert.Equal(0, await lab.SimlabAsync("run", "what-if.yaml", "-v"));
        int failed = Regex
            .Match(lab.Output, @"Failed requests .*\n(?: +\S.*? +([\d,]+)\n)+")
            .Groups[1]
            .Captures.Sum(count => int.Parse(count.Value.Replace(",", "")));
        Assert.True(failed > 0, lab.Output);
        await Expect(Row(page, "failed requests").Locator("td > :first-child").Last)
            .ToHaveTextAsync(FormattableString.Invariant($"{failed:N0}"));
    }

    internal static async Task ChangeAsync(IPage page, string target, string path, string value)
    {
        await page.Locator($"[data-label='{target}']").First.ClickAsync();
        await page.Locator($"[name='{path}']").SelectOptionAsync(value);
        await Button(page, "Run with these changes").ClickAsync();
        await Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();
    }

    private static ILocator Row(IPage page, string label) =>
        Panel(page).Locator("tr", new() { HasText = label });

    private static ILocator Panel(IPage page) => page.Locator(".what-if-panel");

    internal static ILocator Link(IPage page, string name) =>
        page.GetByRole(AriaRole.Link, new() { Name = name });

    internal static ILocator Button(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    internal static async Task AddFaultAsync(IPage page, string target, string fault, string? length = null)
    {
        await page.Locator($"[data-label='{target}']").First.ClickAsync();
        if (length is not null)
        {
            await page.GetByLabel("Lasting").SelectOptionAsync(length);
        }

        await Button(page, fault).ClickAsync();
    }

    /// <summary>Stores two designs, and opens their player at 4 s.</summary>
    private async Task<OpenReport> OpenSmallAsync(ServingProcess lab)
    {
        await File.WriteAllTextAsync(Path.Combine(lab.Folder, "small.yaml"), Small, Cancel);
        Assert.Equal(0, await lab.SimlabAsync("run", "small.yaml"));
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address);
        await Expect(open.Page.Locator("#scenarios")).ToContainTextAsync("small.yaml");
        await Link(open.Page, "Play small").ClickAsync();
        await open.Page.GetByLabel("Time", new() { Exact = true }).FillAsync("4000");
        return open;
    }
}
