using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Producers;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.ModelRegistry;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>
/// Starts each step once its dependencies are done and workers are available. It advances a step's workers in
/// lockstep, and rolls them all back if one is lost. Progress is stored on disk.
/// </summary>
internal sealed class DagMaster(DagLayout layout) : ApiProcess
{
    /// <summary>The event emitted when a step completes.</summary>
    public const string StepDoneEvent = "step-done";

    /// <summary>The event emitted when a step fails with no retries left.</summary>
    public const string StepFailedEvent = "step-failed";

    /// <summary>The event emitted when a step loses a worker.</summary>
    public const string WorkerLostEvent = "worker-lost";

    /// <summary>The event emitted when the registry requests a new version and a run starts.</summary>
    public const string RunTriggeredEvent = "run-triggered";

    /// <summary>The range of task numbers reserved for each incarnation of the master.</summary>
    private const long TasksPerIncarnation = 1_000_000_000_000;

    private static readonly SimDuration HeartbeatInterval = 10.Seconds;
    private static readonly SimDuration HeartbeatTimeout = 50.Seconds;

    /// <summary>The delay after a step has failed before its run can be triggered again.</summary>
    private static readonly SimDuration RerunDelay = 60.Minutes;

    /// <summary>The incarnation of each worker, or 0 if it is not known to be alive.</summary>
    private readonly int[] _incarnations = new int[layout.Workers.Count];
    private readonly SimTime[] _lastReportAt = new SimTime[layout.Workers.Count];
    private StepBoard _steps = null!;
    private DagMechanisms _mechanisms = null!;
    private IWorkerPool _pool = null!;
    private PodPool? _podPool;
    private DagJournal _journal = null!;
    private SimTime _failedAt;
    private ProcessTimer _heartbeatTimer = null!;
    private long _lastTaskId;

    /// <inheritdoc/>
    protected override ApiClient Api => _podPool!.Api;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Join(
            ", ",
            _steps.All.Select(step => $"{step.Name} {step.State.ToString().ToLowerInvariant()}")
        );

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("master");
        _lastTaskId = Address.Incarnation * TasksPerIncarnation;
        _mechanisms = new DagMechanisms(World, layout.Name);
        _podPool = layout.Cluster is null ? null : new PodPool(this, layout, OnPodsChanged);
        _pool = (IWorkerPool?)_podPool ?? new NodePool(layout.Workers.Count);
        _steps = new StepBoard([
            .. layout.Steps.Select((step, index) => CreateStep(index, step.Key, step.Value)),
        ]);
        _journal = new DagJournal(Disk, _steps.All);
        _journal.Restore();
        _steps.Rescan();
        _heartbeatTimer = CreateTimer("heartbeat", OnHeartbeatTimer);
        _heartbeatTimer.Set(HeartbeatInterval);
        StartReadySteps();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case DagReport report:
                OnReport(report);
                break;
            case TrainVersion asked:
                TriggerRun(asked.Run);
                break;
            case VersionRegistered registered:
                if (registered.Run == _journal.RunNumber && FindRegisteringStep() is { } step)
                {
                    Finish(step);
                    StartReadySteps();
                }

