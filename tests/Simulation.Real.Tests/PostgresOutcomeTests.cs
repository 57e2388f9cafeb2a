using System.Runtime.Versioning;
using Npgsql;
using Simulation.Components.Transactions;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using static Simulation.Real.Tests.TestAdapters;

namespace Simulation.Real.Tests;

/// <summary>How PostgreSQL errors are recorded, for single statements and for transactions.</summary>
public sealed class PostgresOutcomeTests
{
    [Theory]
    [InlineData("ERROR", "40001", Outcome.Refused)]
    [InlineData("ERROR", "40P01", Outcome.Refused)]
    [InlineData("ERROR", "40003", Outcome.Lost)]
    [InlineData("ERROR", "57014", Outcome.Lost)]
    [InlineData("ERROR", "ZZ999", Outcome.Lost)]
    [InlineData("FATAL", "40001", Outcome.Lost)]
    [InlineData("PANIC", "58030", Outcome.Lost)]
    public void An_error_is_indeterminate_unless_it_is_a_known_rollback(
        string severity,
        string code,
        Outcome outcome
    ) =>
        Assert.Equal(
            outcome,
            PostgresErrors.Classify(new PostgresException("", severity, severity, code)).Outcome
        );

    [SlowTheory]
    [InlineData(false)]
    [InlineData(true)]
    [UnsupportedOSPlatform("windows")]
    public async Task A_panic_during_the_commit_is_indeterminate(bool isTransaction)
    {
        // These settings keep background processes from writing the WAL, so the client's backend panics first.
        using TestFolder folder = new();
        await using Server server = await Server.Start(
            RealLanguage.Postgres,
            folder,
            "wal_level=minimal",
            "max_wal_senders=0",
            "autovacuum=off",
            "wal_writer_delay=10s"
        );
        await using PostgresAdapter adapter = new(
            Setting(RealLanguage.Postgres, server.Port) with
            {
                Connections = 0,
            }
        );
        await adapter.Prepare();
        foreach (string segment in Directory.GetFiles(Path.Combine(folder.Path, "server", "data", "pg_wal")))
        {
            File.SetUnixFileMode(segment, UnixFileMode.None);
        }

        // With severity ERROR, this SQLSTATE would be a refusal.
        AssertError(Outcome.Lost, "42501 could not open file", await WriteOnce(adapter, isTransaction));
    }

    [SlowFact]
    public async Task A_cancelled_wait_for_a_synchronous_standby_is_indeterminate()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(
            RealLanguage.Postgres,
            folder,
            "synchronous_standby_names=absent",
            "synchronous_commit=local"
        );
        await using PostgresAdapter adapter = new(
            Setting(RealLanguage.Postgres, server.Port) with
            {
                Connections = 0,
            }
        );
        await adapter.Prepare();
        await Run(server, "alter role postgres set synchronous_commit = on");

        foreach (bool isTransaction in new[] { false, true })
        {
            Task<Answer> write = WriteOnce(adapter, isTransaction);
            while (!write.IsCompleted)
            {
                await Run(
                    server,
                    "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'"
                );
            }

            AssertError(Outcome.Lost, "committed locally", await write);
            Assert.Equal(Value.Of(isTransaction ? 2 : 1), (await adapter.Execute(Read)).Result);
        }
    }

    [SlowFact]
    public async Task A_rejected_statement_is_refused_and_has_no_effect()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Postgres, folder);
        await using PostgresAdapter adapter = new(
            Setting(RealLanguage.Postgres, server.Port) with
            {
                Connections = 0,
            }
        );
        AssertError(Outcome.Refused, "42P01", await adapter.Execute(Write(1)));
        await adapter.Prepare();
        await Run(server, "alter role postgres set default_transaction_read_only = on");

        AssertError(Outcome.Refused, "25006", await WriteOnce(adapter, isTransaction: false));
        AssertError(Outcome.Refused, "25006", await WriteOnce(adapter, isTransaction: true));
        Assert.Equal(Answer.Succeeded(), await adapter.Execute(Read));
    }

    [SlowFact]
    public async Task The_server_starts_in_a_folder_whose_path_is_too_long_for_a_Unix_socket()
    {
        using TestFolder folder = new(padding: 100);
        await using Server server = await Server.Start(RealLanguage.Postgres, folder);
        await using PostgresAdapter adapter = new(Setting(RealLanguage.Postgres, server.Port));

        Assert.StartsWith("PostgreSQL ", await adapter.GetProductName());
    }

    private static Task<Answer> WriteOnce(PostgresAdapter adapter, bool isTransaction) =>
        isTransaction
            ? adapter.Execute(
                new RealTransaction(
                    new TransactionProgram([
                        new TransactionStep(TransactionFunction.Write, "k0", Value.Of(2)),
                    ])
                )
            )
            : adapter.Execute(Write(1));

    private static async Task Run(Server server, string statement)
    {
        await using var source = NpgsqlDataSource.Create(
            $"Host=127.0.0.1;Port={server.Port};Username=postgres"
        );
        await using NpgsqlCommand command = source.CreateCommand(statement);
        await command.ExecuteNonQueryAsync();
    }
}
