using System.Diagnostics;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Targets;

/// <summary>
/// Moves simlab into an isolated network namespace in which it can create interfaces without being root. The
/// namespace disappears with its last process.
/// </summary>
internal static class OwnNetwork
{
    private static readonly Lazy<RealSystemException?> ProbeResult = new(Probe);

    /// <summary>The reason why network namespaces are unavailable, or null if they are available.</summary>
    internal static RealSystemException? Unavailability => NetworkChoice.IsEntered ? null : ProbeResult.Value;

    /// <summary>The full path of <c>ip</c>, which is not in every user's PATH.</summary>
    internal static string IpToolPath => ServerProgram.FindOnPath("ip", "/usr/sbin", "/sbin") ?? "ip";

    /// <summary>
    /// The <c>unshare</c> command. Root needs no user namespace, and could not switch to the postgres user in
    /// one.
    /// </summary>
    private static string[] UnshareCommand =>
        Environment.IsPrivilegedProcess
            ? ["unshare", "--net"]
            : ["unshare", "--net", "--map-current-user", "--keep-caps"];

    /// <summary>
    /// Re-executes this process in a new namespace, with the same PID and arguments, if a scenario needs
    /// one. Returns if that is unnecessary or impossible. Validation then reports the reason.
    /// </summary>
    /// <param name="cells">The scenarios that are about to run.</param>
    /// <param name="input">The standard input that was already read and must be replayed, or null.</param>
    public static void EnterFor(IReadOnlyList<ScenarioCell> cells, string? input) =>
        EnterIf(NetworkChoice.IsNeededFor(cells), input);

    /// <summary>Like <see cref="EnterFor"/>, for a caller that knows whether it needs the namespace.</summary>
    internal static void EnterIf(bool isNeeded, string? input)
    {
        if (NetworkChoice.IsEntered)
        {
            // A failure is reported later, when the nodes are connected.
            _ = RunAndGetError([IpToolPath, "link", "set", "lo", "up"]);
        }
        else if (isNeeded && Unavailability is null)
        {
            if (input is not null)
            {
                using SafeFileHandle file = new(CreateMemoryFile("input", 0), ownsHandle: true);
                RandomAccess.Write(file, System.Text.Encoding.UTF8.GetBytes(input), 0);
                _ = Duplicate(file, 0);
            }

            string[] arguments = File.ReadAllText("/proc/self/cmdline").Split('\0')[1..^1];
            _ = Execute(
                "env",
                [
                    "env",
                    $"{NetworkChoice.MarkerVariable}={Environment.ProcessId}",
                    .. UnshareCommand,
                    Environment.ProcessPath!,
                    .. arguments,
                    null,
                ]
            );
        }
    }

    private static RealSystemException? Probe()
    {
        string? error = !OperatingSystem.IsLinux()
            ? "network namespaces exist only on Linux"
            : RunAndGetError([.. UnshareCommand, IpToolPath, "link", "add", "type", "veth"]);
        return error is null
            ? null
            : new RealSystemException(
                "network",
                "cannot create a network namespace: " + error,
                "'network: own' needs util-linux, iproute2, and root or unprivileged user namespaces"
            );
    }

    /// <summary>
    /// Runs a command and returns its error, or null. Blocks, because the simulation still controls the
    /// thread pool.
    /// </summary>
    private static string? RunAndGetError(string[] arguments)
    {
        ProcessTextOutput output = Process.RunAndCaptureText("/usr/bin/env", arguments);
        return output.ExitStatus.ExitCode == 0 ? null : output.StandardError.Trim();
    }

    [DllImport("libc", EntryPoint = "memfd_create")]
    private static extern int CreateMemoryFile([MarshalAs(UnmanagedType.LPUTF8Str)] string name, uint flags);

    [DllImport("libc", EntryPoint = "dup2")]
    private static extern int Duplicate(SafeFileHandle file, int descriptor);

    [DllImport("libc", EntryPoint = "execvp")]
    private static extern int Execute(
        [MarshalAs(UnmanagedType.LPUTF8Str)] string program,
        [MarshalAs(UnmanagedType.LPArray, ArraySubType = UnmanagedType.LPStr)] string?[] arguments
    );
}
