using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Guarding;

namespace Simulation.Real.Targets;

/// <summary>A server that simlab started and may kill, pause and restart.</summary>
internal sealed class StartedServer
{
    private const int LogLinesShown = 5;
    private static readonly TimeSpan InitTimeout = TimeSpan.FromMinutes(2);

    private readonly Guard _guard;
    private readonly ServerProgram _program;
    private readonly string _executablePath;
    private ServerLayout _layout;
    private int _processId;

    private StartedServer(Guard guard, ServerProgram program, string path, ServerLayout layout)
    {
        _guard = guard;
        _program = program;
        _executablePath = path;
        _layout = layout;
    }

    public ServerLayout Layout => _layout;

    public IPEndPoint Address => new(_layout.Addresses.Host, _layout.Port);

    /// <summary>The proxy through which peers reach the server, or null if they connect directly.</summary>
    public PeerProxy? Proxy => _layout.Addresses.Proxy;

    /// <summary>
    /// Another server on the same node, such as a Sentinel, which is killed, paused and started with this
    /// one.
    /// </summary>
    public StartedServer? Companion { get; set; }

    /// <summary>The CPU time of the running server and, on Linux, of its child processes.</summary>
    public TimeSpan CpuTime
    {
        get
        {
            using var process = Process.GetProcessById(_processId);
            return OperatingSystem.IsLinux() ? ProcessTree.CpuTimeOf(_processId) : process.TotalProcessorTime;
        }
    }

    /// <summary>The last lines of the server's log.</summary>
    public string LastLogLines =>
        File.Exists(LogPath)
            ? string.Join(
                " / ",
                File.ReadLines(LogPath).Where(line => line.Length > 0).TakeLast(LogLinesShown)
            )
            : "";

    private string LogPath => Path.Combine(_layout.Folder, "log");

    /// <summary>Creates and initializes the server's folder.</summary>
    /// <param name="guard">The guard process that cleans up.</param>
    /// <param name="program">Describes how to start the server.</param>
    /// <param name="path">The full path of the program.</param>
    /// <param name="layout">The server's folder, which must not exist yet, and its addresses.</param>
    public static async Task<StartedServer> Create(
        Guard guard,
        ServerProgram program,
        string path,
        ServerLayout layout
    )
    {
        string folder = layout.Folder;
        guard.Register(folder);
        if (program.PidFile(layout) is { } pidFile)
        {
            // Cleanup runs in reverse order, so this happens after the server is killed and before the folder
            // is deleted.
            guard.RegisterSegment(pidFile);
        }

        Directory.CreateDirectory(folder);
        var server = new StartedServer(guard, program, path, layout);
        if (server.UserPrefix is [_, ..])
        {
            await server.RunToCompletion(["chown", program.RunAsUser!, folder]);
        }

        await server.Initialize();
        return server;
    }

    /// <summary>Deletes the data of a stopped server and initializes its folder again.</summary>
    public async Task Wipe()
    {
        foreach (FileSystemInfo entry in new DirectoryInfo(_layout.Folder).EnumerateFileSystemInfos())
        {
            if (entry is DirectoryInfo folder)
            {
                folder.Delete(recursive: true);
            }
            else if (entry.FullName != LogPath)
            {
                entry.Delete();
            }
        }

        await Initialize();
    }

    /// <summary>Kills the server and restarts it as a new copy of another node.</summary>
    public async Task Rebuild(NodeAddresses upstream)
    {
        await Kill();
        _layout = _layout with { Upstream = upstream };
        await Wipe();
        await Start();
        await AwaitListening();
    }

    /// <inheritdoc cref="ServerProgram.IsLeader"/>
    public Task<bool?> IsLeader(string prefix) => _program.IsLeader(_layout, prefix);

    /// <summary>Starts or restarts the server without waiting until it is ready.</summary>
    public async Task Start()
    {
        try
        {
            _processId = await _guard.Start(
                new ProgramSpec(
                    [
                        .. NamespacePrefix,
                        .. _program.Wrapper,
                        .. UserPrefix,
                        .. _program.Command(_executablePath, _layout),
                    ],
                    _layout.Folder,
                    LogPath
                )
            );
        }
        catch (IOException failure)
        {
            throw new RealSystemException("start", $"cannot start '{_executablePath}': {failure.Message}");
        }

        if (Companion is { } companion)
        {
            await companion.Start();
        }
    }

