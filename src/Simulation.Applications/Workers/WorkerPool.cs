using System.Diagnostics;
using Simulation.Applications.Processes;
using Simulation.Applications.Storage;
using Simulation.Runtime;

namespace Simulation.Applications.Workers;

/// <summary>Starts worker processes on demand, and keeps them warm between runs. It is thread-safe.</summary>
/// <param name="createStartInfo">Returns how to start a process that calls <see cref="WorkerServer.Serve"/>.</param>
internal sealed class WorkerPool(Func<RuntimeNeeds, ProcessStartInfo> createStartInfo) : IDisposable
{
    private readonly Lock _lock = new();
    private readonly List<WorkerProcess> _workers = [];
    private readonly List<(RuntimeNeeds Needs, WorkerProcess Worker)> _idleWorkers = [];

    /// <summary>Returns a pool that starts a program on the patched runtime, which is built on first use.</summary>
    /// <param name="isDebugged">Whether a debugger must be able to attach to the workers.</param>
    /// <param name="progress">Receives a message for the user before the runtime is built.</param>
    public static WorkerPool ForProgram(
        string assembly,
        string[] arguments,
        bool isDebugged,
        Action<string>? progress
    )
    {
        PatchedRuntime? runtime = null;
        return new WorkerPool(needs =>
        {
            runtime ??= ApplicationRuntime.Prepare(progress);
            ProcessStartInfo start = runtime.CreateStartInfo(assembly, arguments, needs.UsesCultures);
            if (isDebugged)
            {
                start.Environment.Remove(PatchedRuntime.DiagnosticsVariable);
            }

            return start;
        });
    }

    /// <summary>Calls a function with a worker that no other caller uses in the meantime.</summary>
    /// <exception cref="RuntimeSetupException">The runtime is not supported, or the cache is not writable.</exception>
    public T Use<T>(RuntimeNeeds needs, Func<WorkerProcess, T> work)
    {
        WorkerProcess worker = Rent(needs);
        try
        {
            return work(worker);
        }
        finally
        {
            Return(needs, worker);
        }
    }

    /// <summary>Ends all workers.</summary>
    public void Dispose()
    {
        lock (_lock)
        {
            _workers.ForEach(End);
            _workers.Clear();
            _idleWorkers.Clear();
        }
    }

    private static void End(WorkerProcess worker)
    {
        worker.Dispose();
        NodeFolders.DeleteAbandoned();
    }

    private WorkerProcess Rent(RuntimeNeeds needs)
    {
        lock (_lock)
        {
            int index = _idleWorkers.FindLastIndex(idle => idle.Needs == needs);
            if (index < 0)
            {
                _workers.Add(new WorkerProcess(createStartInfo(needs)));
                return _workers[^1];
            }

            WorkerProcess worker = _idleWorkers[index].Worker;
            _idleWorkers.RemoveAt(index);
            return worker;
        }
    }

    private void Return(RuntimeNeeds needs, WorkerProcess worker)
    {
        lock (_lock)
        {
            if (worker.IsReusable && _workers.Contains(worker))
            {
                _idleWorkers.Add((needs, worker));
                return;
            }

            _workers.Remove(worker);
        }

        End(worker);
    }
}
