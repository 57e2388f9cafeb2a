using System.Text.Json;
using Simulation.Campaigns.Storage;
using Simulation.Tests.Reports;

namespace Simulation.Tests.Server;

public sealed class StatusTests
{
    [SlowFact]
    public async Task A_sweep_of_another_process_shows_its_progress_and_its_interruption()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        using StoredCampaign campaign = new(Path.Combine(folder.Root, "campaigns.db"));
        campaign.Plan("campaign-1a2b", "swarm", trials: 3);
        JsonElement first = (await StatusAsync(folder)).GetProperty("campaigns")[0];
        using (CampaignLock.Hold(folder.Root, $"{first.GetProperty("id")}"))
        {
            campaign.Record("campaign-1a2b", "{\"trial\":0,\"verdict\":\"Failed\"}");
            JsonElement second = (
                await StatusAsync(folder, all =>
                    all.GetProperty("campaigns")[0].GetProperty("done").GetInt32() > 0
                )
            ).GetProperty("campaigns")[0];

            Assert.Equal("1 1 False", Describe(second));
        }

        Assert.Equal("0 0 True", Describe(first));

        static string Describe(JsonElement sweep) =>
            $"{sweep.GetProperty("done")} {sweep.GetProperty("failed")} {sweep.GetProperty("interrupted")}";
    }

    [SlowFact]
    public async Task A_new_run_raises_the_version()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync("linearizable");
        int first = (await StatusAsync(folder)).GetProperty("version").GetInt32();

        folder.Add([SampleRuns.Run("session", 42)]);
        JsonElement second = await StatusAsync(folder, one => one.GetProperty("version").GetInt32() != first);

        Assert.Equal(first + 1, second.GetProperty("version").GetInt32());
    }

    private static async Task<JsonElement> StatusAsync(
        ServedFolder folder,
        Func<JsonElement, bool>? isNew = null
    )
    {
        JsonElement status;
        do
        {
            status = JsonElement.Parse(await folder.TextAsync("status?results=true"));
        } while (isNew?.Invoke(status) == false);

        return status;
    }
}
