using Microsoft.Data.Sqlite;
using Simulation.Campaigns.Nodes;
using Simulation.Campaigns.Storage;

namespace Simulation.Campaigns.Tests;

/// <summary>Tests recovery of a campaign's state from its store.</summary>
/// <remarks>The tests run sequentially because each clears the process-wide connection pools.</remarks>
[TestClass(DisableParallelization = true)]
public sealed class RecoveryTests : IDisposable
{
    private const int Trials = 120_000;

    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(30);

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-recovery-").FullName;

    private string Store => Path.Combine(_folder, "campaigns.db");

    [SlowFact]
    public async Task Campaign_recovers_from_its_snapshot_and_later_events()
    {
        await RunAsync(until: () => Count("SELECT count(*) FROM snapshot") > 0);
        long kept = Count("SELECT max(sequence_number) FROM snapshot");
        long last = Count("SELECT max(sequence_number) FROM journal");
        Assert.InRange(kept, 500, last - 1);

        // Delete the events that the snapshot covers, so that recovery must use the snapshot.
        Execute("DELETE FROM journal WHERE sequence_number <= (SELECT max(sequence_number) FROM snapshot)");
        CampaignResults results = await RunAsync(until: null);

        Assert.Equal(Enumerable.Range(0, Trials).Select(InstantRunner.Of), results.Recorded);
        Assert.Empty(results.Contradicted);
    }

    [SlowFact]
    public async Task Restarted_campaign_ignores_its_old_snapshots()
    {
        await RunAsync(until: () => Count("SELECT count(*) FROM snapshot") > 0);

        CampaignStore.Open(Store).Forget("numbers");

        CampaignNode node = await OpenAsync();
        await using (node)
        {
            Assert.Equal(0, (await node.PlanAsync("numbers", new Plan("numbers", 10, "b"))).Done);
        }
    }

    /// <summary>
    /// After a split brain, two coordinators may have written alternately. The journal's unique index ensures
    /// that each saw the other's events. Akka's replay filter would drop the older writer's last events, so
    /// it must be off.
    /// </summary>
    [SlowFact]
    public async Task Events_from_alternating_writers_are_all_replayed()
    {
        await RunAsync(until: () => Count("SELECT count(*) FROM journal") > 60);
        Execute("DELETE FROM snapshot");
        Execute(
            """
            UPDATE journal SET writer_uuid =
                CASE WHEN sequence_number / 10 % 2 = 0 THEN 'the-elder' ELSE 'the-younger' END
            """
        );
        long recorded = Count(
            """
            SELECT sum(json_array_length(CAST(message AS TEXT), '$.results')) FROM journal
            WHERE manifest = 'recorded-1'
            """
        );

        CampaignNode node = await OpenAsync();
        await using (node)
        {
            Progress progress = await node.ProgressAsync("numbers");

            Assert.Equal((Trials, recorded), (progress.Trials, progress.Done));
        }
    }

    [SlowFact]
    public async Task Journal_has_a_unique_index_on_sequence_numbers()
    {
        CampaignNode node = await OpenAsync();
        await using (node)
        {
            await node.PlanAsync("numbers", new Plan("numbers", 10, "b"));
        }

        Assert.Equal(
            1,
            Count(
                """
                SELECT count(*) FROM pragma_index_list('journal') AS indexes WHERE "unique" = 1 AND
                    (SELECT group_concat(name) FROM pragma_index_info(indexes.name))
                        = 'persistence_id,sequence_number'
                """
            )
        );
    }

    public void Dispose()
    {
        SqliteConnection.ClearAllPools();
        Directory.Delete(_folder, recursive: true);
    }

    private Task<CampaignNode> OpenAsync() =>
        CampaignNode.CoordinateAsync(CampaignStore.Open(Store), entrance: null, [], WaitLimit);

    /// <summary>Runs trials until the condition holds or all trials are done.</summary>
    private async Task<CampaignResults> RunAsync(Func<bool>? until)
    {
        CampaignNode node = await OpenAsync();
        await using (node)
        {
            Progress progress = await node.PlanAsync("numbers", new Plan("numbers", Trials, "b"));
            TaskCompletionSource stopped = new();
            node.AddSlot(_ => new InstantRunner(until is null ? Task.CompletedTask : stopped.Task));
            while (progress.Done < Trials && until?.Invoke() != true)
            {
                await Task.Delay(5, TestContext.Current.CancellationToken);
                progress = await node.ProgressAsync("numbers");
            }

            stopped.SetResult();
            Assert.Equal(until is null, progress.Done == Trials);
            return await node.ResultsAsync("numbers");
        }
    }

    private long Count(string sql)
    {
        using SqliteConnection connection = new($"Data Source={Store}");
        connection.Open();
        using SqliteCommand command = new(sql, connection);
        return Convert.ToInt64(command.ExecuteScalar(), null);
    }

    private void Execute(string sql)
    {
        using SqliteConnection connection = new($"Data Source={Store}");
        connection.Open();
        using SqliteCommand command = new(sql, connection);
        command.ExecuteNonQuery();
    }

    /// <summary>A trial runner that returns synthetic results immediately.</summary>
    /// <param name="mayFinish">Holds back the last trial, which could otherwise overtake a snapshot.</param>
    private sealed class InstantRunner(Task mayFinish) : ITrialRunner
    {
        public static TrialResult Of(int trial) =>
            new(trial, TrialVerdict.Held, $"run{trial}", $"{trial:x}", "", "", trial);

        public TrialResult[] Run(IReadOnlyList<int> trials, bool isSuspect)
        {
            if (trials.Contains(Trials - 1))
            {
                mayFinish.Wait(WaitLimit);
            }

            return [.. trials.Select(Of)];
        }

        public void Dispose() { }
    }
}
