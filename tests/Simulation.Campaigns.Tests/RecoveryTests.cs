using Microsoft.Data.Sqlite;
using Simulation.Campaigns.Nodes;
using Simulation.Campaigns.Storage;

namespace Simulation.Campaigns.Tests;

/// <summary>What a campaign knows again when it is started from its store.</summary>
/// <remarks>Each closes all pooled connections of the process at its end, so they run one at a time.</remarks>
[TestClass(DisableParallelization = true)]
public sealed class RecoveryTests : IDisposable
{
    private const int Trials = 120_000;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-recovery-").FullName;

    private string Store => Path.Combine(_folder, "campaigns.db");

    [SlowFact]
    public async Task A_campaign_goes_on_from_its_snapshot_and_the_events_behind_it()
    {
        await RunAsync(until: () => Count("SELECT count(*) FROM snapshot") > 0);
        long kept = Count("SELECT max(sequence_number) FROM snapshot");
        long last = Count("SELECT max(sequence_number) FROM journal");
        Assert.InRange(kept, 500, last - 1);

        // Whoever read the events again would find none of these.
        Execute("DELETE FROM journal WHERE sequence_number <= (SELECT max(sequence_number) FROM snapshot)");
        Results results = await RunAsync(until: null);

        Assert.Equal(Enumerable.Range(0, Trials).Select(Numbers.Of), results.Recorded);
        Assert.Empty(results.Contradicted);
    }

    [SlowFact]
    public async Task A_campaign_that_is_begun_anew_knows_nothing_of_its_snapshots()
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
    /// After a split two coordinators may have written in turn, each knowing what the other had written: the index of
    /// the journal sees to that. Akka's replay filter, left on, would drop what the elder wrote last.
    /// </summary>
    [SlowFact]
    public async Task Events_of_two_writers_in_turn_are_all_known_again()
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
    public async Task A_journal_lets_one_of_two_writers_win_a_place()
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
        CampaignNode.CoordinateAsync(CampaignStore.Open(Store), NodeAddress.Loopback, [], Patience);

    /// <summary>Runs trials until something is so, or all are done.</summary>
    private async Task<Results> RunAsync(Func<bool>? until)
    {
        CampaignNode node = await OpenAsync();
        await using (node)
        {
            Progress progress = await node.PlanAsync("numbers", new Plan("numbers", Trials, "b"));
            node.AddSlot(_ => new Numbers());
            while (progress.Done < Trials && until?.Invoke() != true)
            {
                await Task.Delay(5, TestContext.Current.CancellationToken);
                progress = await node.ProgressAsync("numbers");
            }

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

    /// <summary>Trials that are over at once.</summary>
    private sealed class Numbers : ITrialRunner
    {
        public static TrialResult Of(int trial) =>
            new(trial, TrialVerdict.Held, $"run{trial}", $"{trial:x}", "", "", trial);

        public TrialResult[] Run(IReadOnlyList<int> trials, bool isSuspect) => [.. trials.Select(Of)];

        public void Dispose() { }
    }
}
