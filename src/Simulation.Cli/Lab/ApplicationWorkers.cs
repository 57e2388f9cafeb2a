using Simulation.Applications.Kinds;
using Simulation.Applications.Processes;
using Simulation.Applications.Servers;
using Simulation.Applications.Workers;
using Simulation.Catalogue;
using Simulation.Cli.Invocation;
using Simulation.Components;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Runtime;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Lab;

/// <summary>Runs the cells that have applications in worker processes, which end when this process does.</summary>
internal sealed class ApplicationWorkers
{
    /// <summary>The only argument of a worker process.</summary>
    public const string Command = "application-worker";

    private readonly Shell? _shell;
    private readonly Lazy<WorkerPool> _pool;

    public ApplicationWorkers(Shell? shell)
    {
        _shell = shell;
        _pool = new Lazy<WorkerPool>(CreatePool);
    }

    /// <summary>The kinds of the command line, which are the built-in models and the kinds for applications.</summary>
    public static KindCatalog Kinds => field ??= ApplicationKinds.AddTo(LabCatalog.Kinds);

    /// <summary>Makes this process a worker. It does not return.</summary>
    public static void Serve() => WorkerServer.Serve(() => Kinds);

    /// <summary>Builds the patched runtime if a scenario needs it, before child processes would do so unseen.</summary>
    public static void PrepareRuntimeFor(LoadedScenario scenario, Shell shell)
    {
        if (scenario.Runs.Any(run => run.Scenario?.HasPrograms == true))
        {
            WithRuntime(() => ApplicationRuntime.Prepare(shell.Say));
        }

        foreach (ScenarioCell cell in scenario.Runs.Select(run => run.Scenario).OfType<ScenarioCell>())
        {
            CheckServers(cell);
        }
    }

    /// <summary>Runs a small test application in a worker. Returns the problem, or null if there is none.</summary>
    /// <exception cref="CommandFailure">The runtime is not supported, or the cache cannot be written.</exception>
    public string? RunSelfTest() =>
        WithRuntime(() => _pool.Value.Use(new RuntimeNeeds(UsesCultures: true), SelfTest.RunIn));

    /// <summary>Executes a run. Returns null if it is cancelled.</summary>
    /// <param name="scenario">The scenario that the cell was loaded from.</param>
    /// <param name="index">The cell's index in that scenario.</param>
    /// <param name="cell">The cell, possibly with another seed.</param>
    /// <param name="options">The options and callbacks.</param>
    public RunResult? Run(ScenarioSnapshot scenario, int index, ScenarioCell cell, RunWishes options)
    {
        CheckServers(cell);
        var request = new RunRequest(scenario, index, cell.Seed)
        {
            NamesObserved = options.NamesObserved,
            IsStored = options.IsStored,
            Until = options.Until,
            Looks = options.Looks,
            TakesCensus = options.Census is not null,
        };
        RunReply? reply = Execute(
            new RemoteRun(_pool.Value, cell, request)
            {
                Progress = options.Progress,
                IsCancelled = options.IsCancelled,
                Sink = options.Sink,
                Blame = options.Blame,
                SinkRecordsMax = options.SinkRecordsMax,
                ChecksRepeat = !options.SkipsRepeat && !options.IsTraceOnly,
            }
        );
        if (options.Census is { } census && reply is not null)
        {
            census.Restore(
                reply is { IsAborted: false, Census: { } snapshot }
                    ? snapshot
                    : throw new CommandFailure(
                        ExitCode.Unknown,
                        $"the run without faults did not finish: {reply.Result.Expectations[0].Because}"
                    )
            );
        }

        foreach (ProcessState state in reply?.States ?? [])
        {
            string name = options.NamesProcesses ? state.Process : state.Node;
            if (state.At is { } at)
            {
                options.StateAt?.Invoke(at, name, state.State);
            }
            else
            {
                options.NodeState?.Invoke(name, state.State);
            }
        }

        return reply?.Result;
    }

    /// <summary>Calls a function that needs a patched runtime.</summary>
    /// <exception cref="CommandFailure">The runtime is not supported, or the cache cannot be written.</exception>
    private static T WithRuntime<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (RuntimeSetupException unsupported)
        {
            throw new CommandFailure(ExitCode.Unknown, unsupported.Message);
        }
    }

    private static void CheckServers(ScenarioCell cell)
    {
        if (ServerChecks.FindProblem(cell) is { } problem)
        {
            throw new CommandFailure(ExitCode.WrongInput, problem);
        }
    }

    private static RunReply? Execute(RemoteRun run)
    {
        try
        {
            return WithRuntime(run.Execute);
        }
        catch (WorkerException changed) when (changed.Kind == WorkerErrorKind.InvalidScenario)
        {
            throw new CommandFailure(
                ExitCode.WrongInput,
                $"a file changed during the command: {changed.Message}"
            );
        }
        catch (WorkerException failure) when (failure.Kind == WorkerErrorKind.OutOfMemory)
        {
            throw new InsufficientMemoryException(failure.Message, failure);
        }
    }

    private WorkerPool CreatePool()
    {
        var pool = WorkerPool.ForProgram(
            Path.Combine(AppContext.BaseDirectory, "simlab.dll"),
            [Command],
            isDebugged: false,
            message => _shell?.Say(message)
        );
        AppDomain.CurrentDomain.ProcessExit += (_, _) => pool.Dispose();
        return pool;
    }
}
