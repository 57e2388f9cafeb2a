using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;
using static Simulation.Browser.Tests.WhatIfTests;

namespace Simulation.Browser.Tests;

/// <summary>The way from a failure to its event. The expected values come from the stored result.</summary>
public sealed class MomentTests(Browser browser) : IClassFixture<Browser>
{
    /// <summary>Each design serves stale reads in the partition.</summary>
    private const string TwoFailures = """
        name: stale
        seed: 7
        duration: 12s
        matrix: {level: [eventual, consistent-prefix]}
        topology: {regions: {big: {nodes: [n1, n2]}, small: {nodes: [n3]}}}
        components: {db: {kind: kv-store, consistency: "${level}"}}
        workload: {clients: {big: 2, small: 2}, rate: 50/s, keys: 5}
        faults: {at: 4s, for: 4s, inject: partition, groups: [[big], [small]]}
        expect: linearizable
        """;

    [SlowFact]
    public async Task Watch_and_then_Step_selects_the_failed_operation_of_the_clicked_design()
    {
        await using ServingProcess lab = new();
        (IPage page, JsonElement run) = await OpenReportAsync(lab);
        JsonElement failure = run.GetProperty("expectations")[0];
        long time = failure.GetProperty("at_ns").GetInt64();
        string key = Regex.Match($"{failure.GetProperty("because")}", @"k\d+").Value;
        ILocator now = page.Locator("#now");

        await page.Locator($".moment[href='#t={time / 1e6m}&run={run.GetProperty("id")}']")
            .First.DispatchEventAsync("click");
        await page.Locator("[data-view=Step]").ClickAsync();

        await Expect(page.Locator("#step")).ToHaveAttributeAsync("data-id", $"{run.GetProperty("id")}");
        await Expect(now)
            .ToContainTextAsync(new Regex($"^{time / 1e9m:0.000000000} s .* operation .*Key={key} "));
        string selected = await now.InnerTextAsync();
        await page.Locator("[data-view=Player]").ClickAsync();
        await page.Locator("[data-view=Step]").ClickAsync();
        await Expect(now).ToHaveTextAsync(selected, new() { UseInnerText = true });
    }

    [SlowFact]
    public async Task The_filter_keeps_replies_and_survives_a_reload_and_a_time_is_read_or_refused()
    {
        await using ServingProcess lab = new();
        IPage page = (await OpenReportAsync(lab)).Page;
        await page.Locator("[data-view=Step]").ClickAsync();
        ILocator now = page.Locator("#now");
        await Expect(now).ToContainTextAsync("#");

        await page.GetByLabel("Filter").FillAsync("K3");
        await page.Locator("#time").FillAsync("2.5s");
        await Button(page, "Go").ClickAsync();

        await Expect(now).ToContainTextAsync(new Regex(@"^2\.[5-9]"));
        await Expect(page.Locator("#records")).ToContainTextAsync(new Regex("Key=k3.*KvReply"));
        await Expect(page.Locator("#records")).Not.ToContainTextAsync("Key=k1");
        await Button(page, "Next ▶").ClickAsync();
        string index = Regex.Match(await now.InnerTextAsync(), @"#[\d,]+").Value;
        await Expect(page).ToHaveURLAsync(new Regex($"event={index[1..].Replace(",", "")}&about=K3$"));
        await page.ReloadAsync();
        await Expect(now).ToContainTextAsync(index + " ");
        await Expect(page.GetByLabel("Filter")).ToHaveValueAsync("K3");
        await page.Locator("#time").FillAsync("soon");
        await Button(page, "Go").ClickAsync();
        await Expect(now).ToContainTextAsync("is not a time");
    }

    /// <summary>Opens the report, and returns the stored result of its second design.</summary>
    private async Task<(IPage Page, JsonElement Run)> OpenReportAsync(ServingProcess lab)
    {
        CancellationToken cancel = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(Path.Combine(lab.Folder, "stale.yaml"), TwoFailures, cancel);
        Assert.Equal(1, await lab.SimlabAsync("run", "stale.yaml", "--seed", "7"));
        await lab.ServeAsync();
        IPage page = (await browser.OpenAsync(lab.Address)).Page;
        await Link(page, "Report of").ClickAsync();
        string result = await File.ReadAllTextAsync(
            Path.Combine(lab.Folder, "results/stale/latest/result.json"),
            cancel
        );
        return (page, JsonElement.Parse(result).GetProperty("runs")[1]);
    }
}
