using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Npgsql;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;

namespace Simulation.Real.Pages;

/// <summary>The pages that a batch of statements read into the buffer pool and made dirty.</summary>
internal readonly record struct PageCounts(long Read, long Dirtied);

/// <summary>
/// Counts the pages that statements use on a private PostgreSQL server with 8 MiB of shared buffers. Its table
/// <c>items</c> has 100,000 rows with the key <c>id</c>. Each column from <c>c1</c> to <c>c5</c> has the same numbers
/// in another order.
/// </summary>
internal sealed class PostgresPageCounter(StartedServer server, CancellationToken cancellation)
{
    private const string CreateTable = """
        drop table if exists items;
        create table items with (fillfactor = 80) as
          select id, id * 7919 % 100000 c1, id * 15443 % 100000 c2, id * 31337 % 100000 c3,
            id * 48611 % 100000 c4, id * 61561 % 100000 c5, repeat('x', 100) padding
          from generate_series(0::bigint, 99999) id;
        alter table items add primary key (id);
        """;

    /// <summary>The path of the server program, or null if it is not installed.</summary>
    public static string? Executable => new PostgresProgram().Find("postgres");

    /// <summary>The server's version, once a statement has run.</summary>
    public string Version { get; private set; } = "";

    /// <summary>Starts a server on loopback, which the guard stops and removes.</summary>
    public static async Task<PostgresPageCounter> Start(Guard guard, RealWishes options)
    {
        var addresses = new NodeAddresses("postgres", FreePort.Find(), PeerPort: 0);
        ServerLayout layout = new()
        {
            Folder = Path.Combine(
                options.ServerFolder ?? Path.GetTempPath(),
                $"simlab_{RandomNumberGenerator.GetHexString(12)}"
            ),
            Addresses = addresses,
            Members = [addresses],
            Options = new RealOptions
            {
                Speaks = RealLanguage.Postgres,
                Nodes = [],
                // Background processes would make the counts depend on timing.
                Settings =
                [
                    "shared_buffers=8MB",
                    "autovacuum=off",
                    "bgwriter_lru_maxpages=0",
                    "max_parallel_workers=0",
                    "fsync=off",
                ],
            },
            Arguments = ["postgres"],
            ScenarioFolder = "",
        };
        StartedServer started = await StartedServer.Create(guard, new PostgresProgram(), Executable!, layout);
        await started.Start();
        await started.AwaitListening();
        return new PostgresPageCounter(started, options.CalledOff);
    }

    /// <summary>Creates the table, restarts the server, and runs a statement in batches.</summary>
    /// <param name="indexes">The number of columns that get an index.</param>
    /// <param name="statement">PL/pgSQL, in which <c>x</c> and <c>y</c> are random numbers below 100,000.</param>
    /// <param name="batches">The number of batches.</param>
    /// <param name="batchSize">The number of times that a batch runs the statement.</param>
    /// <exception cref="RealSystemException">The server fails.</exception>
    public async Task<PageCounts[]> Count(int indexes, string statement, int batches, int batchSize)
    {
        await Execute([
            CreateTable,
            .. Enumerable.Range(1, indexes).Select(column => $"create index on items (c{column})"),
            "create or replace function run(n int) returns void language plpgsql as $$ declare x bigint; y bigint; "
                + "begin for i in 1..n loop x := floor(random() * 100000); y := floor(random() * 100000); "
                + $"{statement}; end loop; end $$",
            "vacuum (freeze, analyze) items",
            "checkpoint",
        ]);
        await server.Kill();
        await server.Start();
        await server.AwaitListening();

        // The first execution loads the catalogue, and is not counted.
        List<object?> results = await Execute([
            "select setseed(0.5), run(1)",
            .. Enumerable.Repeat($"explain (analyze, buffers, format json) select run({batchSize})", batches),
        ]);
        return
        [
            .. from json in results.Skip(1)
            let plan = JsonNode.Parse((string)json!)![0]!["Plan"]!
            select new PageCounts((long)plan["Shared Read Blocks"]!, (long)plan["Shared Dirtied Blocks"]!),
        ];
    }

    private async Task<List<object?>> Execute(IEnumerable<string> statements)
    {
        try
        {
            await using var connection = new NpgsqlConnection(
                $"Host={server.Address};Username=postgres;Pooling=false;SSL Mode=Disable;GSS Encryption Mode=Disable"
            );
            await connection.OpenAsync(cancellation);
            Version = connection.PostgreSqlVersion.ToString();
            List<object?> results = [];
            foreach (string statement in statements)
            {
                await using var command = new NpgsqlCommand(statement, connection);
                results.Add(await command.ExecuteScalarAsync(cancellation));
            }

            return results;
        }
        catch (NpgsqlException failure)
        {
            throw new RealSystemException("start", $"a PostgreSQL statement failed: {failure.Message}");
        }
    }
}
