using System.Globalization;
using Simulation.Applications.Workers;
using Simulation.Scenarios.Running;

namespace Simlab.Testing.Host;

/// <summary>Runs trials with applications in worker processes, and trials of models in this process.</summary>
internal sealed class TrialRunner : IDisposable
{
    /// <summary>The first argument of a worker process.</summary>
    public const string WorkerArgument = "worker";

    private const long WorkerMemoryBytes = 2L << 30;

    private readonly Lazy<WorkerPool> _pool = new(CreatePool);

    /// <summary>The number of workers for which the machine has cores and memory.</summary>
    public static int WorkersMax =>
        (int)
            Math.Clamp(
                GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / WorkerMemoryBytes,
                1,
                Environment.ProcessorCount
            );

    /// <summary>Runs a trial. It is thread-safe for trials with applications.</summary>
    /// <param name="checksRepeat">Whether a failing or sampled seed is repeated in a second worker.</param>
    public RunReply Run(Trial trial, bool checksRepeat = false) =>
        trial.Cell.HasPrograms
            ? RunInWorker(trial, checksRepeat)
            : new RunReply(
                ScenarioRunner.Run(
                    trial.Cell,
                    new RunOptions { NamesObserved = trial.Request.NamesObserved }
                ),
                []
            );

    public void Dispose()
    {
        if (_pool.IsValueCreated)
        {
            _pool.Value.Dispose();
        }
    }

    private static WorkerPool CreatePool()
    {
        string[] arguments = DebugSession.IsRequested
            ? [WorkerArgument, Environment.ProcessId.ToString(CultureInfo.InvariantCulture)]
            : [WorkerArgument];
        return WorkerPool.ForProgram(
            typeof(TrialRunner).Assembly.Location,
            arguments,
            DebugSession.IsRequested,
            progress: null
        );
    }

    private RunReply RunInWorker(Trial trial, bool checksRepeat)
    {
        bool isFirst = !_pool.IsValueCreated;
        var run = new RemoteRun(_pool.Value, trial.Cell, trial.Request) { ChecksRepeat = checksRepeat };
        if (isFirst && DebugSession.IsRequested)
        {
            Console.Error.WriteLine($"simlab: attach a debugger to process {run.StartWorker()}");
        }

        return run.Execute()!;
    }
}
