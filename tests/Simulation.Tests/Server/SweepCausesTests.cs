using System.Net;
using System.Text.Json;
using Simulation.Cli.Lab;
using Simulation.Cli.Serving;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Sweeps;
using Simulation.Reports;
using Simulation.Server.Lab;

namespace Simulation.Tests.Server;

public sealed class SweepCausesTests
{
    private const string Id = "campaign-1a2b";

    [Fact]
    public async Task Failure_causes_are_sorted_by_frequency_and_show_the_shortest_failing_seed()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        using StoredCampaign campaign = new(Path.Combine(folder.Root, "campaigns.db"));
        campaign.Store(Id, "planned-2", Planned(Brief(SimlabExecutable.Version)));
        campaign.Record(Id, Failed(0, "lost; store", 90), Failed(1, "stale; store", 80));
        campaign.Record(Id, Failed(2, "stale; store", 70), """{"trial":3,"verdict":"Held"}""");
        await folder.ServeAsync(Options(folder));

        string page = await folder.TextAsync("sweeps/1a2b/causes");

        Assert.Equal(2, page.Split("<li>").Length - 1);
        Assert.Contains("2 trials failed</span> stale", page, StringComparison.Ordinal);
        Assert.Matches("Seeds? <[^>]*>13</.* with protocol=raft", page);
        Assert.Contains(
            $"simlab run hello-partition --seed 13 --set protocol=raft --out {ShellArgument.Quote(folder.Root)}",
            WebUtility.HtmlDecode(page),
            StringComparison.Ordinal
        );
        Assert.True(
            page.IndexOf("stale", StringComparison.Ordinal) < page.IndexOf("lost", StringComparison.Ordinal)
        );
        Assert.DoesNotContain("Another version", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sweep_from_another_version_is_flagged_and_keeps_its_seeds()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        using StoredCampaign campaign = new(Path.Combine(folder.Root, "campaigns.db"));
        campaign.Store(Id, "planned-2", Planned(Brief("0.1.0")));
        campaign.Record(Id, Failed(0, "lost", 90));
        await folder.ServeAsync(Options(folder));

        string page = await folder.TextAsync("sweeps/1a2b/causes");

        Assert.Contains("Another version of simlab ran this sweep", page, StringComparison.Ordinal);
        Assert.Contains("--seed 11", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("null")]
    [InlineData("[<img src=x>]")]
    public async Task Malformed_sweep_data_is_rendered_safely(string brief)
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        using StoredCampaign campaign = new(Path.Combine(folder.Root, "campaigns.db"));
        campaign.Store(Id, "planned-2", Planned(brief));
        campaign.Record(
            Id,
            Failed(-7, "<img src=x onerror=alert(1)>; \\u0000", 1),
            Failed(int.MaxValue, "", 1)
        );
        campaign.Record(Id, """{"trial":1,"verdict":"Unknown"}""");
        await folder.ServeAsync(Options(folder));

        string page = await folder.TextAsync("sweeps/1a2b/causes");
        HttpResponseMessage missing = await folder.Client.GetAsync(
            "sweeps/nowhere/causes",
            TestContext.Current.CancellationToken
        );

        Assert.Equal(3, page.Split("<li>").Length - 1);
        Assert.DoesNotContain("<img", page, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);
        Assert.Empty(folder.Warnings);
    }

    private static ServerOptions Options(ServedFolder folder) =>
        new() { Root = folder.Root, Sweeps = new StoredSweeps(Laboratory.Create(), folder.Root) };

    /// <summary>Returns a sweep specification with seeds from 11 that alternate between two designs.</summary>
    private static string Brief(string engine) =>
        new SweepBrief(
            engine,
            "hello-partition",
            [],
            null,
            new(StringComparer.Ordinal) { ["hello-partition"] = BundledScenarios.Find("hello-partition")! },
            11,
            2
        )
        {
            Draws = [new(0, 11, []), new(1, 12, []), new(0, 13, []), new(1, 14, [])],
        }.Write();

    private static string Planned(string brief) =>
        $$"""{"name":"hello-partition","trials":4,"brief":{{JsonSerializer.Serialize(brief)}}}""";

    private static string Failed(int trial, string signature, int events) =>
        $$"""{"trial":{{trial}},"verdict":"Failed","signature":"{{signature}}","events":{{events}}}""";
}