    /// <summary>Waits until the server accepts connections.</summary>
    /// <exception cref="RealSystemException">The wait times out, or the program exits.</exception>
    public async Task AwaitListening()
    {
        long startedAt = Stopwatch.GetTimestamp();
        while (!await IsListening() || !_program.IsReady(_layout))
        {
            if (!ProcessTree.IsRunning(_processId))
            {
                throw new RealSystemException(
                    "start",
                    "the program exited during startup. Last output: " + LastLogLines
                );
            }

            if (Stopwatch.GetElapsedTime(startedAt) > _program.StartTimeout)
            {
                throw new RealSystemException(
                    "start",
                    $"port {_layout.Port} is not ready after {_program.StartTimeout.TotalSeconds} s. Last output: "
                        + LastLogLines
                );
            }

            await Task.Delay(20);
        }
    }

    /// <summary>
    /// Waits until the server can detect the failure of any peer. All peers must be listening.
    /// </summary>
    /// <exception cref="RealSystemException">The wait times out, or the server cannot be queried.</exception>
    public async Task AwaitMonitoring()
    {
        long startedAt = Stopwatch.GetTimestamp();
        while (!await _program.MonitorsPeers(_layout))
        {
            if (Stopwatch.GetElapsedTime(startedAt) > _program.StartTimeout)
            {
                throw new RealSystemException(
                    "start",
                    $"'{_layout.Addresses.Node}' has not detected all other nodes after "
                        + $"{_program.StartTimeout.TotalSeconds} s. Last output: {LastLogLines}"
                );
            }

            await Task.Delay(200);
        }
    }

    /// <summary>Sends SIGKILL to the server and its child processes.</summary>
    public async Task Kill()
    {
        ProcessTree.Kill(_processId);
        await (Companion?.Kill() ?? Task.CompletedTask);
        if (_program.PidFile(_layout) is { } pidFile)
        {
            // A wipe or a restart overwrites the file, after which the segment could not be found.
            await PostgresSegment.Remove(pidFile);
        }
    }

    /// <summary>Sends SIGTERM to the server, which then stops its own child processes.</summary>
    public void Terminate() => ProcessTree.Terminate(_processId, isWrapped: _program.Wrapper.Count > 0);

    public void Pause()
    {
        ProcessTree.Pause(_processId);
        Companion?.Pause();
    }

    public void Resume()
    {
        ProcessTree.Resume(_processId);
        Companion?.Resume();
    }

    private IReadOnlyList<string> NamespacePrefix => _layout.Addresses.Network?.Enter ?? [];

    /// <summary>The command prefix that drops root privileges, if the server requires that.</summary>
    private IReadOnlyList<string> UserPrefix =>
        _program.RunAsUser is { } user && Environment.IsPrivilegedProcess && !OperatingSystem.IsWindows()
            ? ["setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups", "--"]
            : [];

    /// <summary>Writes the configuration files and runs the initialization command.</summary>
    private async Task Initialize()
    {
        foreach ((string name, string text) in _program.Files(_layout))
        {
            string file = Path.Combine(_layout.Folder, name);
            await File.WriteAllTextAsync(file, "");
            if (UserPrefix is [] && !OperatingSystem.IsWindows())
            {
                // The files may contain secrets.
                File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            }

            await File.WriteAllTextAsync(file, text);
        }

        if (_program.InitCommand(_executablePath, _layout) is [_, ..] preparation)
        {
            await RunToCompletion([.. NamespacePrefix, .. UserPrefix, .. preparation]);
        }
    }

    private async Task RunToCompletion(IReadOnlyList<string> arguments)
    {
        int process;
        try
        {
            process = await _guard.Start(new ProgramSpec(arguments, _layout.Folder, LogPath));
        }
        catch (IOException failure)
        {
            throw new RealSystemException("start", $"cannot start '{arguments[0]}': {failure.Message}");
        }

        long startedAt = Stopwatch.GetTimestamp();
        while (ProcessTree.IsRunning(process))
        {
            if (Stopwatch.GetElapsedTime(startedAt) > InitTimeout)
            {
                ProcessTree.Kill(process);
                throw new RealSystemException(
                    "start",
                    "the server's initialization timed out. Last output: " + LastLogLines
                );
            }

            await Task.Delay(5);
        }
    }

    private async Task<bool> IsListening()
    {
        using Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(Address);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
