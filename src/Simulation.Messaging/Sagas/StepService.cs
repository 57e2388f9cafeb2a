using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// Executes or compensates one step of a choreographed saga. One database transaction writes the change, a
/// deduplication row and an outbox row. The service retries until it commits, because no orchestrator would.
/// </summary>
/// <remarks>Source: Richardson, "Microservices Patterns", 2018, sections 3.3.7 and 4.2.</remarks>
internal sealed class StepService
{
    private readonly ChoreographyLayout _layout;
    private readonly int _stepIndex;
    private readonly ProcessRef _self;
    private readonly CallContext _context;
    private readonly RandomStream _random;
    private readonly CallIdAllocator _callIds;
    private readonly TransactionCaller _caller;
    private readonly TimerPool<StepTask> _retryTimers;
    private readonly Action<StepTask> _onTaskEnded;
    private readonly Stack<int> _idleClientIds = new();

    /// <summary>
    /// Creates the service for the step with the given index. <c>ended</c> is called when a task completes.
    /// </summary>
    public StepService(
        ChoreographyLayout layout,
        int stepIndex,
        ProcessRef self,
        CallContext callContext,
        RandomStream random,
        Action<StepTask> ended
    )
    {
        _layout = layout;
        _stepIndex = stepIndex;
        _self = self;
        _context = callContext;
        _random = random;
        _onTaskEnded = ended;
        _callIds = CallIdAllocator.Of(layout.World);
        _caller = layout.CreateStoreCaller(stepIndex, self, callContext, OnCallResult);
        _retryTimers = new TimerPool<StepTask>(callContext, "step", StartAttempt);
    }

    /// <summary>Starts a task triggered by an event or a client request.</summary>
    public void Begin(StepTask task)
    {
        task.Client = _idleClientIds.TryPop(out int idle) ? idle : _callIds.Next();
        _layout.Waits.GetValueOrDefault(task.Outcome.Saga).End();
        StartAttempt(task);
    }

    /// <summary>Handles a database reply. Returns false if it is not for this instance.</summary>
    public bool TryHandle(ProcessRef source, object message)
    {
        if (message is not TransactionReply reply || !_caller.IsOpen(reply.Operation))
        {
            return false;
        }

        _caller.TryHandle(source, reply);
        return true;
    }

    private void StartAttempt(StepTask task)
    {
        task.Operation = _callIds.NextTransaction();
        task.IsCheckingDuplicate = _layout.DeduplicationWindow is not null;
        if (task.IsCheckingDuplicate)
        {
            SendSteps(
                task,
                0,
                [new TransactionStep(TransactionFunction.Read, DeduplicationKey(task), Value.Nil)],
                null
            );
        }
        else
        {
            Commit(task, 0, null);
        }
    }

    private void OnCallResult(TransactionCallResult end)
    {
        var task = (StepTask)end.State!;
        task.Writes?.Completed(
            task.Operation,
            end.Status switch
            {
                TransactionStatus.Done => Outcome.Succeeded,
                TransactionStatus.Aborted => Outcome.Refused,
                _ => Outcome.Lost,
            }
        );
        task.Writes = null;
        if (end.Status != TransactionStatus.Done)
        {
            // The transaction may have committed. With deduplication, the next attempt detects that.
            _layout.Meters.StepRetries.Add();
            SimDuration delay = _layout.Options.Retry.Backoff.DelayAfter(task.FailureCount++, _random);
            _layout.Tracker.RecordActivity(_layout.World.Loop.Now, delay + _layout.Options.AttemptTimeout);
            _retryTimers.Start(task, delay);
        }
        else if (task.IsCheckingDuplicate)
        {
            task.IsCheckingDuplicate = false;
            Value seen = end.Results[0];
            task.IsDuplicate =
                !seen.IsNil
                && _context.Clock.Now < new SimTime(seen.AsNumber) + _layout.DeduplicationWindow!.Value;
            Commit(task, 1, end.Coordinator);
        }
        else
        {
            if (task.IsDuplicate)
            {
                _layout.Meters.IdempotencyKeyHits.Add();
            }
            else if (_layout.Tracker.IsRepeated(task.Outcome))
            {
                _layout
                    .Meters.Explain("event-redelivery", Explained.Duplicates)
                    ?.Text =
                        $"{_layout.Meters.NameOf(_stepIndex)} received its event a second time and ran again, because "
                        + "it had no record of the events that it had seen";
            }

            _idleClientIds.Push(task.Client);
            PublishOutcome(task);
            _onTaskEnded(task);
        }
    }

