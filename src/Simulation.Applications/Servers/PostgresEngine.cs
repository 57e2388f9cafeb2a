using System.Net;
using Simulation.Applications.Servers.Native;
using Simulation.Kernel.Randomness;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Servers;

/// <summary>Finds PostgreSQL and starts it.</summary>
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

    public static PostgresEngine Instance { get; } = new();

    public override string Title => "PostgreSQL";

    public override string Package => "postgresql";

    public override int Port => 5_432;

    public override ServerOptions Defaults => new PostgresOptions();

    protected override int MajorVersionMin => 15;

    public override string? Find(string? name) =>
        InstalledPrograms.Find(name ?? "postgres", InstalledPrograms.PostgresFolders);

    public override ManagedSetting? FindManaged(string setting) =>
        setting switch
        {
            "synchronous_standby_names" => new("'synchronous_mode' manages it"),
            "primary_conninfo" or "primary_slot_name" or "promote_trigger_file" => ManagedSetting.Replication,
            "recovery_target_timeline" => ManagedSetting.Replication with { Value = "latest" },
            "recovery_target_action" or "recovery_target_inclusive" => null,
            _ when setting.StartsWith("recovery_target", StringComparison.Ordinal) =>
                ManagedSetting.Replication,
            "include" => ManagedSetting.File with { IsIgnored = false },
            "include_dir"
            or "include_if_exists"
            or "data_directory"
            or "config_file"
            or "hba_file"
            or "ident_file"
            or "external_pid_file" => ManagedSetting.File,
            _ when setting.EndsWith("_command", StringComparison.Ordinal) => new(
                "the server cannot start programs"
            ),
            "fsync" or "hot_standby" => ManagedSetting.Fixed("on") with { IsIgnored = false },
            "io_method" => ManagedSetting.Fixed("sync"),
            _ => Array.Find(FixedSettings, one => one.Name == setting).Value is { } value
                ? ManagedSetting.Fixed(value)
                : null,
        };

    public override string Join(IEnumerable<string> values) => string.Join(", ", values);

    public override string ConnectionString(string host, string database) =>
        $"Host={host};Database={database};Username={ApplicationRole}";

    public override RunningServer Start(
        ServerOptions options,
        ServerSite site,
        IPAddress address,
        ServerRole role
    ) => PostgresServer.Start((PostgresOptions)options, site, address, role);

    public override FolderImage Template(ServerOptions options, DateTime date) =>
        PostgresTemplate.Of((PostgresOptions)options, date);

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
}
