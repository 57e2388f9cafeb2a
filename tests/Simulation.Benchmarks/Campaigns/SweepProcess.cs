using System.ComponentModel;
using System.Diagnostics;
using Simulation.Testing;

namespace Simulation.Benchmarks.Campaigns;

/// <summary>A <c>simlab</c> sweep or worker process, started as a user would start it.</summary>
internal sealed class SweepProcess : IDisposable
{
    private const int PollMilliseconds = 20;

    /// <summary>The CLI's own release build. The copy next to the benchmarks is not precompiled.</summary>
    private static readonly string Program = Repository.PathOf(
        "src",
        "Simulation.Cli",
        "bin",
        "Release",
        "net11.0",
        "simlab"
    );

    private readonly Process _process;
    private volatile string _lastLine = "";

    /// <summary>Starts a command on all cores.</summary>
    public SweepProcess(params string[] words)
        : this(Environment.ProcessorCount, words) { }

    /// <summary>Starts a command pinned to the given number of cores.</summary>
    public SweepProcess(int cores, params string[] words)
    {
        ProcessStartInfo start = new("taskset")
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.ArgumentList.Add("--cpu-list");
        start.ArgumentList.Add($"0-{cores - 1}");
        start.ArgumentList.Add(Program);
        Array.ForEach(words, start.ArgumentList.Add);
        _process = Process.Start(start)!;
        _process.OutputDataReceived += (_, line) => _lastLine = line.Data ?? _lastLine;
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>The last line of standard output.</summary>
    public string LastLine => _lastLine;

    /// <summary>The CPU time at the last poll. It cannot be read after the process exits.</summary>
    public TimeSpan CpuTime { get; private set; }

    /// <summary>Waits for the process to exit, and throws unless every trial passed.</summary>
    public void Finish()
    {
        while (!_process.WaitForExit(PollMilliseconds))
        {
            try
            {
                CpuTime = _process.TotalProcessorTime;
            }
            catch (Exception ended) when (ended is InvalidOperationException or Win32Exception)
            {
                // The process exited after the last wait.
            }
        }

        if (_process.ExitCode != 0)
        {
            throw new InvalidOperationException($"simlab exited with code {_process.ExitCode}");
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill(entireProcessTree: true);
            _process.WaitForExit();
        }

        _process.Dispose();
    }
}
