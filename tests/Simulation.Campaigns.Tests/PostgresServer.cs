using System.Diagnostics;

namespace Simulation.Campaigns.Tests;

/// <summary>A temporary PostgreSQL server that uses the locally installed binaries.</summary>
internal sealed class PostgresServer : IDisposable
{
    private const string Installed = "/usr/lib/postgresql";

    private readonly string _programs;
    private readonly string _folder;
    private readonly int _port;

    private PostgresServer(string programs, string folder, int port)
    {
        _programs = programs;
        _folder = folder;
        _port = port;
    }

    /// <summary>The server's URL, in the form that <c>--store</c> accepts.</summary>
    public string Url => $"postgres://postgres@127.0.0.1:{_port}/postgres";

    /// <summary>The server log.</summary>
    public string Log => File.ReadAllText(Path.Combine(_folder, "log"));

    /// <summary>Creates and starts a server. Fails the test if PostgreSQL is not installed.</summary>
    public static PostgresServer Create(int port)
    {
        string? programs = Directory.Exists(Installed)
            ? Directory
                .GetDirectories(Installed)
                .Select(version => Path.Combine(version, "bin"))
                .FirstOrDefault(bin => File.Exists(Path.Combine(bin, "initdb")))
            : null;
        Requirement.Installed("postgres", programs);

        PostgresServer server = new(programs, Directory.CreateTempSubdirectory("simlab-pg-").FullName, port);
        if (Environment.IsPrivilegedProcess)
        {
            // The server refuses to run as root.
            Run("chown", "postgres", server._folder);
        }

        server.RunTool("initdb", "-D", server._folder, "-A", "trust", "-U", "postgres", "--no-sync");
        server.Start();
        return server;
    }

    /// <summary>Starts the server and waits until it is ready.</summary>
    public void Start() =>
        RunTool(
            "pg_ctl",
            "-D",
            _folder,
            "-w",
            "-l",
            Path.Combine(_folder, "log"),
            "-o",
            $"-p {_port} -k {_folder} -h 127.0.0.1",
            "start"
        );

    /// <summary>The connection string for Npgsql.</summary>
    public string ConnectionString => $"Host=127.0.0.1;Port={_port};Username=postgres";

    /// <summary>Stops the server and closes all connections.</summary>
    public void Stop() => RunTool("pg_ctl", "-D", _folder, "-w", "-m", "fast", "stop");

    /// <inheritdoc/>
    public void Dispose()
    {
        RunTool("pg_ctl", "-D", _folder, "-w", "-m", "immediate", "stop");
        Directory.Delete(_folder, recursive: true);
    }

    private void RunTool(string program, params string[] arguments)
    {
        string[] command = [Path.Combine(_programs, program), .. arguments];
        Run([
            .. Environment.IsPrivilegedProcess ? ["runuser", "-u", "postgres", "--"] : (string[])[],
            .. command,
        ]);
    }

    private static void Run(params string[] command)
    {
        ProcessStartInfo start = new(command[0], command[1..])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = "/",
        };
        using Process process = Process.Start(start)!;

        // The server inherits the output pipes, so reading them to the end would block.
        Assert.True(
            process.WaitForExit(TimeSpan.FromMinutes(1)),
            $"{string.Join(' ', command)} does not end"
        );
        Assert.True(process.ExitCode == 0, $"{string.Join(' ', command)} ended with {process.ExitCode}");
    }
}
