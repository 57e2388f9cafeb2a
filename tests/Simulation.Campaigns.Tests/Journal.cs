using System.Data.Common;
using System.Text.Json;
using Microsoft.Data.Sqlite;

namespace Simulation.Campaigns.Tests;

/// <summary>Reads the journal of a campaign database directly. A journal that does not exist yet is empty.</summary>
internal sealed class Journal(Func<DbConnection> connect)
{
    /// <summary>Returns the journal of the SQLite database that a sweep keeps in <paramref name="folder"/>.</summary>
    public static Journal In(string folder) =>
        new(() =>
            new SqliteConnection(
                $"Data Source={Path.Combine(folder, "campaigns.db")};Mode=ReadWrite;Pooling=False"
            )
        );

    /// <summary>Returns the trial number of every recorded result, including duplicates.</summary>
    public IReadOnlyList<int> Recorded() =>
        [
            .. from recorded in Events("recorded-1")
            from result in recorded.GetProperty("results").EnumerateArray()
            select result.GetProperty("trial").GetInt32(),
        ];

    /// <summary>Returns how many leases were given to workers.</summary>
    public int Leases() => Events("leased-1").Count;

    private List<JsonElement> Events(string manifest)
    {
        List<JsonElement> events = [];
        try
        {
            using DbConnection connection = connect();
            connection.Open();
            using DbCommand messages = connection.CreateCommand();
            messages.CommandText = $"SELECT message FROM journal WHERE manifest = '{manifest}'";
            using DbDataReader rows = messages.ExecuteReader();
            while (rows.Read())
            {
                events.Add(JsonElement.Parse(rows.GetFieldValue<byte[]>(0)));
            }
        }
        catch (DbException)
        {
            // The sweep has not created the journal yet.
        }

        return events;
    }
}
