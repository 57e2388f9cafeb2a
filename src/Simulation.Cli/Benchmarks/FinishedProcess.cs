using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Simulation.Cli.Benchmarks;

/// <summary>The output and timing of a process that has exited.</summary>
/// <param name="ExitCode">The exit code, or <see cref="NotStartedExitCode"/> if the program was not found.</param>
/// <param name="Output">The standard output.</param>
/// <param name="Error">The standard error.</param>
/// <param name="WallSeconds">The wall-clock time from start to exit.</param>
/// <param name="ProcessorSeconds">The CPU time of the process and its children, or 0 except on Linux.</param>
internal sealed record FinishedProcess(
    int ExitCode,
    string Output,
    string Error,
    double WallSeconds,
    double ProcessorSeconds
)
{
    /// <summary>The exit code that shells use for "command not found".</summary>
    public const int NotStartedExitCode = 127;

    private const int RusageChildren = -1;

    /// <summary>
    /// The time after which a process is killed, so that one hung tool does not block the rest.
    /// </summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);

    private static readonly TimeSpan MemoryInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The peak resident memory of the process, as last read while it was running.</summary>
    public long PeakBytes { get; init; }

    /// <summary>
    /// Runs a program until it exits. It must not leave children that keep its output open.
    /// </summary>
    public static FinishedProcess Run(ProcessStartInfo start)
    {
        start.UseShellExecute = false;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        double cpuBefore = ChildCpuSeconds();
        var watch = Stopwatch.StartNew();
        using Process process = new() { StartInfo = start };
        try
        {
            process.Start();
        }
        catch (Win32Exception missing)
        {
            return new FinishedProcess(NotStartedExitCode, "", missing.Message, 0, 0);
        }

        Task<(string, string)> outputs = process.ReadAllTextAsync();
        long peakBytes = 0;
        while (!process.WaitForExit(MemoryInterval))
        {
            peakBytes = Math.Max(peakBytes, PeakBytesOf(process));
            if (watch.Elapsed > Timeout)
            {
                process.Kill(entireProcessTree: true);
            }
        }

        (string output, string error) = outputs.GetAwaiter().GetResult();
        return new FinishedProcess(
            process.ExitCode,
            output,
            error,
            watch.Elapsed.TotalSeconds,
            ChildCpuSeconds() - cpuBefore
        )
        {
            PeakBytes = peakBytes,
        };
    }

    /// <summary>Returns 0 if the process has just exited.</summary>
    private static long PeakBytesOf(Process process)
    {
        try
        {
            process.Refresh();
            return Math.Max(process.PeakWorkingSet64, process.WorkingSet64);
        }
        catch (Exception exited) when (exited is InvalidOperationException or Win32Exception)
        {
            return 0;
        }
    }

    /// <summary>Returns the total CPU seconds of all child processes that have exited.</summary>
    /// <remarks>.NET reports the CPU time of a process only while it is running.</remarks>
    private static double ChildCpuSeconds()
    {
        if (!OperatingSystem.IsLinux())
        {
            return 0;
        }

        // struct rusage: seconds and microseconds of user time and of system time, then 14 unused fields.
        long[] usage = new long[18];
        return ReadUsage(RusageChildren, usage) == 0
            ? usage[0] + usage[2] + ((usage[1] + usage[3]) / 1e6)
            : 0;
    }

    [DllImport("libc", EntryPoint = "getrusage")]
    private static extern int ReadUsage(int who, [Out] long[] usage);
}