    /// <summary>
    /// Notifies all gateways if the saga has ended, and otherwise passes the event to the local relay. If
    /// another instance did the work, that instance or the outbox publishes the event.
    /// </summary>
    private void PublishOutcome(StepTask task)
    {
        SagaEvent sagaEvent = task.Outcome;
        _layout.Tracker.Record(sagaEvent, _layout.World.Loop.Now);
        if (sagaEvent.IsLast(_layout.StepCount))
        {
            foreach (ProcessRef desk in _layout.Gateways)
            {
                _context.Send(desk, new SagaEnded(sagaEvent.Saga, !sagaEvent.TriggersCompensation));
            }
        }
        else if (task.MayHaveCommitted)
        {
            if (_layout.Waits.TryGetValue(sagaEvent.Saga, out OpenWait last))
            {
                _layout.Waits[sagaEvent.Saga] = last.Request.BeginDelivery(_self, _layout.Topic.Brokers[0]);
            }

            _context.Send(_layout.GatewayOn(_self.Node), new Committed(sagaEvent, task.Row));
        }
    }

    /// <summary>Commits the transaction, without writes if the triggering event is a duplicate.</summary>
    private void Commit(StepTask task, int first, ProcessRef? coordinator)
    {
        SagaEvent sagaEvent = task.Outcome;
        List<TransactionStep> steps = [];
        if (!task.IsDuplicate)
        {
            task.MayHaveCommitted = true;
            if (sagaEvent.Fact != SagaStepOutcome.Refused)
            {
                bool isExecution = sagaEvent.Fact == SagaStepOutcome.Done;
                Value change = isExecution
                    ? SagaJournal.ExecutionOf(sagaEvent.Value)
                    : SagaJournal.Compensated;
                task.Writes = _layout.RecorderFor(
                    _stepIndex,
                    isExecution ? WriteKind.Effect : WriteKind.Compensation
                );
                task.Writes.Sent(task.Operation, sagaEvent.Saga);
                steps.Add(
                    new TransactionStep(
                        TransactionFunction.Append,
                        _layout.StepListKeyOf(sagaEvent.Saga, _stepIndex),
                        change
                    )
                );
            }

            if (_layout.DeduplicationWindow is not null)
            {
                Value now = Value.Of(_context.Clock.Now.Nanoseconds);
                steps.Add(new TransactionStep(TransactionFunction.Write, DeduplicationKey(task), now));
            }

            if (_layout.Options.Outbox is not null && !sagaEvent.IsLast(_layout.StepCount))
            {
                task.Row = new OutboxRow(
                    _stepIndex,
                    _layout.OutboxKeyOf(_self.Node, sagaEvent),
                    sagaEvent,
                    _context.Clock.Now
                );
                steps.Add(new TransactionStep(TransactionFunction.Write, task.Row.Key, task.Row.ToValue()));
            }
        }

        SendSteps(task, first, steps, coordinator);
    }

    private void SendSteps(
        StepTask task,
        int first,
        IReadOnlyList<TransactionStep> steps,
        ProcessRef? coordinator
    ) =>
        _caller.Begin(
            new TransactionRequest(
                task.Operation,
                task.Client,
                first,
                steps,
                task.IsCheckingDuplicate ? TransactionEnd.None : TransactionEnd.Commit
            )
            {
                Waits = _layout.Waits.GetValueOrDefault(task.Outcome.Saga).Request,
            },
            _layout.Options.AttemptTimeout,
            task,
            coordinator
        );

    private string DeduplicationKey(StepTask task) => $"seen {_layout.Name}/{_stepIndex}/{task.Cause}";
}

/// <summary>A step execution or compensation that a service must perform.</summary>
/// <param name="cause">The deduplication ID of the trigger.</param>
/// <param name="outcome">The event to publish on completion.</param>
internal sealed class StepTask(string cause, SagaEvent outcome)
{
    public string Cause => cause;

    public SagaEvent Outcome => outcome;

    /// <summary>Whether the task is a duplicate.</summary>
    public bool IsDuplicate { get; set; }

    /// <summary>Whether one of this task's own attempts may have committed the change.</summary>
    public bool MayHaveCommitted { get; set; }

    /// <summary>The outbox row written, or null if there is none.</summary>
    public OutboxRow? Row { get; set; }

    /// <summary>The client ID for the task's transactions. Each ID runs one transaction at a time.</summary>
    public int Client { get; set; }

    /// <summary>The transaction ID of the current attempt.</summary>
    public int Operation { get; set; }

    /// <summary>The recorder of the change in flight, or null if the current request changes no data.</summary>
    public WriteRecorder? Writes { get; set; }

    /// <summary>Whether the deduplication check is in progress.</summary>
    public bool IsCheckingDuplicate { get; set; }

    /// <summary>The number of failed attempts.</summary>
    public int FailureCount { get; set; }
}
