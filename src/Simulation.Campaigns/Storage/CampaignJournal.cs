using System.Text.Json;
using Microsoft.Data.Sqlite;

namespace Simulation.Campaigns.Storage;

/// <summary>
/// Reads the campaigns in a SQLite file while another process writes to it. It never writes, and each poll
/// reads only the new events.
/// </summary>
/// <param name="path">The database file, which may be created, deleted or replaced between polls.</param>
internal sealed class CampaignJournal(string path)
{
    private const string PersistenceIdPrefix = "campaign-";

    private readonly SortedDictionary<string, CampaignStanding> _statuses = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, (long Ordering, long Created)> _firstEvents = new(
        StringComparer.Ordinal
    );
    private long _lastReadOrdering;

    /// <summary>
    /// Returns the status of each campaign, most recently updated first. If the file is unreadable, returns
    /// the last known status.
    /// </summary>
    public IReadOnlyList<CampaignStanding> Look()
    {
        try
        {
            if (HasData())
            {
                using SqliteConnection connection = Connect();
                connection.Open();
                ResetIfCampaignDeleted(connection);
                ReadNewEvents(connection);
            }
            else
            {
                Reset();
            }
        }
        catch (Exception unreadable) when (unreadable is SqliteException or JsonException or IOException)
        {
            // The database may be locked or have no tables yet. The next poll tries again.
        }

        return [.. _statuses.Values.OrderByDescending(one => one.StoredAt)];
    }

    /// <summary>A pipe has length zero, and opening one could block forever.</summary>
    private bool HasData() =>
        File.Exists(path)
        && (File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path))
            is FileInfo { Exists: true, Length: > 0 };

    private SqliteConnection Connect() =>
        new(
            new SqliteConnectionStringBuilder
            {
                DataSource = path,
                Mode = SqliteOpenMode.ReadOnly,
                Pooling = false,
                DefaultTimeout = 1,
            }.ToString()
        );

    private void Reset()
    {
        _statuses.Clear();
        _firstEvents.Clear();
        _lastReadOrdering = 0;
    }

    /// <summary>
    /// Resets the state if a campaign was deleted or restarted, which changes its first event.
    /// </summary>
    private void ResetIfCampaignDeleted(SqliteConnection connection)
    {
        SortedDictionary<string, (long, long)> firstEvents = new(StringComparer.Ordinal);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText =
            "SELECT persistence_id, ordering, created FROM journal WHERE sequence_number = 1";
        using SqliteDataReader rows = command.ExecuteReader();
        while (rows.Read())
        {
            firstEvents[rows.GetString(0)] = (rows.GetInt64(1), rows.GetInt64(2));
        }

        if (
            _firstEvents.Any(known =>
                !firstEvents.TryGetValue(known.Key, out var birth) || birth != known.Value
            )
        )
        {
            Reset();
        }
    }

    private void ReadNewEvents(SqliteConnection connection)
    {
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = """
            SELECT ordering, created, persistence_id, sequence_number, manifest, message FROM journal
            WHERE ordering > @read ORDER BY ordering
            """;
        command.Parameters.AddWithValue("@read", _lastReadOrdering);
        using SqliteDataReader rows = command.ExecuteReader();
        while (rows.Read())
        {
            string id = rows.GetString(2);
            if (rows.GetInt64(3) == 1)
            {
                _firstEvents[id] = (rows.GetInt64(0), rows.GetInt64(1));
            }

            if (id.StartsWith(PersistenceIdPrefix, StringComparison.Ordinal) && !rows.IsDBNull(4))
            {
                object? stored = CampaignSerializer.Read(rows.GetFieldValue<byte[]>(5), rows.GetString(4));
                Apply(
                    id[PersistenceIdPrefix.Length..],
                    stored,
                    new DateTimeOffset(rows.GetInt64(1), TimeSpan.Zero)
                );
            }

            _lastReadOrdering = rows.GetInt64(0);
        }
    }

    private void Apply(string id, object? stored, DateTimeOffset at)
    {
        switch (stored)
        {
            case Planned plan:
                _statuses[id] = new CampaignStanding(id, plan.Name, plan.Trials, 0, 0, 0, 0, at)
                {
                    Brief = plan.Brief,
                };
                break;
            case Recorded recorded when _statuses.TryGetValue(id, out CampaignStanding? standing):
                _statuses[id] = standing.With(recorded, at);
                break;
            default:
                // Leases and events from other versions do not affect the status.
                break;
        }
    }
}
