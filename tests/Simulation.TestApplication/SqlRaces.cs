using Npgsql;

namespace Simulation.TestApplication;

/// <summary>Runs SQL from concurrent clients, in the simulation or on an ordinary server.</summary>
internal static class SqlRaces
{
    private const int ClientCount = 4;

    /// <summary>Logs the number of anomalies and of successful requests for each form.</summary>
    /// <param name="server">The connection string.</param>
    /// <param name="rounds">The number of requests of each client.</param>
    /// <param name="idleMilliseconds">The longest time between two requests of a client.</param>
    /// <param name="forms">Three texts for each form: the schema, a request and a query that counts anomalies.</param>
    public static async Task RunAsync(string server, int rounds, int idleMilliseconds, string[] forms)
    {
        await using var source = NpgsqlDataSource.Create(server + ";Search Path=race;No Reset On Close=true");
        foreach (string[] form in forms.Chunk(3))
        {
            await QueryAsync(source, "drop schema if exists race cascade; create schema race; " + form[0]);
            (int started, int succeeded) = (-1, 0);
            async Task RunClientAsync()
            {
                for (int round = 0; round < rounds; round++)
                {
                    await Task.Delay(Random.Shared.Next(idleMilliseconds + 1));
                    int number = Interlocked.Increment(ref started);
                    string request = form[1]
                        .Replace("@key", $"{number / ClientCount}", StringComparison.Ordinal)
                        .Replace("@side", $"{number % 2}", StringComparison.Ordinal);
                    try
                    {
                        await QueryAsync(source, request);
                        Interlocked.Increment(ref succeeded);
                    }
                    catch (PostgresException refusal) when (refusal.SqlState[..2] is "23" or "40")
                    {
                        // A constraint or the isolation level has prevented the anomaly.
                    }
                }
            }

            await Task.WhenAll(Enumerable.Range(0, ClientCount).Select(_ => RunClientAsync()));
            Console.WriteLine($"{await QueryAsync(source, form[2])} {succeeded}");
        }
    }

    private static async Task<object?> QueryAsync(NpgsqlDataSource source, string sql)
    {
        await using NpgsqlCommand command = source.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }
}
