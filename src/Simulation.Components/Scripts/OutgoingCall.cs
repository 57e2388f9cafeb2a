using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;

namespace Simulation.Components.Scripts;

/// <summary>
/// A script's call as the call layer sees it, in which a whole transaction is one call. Each attempt has a new id and
/// ledger entry, so that no store hides a repeated write.
/// </summary>
internal sealed class OutgoingCall
{
    private readonly ScriptTask _task;
    private readonly ScriptTransaction? _transaction;
    private HashSet<string>? _writtenKeys;
    private WriteRecorder? _writes;
    private ScriptCall? _firstWrite;
    private int? _identity;
    private int? _firstId;
    private int _lastId;

    public OutgoingCall(ScriptTask task, ScriptCall call)
    {
        (_task, Call, Target) = (task, call, task.Run.TargetOf(call));
        _transaction =
            call.Method == ScriptMethod.Transaction ? new ScriptTransaction(call, task.Complete) : null;
        Route = new WriteRoute("", Target.Name, "", WriteKind.Untraced);
    }

    public ScriptTask Task => _task;

    public ScriptCall Call { get; }

    public Component Target { get; }

    /// <summary>The ledger route of the call's writes.</summary>
    public WriteRoute Route { get; set; }

    /// <summary>The number of the request that causes the writes, unless they are untraced.</summary>
    public int Parent { get; set; }

    /// <summary>The request at the first endpoint on the path, or null if the caller is no endpoint.</summary>
    public EntryRequest? Entry { get; set; }

    /// <summary>The identities of the writes that share <see cref="Parent"/>, or null if there are no others.</summary>
    public WriteIdentities? Identities { get; set; }

    /// <summary>Whether the call may be sent again. The body of a transaction runs only once.</summary>
    public bool CanRetry => _transaction is null && Call.Replica is null;

    /// <summary>Whether the call can have an effect. A transaction can once its writes are committing.</summary>
    public bool MayWrite => Call.IsWrite || Call.Method == ScriptMethod.Endpoint || _writes is not null;

    /// <summary>Whether a success promises that a store or broker keeps the write.</summary>
    public bool IsDurable => Call.Method != ScriptMethod.Endpoint && !IsToCache;

    private bool IsToCache => (Target.Fronted ?? Target).StoreFor(Call.Key).CachedStore is not null;

    /// <summary>Returns the request of a new attempt.</summary>
    public KvRequest CreateAttempt()
    {
        _lastId = CallIdAllocator.Of(_task.Run.World).Next();
        _firstId ??= _lastId;
        foreach (ScriptObserver observer in _task.Run.Observers)
        {
            observer.OnAttempt(_task, Call, _lastId);
        }

        if (MayWrite && !IsToCache && Call.Replica is null)
        {
            RecordSent(Route);
        }

        KvRequest request =
            Call.Method == ScriptMethod.Endpoint
                ? CreateEndpointRequest(_firstId.Value)
                : ScriptRequests.Create(Call, _lastId, Target) with
                {
                    AskedAt = _task.Now,
                };
        return _transaction?.Attach(request) ?? request;
    }

    /// <summary>Adds a statement, commit or rollback to the call's transaction.</summary>
    public void AddStatement(ScriptCall statement)
    {
        if (statement.IsWrite)
        {
            _firstWrite ??= statement;
            (_writtenKeys ??= new(StringComparer.Ordinal)).Add(statement.Key);
        }
        else if (statement.Method == ScriptMethod.Commit && _writtenKeys is not null)
        {
            RecordSent(Route with { KeyCount = _writtenKeys.Count });
        }

        _transaction!.Add(statement);
    }

    /// <summary>Records the reply to an attempt for the audit. A service's call layer does that itself.</summary>
    public void RecordReply(KvRequest request, KvReply reply)
    {
        if (IsDurable)
        {
            _writes?.Completed(request, reply);
        }
    }

    /// <summary>Delivers the final reply, after all attempts.</summary>
    public void End(KvReply reply)
    {
        if (_identity is not null && reply.Status != KvStatus.Done)
        {
            Identities?.Release(_firstWrite ?? Call, isInDoubt: reply.Status == KvStatus.Unknown);
        }

        if (_transaction is null)
        {
            _task.Complete(Call, reply);
        }
        else
        {
            _transaction.OnEnded(reply);
        }
    }

    private void RecordSent(WriteRoute route)
    {
        _writes = _task.Run.Ledger.RecorderFor(route);
        _identity ??= Identities?.Take(_firstWrite ?? Call) ?? 1;
        _writes.Add(LedgerEvent.Identified, _lastId, _identity.Value);
        _writes.Sent(_lastId, Parent);
    }

    private KvRequest CreateEndpointRequest(int firstId) =>
        new(_lastId, _lastId, 1, KvFunction.Write, _task.Key, Call.Argument, Value.Nil)
        {
            AskedAt = _task.Now,
            IdempotencyKey = new IdempotencyKey(firstId, 1),
            Endpoint = new EndpointContext(Call.Key)
            {
                Seed = unchecked((ulong)firstId),
                Workload = Route.Workload,
                Entry = Entry,
                Origin = _task.Name,
                IsFromScript = true,
            },
        };
}
