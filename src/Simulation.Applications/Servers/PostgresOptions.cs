using System.ComponentModel;
using System.Text;
using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Loading;

namespace Simulation.Applications.Servers;

/// <summary>The options of a real PostgreSQL server. The failover keys have Patroni's names and defaults.</summary>
internal sealed record PostgresOptions : ServerOptions, IConditionalOptions
{
    private const int NameLengthMax = 63;

    private static readonly string[] ReservedNames = ["host", "hosts", "postgres", "template0", "template1"];

    [Option("The databases to create. The role app owns them, and needs no password.")]
    public IReadOnlyList<string> Databases { get; init; } = ["app"];

    [Option("The installed extensions to create in each database, such as vector.")]
    public IReadOnlyList<string> Extensions { get; init; } = [];

    [Option(
        "The SQL files to load before the run, in order, such as a schema or a plain pg_dump. They run as psql runs "
            + "them with ON_ERROR_STOP. See 'simlab explain servers'.",
        SuggestedFor = "schema"
    )]
    public IReadOnlyList<InitFileOptions> Init { get; init; } = [];

    [Option(
        "The locale by which text is sorted and its case is changed: an ICU language tag such as en-US, or a locale of "
            + "this machine such as en_US.utf8."
    )]
    public string Locale { get; init; } = "C";

    [Option("Whether the role app is a superuser, which can read and write the files of the server's user.")]
    public bool Superuser { get; init; }

    [Option("The rules by which a standby is promoted. With manual, the first node stays the primary.")]
    public PostgresFailover Failover { get; init; }

    [Option("The lifetime of the leader key. A standby is promoted after the key has expired.", Min = "20s")]
    public SimDuration Ttl { get; init; } = 30.Seconds;

    [Option("The time between two renewals of the leader key.", Key = "loop_wait", Min = "1s")]
    public SimDuration LoopWait { get; init; } = 10.Seconds;

    [Option(
        "How long the primary retries a renewal before it demotes itself.",
        Key = "retry_timeout",
        Min = "3s"
    )]
    public SimDuration RetryTimeout { get; init; } = 10.Seconds;

    [Option(
        "How far a standby may be behind the position of the last renewal and still be promoted.",
        Key = "maximum_lag_on_failover"
    )]
    public ByteSize MaximumLagOnFailover { get; init; } = new(1 << 20);

    [Option(
        "Whether commits wait for one standby, and only that standby is promoted.",
        Key = "synchronous_mode"
    )]
    public bool SynchronousMode { get; init; }

    [Option("Whether commits keep waiting when no standby is left.", Key = "synchronous_mode_strict")]
    public bool SynchronousModeStrict { get; init; }

    /// <summary>Whether <see cref="Locale"/> is a language tag. A locale of the C library names its encoding.</summary>
    public bool UsesIcu => Locale is not ("C" or "POSIX") && !Locale.Contains('.');

    /// <inheritdoc/>
    public override ServerEngine Engine => PostgresEngine.Instance;

    /// <inheritdoc/>
    public override IReadOnlyList<string> DatabaseNames => Databases;

    /// <inheritdoc/>
    public override bool ConfiguresFailover => FailoverKeys != new PostgresOptions().FailoverKeys;

    private (PostgresFailover, SimDuration, SimDuration, SimDuration, ByteSize, bool) FailoverKeys =>
        (Failover, Ttl, LoopWait, RetryTimeout, MaximumLagOnFailover, SynchronousMode);

    /// <inheritdoc/>
    public IEnumerable<OptionCondition> Conditions =>
        [
            OptionCondition.Requires(
                "'replicas: 2' or more",
                IsReplicated,
                "failover",
                "ttl",
                "loop_wait",
                "retry_timeout",
                "maximum_lag_on_failover",
                "synchronous_mode"
            ),
            OptionCondition.Excludes(
                "'failover: manual'",
                Failover == PostgresFailover.Manual,
                "retry_timeout",
                "maximum_lag_on_failover"
            ),
            OptionCondition.Requires(
                "'synchronous_mode'",
                SynchronousMode || !SynchronousModeStrict,
                "synchronous_mode_strict"
            ),
        ];

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate()
    {
        if (Databases.Count == 0 || Databases.Distinct().Count() < Databases.Count)
        {
            yield return ("databases", "needs one or more different names, such as [orders]");
        }

        foreach (
            string name in Databases.Where(name => !IsDatabaseName(name) || ReservedNames.Contains(name))
        )
        {
            yield return (
                "databases",
                $"'{name}' cannot be a database: use letters, digits, '_', '.' and '-', and none of the names "
                    + string.Join(", ", ReservedNames)
            );
        }

        foreach (string name in Extensions.Where(name => !IsName(name)))
        {
            yield return ("extensions", $"'{name}' is not the name of an extension, such as pg_trgm");
        }

        if (!IsName(Locale.Replace('.', '_').Replace('@', '_')))
        {
            yield return ("locale", $"'{Locale}' is not the name of a locale, such as en-US");
        }

        if (LoopWait + RetryTimeout * 2 > Ttl)
        {
            yield return (
                "ttl",
                $"Patroni requires loop_wait + 2 * retry_timeout <= ttl, but {LoopWait} + 2 * {RetryTimeout} > "
                    + $"{Ttl}: raise ttl, or lower the other two"
            );
        }
    }

    private static bool IsDatabaseName(string name) =>
        Encoding.UTF8.GetByteCount(name) is > 0 and <= NameLengthMax
        && name == name.Trim()
        && name.All(one => char.IsLetterOrDigit(one) || one is '_' or '-' or '.' or '$' or ' ');

    private static bool IsName(string name) =>
        name.Length is > 0 and <= NameLengthMax
        && name.All(one => char.IsAsciiLetterOrDigit(one) || one is '_' or '-');
}

/// <summary>A file or text with SQL that a server loads before the run.</summary>
[DefaultProperty(nameof(File))]
internal sealed record InitFileOptions : IValidatedOptions
{
    [Option(
        "A file relative to the scenario, or a folder whose .sql and .sql.gz files are loaded in name order."
    )]
    public string? File { get; init; }

    [Option("The statements themselves, instead of a file.")]
    public string? Sql { get; init; }

    [Option("The database in which the statements start.", Default = "the first one")]
    public string? Database { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if ((File is null) == (Sql is null))
        {
            yield return ("file", "an entry of 'init' needs either 'file' or 'sql'");
        }
        else if (Sql?.EndsWith(FoldedQueries.Mark, StringComparison.Ordinal) == true)
        {
            yield return ("sql", $"{QueryOptions.FoldedProblem}: write 'sql: |' to keep the line breaks");
        }
    }
}

/// <summary>The rules by which a PostgreSQL standby is promoted.</summary>
internal enum PostgresFailover
{
    /// <summary>The primary holds a leader key, and a standby is promoted when the key expires.</summary>
    Patroni,

    /// <summary>No standby is promoted.</summary>
    Manual,
}
