using System.Net;
using Simulation.Campaigns.Storage;
using Simulation.Testing;
using Simulation.Tests.Server;
using static Simulation.Tests.Guards.GuardedScenarios;

namespace Simulation.Tests.Guards;

[Landing]
public sealed class ServerInputTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", HttpStatusCode.OK)]
    [InlineData("table", HttpStatusCode.OK)]
    [InlineData("status", HttpStatusCode.OK)]
    [InlineData("assets/home.js", HttpStatusCode.OK)]
    [InlineData("nothing", HttpStatusCode.NotFound)]
    public async Task Head_has_the_status_of_get(string path, HttpStatusCode status)
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        using HttpRequestMessage request = new(HttpMethod.Head, path);

        using HttpResponseMessage response = await folder.Client.SendAsync(request, Cancel);

        Assert.Equal(status, response.StatusCode);
    }

    [Fact]
    public void Parameters_cannot_multiply_the_size_of_a_scenario()
    {
        string text = $"params: {{p: {Repeat("x", 50_000)}}}\ntitle: '{Repeat("${p}", 100)}'\n" + Plain;

        Assert.Contains(TestScenario.Problems(text), problem =>
            problem.StartsWith("parameters add", StringComparison.Ordinal)
        );
    }

    [SlowFact]
    [RealTime]
    public async Task The_server_reports_problems_in_extreme_input_and_keeps_working()
    {
        using Site site = new();
        site.Write("a.yaml", "include: [b.yaml, b.yaml]\n");
        site.Write("b.yaml", "include: [a.yaml, a.yaml]\n");
        string seeds = string.Join(", ", Enumerable.Range(1, 250));
        string services = string.Concat(
            Enumerable.Range(0, 6_000).Select(n => $"  s{n}: {{kind: service, calls: [s{n + 1}]}}\n")
        );
        string[] inputs =
        [
            Plain + "tags: " + Repeat("[", 100_000),
            Plain + "tags: [" + Repeat("(, ", 60_000) + "{}]",
            Plain + $"expect: [{{that: '{Repeat("(", 100_000)}'}}]",
            WithLatencyFile("x")
                .MustReplace("{empirical: 'x'}", Repeat("{mixture: [{weight: 100%, of: ", 5_000)),
            "include: [a.yaml]\n" + Plain,
            // Far more work than the time limit for validation allows.
            Head
                + $"matrix: {{seed: [{seeds}]}}\nworkload: [{{name: u, target: s0, rate: 1/s}}]\ncomponents:\n"
                + services,
            Repeat("#", 300_000),
        ];
        using HttpClient client = await site.ServeAsync();

        foreach (string input in inputs)
        {
            Assert.Matches("\"(message|problem)\"", await Site.PostAsync(client, "new/check", input));
        }

        Assert.DoesNotContain(
            "message",
            await Site.PostAsync(client, "new/check", Plain),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public void A_pipe_in_place_of_the_sweep_database_is_not_opened()
    {
        using Site site = new();
        site.AddFifo("results/campaigns.db");

        Assert.Empty(new CampaignJournal(site.PathOf("results/campaigns.db")).Look());
    }

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));
}
