using System.Collections.Concurrent;
using System.Diagnostics;
using Simulation.Testing;

namespace Simulation.Campaigns.Tests;

/// <summary>Runs <c>simlab</c> in a child process.</summary>
internal sealed class SimlabProcess : IDisposable
{
    private readonly Process _process;
    private readonly Task<string> _stdout;
    private readonly ConcurrentQueue<string?> _stderr = new();

    private SimlabProcess(Process process)
    {
        _process = process;
        _stdout = process.StandardOutput.ReadToEndAsync();
        process.ErrorDataReceived += (_, line) => _stderr.Enqueue(line.Data);
        process.BeginErrorReadLine();
    }

    /// <summary>Starts <c>simlab</c> with the given arguments.</summary>
    public static SimlabProcess Start(params string[] arguments) =>
        new(SimlabProgram.Start(SimlabProgram.LauncherCommand(arguments)));

    /// <summary>Starts a sweep that writes its results to a folder.</summary>
    public static SimlabProcess Sweep(string scenario, string seeds, string folder, params string[] more) =>
        Start(["sweep", scenario, "--seeds", seeds, "--out", folder, .. more]);

    /// <summary>Returns the child processes that run trials.</summary>
    public IReadOnlyList<Process> Slots() =>
        [
            .. Process
                .GetProcessesByName("simlab")
                .Where(process => process.Id != _process.Id && ParentOf(process) == _process.Id),
        ];

    /// <summary>Waits until the given number of trial processes are running.</summary>
    public IReadOnlyList<Process> AwaitSlots(int count)
    {
        IReadOnlyList<Process> slots = [];
        Cluster.WaitFor(
            () => _process.HasExited || (slots = Slots()).Count == count,
            $"it does not have {count} slots"
        );
        Assert.False(_process.HasExited, $"it has ended: {Stderr}");
        return slots;
    }

    /// <summary>The standard error output so far. It is complete after <see cref="Finish"/>.</summary>
    public string Stderr => string.Join('\n', _stderr);

    /// <summary>Kills the process and its children, as a power failure would.</summary>
    public void Kill()
    {
        _process.Kill(entireProcessTree: true);
        _process.WaitForExit();
    }

    /// <summary>Kills only this process. Its children must exit on their own.</summary>
    public void KillParentOnly()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    /// <summary>Suspends the process, but not its children, with SIGSTOP.</summary>
    public void Stop() => Signal("STOP");

    /// <summary>Resumes the process with SIGCONT.</summary>
    public void Continue() => Signal("CONT");

    /// <summary>Sends the named signal to the process.</summary>
    public void Signal(string signal)
    {
        using var kill = Process.Start("kill", [$"-{signal}", $"{_process.Id}"]);
        kill.WaitForExit();
    }

    /// <summary>Waits for the process to exit and returns its standard output and exit code.</summary>
    public (string Said, int Exit) Finish()
    {
        Assert.True(_stdout.Wait(SimlabProgram.HangTimeout), "it did not end");
        _process.WaitForExit();
        return (_stdout.Result, _process.ExitCode);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (!_process.HasExited)
        {
            Kill();
        }

        _process.Dispose();
    }

    private static int ParentOf(Process process)
    {
        try
        {
            string stat = File.ReadAllText($"/proc/{process.Id}/stat");
            return int.Parse(stat[(stat.LastIndexOf(')') + 2)..].Split(' ')[1]);
        }
        catch (IOException)
        {
            return 0;
        }
    }
}
