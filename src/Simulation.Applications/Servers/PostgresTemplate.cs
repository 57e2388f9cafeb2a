using System.Security.Cryptography;
using Simulation.Applications.Servers.Native;
using Simulation.Runtime;
using static Simulation.Applications.Servers.PostgresEngine;

namespace Simulation.Applications.Servers;

/// <summary>Creates and caches the data with which a PostgreSQL server starts each run.</summary>
internal static class PostgresTemplate
{
    private const string Data = ServerFolder.Data;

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

    private static readonly Dictionary<(string, long, DateTime), string> Hashes = [];
    private static readonly Dictionary<string, FolderImage> Images = new(StringComparer.Ordinal);

    /// <inheritdoc cref="ServerEngine.Template"/>
    public static FolderImage Of(PostgresOptions options, DateTime date)
    {
        var program = new FileInfo(options.Program!);
        program = program.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? program;
        string key = RuntimeCache.KeyOf(
            typeof(PostgresEngine).Module.ModuleVersionId.ToString(),
            $"{program.FullName} {program.Length} {program.LastWriteTimeUtc.Ticks} {options.Locale}",
            string.Concat(SetupSteps(options))
        );
        FolderImage Empty() => Cached(key, () => Initialize(program.FullName, options));
        if (options.Init.Count == 0)
        {
            return Empty();
        }

        string files = string.Concat(
            options.Init.Select(one => (one.Database, one.Sql ?? HashOf(one.File!)))
        );
        return Cached(RuntimeCache.KeyOf(key, files, $"{date.Ticks}", string.Concat(options.Settings)), () =>
        {
            using var server = new StandaloneServer(options, seed: 1, date);
            using (var loader = new SchemaLoader(server, server.Start(Empty()).Machine, options))
            {
                loader.Load();
            }

            server.Stop();
            return Finish(server.Folder, program.FullName, []);
        });
    }

    /// <summary>Returns the hash of a file, which is read again only if it has changed.</summary>
    private static string HashOf(string file)
    {
        (string, long, DateTime) version = (file, new FileInfo(file).Length, File.GetLastWriteTimeUtc(file));
        lock (Hashes)
        {
            if (!Hashes.TryGetValue(version, out string? hash))
            {
                using FileStream stream = File.OpenRead(file);
                Hashes[version] = hash = Convert.ToHexString(SHA256.HashData(stream));
            }

            return hash;
        }
    }

    private static FolderImage Cached(string key, Func<FolderImage> create)
    {
        lock (Images)
        {
            if (!Images.TryGetValue(key, out FolderImage? image))
            {
                string entry = RuntimeCache.Default.GetOrBuild("postgres-" + key, folder =>
                    create().WriteTo(Path.Combine(folder, Data))
                );
                Images[key] = image = FolderImage.Of(Path.Combine(entry, Data));
            }

            return image;
        }
    }

    private static IEnumerable<(string Database, string Sql)> SetupSteps(PostgresOptions options)
    {
        if (options.UsesIcu)
        {
            // ICU treats an unknown language as its root locale.
            yield return (
                "postgres",
                $"select '' collate \"{options.Locale.Split("-u-")[0].Replace('_', '-')}-x-icu\"\n"
            );
        }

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

    private static FolderImage Initialize(string program, PostgresOptions options)
    {
        using var folder = new ServerFolder();
        string[] locale = options.UsesIcu
            ? ["--no-locale", "--lc-ctype=C.UTF-8", "--locale-provider=icu", "--icu-locale=" + options.Locale]
            : ["--locale=" + options.Locale, "--lc-messages=C"];
        string[] flags = ["-U", Administrator, "-A", "trust", "-E", "UTF8", .. locale];
        Keeper.RunTool(
            folder,
            "",
            [Beside(program, "initdb"), "-D", Data, .. flags, $"--wal-segsize={WalReader.SegmentBytes >> 20}"]
        );
        folder.Write($"{Data}/pg_hba.conf", AccessRules);
        return Finish(folder, program, SetupSteps(options));
    }

    private static FolderImage Finish(
        ServerFolder folder,
        string program,
        IEnumerable<(string Database, string Sql)> steps
    )
    {
        folder.Write($"{Data}/postgresql.conf", SetupSettings);
        foreach ((string database, string sql) in steps.Where(step => step.Sql.Length > 0))
        {
            Keeper.RunTool(folder, sql, program, "--single", "-D", Data, database);
        }

        // This leaves one WAL segment to copy in each run. The last start records the settings that standbys check.
        Keeper.RunTool(folder, "", Beside(program, "pg_resetwal"), "-D", Data);
        Keeper.RunTool(
            folder,
            "",
            program,
            "--single",
            "-D",
            Data,
            "--max_locks_per_transaction=10",
            "postgres"
        );
        return folder.CopyData();
    }

    private static string Beside(string program, string tool) =>
        Path.Combine(Path.GetDirectoryName(program)!, tool);
}
