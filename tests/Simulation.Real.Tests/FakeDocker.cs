using System.Diagnostics;
using Simulation.Language.Format;

namespace Simulation.Real.Tests;

/// <summary>
/// A shell script that replaces <c>docker</c>. Its only container is a Redis process. It imitates the Docker
/// CLI's output and logs each command.
/// </summary>
internal sealed class FakeDocker : IDisposable
{
    private const string Script = """
        #!/bin/sh
        cd "$(dirname "$0")"
        echo "$1 $2" >> calls
        case "$1 $2" in
        "context inspect") echo unix:///stand-in.sock ;;
        "compose ps") echo c0ffee ;;
        "container kill") [ ! -f pid ] || kill -KILL "$(cat pid)"; rm -f pid; echo exited > status ;;
        "container pause") kill -STOP "$(cat pid)"; echo paused > status ;;
        "container unpause") kill -CONT "$(cat pid)"; echo running > status ;;
        "container start")
            redis-server --bind 127.0.0.1 --port PORT --appendonly yes --appendfsync no > log 2>&1 &
            echo $! > pid; echo running > status ;;
        "container inspect") cat <<END
        [{"Id": "c0ffee", "State": {"Status": "$(cat status)"},
          "Config": {"Labels": {"simlab_allowed": "yes", "com.docker.compose.service": "cache"}},
          "HostConfig": {"AutoRemove": false, "PortBindings": {"6379/tcp": [{"HostPort": "PORT"}]}},
          "NetworkSettings": {"Ports": {"6379/tcp": [{"HostIp": "0.0.0.0", "HostPort": "PORT"}]}}}]
        END
            ;;
        *) exit 1 ;;
        esac
        """;

    private readonly string _folder;

    /// <summary>Installs the script in the folder that <see cref="RealRunProcess"/> puts first on the PATH.</summary>
    public FakeDocker(TestFolder folder, int port, Func<string, string>? change = null)
    {
        Requirement.Unix("a shell script");
        Server.Program(RealLanguage.Redis);
        _folder = Directory.CreateDirectory(Path.Combine(folder.Path, "bin")).FullName;
        File.WriteAllText(Path.Combine(_folder, "status"), "running");
        File.WriteAllText(Program, (change?.Invoke(Script) ?? Script).Replace("PORT", $"{port}"));
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(Program, File.GetUnixFileMode(Program) | UnixFileMode.UserExecute);
        }
    }

    /// <summary>The commands received so far.</summary>
    public string[] Calls => File.ReadAllLines(Path.Combine(_folder, "calls"));

    /// <summary>The commands that changed the container's state.</summary>
    public string[] Changes =>
        [.. Calls.Select(call => call.Split(' ')[^1]).Where(verb => verb is not ("inspect" or "ps"))];

    private string Program => Path.Combine(_folder, "docker");

    public void RunCommand(string verb)
    {
        using var process = Process.Start("sh", [Program, "container", verb]);
        process.WaitForExit();
    }

    public void Dispose() => RunCommand("kill");
}
