using System.Globalization;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// A replicated saga orchestrator. It acts on a decision only after a majority has logged it, so a new leader
/// resumes at the same step and may repeat its request.
/// </summary>
/// <remarks>Source: Garcia-Molina and Salem, "Sagas", SIGMOD 1987.</remarks>
/// <param name="place">The orchestrator's index.</param>
/// <param name="layout">The shared configuration.</param>
/// <param name="truth">Reports this replica's state to the ground truth.</param>
internal sealed class Orchestrator(int place, SagaLayout layout, SagaTruth truth)
    : ReplicatedProcess(place, layout.Orchestrators.Count, layout.Orchestrators, layout.Raft)
{
    private readonly SagaStateMachine _sagas = new(layout.Options.Steps.Count);
    private readonly Dictionary<int, (ProcessRef Client, RequestWaits Waits)> _clientBySaga = [];
    private readonly HashSet<StepAttempt> _activeAttempts = [];
    private Participant[] _participants = null!;
    private TimerPool<StepAttempt> _delayTimers = null!;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(IsLeading ? "leader" : "replica")}, {_sagas.OpenCount} open"
        );

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _delayTimers = new TimerPool<StepAttempt>(callContext, "step", BeginIfActive);
        _participants =
        [
            .. layout.Options.Steps.Select(
                (_, step) => new Participant(layout, step, callContext, Random, EndAttempt, ProcessSteps)
            ),
        ];
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        // Any other message is a reply to a previous incarnation or a completed call.
        if (message is KvRequest request)
        {
            Serve(source, request);
        }
    }

    private void BeginIfActive(StepAttempt attempt)
    {
        if (_activeAttempts.Contains(attempt))
        {
            BeginAttempt(attempt);
        }
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        var decision = (SagaCommand)command;
        SagaRecord? before = _sagas.Find(decision.Saga);
        if (_sagas.Apply(decision) is not { } saga)
        {
            return;
        }

        layout.Meters.Record(before, saga, World.Loop.Now);
        if (saga.Ended is not null)
        {
            layout.Journal?.RecordEnd(saga.Id, saga.Key, saga.Value, World.Loop.Now);
            if (!saga.IsCompensating)
            {
                truth.RecordCommit(saga.Key, saga.Id, LastApplied);
            }

            ReplyToClient(saga.Id);
        }

        if (IsLeading)
        {
            ContinueSaga(saga);
        }
    }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() => _sagas.ToImage();

    /// <inheritdoc/>
    protected override void Restore(ISized? state)
    {
        _sagas.Restore((SagaImage?)state ?? new SagaImage([], []));
        _activeAttempts.Clear();
    }

    /// <inheritdoc/>
    protected override void OnLeaderReady()
    {
        foreach (SagaRecord saga in _sagas.OpenSagas.ToArray())
        {
            ContinueSaga(saga);
        }
    }

    /// <inheritdoc/>
    protected override void OnRoleChanged(bool isLeader) => _activeAttempts.Clear();

    private void Serve(ProcessRef client, KvRequest request)
    {
        if (request.Function != KvFunction.Write)
        {
            Send(client, KvReply.Refused(request.Operation, "a saga is something to do, not to read"));
        }
        else if (!IsLeading)
        {
            Send(client, KvReply.Redirect(request.Operation, Leader));
        }
        else
        {
            _clientBySaga[request.Operation] = (client, request.Waits);
            if (_sagas.OutcomeOf(request.Operation) is not null)
            {
                ReplyToClient(request.Operation);
            }
            else if (_sagas.Find(request.Operation) is null)
            {
                Propose(new SagaCommand.Begin(request.Operation, Now, request.Key, request.Argument));
            }
        }
    }

    private void ReplyToClient(int saga)
    {
        if (_clientBySaga.Remove(saga, out (ProcessRef Client, RequestWaits) caller))
        {
            Send(
                caller.Client,
                _sagas.OutcomeOf(saga) == true ? KvReply.Done(saga) : KvReply.Refused(saga, "it was undone")
            );
        }
    }

    /// <summary>Starts the next action of a saga.</summary>
    private void ContinueSaga(SagaRecord saga)
    {
        if (saga.Ended is null)
        {
            BeginAttempt(
                new StepAttempt(saga, saga.Step, saga.IsCompensating ? StepAction.Undo : StepAction.Do)
            );
        }
        else
        {
            Unlock(saga, 0);
        }
    }

    /// <summary>Releases a saga's locks, starting at the given step, and then closes the saga.</summary>
    private void Unlock(SagaRecord saga, int from)
    {
        int next = from;
        while (next < layout.Options.Steps.Count && !layout.Options.Steps[next].Lock)
        {
            next++;
        }

        if (next < layout.Options.Steps.Count)
        {
            BeginAttempt(new StepAttempt(saga, next, StepAction.Unlock));
        }
        else
        {
            Propose(new SagaCommand.Close(saga.Id, Now));
        }
    }

    private void BeginAttempt(StepAttempt attempt)
    {
        _activeAttempts.Add(attempt);
        attempt.Waits = _clientBySaga.GetValueOrDefault(attempt.Saga.Id).Waits;
        _participants[attempt.StepIndex].Begin(attempt);
    }

    /// <summary>
    /// Handles the result of an attempt, unless this replica has lost leadership since it started.
    /// </summary>
    private void EndAttempt(StepAttempt attempt, StepResult? end)
    {
        if (!_activeAttempts.Contains(attempt))
        {
            return;
        }

        SagaRetryOptions retry = layout.Options.Retry;
        bool canCompensate =
            attempt.RequestedAction == StepAction.Do && attempt.StepIndex < layout.Options.PivotIndex;
        if (end is null && !(canCompensate && attempt.FailureCount >= retry.Max))
        {
            // The step's outcome is unknown, so retry it.
            layout.Meters.StepRetries.Add();
            _delayTimers.Start(attempt, retry.Backoff.DelayAfter(attempt.FailureCount++, Random));
            return;
        }

        _activeAttempts.Remove(attempt);
        if (attempt.RequestedAction == StepAction.Unlock)
        {
            Unlock(attempt.Saga, attempt.StepIndex + 1);
        }
        else
        {
            Propose(
                new SagaCommand.Advance(
                    attempt.Saga.Id,
                    Now,
                    attempt.StepIndex,
                    attempt.RequestedAction == StepAction.Undo,
                    end ?? StepResult.GivenUp
                )
            );
        }
    }
}
