using Simulation.Language.Format;
using Simulation.Testing;
using Simulation.Testing.Schedules;

namespace Simulation.Real.Tests.Isolation;

/// <summary>Confirms the recorded outcomes to which <c>PhantomTests</c> holds the scans of scripts.</summary>
[Outside]
public sealed class PhantomScheduleTests
{
    public static TheoryData<string> Levels =>
        ["read-uncommitted", "read-committed", "repeatable-read", "serializable"];

    [SlowTheory]
    [MemberData(nameof(Levels))]
    public async Task PostgreSQL_has_the_recorded_phantoms(string level)
    {
        using var folder = new TestFolder();
        await using Server server = await Server.Start(
            RealLanguage.Postgres,
            folder,
            "enable_seqscan=off",
            "enable_bitmapscan=off",
            "fsync=off"
        );

        Compare(SqlDialect.PostgreSql, server, "patroni", level);
    }

    [SlowTheory]
    [MemberData(nameof(Levels))]
    public async Task MySQL_has_the_recorded_phantoms(string level)
    {
        using var folder = new TestFolder();
        await using Server server = await Server.Start("mysql", "mysqld", new MySqlProgram(), folder);

        Compare(SqlDialect.MySql, server, "mysql-orchestrator", level);
    }

    private static void Compare(SqlDialect dialect, Server server, string product, string level)
    {
        using var real = new SqlPlayer(dialect, server.Port, level.Replace('-', ' '));
        string outcomes = string.Concat(
            PhantomSchedules.All.Select(one => $"{real.Play(one).WithoutReasons()}\n")
        );

        Assert.Equal(Golden.ExpectedAt(PhantomSchedules.RecordOf(product, level), outcomes), outcomes);
    }
}
