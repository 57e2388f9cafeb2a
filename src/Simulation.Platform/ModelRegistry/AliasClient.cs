using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Platform.ModelRegistry;

/// <summary>The registry's client for reading and updating aliases in its backing store.</summary>
internal sealed class AliasClient
{
    private readonly SimDuration _timeout;
    private readonly CallIdAllocator _callIds;
    private readonly KvCaller _caller;
    private readonly PlantedRegistryBug _plantedBug;
    private readonly Stack<Session> _idleSessions = new();

    /// <summary>
    /// Requests that wait because another in-flight request, from a different load, has the same id.
    /// </summary>
    private readonly List<(KvRequest Request, Action<KvReply?> OnEnd)> _deferredRequests = [];

    /// <summary>Creates the client for one incarnation of the registry.</summary>
    public AliasClient(
        World world,
        CallContext callContext,
        RandomStream random,
        Component store,
        RegistryOptions options
    )
    {
        _callIds = CallIdAllocator.Of(world);
        _plantedBug = options.Planted;
        _timeout = options.StoreTimeout;
        _caller = KvCaller.For(callContext, store, random, OnCallEnded);
    }

    /// <summary>Reads an alias. The callback receives null if the outcome is unknown.</summary>
    public void Read(string alias, Action<KvReply?> onEnd) =>
        Send(KvFunction.Read, alias, Value.Nil, Value.Nil, onEnd);

    /// <summary>Points an alias at a version by compare-and-set.</summary>
    public void MoveAlias(string alias, Value expected, Value version, Action<KvReply?> onEnd) =>
        Send(KvFunction.Cas, alias, version, expected, onEnd);

    /// <summary>Forwards a client's request to the store.</summary>
    public void Serve(KvRequest request, Action<KvReply?> onEnd)
    {
        if (request.Function == KvFunction.Cas && _plantedBug == PlantedRegistryBug.WriteWithoutCompare)
        {
            Read(request.Key, found => Overwrite(request, found, onEnd));
            return;
        }

        BeginCall(request, onEnd);
    }

    /// <summary>Handles a reply or a routing update from the store.</summary>
    public void OnMessage(ProcessRef source, object message) => _caller.TryHandleMessage(source, message);

    /// <summary>A planted bug that reads and then writes, which overwrites any concurrent update.</summary>
    private void Overwrite(KvRequest request, KvReply? found, Action<KvReply?> onEnd)
    {
        if (found is not { Status: KvStatus.Done })
        {
            onEnd(KvReply.Refused(request.Operation, "the alias cannot be read"));
        }
        else if (found.Result != request.Expected)
        {
            onEnd(KvReply.Mismatch(request.Operation));
        }
        else
        {
            BeginCall(request with { Function = KvFunction.Write, Expected = Value.Nil }, onEnd);
        }
    }

    private void Send(
        KvFunction function,
        string alias,
        Value argument,
        Value expected,
        Action<KvReply?> onEnd
    )
    {
        if (!_idleSessions.TryPop(out Session? session))
        {
            session = new Session(_callIds.Next());
        }

        var request = new KvRequest(
            _callIds.Next(),
            session.Client,
            ++session.Sequence,
            function,
            alias,
            argument,
            expected
        );
        BeginCall(request, reply =>
        {
            if (reply is not null)
            {
                // Reuse the session only after a reply. An unanswered request may still be in flight and
                // look stale.
                _idleSessions.Push(session);
            }

            onEnd(reply);
        });
    }

    private void BeginCall(KvRequest request, Action<KvReply?> onEnd)
    {
        if (_caller.IsOpen(request.Operation))
        {
            _deferredRequests.Add((request, onEnd));
            return;
        }

        _caller.Begin(request, _timeout, onEnd);
    }

    private void OnCallEnded(KvCallResult end)
    {
        int operation = end.Request.Operation;
        ((Action<KvReply?>)end.State!)(end.Reply);
        int held = _deferredRequests.FindIndex(one => one.Request.Operation == operation);
        if (held >= 0)
        {
            (KvRequest request, Action<KvReply?> onEnd) = _deferredRequests[held];
            _deferredRequests.RemoveAt(held);
            BeginCall(request, onEnd);
        }
    }

    /// <summary>
    /// A client session with at most one request in flight, since stores drop lower sequence numbers as
    /// stale.
    /// </summary>
    private sealed class Session(int client)
    {
        public int Client => client;

        public long Sequence { get; set; }
    }
}
