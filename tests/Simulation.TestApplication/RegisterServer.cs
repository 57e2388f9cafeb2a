using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;

namespace Simulation.TestApplication;

/// <summary>Serves registers from the database in the setting Database, or else from each node's own memory.</summary>
internal static class RegisterServer
{
    private static readonly ConcurrentDictionary<string, long> Memory = new(StringComparer.Ordinal);

    public static void Run()
    {
        WebApplication app = WebApplication.Create();
        if (app.Configuration["Database"] is { } database)
        {
            Execute(database, "CREATE TABLE IF NOT EXISTS registers (key TEXT PRIMARY KEY, value)", "");
            app.MapGet("/{key}", (string key) =>
                Found(Execute(database, "SELECT value FROM registers WHERE key = $key", key))
            );
            app.MapPut("/{key}", (string key, Write write) =>
                Execute(database, $"REPLACE INTO registers VALUES ($key, {write.To})", key)
            );
        }
        else
        {
            app.MapGet("/{key}", (string key) =>
                Found(Memory.TryGetValue(key, out long value) ? value : null)
            );
            app.MapPut("/{key}", (string key, Write write) => Memory[key] = write.To);
        }

        app.MapGet("/version", () => app.Configuration["Version"] ?? "1");
        app.Run();
    }

    private static IResult Found(object? value) =>
        value is null ? Results.NotFound() : Results.Ok(new { value });

    private static object? Execute(string database, string statement, string key)
    {
        using var connection = new SqliteConnection(database);
        connection.Open();
        using var command = new SqliteCommand(statement, connection);
        command.Parameters.AddWithValue("$key", key);
        return command.ExecuteScalar();
    }

    private sealed record Write(long To);
}
