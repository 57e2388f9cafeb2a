using Npgsql;
using StackExchange.Redis;

/// <summary>Caches prices from PostgreSQL. If it is versioned, an old price never replaces a new one.</summary>
internal sealed class Prices(NpgsqlDataSource database, IDatabase cache, bool isVersioned)
{
    private const string SetIfNewer = """
        if tonumber(redis.call('hget', KEYS[1], 'version') or 0) < tonumber(ARGV[1]) then
            redis.call('hset', KEYS[1], 'version', ARGV[1], 'price', ARGV[2])
        end
        """;

    public async Task CreateTable()
    {
        await using NpgsqlCommand create = database.CreateCommand(
            "select pg_advisory_xact_lock(1); "
                + "create table if not exists prices (name text primary key, price bigint, version bigint)"
        );
        await create.ExecuteNonQueryAsync();
    }

    public async Task<long?> Read(string name)
    {
        if (await cache.HashGetAsync(name, "price") is { HasValue: true } cached)
        {
            return (long)cached;
        }

        if (
            await Query("select price, version from prices where name = $1", name) is not var (price, version)
        )
        {
            return null;
        }

        // A writer may have changed the price and emptied the cache since the query.
        await (isVersioned ? Store(name, price, version) : cache.HashSetAsync(name, "price", price));
        return price;
    }

    public async Task Write(string name, long price)
    {
        (_, long version) = (
            await Query(
                "insert into prices values ($1, $2, 1) on conflict (name) do update "
                    + "set price = $2, version = prices.version + 1 returning price, version",
                name,
                price
            )
        )!.Value;
        await (isVersioned ? Store(name, price, version) : cache.KeyDeleteAsync(name));
    }

    private Task Store(string name, long price, long version) =>
        cache.ScriptEvaluateAsync(SetIfNewer, [name], [version, price]);

    private async Task<(long Price, long Version)?> Query(string sql, params object[] values)
    {
        await using NpgsqlCommand command = database.CreateCommand(sql);
        command.Parameters.AddRange(values.Select(value => new NpgsqlParameter { Value = value }).ToArray());
        await using NpgsqlDataReader row = await command.ExecuteReaderAsync();
        return await row.ReadAsync() ? (row.GetInt64(0), row.GetInt64(1)) : null;
    }
}
