using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Simulation.Campaigns;
using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Experiments.Sweeps;

/// <summary>
/// Runs trials in a child process, so that a trial that hangs, crashes or runs out of memory does not affect
/// the others.
/// </summary>
/// <param name="spec">The sweep's specification.</param>
/// <param name="warn">Receives the name of user code that had to be aborted when the slot was closed.</param>
internal sealed class TrialProcess(SweepBrief spec, Action<string> warn) : IDisposable
{
    /// <summary>The child's exit code when it runs out of memory.</summary>
    public const int OutOfMemoryExit = 12;

    /// <summary>The number of attempts for a trial that ends its process.</summary>
    public const int AttemptsMax = 2;

    /// <summary>The signature of a trial that crashed its process instead of throwing an exception.</summary>
    public const string CrashMessage = "the process of the trial crashed";

    /// <summary>The input line that asks the process to stop its trial and exit.</summary>
    public const string StopRequest = "stop";

    /// <summary>The exit codes of SIGABRT and SIGSEGV, by which the runtime reports a crash.</summary>
    private static readonly int?[] CrashExitCodes = [134, 139];

    /// <summary>Long enough for the process's watchdog to abort user code and report its name.</summary>
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(10);

    /// <summary>How long a process may take to exit after it has closed its output.</summary>
    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private ChildProcess? _process;
    private bool _isClosed;
    private bool _hasTimedOut;

    /// <summary>The error message of the most recently started process.</summary>
    private volatile ErrorMessage _error = new();

    /// <summary>Runs trials in sequence. A trial that hangs or crashes also gets a result.</summary>
    /// <remarks>All trial numbers are sent at once, so that the child does not wait between trials.</remarks>
    /// <param name="trials">The trial numbers, each with its maximum number of attempts.</param>
    /// <exception cref="OperationCanceledException">The slot was closed.</exception>
    public TrialResult[] Run(IReadOnlyList<(int Trial, int Tries)> trials)
    {
        var results = new TrialResult[trials.Count];
        using Timer limit = new(_ => OnTimeout());
        int done = 0;
        int attempt = 0;
        bool isSent = false;
        while (done < trials.Count)
        {
            isSent = isSent || SendTrials(trials.Skip(done));
            if (ReadResult(limit) is { } result)
            {
                results[done++] = result;
                attempt = 0;
                if (result.Verdict == TrialVerdict.Error)
                {
                    Stop();
                    isSent = false;
                }

                continue;
            }

            (TrialVerdict verdict, string because) = ClassifyExit();
            Stop();
            isSent = false;
            if (++attempt == trials[done].Tries)
            {
                results[done] = GiveUp(trials[done].Trial, verdict, because);
                done++;
                attempt = 0;
            }
        }

        return results;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_lock)
        {
            _isClosed = true;
        }

        if (StopUserCode(_process) is { } aborted)
        {
            warn(aborted);
        }

        Stop();
    }

    private TrialResult GiveUp(int trial, TrialVerdict verdict, string because)
    {
        string words = _error.Text is { } message ? $": {message}" : "";
        return TrialResults.Masked(
            new(trial, verdict, "", "", because, $"{because} {AttemptsMax} times{words}", 0)
        );
    }

    private bool SendTrials(IEnumerable<(int Trial, int Tries)> trials)
    {
        _hasTimedOut = false;
        ChildProcess process = EnsureStarted();
        foreach ((int trial, _) in trials)
        {
            process.Send(trial.ToString(CultureInfo.InvariantCulture));
        }

        return true;
    }

    /// <summary>Waits for the next result. Returns null if the process exited or was killed.</summary>
    private TrialResult? ReadResult(Timer limit)
    {
        try
        {
            limit.Change(spec.TrialMilliseconds, Timeout.Infinite);
            string? line = _process?.ReadLine();
            return line is null ? null : JsonSerializer.Deserialize(line, CampaignJson.Default.TrialResult);
        }
        catch (JsonException)
        {
            return null;
        }
        finally
        {
            limit.Change(Timeout.Infinite, Timeout.Infinite);
        }
    }

    private (TrialVerdict Verdict, string Because) ClassifyExit()
    {
        ChildProcess? process = _process;
        int? exit = process?.WaitForExit(ExitTimeout);
        process?.ErrorsRead.Wait(ExitTimeout);
        if (_hasTimedOut)
        {
            return (TrialVerdict.Unknown, $"the trial did not end within {spec.TrialMilliseconds / 1000} s");
        }

        // The command line exits with Unknown if an allocation fails outside a trial.
        if (
            exit is OutOfMemoryExit or (int)ExitCode.Unknown
            || _error.Text?.StartsWith("Out of memory", StringComparison.Ordinal) == true
        )
        {
            return (TrialVerdict.Unknown, $"the trial needs more than {spec.TrialMebibytes} MiB of memory");
        }

        return CrashExitCodes.Contains(exit) || exit == (int)ExitCode.LabBug
            ? (TrialVerdict.Error, CrashMessage)
            : (TrialVerdict.Unknown, "the process of the trial ended");
    }

    private void OnTimeout()
    {
        _hasTimedOut = true;
        ChildProcess? process = _process;
        StopUserCode(process);
        process?.Kill();
    }

    /// <summary>Asks a process with user code to exit. Returns its message if it had to abort that code.</summary>
    private string? StopUserCode(ChildProcess? process)
    {
        if (process is null || spec.ExtensionHashes is null)
        {
            return null;
        }

        process.Send(StopRequest);
        process.ErrorsRead.Wait(StopTimeout);
        return _error.IsOwn ? _error.Text : null;
    }

    /// <summary>Returns the child process, starting it if necessary.</summary>
    private ChildProcess EnsureStarted()
    {
        lock (_lock)
        {
            // A process started after the slot is closed would never be killed.
            if (_isClosed)
            {
                throw new OperationCanceledException("the slot is closed");
            }

            if (_process is { } running)
            {
                return running;
            }

            _error = new ErrorMessage();
            _process = new ChildProcess(CreateStartInfo(spec), _error.Consider);
            _process.Send(spec.Write());
            return _process;
        }
    }

    private static ProcessStartInfo CreateStartInfo(SweepBrief spec)
    {
        ProcessStartInfo start = SimlabExecutable.CreateStartInfo("slot", []);
        start.Environment["DOTNET_GCHeapHardLimit"] = (spec.TrialMebibytes << 20).ToString(
            "X",
            CultureInfo.InvariantCulture
        );
        return start;
    }

    private void Stop()
    {
        ChildProcess? process;
        lock (_lock)
        {
            process = _process;
            _process = null;
        }

        process?.Dispose();
    }

    /// <summary>Keeps simlab's own error message if there is one, and otherwise the first line.</summary>
    private sealed class ErrorMessage
    {
        private volatile string? _text;

        public string? Text => _text;

        public bool IsOwn => IsFromSimlab(_text);

        public void Consider(string line)
        {
            if (_text is null ? line.Trim().Length > 0 : IsFromSimlab(line))
            {
                _text = line.Trim();
            }
        }

        private static bool IsFromSimlab(string? line) =>
            line?.StartsWith("simlab: ", StringComparison.Ordinal) == true;
    }
}
