using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Derived;

/// <summary>
/// The application process that serves clients. It writes to the source, and also to the sink with dual
/// writes. It reads from the configured store.
/// </summary>
internal sealed class DerivedApplication(DerivedLayout layout) : Process
{
    private readonly DerivedStoreOptions _options = layout.Options;
    private readonly HashSet<int> _pendingOperationIds = [];
    private TransactionCaller _sourceCaller = null!;
    private ComponentCaller _sinkCaller = null!;
    private TokenGate _tokenGate = null!;

    /// <summary>The client of a source that serves single keys, or null if it runs transactions.</summary>
    private ComponentCaller? _keyCaller;

    private bool WritesSinkFirst => _options.Order == DualWriteOrder.SinkFirst;

    private bool UsesDualWrites => _options.By == DerivationRule.DualWrites;

    /// <inheritdoc/>
    public override string Describe() => $"{_pendingOperationIds.Count} waiting";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("application");
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _sourceCaller = layout.CreateSourceCaller(callContext, Address, OnSourceResult, isAudited: true);
        _sinkCaller = layout.CreateCaller(layout.Sink, callContext, Random, OnSinkCallEnded);
        _keyCaller = layout.Source.IsKeyValue
            ? layout.CreateCaller(layout.Source, callContext, Random, OnKeyCallEnded)
            : null;
        _tokenGate = new TokenGate(layout, callContext, OnSinkBehind);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request when _pendingOperationIds.Add(request.Operation):
                Serve(new PendingRequest(source, request.Received(Monotonic), CallIdAllocator.Of(World)));
                break;
            case KvRequest retry:
                Address.Postpone(source, retry);
                break;
            case Progressed progressed:
                if (_tokenGate.OnProgress(source, progressed) is { } open)
                {
                    ReadSink((PendingRequest)open);
                }

