using System.Data.Common;
using System.Text.Json;
using Akka.Actor.Setup;

namespace Simulation.Campaigns.Storage;

/// <summary>The database that holds the event journals of campaigns.</summary>
/// <remarks>
/// The journal has a unique index on persistence id and sequence number, so one of two concurrent writers
/// fails. Akka's replay filter is disabled because it would drop the events of the successful writer.
/// </remarks>
internal abstract partial class CampaignStore
{
    /// <summary>The linq2db provider name.</summary>
    private protected abstract string Provider { get; }

    private protected abstract string ConnectionString { get; }

    /// <summary>Whether Akka must create the tables at startup.</summary>
    private protected abstract bool CreatesTables { get; }

    /// <summary>The Akka configuration of the journal and the snapshot store.</summary>
    internal string Settings
    {
        get
        {
            string common = $$"""
                connection-string = {{JsonSerializer.Serialize(
                    ConnectionString,
                    CampaignJson.Default.String
                )}}
                provider-name = "{{Provider}}"
                auto-initialize = {{(CreatesTables ? "on" : "off")}}
                circuit-breaker { max-failures = 5, call-timeout = 20s, reset-timeout = 2s }
                """;
            return $$"""
                akka.persistence.journal.plugin = "akka.persistence.journal.sql"
                akka.persistence.journal.sql {
                  class = "Akka.Persistence.Sql.Journal.SqlWriteJournal, Akka.Persistence.Sql"
                  {{common}}
                  tag-write-mode = Csv
                  replay-filter.mode = off
                  recovery-event-timeout = 30s
                }
                akka.persistence.snapshot-store.plugin = "akka.persistence.snapshot-store.sql"
                akka.persistence.snapshot-store.sql {
                  class = "Akka.Persistence.Sql.Snapshot.SqlSnapshotStore, Akka.Persistence.Sql"
                  {{common}}
                }
                """;
        }
    }

    /// <summary>Connection setup that cannot be expressed in the Akka configuration.</summary>
    internal virtual IEnumerable<Setup> Setups => [];

    /// <summary>Opens a store.</summary>
    /// <param name="place">The path of a SQLite file, or
    /// <c>postgres://user:password@host:port/database</c>.</param>
    /// <exception cref="IOException">The store cannot be reached or written.</exception>
    /// <exception cref="InvalidDataException">The file is corrupt or is not a database.</exception>
    public static CampaignStore Open(string place) =>
        PostgresUri.HasScheme(place) ? new PostgresStore(PostgresUri.Read(place)) : new SqliteStore(place);

    /// <summary>Validates a store's path or URL. Returns the error message, or null if it is valid.</summary>
    public static string? ProblemOf(string place)
    {
        try
        {
            _ = PostgresUri.HasScheme(place) ? PostgresUri.Read(place) : null;
            return null;
        }
        catch (FormatException problem)
        {
            return problem.Message;
        }
    }

    /// <summary>Returns a store's path or URL without the password, for display.</summary>
    public static string NameOf(string place) =>
        PostgresUri.HasScheme(place) ? PostgresUri.NameOf(place) : place;

    /// <summary>Turns a database error into a message with advice for the user.</summary>
    internal virtual string Explain(string error) => error;

    /// <summary>Returns whether a database error means corruption, so that retrying will not help.</summary>
    internal virtual bool IsCorrupt(string error) => false;

    /// <summary>Deletes all stored events and snapshots of a campaign.</summary>
    /// <exception cref="IOException">The store cannot be written.</exception>
    public void Forget(string campaign)
    {
        if (HasTables())
        {
            Execute("DELETE FROM journal WHERE persistence_id = @id", ("@id", "campaign-" + campaign));
            Execute("DELETE FROM snapshot WHERE persistence_id = @id", ("@id", "campaign-" + campaign));
        }
    }

    /// <summary>Returns the plans of all stored campaigns, oldest first, or none if the store is unreadable.</summary>
    public IReadOnlyList<Planned> ReadPlans()
    {
        try
        {
            return HasTables()
                ? Query(
                    "SELECT manifest, message FROM journal WHERE sequence_number = 1 AND manifest LIKE 'planned-%' "
                        + "ORDER BY ordering",
                    ReadPlans
                )
                : [];
        }
        catch (Exception unreadable) when (unreadable is IOException or JsonException)
        {
            // The campaign reports a broken store, with advice, when it starts.
            return [];
        }
    }

    private static List<Planned> ReadPlans(DbCommand command)
    {
        List<Planned> plans = [];
        using DbDataReader rows = command.ExecuteReader();
        while (rows.Read())
        {
            if (CampaignSerializer.Read(rows.GetFieldValue<byte[]>(1), rows.GetString(0)) is Planned plan)
            {
                plans.Add(plan);
            }
        }

        return plans;
    }

    /// <summary>Returns whether the journal and snapshot tables exist.</summary>
    private protected abstract bool HasTables();

    private protected abstract DbConnection Connect();

    private protected void Execute(string sql, params (string Name, string Value)[] values) =>
        Query(sql, command => command.ExecuteNonQuery(), values);

    private protected long QueryCount(string sql) =>
        Query(sql, command => Convert.ToInt64(command.ExecuteScalar(), null));

    private T Query<T>(string sql, Func<DbCommand, T> execute, params (string Name, string Value)[] values)
    {
        try
        {
            using DbConnection connection = Connect();
            connection.Open();
            using DbCommand command = connection.CreateCommand();
#pragma warning disable CA2100 // The SQL is constant, and values are passed as parameters.
            command.CommandText = sql;
#pragma warning restore CA2100
            foreach ((string name, string value) in values)
            {
                DbParameter parameter = command.CreateParameter();
                parameter.ParameterName = name;
                parameter.Value = value;
                command.Parameters.Add(parameter);
            }

            return execute(command);
        }
        catch (DbException refusal)
        {
            throw new IOException(Explain(refusal.Message), refusal);
        }
    }
}
