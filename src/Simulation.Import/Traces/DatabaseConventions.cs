using System.Buffers;
using System.Text.RegularExpressions;

namespace Simulation.Import.Traces;

/// <summary>What a call does with a database or cache.</summary>
internal enum Access : byte
{
    /// <summary>The span is not a database call, or its operation is not known.</summary>
    Unknown,

    /// <summary>The wait for a connection from the caller's pool.</summary>
    Acquire,
    Begin,
    Read,
    Write,

    /// <summary>A stored procedure, prepared statement or script, which may write.</summary>
    Procedure,
    Commit,
    Rollback,
}

/// <summary>Finds the operation of a database span, and what it does.</summary>
internal static partial class DatabaseConventions
{
    /// <summary>The system of a database whose spans show statements, but no product.</summary>
    private const string AnySql = "sql";

    private static readonly SearchValues<char> WordEnds = SearchValues.Create(" \t\r\n;(*");

    private static readonly Dictionary<string, Access> Verbs = new (Access Access, string Verbs)[]
    {
        (Access.Begin, "BEGIN START"),
        (Access.Commit, "COMMIT END COMMITTRANSACTION"),
        (Access.Rollback, "ROLLBACK ABORT ABORTTRANSACTION"),
        (Access.Read, "SELECT WITH SHOW FIND FINDONE AGGREGATE COUNT DISTINCT GETMORE SEARCH SCAN"),
        (Access.Read, "GETITEM BATCHGETITEM GET GETS GETEX MGET HGET HMGET HGETALL EXISTS HEXISTS"),
        (Access.Read, "LRANGE SMEMBERS SISMEMBER ZRANGE ZREVRANGE ZSCORE GET_MULTI"),
        (Access.Write, "INSERT UPDATE DELETE MERGE UPSERT REPLACE CREATE ALTER DROP TRUNCATE"),
        (Access.Write, "FINDANDMODIFY INSERTONE INSERTMANY UPDATEONE UPDATEMANY DELETEONE DELETEMANY"),
        (Access.Write, "BULKWRITE PUTITEM UPDATEITEM DELETEITEM BATCHWRITEITEM TRANSACTWRITEITEMS"),
        (Access.Write, "SET SETEX PSETEX SETNX MSET HSET HMSET HDEL DEL UNLINK EXPIRE PEXPIRE ADD CAS"),
        (Access.Write, "INCR INCRBY DECR DECRBY HINCRBY LPUSH RPUSH LPOP RPOP SADD SREM ZADD ZREM XADD"),
        (Access.Procedure, "CALL EXEC EXECUTE DO EVAL EVALSHA FCALL"),
        (Access.Unknown, "SAVEPOINT"),
    }
        .SelectMany(row => row.Verbs.Split(' ').Select(verb => (verb, row.Access)))
        .ToDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns whether a database system or service name is that of an in-memory cache.</summary>
    public static bool IsCache(string? name) => name is not null && CacheName().IsMatch(name);

    /// <summary>Returns the database system that an outgoing span calls, or null if it calls no database.</summary>
    /// <remarks>Zipkin's and OpenTracing's libraries name no product, so their tags and ports decide.</remarks>
    public static string? SystemOf(TagSet tags)
    {
        string? stated = tags[Tag.Database];
        if (
            stated is not (null or AnySql)
            || (
                tags[Tag.Method]
                ?? tags[Tag.Url]
                ?? tags[Tag.RpcMethod]
                ?? tags[Tag.RpcService]
                ?? tags[Tag.Broker]
            )
                is not null
            || (tags[Tag.Peer] ?? tags[Tag.Host]) is not { } peer
        )
        {
            return stated;
        }

        return (tags[Tag.Port] ?? tags[Tag.Host]?.Split(':')[^1]) switch
        {
            _ when tags[Tag.Keyspace] is not null => "cassandra",
            "1433" => "mssql",
            "1521" => "oracle",
            "3306" => "mysql",
            "5432" => "postgresql",
            "6379" => "redis",
            "9042" => "cassandra",
            "11211" => "memcached",
            "26257" => "cockroachdb",
            "27017" => "mongodb",
            _ => tags[Tag.Statement] is null || IsCache(peer) ? stated : AnySql,
        };
    }

    /// <summary>Returns the operation that the attributes give, or null. It never contains data.</summary>
    public static string? VerbOf(TagSet tags) =>
        (tags[Tag.Statement] is { } statement ? VerbOfStatement(statement) : null)
        ?? (tags[Tag.DatabaseOperation] is { } operation ? SafeNames.VerbOf(operation) : null);

    /// <summary>Returns the operation in a span name such as "SELECT shop" or "pg.query:SELECT shop".</summary>
    public static string VerbOfSpan(string name) =>
        VerbOfStatement(name)
        ?? VerbOfStatement(name[LibraryPrefix().Match(name).Length..])
        ?? SafeNames.VerbOf(name);

    /// <summary>Returns what a span does.</summary>
    /// <param name="verb">The operation, or null if the span has no database attribute.</param>
    /// <param name="system">The database system, or null.</param>
    public static Access AccessOf(string spanName, string? verb, string? system) =>
        PoolAcquire().IsMatch(spanName) || (spanName == "connect" && system is not null && !IsCache(system))
            ? Access.Acquire
        // In SQL, SET changes a setting of the session.
        : verb is null || (verb is "SET" && !IsCache(system)) ? Access.Unknown
        : Verbs.GetValueOrDefault(verb);

    private static string? VerbOfStatement(string statement)
    {
        ReadOnlySpan<char> text = statement.AsSpan().TrimStart(" \t\r\n({?=");
        while (text is ['/', '*', ..] or ['-', '-', ..])
        {
            string close = text[0] == '/' ? "*/" : "\n";
            text = text.IndexOf(close) is >= 0 and var end ? text[(end + close.Length)..].TrimStart() : [];
        }

        ReadOnlySpan<char> word = text.IndexOfAny(WordEnds) is >= 0 and var length ? text[..length] : text;
        Verbs.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(word, out string? verb, out _);
        return verb switch
        {
            "WITH" when NestedWrite().Match(statement) is { Success: true } write =>
                write.Value.ToUpperInvariant(),
            "ROLLBACK" when text.Contains(" TO ", StringComparison.OrdinalIgnoreCase) => "SAVEPOINT",
            _ => verb,
        };
    }

    [GeneratedRegex(
        "redis|valkey|memcache|garnet|hazelcast",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex CacheName();

    [GeneratedRegex(@"^(?:[\w.-]{1,40}[.:]|query |SQL )", RegexOptions.CultureInvariant)]
    private static partial Regex LibraryPrefix();

    [GeneratedRegex(
        @"(?:pool\.(?:connect|acquire)|(?:DataSource|Pool)\.getConnection)\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex PoolAcquire();

    [GeneratedRegex(@"\b(?:insert|update|delete)\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex NestedWrite();
}
