using System.Diagnostics;
using System.Reflection;
using System.Runtime.ExceptionServices;
using Simulation.Cli.Invocation;
using Simulation.Components.Extensions;
using Simulation.Experiments.Invocation;
using Simulation.Kernel;

namespace Simulation.Cli.Lab;

/// <summary>
/// Supervises one load or run of a scenario, and aborts it if user code ignores Ctrl+C, SIGTERM or the time limit.
/// </summary>
/// <remarks>
/// The watchdog cancels the event loop and then interrupts the thread, whose exception shows where it was waiting.
/// Neither stops code that spins or is in a system call, so the watchdog then abandons the thread and ends the
/// command in its place. It never aborts a thread: on Linux, .NET often crashes if that thread is computing.
/// </remarks>
internal sealed class UserCodeWatchdog
{
    private const int ProcessSamples = 200;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Shell _shell;
    private readonly Simulator? _simulator;
    private readonly Thread _workerThread = Thread.CurrentThread;
    private readonly TaskCompletionSource _workFinished = new();
    private UserCodeGate? _gate;
    private volatile string? _stuckCode;
    private volatile string? _stuckProcess;
    private volatile bool _isAborting;
    private volatile Phase _phase;

    /// <summary>Creates a watchdog for the calling thread.</summary>
    /// <param name="shell">The source of interrupts and of the time limit.</param>
    /// <param name="simulator">The thread's simulator for a run, or null for a load.</param>
    public UserCodeWatchdog(Shell shell, Simulator? simulator) => (_shell, _simulator) = (shell, simulator);

    private enum Phase
    {
        Working,
        Interrupting,
        Interrupted,
        Abandoned,
        Finished,
    }

    /// <summary>How long the work may continue after a stop is requested.</summary>
    private TimeSpan GracePeriod => TimeSpan.FromSeconds(_shell.IsInterrupted ? 0.4 : 2);

    /// <summary>How long the work may continue after its thread is interrupted.</summary>
    private TimeSpan AbortTimeout => TimeSpan.FromSeconds(_shell.IsInterrupted ? 1 : 2);

    private CommandFailure Failure =>
        new(
            _shell.Stop.Exit,
            _stuckCode is { } culprit
                ? $"aborted user code that did not stop when asked to: {culprit}"
                : "aborted a scenario that did not stop when asked to"
                    + (_stuckProcess is null ? "" : $", in process {_stuckProcess}")
                    + "; it uses this user code: "
                    + string.Join(", ", _gate!.Classes.Concat(_gate.Files.Select(file => file.Path)))
        );

    /// <summary>Calls the work on this thread. Nothing is aborted unless it calls <see cref="Watch"/>.</summary>
    /// <exception cref="CommandFailure">The work was aborted. The message names the user code.</exception>
    public T Run<T>(Func<T> work)
    {
        try
        {
            T result = work();
            return _isAborting ? throw new OperationCanceledException() : result;
        }
        catch (Exception) when (_isAborting)
        {
            throw Failure;
        }
        finally
        {
            Finish();
        }
    }

    /// <summary>Starts watching, because the code that a gate has loaded is about to run.</summary>
    public void Watch(UserCodeGate gate)
    {
        if (_gate is null && !_workFinished.Task.IsCompleted)
        {
            _gate = gate;
            _shell.Stop.DelayExit();

            // A timer would need the thread pool, which a simulation takes over.
            new Thread(Supervise) { IsBackground = true, Name = "user code watchdog" }.Start();
        }
    }

    private void Supervise()
    {
        while (!_shell.Stop.IsStopped)
        {
            if (_workFinished.Task.Wait(PollInterval))
            {
                return;
            }
        }

        if (_workFinished.Task.Wait(GracePeriod))
        {
            return;
        }

        _stuckCode = SampleRunningProcess();
        _stuckProcess = _simulator?.RunningProcessName;
        _isAborting = true;
        AppDomain.CurrentDomain.FirstChanceException += OnException;
        _simulator?.CallOff();
        _workFinished.Task.Wait(PollInterval);
        InterruptWait();
        _workFinished.Task.Wait(AbortTimeout);
        AppDomain.CurrentDomain.FirstChanceException -= OnException;
        if (TryAdvance(Phase.Interrupted, Phase.Abandoned))
        {
            _shell.ExitWithoutStuckThread(Failure);
        }
    }

    private bool TryAdvance(Phase from, Phase to) =>
        Interlocked.CompareExchange(ref _phase, to, from) == from;

    /// <summary>Wakes the worker if it sleeps or waits for a lock or task.</summary>
    private void InterruptWait()
    {
        if (TryAdvance(Phase.Working, Phase.Interrupting))
        {
            _workerThread.Interrupt();
            _phase = Phase.Interrupted;
        }
    }

    /// <summary>Ends the supervision. Never returns on an abandoned thread, whose command is already ending.</summary>
    private void Finish()
    {
        if (!TryAdvance(Phase.Working, Phase.Finished))
        {
            while (!TryAdvance(Phase.Interrupted, Phase.Finished))
            {
                SleepAndClearInterrupt();
            }

            // An interrupt that the work did not receive must not hit the command's next wait.
            SleepAndClearInterrupt();
        }

        _workFinished.SetResult();
    }

    private static void SleepAndClearInterrupt()
    {
        try
        {
            Thread.Sleep(1);
        }
        catch (ThreadInterruptedException)
        {
            // The interrupt is now cleared.
        }
    }

    /// <summary>Finds a user's process that returns from each handler but keeps the event loop busy.</summary>
    private string? SampleRunningProcess()
    {
        for (int sample = 0; _simulator is not null && sample < ProcessSamples; sample++)
        {
            if (_simulator.RunningProcessType is { } type && IsUserCode(type))
            {
                return type.FullName;
            }

            Thread.Sleep(1);
        }

        return null;
    }

    /// <summary>Runs on the interrupted thread, before its stack is unwound.</summary>
    private void OnException(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (Thread.CurrentThread != _workerThread || thrown.Exception is not ThreadInterruptedException)
        {
            return;
        }

        AppDomain.CurrentDomain.FirstChanceException -= OnException;
        MethodBase? method = new StackTrace()
            .GetFrames()
            .Select(frame => frame.GetMethod())
            .FirstOrDefault(method => method?.DeclaringType is { } type && IsUserCode(type));
        _stuckCode = method is null ? _stuckCode : NameOf(method);
    }

    private bool IsUserCode(Type type) => _gate!.Assemblies.Contains(type.Assembly);

    /// <summary>Returns the type and method name, without the names generated for lambdas and async methods.</summary>
    private static string NameOf(MethodBase method)
    {
        Type type = method.DeclaringType!;
        while (type.Name.StartsWith('<') && type.DeclaringType is { } outer)
        {
            type = outer;
        }

        return method is ConstructorInfo ? $"the constructor of {type.FullName}"
            : type != method.DeclaringType || method.Name.StartsWith('<') ? type.FullName!
            : $"{type.FullName}.{method.Name}";
    }
}
