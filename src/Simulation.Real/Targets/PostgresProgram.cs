using Simulation.Scenarios.Running;

namespace Simulation.Real.Targets;

/// <summary>Initializes and starts a PostgreSQL server with the defaults of its version.</summary>
internal sealed class PostgresProgram : ServerProgram
{
    /// <summary>
    /// Additional connections for the superuser reserve and simlab's administrative requests.
    /// </summary>
    private const int ReservedConnections = 20;

    private const string HbaFile = "hba.conf";

    /// <inheritdoc/>
    public override string PackageName => "postgresql";

    /// <inheritdoc/>
    public override string RunAsUser => "postgres";

    /// <inheritdoc/>
    public override IReadOnlyList<string> SearchFolders => InstalledPrograms.PostgresFolders;

    /// <inheritdoc/>
    public override bool NeedsFirstNodeReady => true;

    /// <summary>Returns the connection string with which a standby reaches its primary.</summary>
    public static string ConnectionStringTo(NodeAddresses primary) =>
        $"host={primary.Host} port={primary.Port} user=postgres";

    /// <summary>Reads the server's state from its pid file.</summary>
    public override bool IsReady(ServerLayout layout)
    {
        try
        {
            return File.ReadLines(PidFile(layout)).Any(line => line.Trim() is "ready" or "standby");
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <inheritdoc/>
    public override string PidFile(ServerLayout layout) => Path.Combine(DataFolder(layout), "postmaster.pid");

    /// <summary>
    /// Trusts all hosts in a private namespace, which only simlab and the other nodes can reach.
    /// </summary>
    public override IReadOnlyList<(string Name, string Text)> Files(ServerLayout layout) =>
        layout.Addresses.Network is null ? [] : [(HbaFile, "host all,replication all all trust\n")];

    /// <inheritdoc/>
    public override IReadOnlyList<string> InitCommand(string program, ServerLayout layout) =>
        layout.Upstream is { } primary
            ?
            [
                FindTool(program, "pg_basebackup"),
                "--pgdata=" + DataFolder(layout),
                "--dbname=" + ConnectionStringTo(primary),
                "--write-recovery-conf",
                "--checkpoint=fast",
                "--no-sync",
            ]
            :
            [
                FindTool(program, "initdb"),
                "--pgdata=" + DataFolder(layout),
                "--username=postgres",
                "--auth=trust",
                "--encoding=UTF8",
                "--no-locale",
                "--no-sync",
            ];

    /// <inheritdoc/>
    public override IReadOnlyList<string> Command(string program, ServerLayout layout) =>
        [
            program,
            "-D",
            DataFolder(layout),
            "-h",
            $"{layout.Addresses.Host}",
            "-p",
            $"{layout.Port}",
            // All clients use TCP, and the path of a Unix socket in the run's folder can exceed the length limit.
            "-k",
            "",
            .. Settings(layout)
                .Concat(layout.Options.Settings)
                .SelectMany(setting => new[] { "-c", setting }),
            .. layout.Arguments.Skip(1),
        ];

    private static IEnumerable<string> Settings(ServerLayout layout)
    {
        yield return $"max_connections={layout.Options.Connections + ReservedConnections}";
        // A killed server leaks its shared memory. Memory-mapped files are deleted with its folder.
        yield return "dynamic_shared_memory_type=mmap";
        if (layout.Addresses.Network is not null)
        {
            yield return "hba_file=" + Path.Combine(layout.Folder, HbaFile);
        }

        if (layout.Members.Count > 1)
        {
            // The checkpoint of one base backup must not remove WAL that another standby needs.
            yield return "wal_keep_size=1GB";
            yield return "wal_retrieve_retry_interval=200ms";
        }

        if (layout.SyncStandbys > 0)
        {
            yield return $"synchronous_standby_names=ANY {layout.SyncStandbys} (*)";
        }
    }

    /// <summary>
    /// Finds a tool from the same installation, even if PATH contains only a link to the server.
    /// </summary>
    private string FindTool(string program, string name)
    {
        string server = File.ResolveLinkTarget(program, returnFinalTarget: true)?.FullName ?? program;
        string tool = Path.Combine(Path.GetDirectoryName(server)!, name + Path.GetExtension(program));
        return File.Exists(tool) ? tool : Find(name) ?? tool;
    }

    private static string DataFolder(ServerLayout layout) => Path.Combine(layout.Folder, "data");
}
