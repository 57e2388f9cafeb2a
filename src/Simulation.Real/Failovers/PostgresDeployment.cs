using System.Collections.Concurrent;
using Npgsql;
using Simulation.Real.Targets;

namespace Simulation.Real.Failovers;

/// <summary>PostgreSQL with one standby.</summary>
internal abstract class PostgresDeployment(IReadOnlyList<string> arbiterNodes)
    : Deployment(["p", "s"], arbiterNodes)
{
    private readonly ConcurrentDictionary<string, NpgsqlDataSource> _sources = [];

    /// <inheritdoc/>
    public override Task<bool> TryWrite(string node, CancellationToken cancellation) =>
        ReturnsRow(node, $"insert into writes values ('{node}') returning 1");

    /// <summary>Creates the table as soon as the primary accepts writes.</summary>
    protected Task CreateTable() =>
        AwaitCondition("start a primary", () =>
            ReturnsRow("p", "create table if not exists writes (node text); select 1")
        );

    /// <summary>Waits until the standby has caught up and has the given <c>sync_state</c>.</summary>
    protected Task AwaitStandby(string state) =>
        AwaitCondition("start replicating", () =>
            ReturnsRow(
                "p",
                $"select 1 from pg_stat_replication where state = 'streaming' and sync_state = '{state}' "
                    + "and replay_lsn = pg_current_wal_flush_lsn()"
            )
        );

    protected async Task<bool> ReturnsRow(string node, string statement) =>
        await Query(node, statement) is not null;

    /// <inheritdoc/>
    protected override void CloseClients() => _sources.Values.ToList().ForEach(source => source.Dispose());

    /// <summary>
    /// Runs a statement without a timeout, because PostgreSQL reports success for a commit whose wait for a
    /// synchronous standby was cancelled.
    /// Returns the first value, or null if there is none or the statement fails.
    /// </summary>
    protected async Task<object?> Query(string node, string statement)
    {
        NpgsqlDataSource source = _sources.GetOrAdd(node, name =>
            NpgsqlDataSource.Create(
                $"Host={EndpointOf(name)};Username=postgres;Command Timeout=0;"
                    + "SSL Mode=Disable;GSS Encryption Mode=Disable"
            )
        );
        try
        {
            await using NpgsqlCommand command = source.CreateCommand(statement);
            return await command.ExecuteScalarAsync();
        }
        catch (NpgsqlException)
        {
            return null;
        }
    }
}

/// <summary>PostgreSQL with one asynchronous standby and no failover manager, on loopback.</summary>
internal sealed class PlainPostgresDeployment() : PostgresDeployment([]), IOperatedDeployment
{
    private const string Executable = "postgres";

    /// <inheritdoc/>
    public override bool HasOwnNetwork => false;

    /// <inheritdoc/>
    public override string? FindMissingSoftware() =>
        new PostgresProgram().Find(Executable) is null
            ? $"'{Executable}' is not installed. On Debian: apt-get install postgresql"
            : null;

    /// <inheritdoc/>
    public override async Task<string> GetSoftware() =>
        $"PostgreSQL {await VersionOf(new PostgresProgram().Find(Executable)!)}";

    /// <inheritdoc/>
    public Task Promote() => Query("s", "select pg_promote(wait => false)");

    /// <inheritdoc/>
    public Task Rejoin() => Rebuild("p", primary: "s");

    /// <inheritdoc/>
    public async Task<int> CountOwnWrites()
    {
        object? count = null;
        await AwaitCondition("count the writes", async () =>
            (count = await Query("p", "select count(*)::int from writes where node = 'p'")) is int
        );
        return (int)count!;
    }

    /// <inheritdoc/>
    protected override async Task StartServers()
    {
        await StartOn(["p"], new PostgresProgram(), Executable, DataNodes);
        await CreateTable();
        await StartOn(["s"], new PostgresProgram(), Executable, DataNodes);
        await AwaitStandby("async");
    }
}
