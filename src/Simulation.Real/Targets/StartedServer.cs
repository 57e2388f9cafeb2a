using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Guarding;

namespace Simulation.Real.Targets;

/// <summary>A server of the lab's own, which it may kill, stop and start as it likes.</summary>
internal sealed class StartedServer
{
    private const int LogLinesShown = 5;
    private static readonly TimeSpan PreparationPatience = TimeSpan.FromMinutes(2);

    private readonly Guard _guard;
    private readonly ServerProgram _program;
    private readonly string _path;
    private ProgramPlace _place;
    private int _process;

    private StartedServer(Guard guard, ServerProgram program, string path, ProgramPlace place)
    {
        _guard = guard;
        _program = program;
        _path = path;
        _place = place;
    }

    /// <summary>Where it lives.</summary>
    public ProgramPlace Place => _place;

    /// <summary>Where it listens.</summary>
    public IPEndPoint Address => new(_place.Own.Host, _place.Port);

    /// <summary>Where other nodes find it, where their ways can be cut; else null.</summary>
    public PeerGate? Gate => _place.Own.Gate;

    /// <summary>What runs on the same machine, and shares its fate from now on.</summary>
    public StartedServer? Companion { get; set; }

    /// <summary>The last lines that it said.</summary>
    public string LastLines =>
        File.Exists(Log)
            ? string.Join(" / ", File.ReadLines(Log).Where(line => line.Length > 0).TakeLast(LogLinesShown))
            : "";

    private string Log => Path.Combine(_place.Folder, "log");

    /// <summary>Makes the server's folder, and whatever it needs before its first start.</summary>
    /// <param name="guard">Who takes it away again.</param>
    /// <param name="program">How it is started.</param>
    /// <param name="path">The program.</param>
    /// <param name="place">Where it lives: a folder that is not there yet.</param>
    public static async Task<StartedServer> Create(
        Guard guard,
        ServerProgram program,
        string path,
        ProgramPlace place
    )
    {
        string folder = place.Folder;
        guard.Own(folder);
        if (program.PidFile(place) is { } pidFile)
        {
            // The last is undone first: after the server has ended, and before its folder goes.
            guard.OwnSegment(pidFile);
        }

        Directory.CreateDirectory(folder);
        var server = new StartedServer(guard, program, path, place);
        if (server.AsOther is [_, ..])
        {
            await server.Finish(["chown", program.User!, folder]);
        }

        await server.Furnish();
        return server;
    }

    /// <summary>Takes all from it that it ever wrote; it is not running.</summary>
    public async Task Wipe()
    {
        foreach (FileSystemInfo entry in new DirectoryInfo(_place.Folder).EnumerateFileSystemInfos())
        {
            if (entry is DirectoryInfo folder)
            {
                folder.Delete(recursive: true);
            }
            else if (entry.FullName != Log)
            {
                entry.Delete();
            }
        }

        await Furnish();
    }

    /// <summary>Kills it, and starts it as a fresh copy of another member.</summary>
    public async Task Rebuild(MemberPorts upstream)
    {
        await Kill();
        _place = _place with { Upstream = upstream };
        await Wipe();
        await Start();
        await AwaitListening();
    }

    /// <inheritdoc cref="ServerProgram.Leads"/>
    public Task<bool?> Leads(string space) => _program.Leads(_place, space);

    /// <summary>Starts it, also after a kill; whether it serves already is another question.</summary>
    public async Task Start()
    {
        try
        {
            _process = await _guard.Start(
                new ProgramOrder(
                    [.. Inside, .. AsOther, .. _program.Command(_path, _place)],
                    _place.Folder,
                    Log
                )
            );
        }
        catch (IOException failure)
        {
            throw new RealFailure("start", $"'{_path}' cannot be started: {failure.Message}");
        }

        if (Companion is { } companion)
        {
            await companion.Start();
        }
    }

    /// <summary>Waits until somebody listens.</summary>
    /// <exception cref="RealFailure">Nobody does in time, or the program has ended.</exception>
    public async Task AwaitListening()
    {
        long begun = Stopwatch.GetTimestamp();
        while (!await IsListening() || !_program.IsReady(_place))
        {
            if (!ProcessTree.IsRunning(_process))
            {
                throw new RealFailure("start", "the program has ended; its last lines: " + LastLines);
            }

            if (Stopwatch.GetElapsedTime(begun) > _program.Patience)
            {
                throw new RealFailure(
                    "start",
                    $"nobody listens at port {_place.Port} after {_program.Patience.TotalSeconds} s; its last lines:\n"
                        + LastLines
                );
            }

            await Task.Delay(20);
        }
    }

    /// <summary>Waits until it would notice the death of another member; all of them listen.</summary>
    /// <exception cref="RealFailure">It would not in time, or cannot be asked.</exception>
    public async Task AwaitWatching()
    {
        long begun = Stopwatch.GetTimestamp();
        while (!await _program.WatchesOthers(_place))
        {
            if (Stopwatch.GetElapsedTime(begun) > _program.Patience)
            {
                throw new RealFailure(
                    "start",
                    $"'{_place.Own.Node}' does not see all other nodes after "
                        + $"{_program.Patience.TotalSeconds} s; its last lines: {LastLines}"
                );
            }

            await Task.Delay(200);
        }
    }

    /// <summary>Kills it with all that it started, as a kill -9 does.</summary>
    public async Task Kill()
    {
        ProcessTree.Kill(_process);
        await (Companion?.Kill() ?? Task.CompletedTask);
        if (_program.PidFile(_place) is { } pidFile)
        {
            // After a wipe or another start the file would not name this segment any more.
            await PostgresSegment.Remove(pidFile);
        }
    }

    /// <summary>Lets it stand still.</summary>
    public void Pause()
    {
        ProcessTree.Pause(_process);
        Companion?.Pause();
    }

    /// <summary>Lets it go on.</summary>
    public void Resume()
    {
        ProcessTree.Resume(_process);
        Companion?.Resume();
    }

    private IReadOnlyList<string> Inside => _place.Own.Network?.Enter ?? [];

    /// <summary>What comes before a command that must not run as root.</summary>
    private IReadOnlyList<string> AsOther =>
        _program.User is { } user && Environment.IsPrivilegedProcess && !OperatingSystem.IsWindows()
            ? ["setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups", "--"]
            : [];

    /// <summary>Puts what it needs before its first start into its folder.</summary>
    private async Task Furnish()
    {
        foreach ((string name, string text) in _program.Files(_place))
        {
            string file = Path.Combine(_place.Folder, name);
            await File.WriteAllTextAsync(file, "");
            if (AsOther is [] && !OperatingSystem.IsWindows())
            {
                // Settings and secrets are for the server alone.
                File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            }

            await File.WriteAllTextAsync(file, text);
        }

        if (_program.Preparation(_path, _place) is [_, ..] preparation)
        {
            await Finish([.. Inside, .. AsOther, .. preparation]);
        }
    }

    private async Task Finish(IReadOnlyList<string> words)
    {
        int process;
        try
        {
            process = await _guard.Start(new ProgramOrder(words, _place.Folder, Log));
        }
        catch (IOException failure)
        {
            throw new RealFailure("start", $"'{words[0]}' cannot be started: {failure.Message}");
        }

        long begun = Stopwatch.GetTimestamp();
        while (ProcessTree.IsRunning(process))
        {
            if (Stopwatch.GetElapsedTime(begun) > PreparationPatience)
            {
                ProcessTree.Kill(process);
                throw new RealFailure("start", "its preparation does not end; last lines: " + LastLines);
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
