using Simulation.Applications.Sockets;
using Simulation.Applications.Threading;
using Simulation.Kernel;
using Simulation.Kernel.Actors;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Runtime;

namespace Simulation.Applications.Processes;

/// <summary>
/// Runs the application processes of one world, and collects their logs and exits. An OS process can run only one
/// such world at a time.
/// </summary>
internal sealed class ApplicationHost
{
    private const string InstalledName = "<applications>";
    private const int LogLinesMax = 100_000;

    private readonly World _world;
    private readonly List<ApplicationProcess> _running = [];
    private readonly List<LogLine> _log = [];
    private readonly List<ApplicationExit> _exits = [];
    private readonly List<string> _unsupportedApis = [];
    private readonly List<ApplicationLoadContext> _contexts = [];

    private ApplicationHost(World world)
    {
        ApplicationRuntime.Install();
        ApplicationLoadContext.ResetConnectionIds(first: 1);
        UserCodeRewriter.LastLocation = null;
        _world = world;
        var finalizerPause = new FinalizerPause();
        Scheduler = new Scheduler(world.Loop);
        Network = new TcpNetwork(world.Topology);
        world.Ending += () => End(finalizerPause);
    }

    /// <summary>Raised on the simulation thread for each line of console output.</summary>
    public event Action<ProcessRef, LogLine>? LineLogged;

    /// <summary>Raised on the simulation thread when a process has exited.</summary>
    public event Action<ProcessRef, ApplicationExit>? Exited;

    /// <summary>The console output of all processes in order, or its last 100,000 lines.</summary>
    public IReadOnlyList<LogLine> Log
    {
        get
        {
            TrimLog();
            return _log;
        }
    }

    /// <summary>The number of earlier lines that <see cref="Log"/> no longer holds.</summary>
    public long DroppedLogLines => Math.Max(0, LineCount - LogLinesMax);

    public IReadOnlyList<ApplicationExit> Exits => _exits;

    /// <summary>The APIs that applications called and that are not simulated, each once.</summary>
    public IReadOnlyList<string> UnsupportedApis => _unsupportedApis;

    /// <inheritdoc cref="TcpNetwork.UnknownHosts"/>
    public IReadOnlyList<string> UnknownHosts => Network.UnknownHosts;

    public Scheduler Scheduler { get; }

    public TcpNetwork Network { get; }