                break;
            default:
                throw new InvariantViolation($"a master of steps understands {message}");
        }
    }

    /// <summary>Does nothing, because nothing waits for a sync.</summary>
    protected override void OnSynced(long ticket) { }

    private void OnReport(DagReport report)
    {
        int worker = report.Worker;
        int known = _incarnations[worker];
        if (report.Incarnation < known)
        {
            return;
        }

        (_incarnations[worker], _lastReportAt[worker]) = (report.Incarnation, Monotonic);
        if (StepRunningOn(worker) is not { } step)
        {
            if (report.IsEvicted)
            {
                Send(layout.Workers[worker], new DagWorkerRelease());
            }
            else if (_podPool is null && known != report.Incarnation)
            {
                StartReadySteps();
            }
        }
        else if (known != 0 && known != report.Incarnation)
        {
            Fail(step, "a worker has started anew");
        }
        else if (report.IsEvicted && step.EvictedWorkers.Add(worker) && step.EvictedWorkers.Count == 1)
        {
            OnEvictionNotice(step);
        }
        else if (report.HasNoTask)
        {
            Send(layout.Workers[worker], step.CurrentTask);
        }
        else if (report.Done == step.CurrentTask.Number && step.BusyWorkers.Remove(worker))
        {
            _steps.OnBusyChanged(step);
            if (step.BusyWorkers.Count == 0)
            {
                Advance(step);
            }

            RecordMetrics();
        }
    }

    private StepRun CreateStep(int index, string name, StepOptions options) =>
        new(index, name, options, CreateTimer("retry", () => RequestWorkers(_steps.All[index])))
        {
            ReadyAt = Monotonic,
        };

    private StepRun? StepRunningOn(int worker) =>
        _pool.StepOf(worker) is { } holder && _steps[holder] is { State: StepState.Running } step
            ? step
            : null;

    private StepRun? FindRegisteringStep() =>
        _steps.ModelStep is { State: StepState.Registering } step ? step : null;

    /// <summary>Starts a run. Retrying a failed run reuses its completed work.</summary>
    private void TriggerRun(int run)
    {
        bool isNew = run > _journal.RunNumber;
        bool isDueAgain =
            Monotonic - _failedAt >= RerunDelay && _steps.All.Any(step => step.State == StepState.Failed);
        if (run < _journal.RunNumber || !(isNew || isDueAgain) || _steps.All.Any(step => step.IsActive))
        {
            return;
        }

        foreach (StepRun step in _steps.All.Where(step => isNew || step.State != StepState.Done))
        {
            step.Reset(isNew ? SimDuration.Zero : step.Progress.CheckpointedWork);
        }

        _steps.Rescan();
        _journal.PersistAll(run);
        Announce(RunTriggeredEvent);
        StartReadySteps();
    }

    /// <summary>Handles an eviction notice by checkpointing, if possible.</summary>
    private void OnEvictionNotice(StepRun step)
    {
        step.AbandonedWork = step.ElapsedInRound(Monotonic);
        if (
            !step.Options.Checkpoint.OnNotice
            || step.Progress.CompletedWork == step.Progress.CheckpointedWork
        )
        {
            Fail(step, "a pod was evicted");
        }
        else if (step.Progress.NextActivity().Activity != StepActivity.Save)
        {
            step.Progress.RequestCheckpoint();
            SendNextTask(step);
            RecordMetrics();
        }
    }

    private void OnPodsChanged()
    {
        foreach (
            StepRun step in _podPool!
                .StepsWithLostPods.Select(name => _steps[name])
                .OrderBy(step => step.Index)
        )
        {
            Fail(step, "a pod is gone");
        }

        StartReadySteps();
    }

    /// <summary>Starts the steps that are ready.</summary>
    private void StartReadySteps()
    {
        while ((!layout.IsTriggered || _journal.RunNumber > 0) && _steps.TakeReady() is { } step)
        {
            step.ReadyAt = Monotonic;
            step.State = StepState.Wanting;
            _pool.RequestWorkers(step.Name, step.Options.Workers, step.Options.Gang);
        }

        foreach (string name in _pool.Allocate(worker => _incarnations[worker] > 0))
        {
            StepRun step = _steps[name];
            step.State = StepState.Running;
            if (_podPool is not null)
            {
                // Earlier reports from these addresses may have come from previous pods.
                Array.ForEach(_podPool.WorkersOf(name), worker => _incarnations[worker] = 0);
            }

            SendNextTask(step);
        }

        RecordMetrics();
    }

    private void RequestWorkers(StepRun step)
    {
        _pool.RequestWorkers(step.Name, step.Options.Workers, step.Options.Gang);
        StartReadySteps();
    }

    /// <summary>Sends the next task to all workers of a step.</summary>
    private void SendNextTask(StepRun step)
    {
        step.CurrentTask = new DagTask(++_lastTaskId, step.Progress.NextActivity().Length);
        step.TaskSentAt = Monotonic;
        foreach (int worker in _pool.WorkersOf(step.Name))
        {
            step.BusyWorkers.Add(worker);
            Send(layout.Workers[worker], step.CurrentTask);
        }

        _steps.OnBusyChanged(step);
    }

    /// <summary>Advances a step after its slowest worker has finished.</summary>
    private void Advance(StepRun step)
    {
        SimDuration kept = step.Progress.CheckpointedWork;
        step.Progress.Advance();
        if (step.Progress.CheckpointedWork != kept)
        {
            _mechanisms.RecordCheckpoint(step);
            _journal.Persist(step);
        }

        if (step.EvictedWorkers.Count > 0)
        {
            layout.Meters.SavedOnNotice.Add();
            Fail(step, "a pod was evicted, after a last checkpoint");
            return;
        }

        if (!step.Progress.IsComplete)
        {
            SendNextTask(step);
            return;
        }

        if (step.Options.Model is null)
        {
            Finish(step);
        }
        else
        {
            step.State = StepState.Registering;
            _journal.Persist(step);
            Send(layout.Registry!, new RegisterVersion(_journal.RunNumber));
        }

        _pool.Release(step.Name);
        StartReadySteps();
    }

    private void Finish(StepRun step)
    {
        _steps.Finish(step);
        layout.Meters.StepsDone.Add();
        layout.Meters.StepTime.Record(Monotonic - step.ReadyAt);
        Announce(StepDoneEvent, step.Name);
        _journal.Persist(step);
    }

    /// <summary>Rolls a step back to its last checkpoint, then retries or fails it.</summary>
    private void Fail(StepRun step, string reason)
    {
        layout.Meters.WorkersLost.Add();
        SimDuration lost = step.RollBack(Monotonic);
        layout.Meters.WorkLost.Record(lost);
        _mechanisms.RecordLoss(step, lost);
        _steps.OnBusyChanged(step);
        Announce(WorkerLostEvent, $"{step.Name}: {reason}");
        foreach (int worker in step.EvictedWorkers)
        {
            Send(layout.Workers[worker], new DagWorkerRelease());
        }

        step.EvictedWorkers.Clear();
        _pool.Release(step.Name);
        if (step.FailureCount++ >= (step.Options.Retry.Max ?? int.MaxValue))
        {
            (step.State, _failedAt) = (StepState.Failed, Monotonic);
            layout.Meters.StepsFailed.Add();
            Announce(StepFailedEvent, step.Name);
            _journal.Persist(step);
            StartReadySteps();
            return;
        }

        step.State = StepState.Wanting;
        _journal.PersistWithNextWrite(step);
        step.RetryTimer.Set(step.Options.Retry.Backoff.DelayAfter(step.FailureCount - 1, Random));
        StartReadySteps();
    }

    /// <summary>Resends tasks to unresponsive workers and detects timeouts.</summary>
    private void OnHeartbeatTimer()
    {
        foreach (StepRun step in _steps.BusySteps)
        {
            foreach (
                int worker in step
                    .BusyWorkers.Where(worker => TimeSinceContact(worker, step) >= HeartbeatInterval)
                    .ToArray()
            )
            {
                if (TimeSinceContact(worker, step) > HeartbeatTimeout)
                {
                    _incarnations[worker] = 0;
                    Fail(step, "a worker is silent");
                    break;
                }

                Send(layout.Workers[worker], step.CurrentTask);
            }
        }

        _podPool?.KeepAlive();
        _mechanisms.RecordWaits(_steps, _pool.AllocatedCount);
        if (FindRegisteringStep() is not null)
        {
            Send(layout.Registry!, new RegisterVersion(_journal.RunNumber));
        }

        for (int worker = 0; _podPool is null && worker < _incarnations.Length; worker++)
        {
            if (_incarnations[worker] == 0)
            {
                // A worker that was partitioned, or that predates a master restart, does not report
                // unprompted.
                Send(layout.Workers[worker], new DagTask(0, SimDuration.Zero));
            }
        }

        _heartbeatTimer.Set(HeartbeatInterval);
    }

    /// <summary>Returns the time since a worker last reported or got a task, whichever is later.</summary>
    private SimDuration TimeSinceContact(int worker, StepRun step) =>
        Monotonic - (_lastReportAt[worker] > step.TaskSentAt ? _lastReportAt[worker] : step.TaskSentAt);

    private void RecordMetrics()
    {
        layout.Meters.BusyWorkers.Set(_steps.WorkingCount);
        layout.Meters.IdleWorkers.Set(_pool.AllocatedCount - _steps.WorkingCount);
    }
}
