using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Tests;

public sealed class CommitRuleTests
{
    [Theory]
    [InlineData(ReplicationMode.Async, 10)]
    [InlineData(ReplicationMode.SemiSync, 8)]
    [InlineData(ReplicationMode.Sync, 3)]
    internal void Commit_position_depends_on_the_replication_mode(ReplicationMode mode, long expected)
    {
        BackupProgress[] backups = [Backup(3), Backup(8)];

        long committed = CommitRule.CommitPosition(new PrimaryBackupOptions { Mode = mode }, 10, backups);

        Assert.Equal(expected, committed);
    }

    [Fact]
    public void Minority_view_commits_nothing_unless_the_bug_is_planted()
    {
        BackupProgress[] backups = [Backup(3), Backup(8)];
        Array.ForEach(backups, backup => backup.IsInView = false);
        var options = new PrimaryBackupOptions { Mode = ReplicationMode.Sync };

        Assert.Equal(0, CommitRule.CommitPosition(options, 10, backups));
        Assert.Equal(
            10,
            CommitRule.CommitPosition(
                options with
                {
                    Planted = PlantedBug.KeepAcknowledgingOnMinority,
                },
                10,
                backups
            )
        );
    }

    [Fact]
    public void Last_contact_is_the_latest_time_that_a_majority_responded()
    {
        BackupProgress[] backups = [Backup(0), Backup(0), Backup(0), Backup(0)];
        backups[0].RecordContact(new SimTime(7));
        backups[1].RecordContact(new SimTime(5));
        backups[2].RecordContact(new SimTime(1));

        var term = new PrimaryTerm(1, 0, backups);

        Assert.Equal(new SimTime(5), term.LastMajorityContact(new SimTime(9)));
    }

    private static BackupProgress Backup(long synced)
    {
        var backup = new BackupProgress(null!, 0, SimTime.Zero, isWitness: false);
        backup.RecordSynced(synced);
        return backup;
    }
}
