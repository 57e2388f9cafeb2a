using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Simulation.Browser.Tests;

public sealed class ExpectationTableTests(Browser browser) : IClassFixture<Browser>
{
    private const string Lag = "[name='components.db.replication.lag']";

    // The failover loses the writes since the last batch. At 2 writes a second, a batch every 8 s loses some under
    // every seed. With a batch every second that is chance, and this seed is a lucky one. Semi-sync loses none.
    private const string Failover = """
        scenario: v1
        name: failover
        duration: 30s
        seed: 2
        topology: {regions: {main: {zones: [a]}, near: {zones: [a]}, witness: {zones: [a]}}}
        components:
          db:
            kind: database
            primary: main
            replicas: [near]
            replication: {mode: async, lag: 8s}
            promote: {policy: auto, quorum: [main, near, witness], takes: 2s}
        workload:
          - {name: buyers, clients: {near: 2}, target: db, rate: 2/s, mix: {write: 100%}, keys: {count: 5000}}
        faults: [{id: blackout, at: 12s, inject: region-outage, region: main}]
        expect: [{that: lost_writes == 0}, {that: availability > 99%, during: 1s..10s}]
        """;

    [SlowFact]
    public async Task A_cure_holds_in_all_seeds_and_a_lucky_first_seed_does_not()
    {
        await using ServingProcess lab = new();
        await File.WriteAllTextAsync(
            Path.Combine(lab.Folder, "failover.yaml"),
            Failover,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(1, await lab.SimlabAsync("run", "failover.yaml"));
        await lab.ServeAsync();
        OpenReport open = await browser.OpenAsync(lab.Address);
        IPage page = open.Page;
        await WhatIfTests.Link(page, "Play failover").ClickAsync();
        ILocator rows = page.Locator(".what-if-table tbody tr");
        ILocator conclusion = page.Locator(".what-if-conclusion");
        ILocator card = page.Locator(".player-card.branch");

        await page.Locator("[data-label='near-a']").First.ClickAsync();
        await page.Locator($"details:has({Lag}) summary").ClickAsync();
        await page.Locator(Lag).SelectOptionAsync("Other…");
        await page.GetByLabel("Other value of replication.lag").FillAsync("1s");
        await WhatIfTests.Button(page, "Run with these changes").ClickAsync();

        await Expect(conclusion)
            .ToHaveTextAsync("Not passed. Only 1 of 2 expectations holds in all 5 seeds.");
        await Expect(rows.First.Locator("td"))
            .ToHaveTextAsync([new Regex("^✗.* 0 of 5 seeds$"), new("^✗.* [1-4] of 5 seeds$")]);
        await Expect(rows.Nth(1).Locator("th")).ToHaveTextAsync("availability > 99% from 1s to 10s");
        await Expect(card.Locator(".player-verdict")).ToHaveTextAsync(new Regex("^Only [1-4] of 5 seeds"));
        await Expect(card.Locator(".player-badges .current")).ToContainTextAsync("another seed loses writes");

        await WhatIfTests.ChangeAsync(page, "near-a", "components.db.replication.mode", "semi-sync");

        await Expect(conclusion).ToHaveTextAsync("Passed. All 2 expectations hold in all 5 seeds.");
        await Expect(rows.First.Locator("td").Last).ToHaveTextAsync("✓ 0 holds in 5 of 5 seeds");
        await Expect(card.Locator(".player-verdict")).ToHaveTextAsync("Passed");
        Assert.Empty(open.ConsoleErrors);
    }

    [SlowFact]
    public async Task A_report_does_not_call_a_lucky_seed_a_pass()
    {
        await using ServingProcess lab = new();
        await File.WriteAllTextAsync(
            Path.Combine(lab.Folder, "failover.yaml"),
            Failover.MustReplace("lag: 8s", "lag: 1s").MustReplace("seed: 2", "matrix: {seed: [2, 3, 4, 5]}"),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(1, await lab.SimlabAsync("run", "failover.yaml"));
        string report = Path.Combine(lab.Folder, "results", "failover", "latest", "report.html");
        IPage page = (await browser.OpenAsync("file://" + report)).Page;

        await page.GetByLabel("Seed", new() { Exact = true }).SelectOptionAsync("seed 2");

        await Expect(page.Locator(".player-verdict")).ToHaveTextAsync(new Regex("^Only [1-3] of"));
    }

    [SlowFact]
    public async Task Unknown_does_not_hold_and_an_exercise_shows_only_its_goals()
    {
        const string Draw = """
            async () => {
              const { conclusionOf, createTable } = await import("/assets/what-if-table.js");
              const samples = ["held", "held", "unknown", "held", "held"].map((judgement, seed) => ({
                expectations: [{ that: "rto < 9s", during: "", judgement, rounded: "" }],
                totals: [{ label: "observed", text: seed ? "pram" : "session", isChosen: true }],
                clients: [],
                findings: [],
              }));
              const after = { design: { name: "one" }, steps: [], playback: samples[0], samples };
              const table = createTable({ columns: [{ before: null, after }] });
              table.update();
              const cells = [...table.element.querySelectorAll("tbody td")];
              return [...cells.map(cell => cell.textContent), conclusionOf(after).text];
            }
            """;
        const string Goal = "?  holds in 4 of 5 seeds, unknown in 1";
        await using ServingProcess lab = new();
        await lab.ServeAsync("--read-only");
        IPage page = (await browser.OpenAsync(lab.Address)).Page;

        Assert.Equal(
            [Goal, "session (varies by seed)", "Not passed. No expectation holds in all 5 seeds."],
            await page.EvaluateAsync<string[]>(Draw)
        );
        await page.EvaluateAsync("document.body.dataset.exercise = ''");
        Assert.Equal(
            [Goal, "Not yet. No goal holds in all 5 seeds."],
            await page.EvaluateAsync<string[]>(Draw)
        );
    }

    [SlowFact]
    public async Task An_example_has_no_verdict_before_or_after_a_fault()
    {
        await using ServingProcess lab = new();
        await lab.ServeAsync();
        IPage page = (await browser.OpenAsync(lab.Address)).Page;
        await WhatIfTests.Link(page, "Network partitions").ClickAsync();

        await WhatIfTests.AddFaultAsync(page, "n3", "crashes");

        await Expect(page.Locator(".player-verdict")).ToHaveTextAsync(["", ""]);
        await Expect(WhatIfTests.Button(page, "Find settings that pass")).ToHaveCountAsync(0);
    }
}
