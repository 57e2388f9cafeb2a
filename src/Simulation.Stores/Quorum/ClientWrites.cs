using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// A coordinator's per-client state, which is the last write and the causal context of each key.
/// </summary>
/// <param name="order">The version ordering.</param>
/// <param name="actor">The vector clock ID of this incarnation of the coordinator.</param>
/// <param name="node">The index of the coordinator's node.</param>
internal sealed class ClientWrites(VersionOrder order, long actor, int node)
{
    private readonly Dictionary<int, (long Sequence, KvReply? Reply)> _lastWriteByClient = [];
    private readonly Dictionary<(int Client, string Key), VectorClock> _causalContexts = [];
    private readonly Dictionary<
        int,
        (long Sequence, KeyVersion Version, bool HasTimedOut)
    > _lastVersionByClient = [];
    private long _writeCount;

    /// <summary>
    /// Returns whether a write is a duplicate or is older than the client's last write. Coordinating it again
    /// would let it overwrite later writes.
    /// </summary>
    /// <param name="request">The write.</param>
    /// <param name="reply">The reply to resend, or null if there is none.</param>
    public bool IsDuplicate(KvRequest request, out KvReply? reply)
    {
        reply = null;
        if (
            !_lastWriteByClient.TryGetValue(request.Client, out (long Sequence, KvReply? Reply) latest)
            || latest.Sequence < request.Sequence
        )
        {
            return false;
        }

        reply = latest.Sequence == request.Sequence ? latest.Reply : null;
        return true;
    }

    /// <summary>Records the start of a client's write.</summary>
    public void Begin(KvRequest request) => _lastWriteByClient[request.Client] = (request.Sequence, null);

    /// <summary>Stores the reply to a client's last write.</summary>
    public void End(KvRequest request, KvReply reply)
    {
        if (_lastWriteByClient.GetValueOrDefault(request.Client).Sequence == request.Sequence)
        {
            _lastWriteByClient[request.Client] = (request.Sequence, reply);
        }
    }

    /// <summary>Keeps the version of a client's last write, in case the client sends the write again.</summary>
    /// <param name="hasTimedOut">Whether the write has missed its quorum.</param>
    public void Keep(KvRequest request, KeyVersion version, bool hasTimedOut)
    {
        if (_lastWriteByClient[request.Client].Sequence == request.Sequence)
        {
            _lastVersionByClient[request.Client] = (request.Sequence, version, hasTimedOut);
        }
    }

    /// <summary>
    /// Returns the version of a write that must go to the replicas again, because the coordinator or the client has
    /// given up its earlier try. Returns null for any other write.
    /// </summary>
    public KeyVersion? TakeRepeated(KvRequest request)
    {
        if (
            !_lastVersionByClient.TryGetValue(request.Client, out var last)
            || last.Sequence != request.Sequence
            || !(last.HasTimedOut || request.ReplacesEarlierTries)
        )
        {
            return null;
        }

        _lastVersionByClient[request.Client] = last with { HasTimedOut = false };
        return last.Version;
    }

    /// <summary>Creates the version of a plain write, and keeps it for the client's retry.</summary>
    public KeyVersion KeepNewVersion(KvRequest request, Value value, VectorClock context, SimTime now)
    {
        KeyVersion version = NewVersion(request, value, context, now);
        if (request.DriverStamp is { } stamp)
        {
            version = version with { StampNanoseconds = stamp.Nanoseconds, StampLead = stamp - now };
        }

        Keep(request, version, hasTimedOut: false);
        return version;
    }

    /// <summary>Repeats the known reply to a duplicate. Without one, the first copy is still running.</summary>
    public static void AnswerDuplicate(
        IProcessContext server,
        ProcessRef client,
        KvRequest request,
        KvReply? known
    )
    {
        if (known is not null)
        {
            server.Send(client, known with { Operation = request.Operation, TryId = request.TryId });
        }
        else
        {
            server.Address.Postpone(client, request);
        }
    }

    /// <summary>Records the versions of a key that a client has seen.</summary>
    public void SetContext(KvRequest request, VectorClock context)
    {
        if (order == VersionOrder.VectorClocks)
        {
            _causalContexts[(request.Client, request.Key)] = context;
        }
    }

    /// <summary>Returns a client's causal context for a key.</summary>
    public VectorClock ContextOf(KvRequest request) =>
        _causalContexts.GetValueOrDefault((request.Client, request.Key), VectorClock.Empty);

    /// <summary>Creates the version for a write.</summary>
    /// <param name="request">The write.</param>
    /// <param name="value">The value to store.</param>
    /// <param name="context">The writer's causal context.</param>
    /// <param name="now">The coordinator's local time.</param>
    public KeyVersion NewVersion(KvRequest request, Value value, VectorClock context, SimTime now)
    {
        VectorClock clock = VectorClock.Empty;
        if (order == VersionOrder.VectorClocks)
        {
            // No other coordinator or incarnation advances this entry.
            Invariant.That(context.CountOf(actor) <= _writeCount);
            clock = context.With(actor, ++_writeCount);
            SetContext(request, clock);
        }

        return new KeyVersion(value, request.Operation, clock, now.Nanoseconds, node);
    }
}
