using Microsoft.Data.Sqlite;
using Simulation.Campaigns.Nodes;
using Simulation.Campaigns.Storage;
using Simulation.Testing;

namespace Simulation.Campaigns.Tests;

/// <summary>Tests resuming a campaign database written by an earlier release.</summary>
[Landing]
public sealed class StoreCompatibilityTests : IDisposable
{
    private const string Campaign = "9a3132030d25";

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-before-").FullName;

    [SlowFact]
    public async Task Campaign_from_release_9ca0a2c_resumes()
    {
        string file = Path.Combine(_folder, "campaigns.db");
        File.Copy(Repository.PathOf("tests", "data", "campaigns", "swept-by-9ca0a2c.db"), file);
        CampaignNode node = await CampaignNode.CoordinateAsync(
            CampaignStore.Open(file),
            entrance: null,
            [],
            TimeSpan.FromSeconds(30)
        );
        await using (node)
        {
            Progress found = await node.PlanAsync(Campaign, new Plan("tiny", 1, "unread"));
            CampaignResults before = await node.ResultsAsync(Campaign);
            node.AddSlot(_ => new RemainingTrialRunner());
            Cluster.WaitFor(
                () => node.ProgressAsync(Campaign).Result.Done == 400,
                "the campaign does not go on"
            );
            CampaignResults after = await node.ResultsAsync(Campaign);

            Assert.Equal((400, 336, 0, 0), (found.Trials, found.Done, found.Failed, found.Unknown));
            Assert.Equal(336, before.Recorded.Length);
            Assert.Equal(64, after.Recorded.Count(result => result.RunId == "rest"));
            Assert.Equal(Enumerable.Range(0, 400), after.Recorded.Select(result => result.Trial));
        }
    }

    public void Dispose()
    {
        SqliteConnection.ClearAllPools();
        Directory.Delete(_folder, recursive: true);
    }

    private sealed class RemainingTrialRunner : ITrialRunner
    {
        public TrialResult[] Run(IReadOnlyList<int> trials, bool isSuspect) =>
            [.. trials.Select(trial => new TrialResult(trial, TrialVerdict.Held, "rest", "00", "", "", 1))];

        public void Dispose() { }
    }
}
