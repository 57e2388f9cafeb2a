using System.Net;
using Simulation.Applications.Servers.Native;
using Simulation.Kernel.Randomness;
using Simulation.Runtime;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Servers;

/// <summary>Finds PostgreSQL, and creates its data with <c>initdb</c>.</summary>
internal sealed class PostgresEngine : ServerEngine
{
    /// <summary>The superuser, which can log in only on simlab's own connections.</summary>
    public const string Administrator = "simlab";

    public const string ApplicationRole = "app";
    public const string ReplicationRole = "replicator";

    /// <summary>The settings that a server gets on its command line, so that nothing overrides them.</summary>
    public static readonly (string Name, string Value)[] FixedSettings =
    [
        ("listen_addresses", ""),
        ("port", "5432"),
        ("unix_socket_directories", ".."),
        ("unix_socket_permissions", "0700"),
        ("shared_memory_type", "mmap"),
        ("dynamic_shared_memory_type", "mmap"),
        ("huge_pages", "off"),
        ("hot_standby", "on"),
        ("jit", "off"),
        ("ssl", "off"),
        ("logging_collector", "off"),
        ("log_destination", "stderr"),
        ("wal_recycle", "off"),
        ("fsync", "on"),
        ("wal_sync_method", "fdatasync"),
        // The WAL has padding bytes that differ in every run, so its compressed size would differ too.
        ("wal_compression", "off"),
    ];

    /// <summary>The first rule that matches applies. Only simlab's own connections are local.</summary>
    private const string AccessRules = $"""
        local all all trust
        host replication {ReplicationRole} all trust
        host all {Administrator},{ReplicationRole} all reject
        host all all all trust

        """;

    /// <summary>The limits are low, because a standby refuses lower ones than those that wrote its data.</summary>
    private const string SetupSettings = """
        exit_on_error = on
        log_line_prefix = ''
        log_checkpoints = off
        dynamic_shared_memory_type = mmap
        max_connections = 4
        max_wal_senders = 0
        max_worker_processes = 0

        """;

    private readonly Dictionary<string, FolderImage> _templates = new(StringComparer.Ordinal);

    public static PostgresEngine Instance { get; } = new();

    public override string Title => "PostgreSQL";

    public override string Package => "postgresql";

    public override int Port => 5_432;

    public override ServerOptions Defaults => new PostgresOptions();

    protected override int MajorVersionMin => 15;

    public override string? Find(string? name) =>
        InstalledPrograms.Find(name ?? "postgres", InstalledPrograms.PostgresFolders);

    public override string? WhyRefused(string setting) =>
        setting switch
        {
            "synchronous_standby_names" => "'synchronous_mode' manages it",
            "primary_conninfo" or "primary_slot_name" or "promote_trigger_file" =>
                "simlab manages replication",
            _ when setting.StartsWith("recovery_target", StringComparison.Ordinal) =>
                "simlab manages replication",
            "include"
            or "include_dir"
            or "include_if_exists"
            or "data_directory"
            or "config_file"
            or "hba_file"
            or "ident_file"
            or "external_pid_file" => "the server keeps all its files in a private folder",
            _ when setting.EndsWith("_command", StringComparison.Ordinal) =>
                "the server cannot start programs",
            _ when setting == "io_method" || FixedSettings.Any(one => one.Name == setting) =>
                "the simulation depends on it",
            _ => null,
        };

    public override string ConnectionString(string host, string database) =>
        $"Host={host};Database={database};Username={ApplicationRole}";

    public override RunningServer Start(
        ServerOptions options,
        ServerSite site,
        IPAddress address,
        ServerRole role
    ) => PostgresServer.Start((PostgresOptions)options, site, address, role);

    public override FolderImage Template(ServerOptions options)
    {
        var postgres = (PostgresOptions)options;
        var program = new FileInfo(options.Program!);
        program = program.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? program;
        (string Database, string Sql)[] steps = [.. SetupSteps(postgres)];
        string key = RuntimeCache.KeyOf(
            typeof(PostgresEngine).Module.ModuleVersionId.ToString(),
            $"{program.FullName} {program.Length} {program.LastWriteTimeUtc.Ticks}",
            string.Concat(steps)
        );
        lock (_templates)
        {
            if (!_templates.TryGetValue(key, out FolderImage? template))
            {
                string entry = RuntimeCache.Default.GetOrBuild(
                    "postgres-" + key,
                    folder =>
                        Initialize(program.FullName, steps).WriteTo(Path.Combine(folder, ServerFolder.Data))
                );
                _templates[key] = template = FolderImage.Of(Path.Combine(entry, ServerFolder.Data));
            }

            return template;
        }
    }

    public override IEnumerable<string> ContendedRequests(RandomStream random)
    {
        yield return "begin; select pg_advisory_xact_lock(1); create table if not exists accounts as "
            + "select generate_series(0, 3) id, 0 balance; create sequence if not exists numbers; commit; listen paid";
        while (true)
        {
            yield return random.NextBelow(4) == 0 ? "begin isolation level serializable" : "begin";
            for (int step = 0; step < 2; step++)
            {
                yield return $"update accounts set balance = balance + 1 where id = {random.NextBelow(4)} returning "
                    + "*, xmin, nextval('numbers'), clock_timestamp(), random(), gen_random_uuid(), pg_backend_pid()";
            }

            yield return "notify paid";
            yield return "commit";
        }
    }

    private static IEnumerable<(string Database, string Sql)> SetupSteps(PostgresOptions options)
    {
        // Databases are copies of template1, including those that an application creates.
        yield return (
            "template1",
            string.Concat(
                options.Extensions.Select(name => $"create extension if not exists \"{name}\" cascade\n")
            )
        );
        yield return (
            "postgres",
            $"create role {ReplicationRole} login replication\n"
                + $"create role {ApplicationRole} login createdb {(options.Superuser ? "superuser" : "")}\n"
                + string.Concat(
                    options.Databases.Select(name => $"create database \"{name}\" owner {ApplicationRole}\n")
                )
        );
    }

    private static FolderImage Initialize(string program, (string Database, string Sql)[] steps)
    {
        using var folder = new ServerFolder();
        void Run(string tool, string input, params string[] arguments) =>
            Keeper.RunTool(
                folder,
                input,
                [Path.Combine(Path.GetDirectoryName(program)!, tool), .. arguments]
            );

        const string Data = ServerFolder.Data;
        string segmentSize = $"--wal-segsize={WalReader.SegmentBytes >> 20}";
        Run(
            "initdb",
            "",
            "-D",
            Data,
            "-U",
            Administrator,
            "-A",
            "trust",
            "-E",
            "UTF8",
            "--no-locale",
            segmentSize
        );
        folder.Write($"{Data}/postgresql.conf", SetupSettings);
        folder.Write($"{Data}/pg_hba.conf", AccessRules);
        foreach ((string database, string sql) in steps.Where(step => step.Sql.Length > 0))
        {
            Run(Path.GetFileName(program), sql, "--single", "-D", Data, database);
        }

        // This leaves one WAL segment to copy in each run. The last start records the settings that standbys check.
        Run("pg_resetwal", "", "-D", Data);
        Run(
            Path.GetFileName(program),
            "",
            "--single",
            "-D",
            Data,
            "--max_locks_per_transaction=10",
            "postgres"
        );
        return folder.CopyData();
    }
}
