using System.Reflection;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using Simulation.Applications.Sockets;
using Simulation.Applications.Threading;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Runtime;

namespace Simulation.Applications.Processes;

/// <summary>
/// One incarnation of an application. It is an ordinary process of the kernel, so every fault applies to it. Its
/// callbacks only queue work, which <see cref="ProcessScheduler"/> then runs on the application's threads.
/// </summary>
internal sealed class ApplicationProcess(ApplicationHost host, ApplicationOptions options)
    : Process,
        IThreadOwner
{
    private const int AbortedExitCode = 128 + 6;
    private const int TerminatedExitCode = 128 + 15;

    /// <summary>The frames of the engine and of the reflection call to Main, which a real process lacks.</summary>
    private static readonly string[] HiddenFrames =
    [
        "Simulation.Applications.Processes.",
        "Simulation.Applications.Threading.",
        "System.Reflection.",
        "System.RuntimeMethodHandle.",
        "System.Threading.ThreadPoolWorkQueue.",
        "InvokeStub_",
    ];

    private readonly BackgroundServiceMonitor _services = new();
    private ProcessStatics _statics = null!;
    private bool _isTerminating;
    private bool _isExiting;
    private bool _isReleased;
    private bool _restartsAfterDrain;

    /// <summary>The process of the calling thread, which must be an application thread.</summary>
    public static ApplicationProcess Current => (ApplicationProcess)SimThread.Current.Process.Owner;

    /// <summary>The process of the calling thread, or null if it is not an application thread.</summary>
    public static ApplicationProcess? CurrentOrNull =>
        SimThread.CurrentOrNull?.Process.Owner as ApplicationProcess;

    public ApplicationHost Host => host;

    public ProcessRef Ref => Address;

    public Node Node => Address.Node;

    public ProcessScheduler Threads { get; private set; } = null!;

    public ProcessEnvironment Environment { get; private set; } = null!;

    public ProcessConsole Console { get; private set; } = null!;

    public ProcessHandles Handles { get; } = new();

    public ProcessArrays Arrays { get; } = new();

    public ProcessSwitches Switches { get; private set; } = null!;

    /// <summary>The node's uptime at the start of the run.</summary>
    public SimDuration FirstUptime { get; private set; }

    /// <summary>The handlers of SIGTERM, in the order of their registration.</summary>
    public List<(object Registration, Action<PosixSignalContext> Handler)> TerminationHandlers { get; } = [];

    /// <summary>The handlers of <see cref="AppDomain.ProcessExit"/>.</summary>
    public EventHandler? ExitHandlers { get; set; }

    /// <summary>The handlers of <see cref="AppDomain.UnhandledException"/>.</summary>
    public UnhandledExceptionEventHandler? UnhandledExceptionHandlers { get; set; }

    /// <summary>The handlers of <see cref="AppDomain.FirstChanceException"/>.</summary>
    public EventHandler<FirstChanceExceptionEventArgs>? FirstChanceHandlers { get; set; }

    /// <summary>The exception holders of the tasks that have failed, or null if they are not recorded.</summary>
    public List<object>? TaskFailures { get; } = options.RecordsTaskFailures ? [] : null;

    /// <summary>Whether the process has crashed or exited.</summary>
    public bool HasEnded => Threads.HasEnded;

    internal override bool HasProgramExited => Threads is { HasEnded: true };

    /// <summary>Sends a message through the simulated network, from an application thread.</summary>
    public void SendMessage(ProcessRef target, object message)
    {
        using var _ = HookTable.Suspend();
        if (!HasEnded)
        {
            Send(target, message);
        }
    }

    /// <summary>Runs an action on the simulation thread as soon as the process's threads wait.</summary>
    public void RunOnSimulationThread(Action action)
    {
        if (!HasEnded)
        {
            host.Scheduler.Defer(action);
        }
    }

    /// <summary>Sends SIGTERM, which ends the process unless a handler cancels it.</summary>
    public void Terminate()
    {
        if (HasEnded)
        {
            return;
        }

        _isTerminating = true;
        Threads.StartThread(".NET Signal Handler", () =>
        {
            var context = new PosixSignalContext(PosixSignal.SIGTERM);
            foreach (var registration in Enumerable.Reverse(TerminationHandlers.ToArray()))
            {
                registration.Handler(context);
            }

            if (!context.Cancel)
            {
                Stop(TerminatedExitCode, failure: null);
            }
        });
    }

    /// <summary>Runs the exit handlers and ends the process, from an application thread.</summary>
    public void ExitWith(int exitCode)
    {
        if (!_isExiting && !HasEnded)
        {
            _isExiting = true;
            ExitHandlers?.Invoke(AppDomain.CurrentDomain, EventArgs.Empty);
        }

        Stop(exitCode, failure: null);
    }

    /// <summary>Ends the process because of a fatal error, from an application thread.</summary>
    public void Fail(string heading, string failure)
    {
        Console.WriteError($"{heading} {failure}\n");
        Stop(AbortedExitCode, failure);
    }

    /// <summary>Ends the process at once, from an application thread. The thread is unwound at its next wait.</summary>
    public void Stop(int exitCode, string? failure)
    {
        if (HasEnded)
        {
            return;
        }

        Console.Close();
        Threads.End();
        var exit = new ApplicationExit(
            World.Loop.Now,
            Node.Name,
            Ref.Name,
            exitCode,
            failure ?? (_isTerminating ? null : _services.Failure),
            _isTerminating
        );
        host.Scheduler.Defer(() => OnExited(exit));
    }

    /// <summary>Frees what the operating system would free, and unwinds the threads.</summary>
    /// <param name="closesSockets">False at the end of the run, when nothing more may be sent.</param>
    public void Release(bool closesSockets)
    {
        if (_isReleased)
        {
            return;
        }

        _isReleased = true;
        host.OnStopped(this);
        Console.Close();
        Threads.End();

        // The handles are closed first, because catch and finally blocks run while the threads unwind.
        _statics.Use(() => Handles.CloseAll(closesSockets));
        Threads.UnwindThreads();
        if (closesSockets)
        {
            // Another process of the node may wait for a mutex that one of the threads held.
            host.Scheduler.Waiters.WakeAll(WaitList.AnyHandle);
        }
    }

    public override string? Describe() => HasProgramExited ? "exited" : null;

    void IThreadOwner.OnThreadEntered() => _statics.Enter();

    void IThreadOwner.OnUnhandledException(Exception exception)
    {
        if (HasEnded)
        {
            return;
        }

        string description = exception.GetType().ToString();
        try
        {
            description = Describe(exception);
            UnhandledExceptionHandlers?.Invoke(
                AppDomain.CurrentDomain,
                new UnhandledExceptionEventArgs(exception, true)
            );
        }
        catch (Exception second)
        {
            Console.WriteError($"A handler of the unhandled exception threw {second.GetType()}.\n");
        }

        Fail("Unhandled exception.", description);
    }

    internal override void OnKilled() => Release(closesSockets: true);

    protected override void OnStart()
    {
        ulong seed = Random.NextBits();
        Threads = new ProcessScheduler(host.Scheduler, Address, this, seed);
        Switches = new ProcessSwitches(this, options, seed);
        FirstUptime = host.FirstUptimeOf(Node);
        Environment = new ProcessEnvironment(options, Node.Name);
        _statics = new ProcessStatics(Environment);
        Console = new ProcessConsole(AddLine);
        host.OnStarted(this);
        CreateDrainTimer(OnDrainDue);

        // The incarnations in a slot are numbered -1, -2 and so on.
        SimDuration delay = Math.Abs(Address.Incarnation) == 1 ? options.StartAfter : SimDuration.Zero;
        Threads.SetTimer(Threads.Now + delay, Start);
    }

    protected override void OnStop() => Terminate();

    /// <summary>Handles a change of <see cref="Node.IsDraining"/>. The process has no other kernel timer.</summary>
    private void OnDrainDue()
    {
        // A delegate is part of the test, and keeps running unless it handles the signal.
        if (Node.IsDraining && !_isTerminating && (options.Body is null || TerminationHandlers.Count > 0))
        {
            Terminate();
        }
        else if (!Node.IsDraining && _restartsAfterDrain)
        {
            _restartsAfterDrain = false;
            Exit(SimDuration.Zero);
        }
    }

    protected override void OnMessage(ProcessRef source, object message) =>
        Post(options.OnMessage, source, message);

    protected override void OnRefused(ProcessRef target, object message) =>
        Post(options.OnRefused, target, message);

    protected override void OnConnected(Connection connection) =>
        (connection.Owner as TcpStream)?.OnConnected();

    protected override void OnReset(Connection connection)
    {
        (connection.Owner as TcpStream)?.OnDisconnected();
        (connection.Owner as IConnectionOwner)?.OnReset();
    }

    protected override void OnMessage(Connection connection, object message)
    {
        if (connection.Owner is TcpStream stream)
        {
            stream.OnData((TcpData)message);
        }
        else if (connection.Owner is IConnectionOwner owner)
        {
            owner.OnMessage(message);
        }
        else
        {
            OnMessage(connection.Remote, message);
        }
    }

    /// <summary>Formats an exception with the frames of libraries, which applications do not see.</summary>
    private static string Describe(Exception exception)
    {
        using var _ = HookTable.Suspend();
        IEnumerable<string> lines = exception
            .ToString()
            .Split('\n')
            .Where(line =>
                !HiddenFrames.Any(prefix => line.StartsWith($"   at {prefix}", StringComparison.Ordinal))
            );
        return string.Join('\n', lines);
    }

    private void AddLine(string text, bool isError)
    {
        _services.OnLineLogged(text);
        host.AddLine(Address, text, isError);
    }

    private void Post(
        Action<ApplicationProcess, ProcessRef, object>? handler,
        ProcessRef peer,
        object message
    )
    {
        if (handler is not null)
        {
            Threads.Post(() => handler(this, peer, message));
        }
    }

    private void Start()
    {
        if (options.Body is { } body)
        {
            Threads.StartThread("Main", () => body().GetAwaiter().GetResult());
        }
        else
        {
            Threads.StartThread("Main", RunMain).IsBackground = false;
        }
    }

    private void RunMain()
    {
        Assembly assembly = Environment.LoadContext!.EntryAssembly;
        StaticStorage.InitializeModule(assembly.ManifestModule);
        MethodInfo main = TestEntryPoint.Find(Environment) ?? assembly.EntryPoint!;
        object?[] arguments = main.GetParameters().Length == 0 ? [] : [options.Arguments.ToArray()];
        if (options.Environment.ContainsKey(RouteLister.Variable))
        {
            RouteLister.Attach(assembly, routes => host.Routes.Add(new(Address.GroupName, routes)));
        }

        object? result = main.Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null);

        // A .NET process exits when its last foreground thread ends.
        while (Threads.Threads.FirstOrDefault(IsOtherForegroundThread) is { } thread)
        {
            host.Scheduler.Waiters.Wait(thread, deadline: null);
        }

        ExitWith(result is null ? System.Environment.ExitCode : unchecked((int)Convert.ToInt64(result)));

        static bool IsOtherForegroundThread(SimThread other) =>
            !other.IsBackground && other != SimThread.Current;
    }

    private void OnExited(ApplicationExit exit)
    {
        Release(closesSockets: true);
        World.RecordProcessEvent(TraceKind.Happened, Address, $"exited with code {exit.ExitCode}");
        if (Address.Slot is { } slot)
        {
            slot.EndLater(exit.ExitCode is 0 or TerminatedExitCode ? SlotExit.Completed : SlotExit.Failed);
        }
        else if (Node.IsDraining)
        {
            // The node is about to restart, which starts the next incarnation.
            _restartsAfterDrain = true;
        }
        else if (options.RestartAfter is { } delay && (exit.ExitCode != 0 || options.RestartsAfterSuccess))
        {
            Exit(delay);
        }

        host.OnExited(Address, exit);
    }
}