                break;
            case TransactionReply reply:
                _sourceCaller.TryHandle(source, reply);
                break;
        }
    }

    private void OnSinkBehind(object state)
    {
        if (state is PendingRequest refused)
        {
            refused.FailureReason = "the sink is behind what the client has written";
            ReplyIfComplete(refused);
        }
    }

    private void OnSourceResult(TransactionCallResult end)
    {
        if (end.IsUnanswered)
        {
            RollBack((PendingRequest)end.State!, end.Coordinator);
        }

        OnSourceCallEnded(end);
    }

    /// <summary>
    /// Rolls back another component's transaction after a timeout. No later call has its client id, so it would
    /// keep its locks until its lease ends, and the retries that queue behind it would do the same.
    /// </summary>
    private void RollBack(PendingRequest pending, ProcessRef coordinator)
    {
        if (pending.SourceClient < 0 && !pending.IsCommitRequested)
        {
            Send(
                coordinator,
                new TransactionRequest(
                    pending.SourceOperation,
                    pending.SourceClient,
                    0,
                    [],
                    TransactionEnd.Abort
                )
            );
        }
    }

    private void Serve(PendingRequest pending)
    {
        bool isRead = pending.Request.Function == KvFunction.Read;
        if (!isRead && pending.Request.Function != KvFunction.Write)
        {
            pending.FailureReason = "a derived store reads and writes only";
            ReplyIfComplete(pending);
        }
        else if (isRead && _options.Reads == DerivedReads.Sink && !_tokenGate.CanProceed(pending.Request))
        {
            pending.Request.Waits.Begin(Address, "the sink to catch up");
            _tokenGate.Wait(pending.Request, pending);
        }
        else if (isRead && _options.Reads == DerivedReads.Sink)
        {
            ReadSink(pending);
        }
        else if (!isRead && WritesSinkFirst)
        {
            SendToSink(pending);
        }
        else
        {
            SendToSource(pending);
        }

        if (!isRead && UsesDualWrites && _options.Order == DualWriteOrder.Together)
        {
            SendToSink(pending);
        }
    }

    /// <summary>
    /// Reads from the sink. During a blue-green rebuild, it first reads the alias to find the active copy.
    /// </summary>
    private void ReadSink(PendingRequest pending)
    {
        if (!layout.HasSecondCopy || _tokenGate.IsSwapped)
        {
            SendToSink(pending);
            return;
        }

        int number = CallIdAllocator.Of(World).Next();
        pending.CallsInFlight++;
        _sinkCaller.Begin(
            pending.Request with
            {
                Operation = number,
                Client = number,
                Key = SourceEvent.AliasKey,
                Token = null,
            },
            _options.StoreTimeoutFor(pending.Request),
            pending
        );
    }

    private void OnAliasRead(PendingRequest pending, Value alias)
    {
        if (alias.IsNil && !_tokenGate.IsSwapped)
        {
            SendToSink(pending);
            return;
        }

        _tokenGate.Swap();
        Serve(pending);
    }

    private void SendToSink(PendingRequest pending)
    {
        KvRequest request = pending.Request;
        pending.CallsInFlight++;
        _sinkCaller.Forward(
            request.Function == KvFunction.Read
                ? request with
                {
                    Key = _tokenGate.IsSwapped ? SourceEvent.SecondCopyPrefix + request.Key : request.Key,
                    Token = null,
                }
                : request with
                {
                    Argument = layout.SinkValueOf(0, request.Argument),
                    Body = request.Argument,
                },
            _options.StoreTimeoutFor(pending.Request),
            pending
        );
    }

    /// <summary>
    /// Starts the transaction on the source. With an outbox, a write first reads the key's current version.
    /// </summary>
    private void SendToSource(PendingRequest pending, ProcessRef? coordinator = null)
    {
        KvRequest request = pending.Request;
        bool isRead = request.Function == KvFunction.Read;
        bool readsVersionFirst = !isRead && _options.By == DerivationRule.Outbox;
        TransactionFunction read =
            readsVersionFirst && layout.Source.AllowsLostUpdates
                ? TransactionFunction.ReadForUpdate
                : TransactionFunction.Read;
        TransactionStep step =
            isRead || readsVersionFirst
                ? new TransactionStep(read, request.Key, Value.Nil)
                : new TransactionStep(TransactionFunction.Write, request.Key, request.Argument);
        pending.IsCommitRequested = !readsVersionFirst;
        pending.CallsInFlight++;
        if (!isRead && !readsVersionFirst && !WritesSinkFirst)
        {
            layout.RecordCommit(request.Operation, World.Loop.Now);
        }

        if (_keyCaller is not null)
        {
            _keyCaller.Forward(request, _options.StoreTimeoutFor(request), pending);
            return;
        }

        _sourceCaller.Begin(
            new TransactionRequest(
                pending.SourceOperation,
                pending.SourceClient,
                0,
                [step],
                readsVersionFirst ? TransactionEnd.None : TransactionEnd.Commit
            )
            {
                Parent = request.Operation,
                Waits = request.Waits,
            },
            request.LimitTimeout(_options.StoreTimeoutFor(pending.Request), Monotonic),
            pending,
            coordinator
        );
    }

    /// <summary>Atomically writes the key and its outbox row.</summary>
    private void CommitWithRow(PendingRequest pending, Value stored, ProcessRef coordinator)
    {
        KvRequest request = pending.Request;
        string row = SourceEvent.OutboxKeyOf(request.Client, request.Operation);
        var sourceEvent = new SourceEvent(
            layout.NextVersion(stored, Now),
            request.Key,
            request.Argument,
            request.Operation,
            row
        );
        pending.IsCommitRequested = true;
        pending.CallsInFlight++;
        layout.RecordCommit(request.Operation, World.Loop.Now);
        _sourceCaller.Begin(
            new TransactionRequest(
                pending.SourceOperation,
                pending.SourceClient,
                1,
                [
                    new TransactionStep(
                        TransactionFunction.Write,
                        request.Key,
                        SourceEvent.WithVersion(sourceEvent.Version, sourceEvent.Payload)
                    ),
                    new TransactionStep(TransactionFunction.Write, row, sourceEvent.ToRow()),
                ],
                TransactionEnd.Commit
            )
            {
                Parent = request.Operation,
                Waits = request.Waits,
            },
            request.LimitTimeout(_options.StoreTimeoutFor(pending.Request), Monotonic),
            pending,
            coordinator
        );
    }

    private void OnSourceCallEnded(TransactionCallResult end)
    {
        var pending = (PendingRequest)end.State!;
        pending.CallsInFlight--;
        if (end.Status == TransactionStatus.Done)
        {
            OnSourceResult(pending, end);
        }
        else if (end.Status == TransactionStatus.Aborted && pending.TryRenumber())
        {
            SendToSource(pending);
        }
        else if (
            end.Status == TransactionStatus.Aborted
            && !layout.Source.CanRollBackCommits // A primary is the only coordinator.
            && ++pending.AbortCount < _sourceCaller.Selector.Replicas.Length
        )
        {
            // A conflict or a leader failure aborted the transaction. Retry through another coordinator.
            SendToSource(pending, _sourceCaller.NextCoordinator(end.Coordinator));
        }
        else
        {
            pending.IsOutcomeUnknown |= end.Status != TransactionStatus.Aborted;
            pending.FailureReason = end.Reason ?? "the database does not know";
        }

        ReplyIfComplete(pending);
    }

    private void OnSourceResult(PendingRequest pending, in TransactionCallResult end)
    {
        if (pending.Request.Function == KvFunction.Read)
        {
            Value stored = ExpiringRow.Visible(end.Results[0], Now);
            bool isVersioned = _options.By == DerivationRule.Outbox;
            pending.Result = isVersioned ? PayloadOf(pending, stored) : stored;
            pending.Write = end.LastSource == Applied.Nothing ? null : end.LastSource;
        }
        else if (!pending.IsCommitRequested)
        {
            CommitWithRow(pending, end.Results[0], end.Coordinator);
        }
        else
        {
            pending.IsPartlyApplied = true;
            pending.Token = _options.Tokens ? new LogToken(end.Position!.Value) : null;
            if (UsesDualWrites && _options.Order == DualWriteOrder.SourceFirst)
            {
                SendToSink(pending);
            }
        }
    }

    /// <summary>Returns the client's value. A store has already removed the version for an application.</summary>
    private static Value PayloadOf(PendingRequest pending, Value stored) =>
        pending.Request.NilMeansAbsent ? ReadReply.WithoutVersion(stored) : SourceEvent.PayloadOf(stored);

    private void OnKeyCallEnded(CallResult end)
    {
        var pending = (PendingRequest)end.State!;
        if (pending.EndCall(end, "the database is silent"))
        {
            (pending.Result, pending.Write) = (end.Reply.Result, end.Reply.Write);
        }

        ReplyIfComplete(pending);
    }

    private void OnSinkCallEnded(CallResult end)
    {
        var pending = (PendingRequest)end.State!;
        KvReply reply = end.Reply;
        if (!pending.EndCall(end, "the sink is silent"))
        {
            ReplyIfComplete(pending);
            return;
        }

        if (end.Request.Operation != pending.Request.Operation)
        {
            OnAliasRead(pending, reply.Result);
            return;
        }

        if (pending.Request.Function == KvFunction.Read)
        {
            (pending.Result, pending.Write) = (PayloadOf(pending, reply.Result), reply.Write);
        }
        else
        {
            pending.IsPartlyApplied = true;
            layout.RecordArrival(pending.Request.Operation, World.Loop.Now);
            if (WritesSinkFirst)
            {
                SendToSource(pending);
            }
        }

        ReplyIfComplete(pending);
    }

    /// <summary>
    /// Replies to the client once no calls are in flight. If only part of a write may have taken effect, the
    /// outcome is reported as unknown.
    /// </summary>
    private void ReplyIfComplete(PendingRequest pending)
    {
        if (pending.CallsInFlight > 0)
        {
            return;
        }

        int operation = pending.Request.Operation;
        _pendingOperationIds.Remove(operation);
        if (pending.FailureReason is null)
        {
            Send(
                pending.Client,
                new KvReply(operation, KvStatus.Done, pending.Result, null, null, pending.Token)
                {
                    Write = pending.Write,
                }
            );
        }
        else if (!pending.IsPartlyApplied && !pending.IsOutcomeUnknown)
        {
            Send(pending.Client, KvReply.Refused(operation, pending.FailureReason));
        }
        else
        {
            if (UsesDualWrites && pending.Request.Function == KvFunction.Write)
            {
                layout.Metrics.PartialWrites.Add();
                MechanismLog
                    .Record(Address, "partial-dual-write", Explained.Undelivered)
                    ?.Text =
                        $"one of the two writes to {layout.Source.Name} and {layout.Sink.Name} was not confirmed, and "
                        + "nothing completes or undoes half of a dual write";
            }

            Send(pending.Client, KvReply.Unknown(operation, pending.FailureReason));
        }
    }
}
