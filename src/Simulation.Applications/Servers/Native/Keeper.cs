using System.ComponentModel;
using System.Diagnostics;
using Simulation.Runtime;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Servers.Native;

/// <summary>Compiles keeper.c and library.c into the cache, and starts programs under them.</summary>
internal static class Keeper
{
    private const int CannotRunExitCode = 126;
    private const string KeeperName = "keeper";
    private const string LibraryName = "library";

    private static readonly Lazy<string> Build = new(() =>
        RuntimeCache.Default.GetOrBuild(
            "servers-" + RuntimeCache.KeyOf(SourceOf(KeeperName), SourceOf(LibraryName)),
            Compile
        )
    );

    /// <summary>The path of the C compiler, or null if there is none.</summary>
    public static string? Compiler =>
        InstalledPrograms.Find("cc") ?? InstalledPrograms.Find("gcc") ?? InstalledPrograms.Find("clang");

    /// <summary>Starts a keeper that creates a folder, prints its name, and removes it when its input ends.</summary>
    public static Process KeepFolderIn(string parent)
    {
        ProcessStartInfo start = StartInfo(parent);
        start.RedirectStandardOutput = true;
        return Start(start);
    }

    /// <summary>Starts a server that waits for its first turn. Closing the keeper's input kills the server.</summary>
    public static Process StartServer(ServerFolder folder, IEnumerable<string> command)
    {
        ProcessStartInfo start = StartInfo([folder.Root, Path.Combine(Build.Value, LibraryName), .. command]);
        start.Environment["SIMLAB_SERVER"] = folder.Root;
        return Start(start);
    }

    /// <summary>Runs a tool to its end, with a fixed clock and fixed entropy. Returns its output.</summary>
    /// <exception cref="ServerException">The tool failed.</exception>
    public static string RunTool(ServerFolder folder, string input, params string[] command)
    {
        folder.Write("input", input);
        folder.Write(ServerMachine.LogFile, "");
        using Process keeper = Start(
            StartInfo([folder.Root, Path.Combine(Build.Value, LibraryName), .. command])
        );
        bool hasEnded = keeper.WaitForExit(TimeSpan.FromMinutes(2));
        keeper.StandardInput.Close();
        keeper.WaitForExit();
        string output = folder.Read(ServerMachine.LogFile).Trim();
        string advice =
            keeper.ExitCode == CannotRunExitCode && ServerUser.IsNobody
                ? ". simlab is root, so servers run as the user nobody. Install the server in a folder that all "
                    + "users can read, such as /opt."
                : "";
        return keeper.ExitCode == 0
            ? output
            : throw new ServerException(
                $"{Path.GetFileName(command[0])} {(hasEnded ? "failed" : "did not finish")}: "
                    + $"{string.Join(" | ", output.Split('\n').TakeLast(5))}{advice}"
            );
    }

    private static ProcessStartInfo StartInfo(params string[] arguments)
    {
        ProcessStartInfo start = new(
            Path.Combine(Build.Value, KeeperName),
            [$"{ServerUser.Nobody}", .. arguments]
        )
        {
            RedirectStandardInput = true,
        };
        start.Environment.Clear();
        (start.Environment["LC_ALL"], start.Environment["TZ"]) = ("C", "UTC");
        return start;
    }

    private static Process Start(ProcessStartInfo start)
    {
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception failure)
        {
            throw new ServerException(failure.Message);
        }
    }

    private static void Compile(string folder)
    {
        Compile(folder, KeeperName);
        Compile(folder, LibraryName, "-shared", "-fPIC", "-pthread", "-ldl");
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(
                Path.Combine(folder, LibraryName),
                UnixFileMode.UserRead | UnixFileMode.OtherRead
            );
        }
    }

    private static void Compile(string folder, string name, params string[] flags)
    {
        const string Advice = "Install one with: apt install gcc libc6-dev";
        string compiler =
            Compiler ?? throw new ServerException($"A real server needs a C compiler. {Advice}");
        File.WriteAllText(Path.Combine(folder, name + ".c"), SourceOf(name));
        using Process build = Start(
            new ProcessStartInfo(compiler, ["-O2", "-o", name, name + ".c", .. flags])
            {
                WorkingDirectory = folder,
                RedirectStandardError = true,
            }
        );
        string errors = build.StandardError.ReadToEnd().Trim();
        build.WaitForExit();
        if (build.ExitCode != 0)
        {
            throw new ServerException(
                $"{compiler} failed: {errors}\nA real server needs a C compiler with the headers of glibc. {Advice}"
            );
        }
    }

    private static string SourceOf(string name)
    {
        using var reader = new StreamReader(typeof(Keeper).Assembly.GetManifestResourceStream(name + ".c")!);
        return reader.ReadToEnd();
    }
}
