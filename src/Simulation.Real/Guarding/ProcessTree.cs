using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Simulation.Real.Guarding;

/// <summary>
/// Signals a process and its descendants. PIDs can be reused, so a process is identified by its PID and its
/// start time.
/// </summary>
internal static class ProcessTree
{
    private const int KillSignal = 9;
    private const int TerminateSignal = 15;

    /// <summary>
    /// The index of <c>starttime</c> in <c>/proc/PID/stat</c>, counted from the state field.
    /// </summary>
    private const int StartTimeField = 19;

    /// <summary>The index of <c>utime</c>, which <c>stime</c>, <c>cutime</c> and <c>cstime</c> follow.</summary>
    private const int UserTimeField = 11;

    /// <summary>The unit of those fields: USER_HZ is 100 on the architectures that .NET supports.</summary>
    private static readonly TimeSpan ClockTick = TimeSpan.FromMilliseconds(10);

    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(10);

    private static int StopSignal => OperatingSystem.IsMacOS() ? 17 : 19;

    private static int ContinueSignal => OperatingSystem.IsMacOS() ? 19 : 18;

    /// <summary>Kills a process and its descendants, and waits until they have exited.</summary>
    public static void Kill(int root)
    {
        List<TreeNode> all = WithDescendants(root);
        if (!OperatingSystem.IsLinux())
        {
            KillByRuntime(root);
        }

        long startedAt = Stopwatch.GetTimestamp();
        while (all.Exists(IsRunning) && Stopwatch.GetElapsedTime(startedAt) < ExitTimeout)
        {
            // Include children that were started since the last scan.
            all = [.. all.Union(all.Where(IsRunning).SelectMany(one => WithDescendants(one.Number)))];
            if (!OperatingSystem.IsWindows())
            {
                SignalAll(all, KillSignal);
            }

            Thread.Sleep(2);
        }
    }

    /// <summary>Kills a process and its descendants, unless its PID has been reused.</summary>
    public static void Kill(ProcessIdentity process)
    {
        if (IsRunning(process))
        {
            Kill(process.Number);
        }
    }

    /// <summary>Returns the PID and start time of a process.</summary>
    public static ProcessIdentity IdentityOf(int process) => new(process, StartTimeOf(process) ?? "");

    public static bool IsRunning(ProcessIdentity process) => StartTimeOf(process.Number) == process.Birth;

    /// <summary>Sends SIGTERM to a process, or to its only child if the process is a wrapper.</summary>
    public static void Terminate(int root, bool isWrapped) =>
        SignalAll([.. WithDescendants(root).Skip(isWrapped ? 1 : 0).Take(1)], TerminateSignal);

    /// <summary>Sends SIGSTOP to a process and its descendants.</summary>
    public static void Pause(int root) => SignalAll(WithDescendants(root), StopSignal);

    /// <summary>Sends SIGCONT to a process and its descendants.</summary>
    public static void Resume(int root) => SignalAll(WithDescendants(root), ContinueSignal);

    /// <summary>Returns whether a process exists and is not a zombie.</summary>
    public static bool IsRunning(int process) => StartTimeOf(process) is not null;

    /// <summary>Returns the CPU time of a process and its descendants, even exited ones. Requires Linux.</summary>
    public static TimeSpan CpuTimeOf(int root) =>
        ClockTick
        * WithDescendants(root)
            .SelectMany(one => ReadStatFields(one.Number)?.Skip(UserTimeField).Take(4) ?? [])
            .Sum(ticks => long.Parse(ticks, CultureInfo.InvariantCulture));

    private static bool IsRunning(TreeNode one) => StartTimeOf(one.Number) == one.Birth;

    private static void KillByRuntime(int root)
    {
        try
        {
            using var process = Process.GetProcessById(root);
            process.Kill(entireProcessTree: true);
        }
        catch (Exception gone)
            when (gone is ArgumentException or InvalidOperationException or AggregateException)
        {
            // The process has already exited.
        }
    }

    private static void SignalAll(List<TreeNode> all, int signal)
    {
        foreach (TreeNode one in all.Where(IsRunning))
        {
            // The call fails if the process has just exited, which is harmless.
            _ = Signal(one.Number, signal);
        }
    }

    /// <summary>Returns a process and, on Linux, its descendants, parents first.</summary>
    private static List<TreeNode> WithDescendants(int root)
    {
        if (StartTimeOf(root) is not { } startTime)
        {
            return [];
        }

        List<TreeNode> found = [new(root, startTime)];
        if (!OperatingSystem.IsLinux())
        {
            return found;
        }

        List<(TreeNode Relative, int Parent)> all =
        [
            .. Directory.GetDirectories("/proc").Select(ReadNode).OfType<(TreeNode, int)>(),
        ];
        for (int index = 0; index < found.Count; index++)
        {
            found.AddRange(all.Where(one => one.Parent == found[index].Number).Select(one => one.Relative));
        }

        return found;
    }

    private static (TreeNode Relative, int Parent)? ReadNode(string folder) =>
        int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out int number)
        && ReadStatFields(number) is { } fields
            ? (
                new TreeNode(number, fields[StartTimeField]),
                int.Parse(fields[1], CultureInfo.InvariantCulture)
            )
            : null;

    private static string? StartTimeOf(int process)
    {
        if (OperatingSystem.IsLinux())
        {
            return ReadStatFields(process)?[StartTimeField];
        }

        try
        {
            using var found = Process.GetProcessById(process);
            return found.HasExited ? null : found.StartTime.Ticks.ToString(CultureInfo.InvariantCulture);
        }
        catch (Exception gone) when (gone is ArgumentException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>
    /// Returns the fields of <c>/proc/PID/stat</c> from the state on, or null if the process has exited.
    /// </summary>
    private static string[]? ReadStatFields(int process)
    {
        try
        {
            string line = File.ReadAllText($"/proc/{process}/stat");
            string[] fields = line[(line.LastIndexOf(')') + 2)..].Split(' ');
            return fields[0] is "Z" or "X" ? null : fields;
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>
    /// Detaches this process and its future children from the terminal's process group. Ctrl+C must reach
    /// only simlab, which needs its servers until the last operation has completed.
    /// </summary>
    public static void LeaveTerminal()
    {
        if (!OperatingSystem.IsWindows())
        {
            // Linux schedules each session as a group, so a new session would cancel the effect of 'nice'.
            _ = Niceness(0, 0) == 0 ? BeginSession() : BeginGroup(0, 0);
        }
    }

    [DllImport("libc", EntryPoint = "setsid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int BeginSession();

    [DllImport("libc", EntryPoint = "setpgid")]
    private static extern int BeginGroup(int process, int group);

    [DllImport("libc", EntryPoint = "getpriority")]
    private static extern int Niceness(int kind, int process);

    [DllImport("libc", EntryPoint = "kill")]
    private static extern int Signal(int process, int signal);

    private readonly record struct TreeNode(int Number, string Birth);
}
