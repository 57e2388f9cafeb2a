using MongoDB.Driver;
using Simulation.Language.Format;
using Simulation.Real.Failovers;
using Simulation.Testing.Schedules;

namespace Simulation.Real.Tests.Isolation;

/// <summary>
/// Plays 500 random schedules per level on a real server and on its model, from <see cref="TestScale.FirstSeed"/>.
/// <c>GOLDEN=update</c> rewrites the recordings that <c>ProductIsolationTests</c> reads. They share one list of
/// schedules, so record all levels with the same first seed.
/// </summary>
[Outside]
public sealed class RandomScheduleTests(ITestOutputHelper output)
{
    [SlowTheory]
    [InlineData("read uncommitted")]
    [InlineData("read committed")]
    [InlineData("repeatable read")]
    [InlineData("serializable")]
    public async Task PostgreSQL_and_its_model_agree(string level)
    {
        using var folder = new TestFolder();

        // A sequential scan of the tiny table would take a predicate lock on all of it.
        await using Server server = await Server.Start(
            RealLanguage.Postgres,
            folder,
            "deadlock_timeout=1ms",
            "enable_seqscan=off",
            "enable_bitmapscan=off",
            "fsync=off"
        );
        using var real = new SqlPlayer(SqlDialect.PostgreSql, server.Port, level);
        Compare(real, MeasuredLevel.Of("postgres", level));
    }

    [SlowTheory]
    [InlineData("read uncommitted")]
    [InlineData("read committed")]
    [InlineData("repeatable read")]
    [InlineData("serializable")]
    public async Task MySQL_and_its_model_agree(string level)
    {
        using var folder = new TestFolder();
        await using Server server = await Server.Start("mysql", "mysqld", new MySqlProgram(), folder);
        using var real = new SqlPlayer(SqlDialect.MySql, server.Port, level);
        Compare(real, MeasuredLevel.Of("mysql", level));
    }

    [SlowTheory]
    [InlineData(null)]
    [InlineData(ReadConcernLevel.Snapshot)]
    public async Task MongoDB_and_its_model_agree(ReadConcernLevel? level)
    {
        using var folder = new TestFolder();
        await using Server server = await Server.Start(
            "mongodb",
            "mongod",
            new MongoDeployment.MongoProgram(),
            folder
        );
        using var real = new MongoPlayer(server.Port, new ReadConcern(level));
        Compare(real, MeasuredLevel.Of("mongodb", level is null ? "default" : "snapshot"));
    }

    private void Compare(SchedulePlayer real, MeasuredLevel level)
    {
        List<RealSchedule> schedules = [];
        foreach (int seed in Enumerable.Range(TestScale.FirstSeed, MeasuredLevel.ScheduleCount))
        {
            PlayedSchedule played = real.Play(RandomSchedules.Create(seed));
            schedules.Add(new(played, new HashSet<LockWait>((real as SqlPlayer)?.Waits ?? [])));
        }

        level.UpdateRecording(schedules);
        level.AssertModelAgrees(schedules, output.WriteLine);
    }
}