    /// <summary>The pending .NET timers.</summary>
    public Dictionary<object, SimTimer> Timers { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>The targets of weak references, which stay alive so that garbage collection is not visible.</summary>
    public List<object> WeakTargets { get; } = [];

    /// <summary>The objects that the processes of a node find by name, such as mutexes.</summary>
    public Dictionary<string, object> NamedObjects { get; } = new(StringComparer.Ordinal);

    /// <summary>The date and time in UTC at which the run starts.</summary>
    public DateTime StartDate { get; private init; }

    /// <summary>The places at which threads were switched, each once for each component.</summary>
    public List<(string Component, string Place)> SwitchedPlaces { get; } = [];

    /// <summary>The routes that <see cref="RouteLister"/> has read.</summary>
    public List<ListedRoutes> Routes { get; } = [];

    /// <summary>The single places in <see cref="ApplicationOptions.ThreadSwitches"/> that were reached.</summary>
    public HashSet<string> ReachedPlaces { get; } = new(StringComparer.Ordinal);

    /// <summary>Why code of a process could not be isolated from the others, or null if all could.</summary>
    public string? IsolationProblem =>
        _contexts.Select(context => context.Problem).FirstOrDefault(one => one is not null);

    private long LineCount { get; set; }

    /// <summary>Returns the world's host, and creates it on first use.</summary>
    /// <exception cref="RuntimeSetupException">This OS process does not run on the patched runtime.</exception>
    public static ApplicationHost Of(World world, DateTime? startDate = null)
    {
        if (Find(world) is not { } host)
        {
            host = new ApplicationHost(world) { StartDate = startDate ?? SimTimeProvider.Epoch.UtcDateTime };
            world.Install(InstalledName, host);
        }

        return host;
    }

    /// <summary>Returns the world's host, or null if the world has no applications.</summary>
    public static ApplicationHost? Find(World world) => world.Installed<ApplicationHost>(InstalledName);

    /// <summary>Deploys an application, which starts when the world boots and after each restart of its node.</summary>
    public ProcessRef Deploy(Node node, string name, ApplicationOptions options) =>
        _world.Deploy(node, name, () => CreateProcess(options));

    /// <summary>Creates one incarnation of an application, for <see cref="Slot.Start"/>.</summary>
#pragma warning disable AK1000 // The kernel calls this while it creates the actor.
    public Process CreateProcess(ApplicationOptions options) => new ApplicationProcess(this, options);
#pragma warning restore AK1000

    public bool IsListening(Node node, int port) => Network.PortsOf(node).IsListening(port);

    /// <summary>Returns whether a process of a node has listened on a port at any time in the run.</summary>
    public bool HasListened(Node node, int port) => Network.PortsOf(node).HasListened(port);

    /// <summary>
    /// Returns a node's uptime at the start of the run. It depends on the node and the seed, because libraries seed
    /// random generators with it. It is never zero, which some treat as unset.
    /// </summary>
    public SimDuration FirstUptimeOf(Node node)
    {
        ulong bits = new SplitMix(new SplitMix(_world.Seed).Next() ^ (ulong)node.Index).Next();
        return (1_000 + (int)(bits % 86_400)).Seconds;
    }

    /// <summary>Returns one line for each blocked thread, and for each place that last awaited a semaphore.</summary>
    public IReadOnlyList<string> DescribeThreads() =>
        [
            .. from process in _running
            from thread in process.Threads.Threads
            where thread.IsWaiting
            select $"{process.Ref.Name}: {thread} {Scheduler.DescribeWait(thread)}.",
            .. from process in _running
            from wait in process.Threads.SemaphoreWaits
            where !wait.Value.IsCompleted
            select $"{process.Ref.Name}: the last call of {wait.Key} did not get the semaphore.",
        ];

    /// <summary>Records the use of an API that is not simulated, and returns the exception for the caller.</summary>
    public PlatformNotSupportedException Unsupported(string api)
    {
        if (!_unsupportedApis.Contains(api))
        {
            _unsupportedApis.Add(api);
        }

        return new PlatformNotSupportedException($"simlab does not simulate {api}.");
    }

    public void AddLine(ProcessRef process, string text, bool isError)
    {
        var line = new LogLine(_world.Loop.Now, process.Node.Name, process.Name, text, isError)
        {
            Component = process.Owner?.Component,
        };
        Append(line);
        if (LineLogged is { } handler)
        {
            Scheduler.Defer(() => handler(process, line));
        }
    }

    /// <summary>Records that a thread is preempted for a time.</summary>
    public void AddSwitch(ProcessRef process, SwitchPoint point, SimDuration wait)
    {
        using var _ = HookTable.Suspend();
        if (!SwitchedPlaces.Contains((process.GroupName, point.Place)))
        {
            SwitchedPlaces.Add((process.GroupName, point.Place));
        }

        string text =
            $"simlab switched threads{(wait > SimDuration.Zero ? $" for {wait}" : "")} before {point.Description}";
        Append(
            new LogLine(_world.Loop.Now, process.Node.Name, process.Name, text, IsError: true)
            {
                IsNote = true,
            }
        );
    }

    public void OnStarted(ApplicationProcess process)
    {
        _running.Add(process);
        if (process.Environment.LoadContext is { } context && !_contexts.Contains(context))
        {
            _contexts.Add(context);
        }
    }

    public void OnStopped(ApplicationProcess process) => _running.Remove(process);

    public void OnExited(ProcessRef process, ApplicationExit exit)
    {
        _exits.Add(exit);
        Exited?.Invoke(process, exit);
    }

    private void Append(LogLine line)
    {
        _log.Add(line);
        LineCount++;
        if (_log.Count == 2 * LogLinesMax)
        {
            TrimLog();
        }
    }

    private void TrimLog() => _log.RemoveRange(0, Math.Max(0, _log.Count - LogLinesMax));

    private void End(FinalizerPause finalizerPause)
    {
        try
        {
            while (_running.Count > 0)
            {
                _running[^1].Release(closesSockets: false);
            }

            Scheduler.StopIdleWorkers();
        }
        finally
        {
            Timers.Clear();
            WeakTargets.Clear();
            Network.Sockets.Clear();
            Environment.ExitCode = 0;
            finalizerPause.Dispose();
        }
    }
}
