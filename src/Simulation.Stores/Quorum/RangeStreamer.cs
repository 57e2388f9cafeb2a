using Simulation.Components;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Quorum;

/// <summary>A step in the transfer of one slice of a stream.</summary>
internal closed record StreamMessage
{
    internal required StreamSlice Slice { get; init; }
}

/// <summary>Requests that the source read and send a slice.</summary>
internal sealed record SendSlice : StreamMessage;

/// <summary>Carries a slice. Its size includes the preloaded rows, which are not listed.</summary>
internal sealed record SliceData(StoredVersion[] Rows, PaxosState[] Paxos, Hint[] Hints)
    : StreamMessage,
        ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Slice.Bytes + Payload.Sum(Hints, hint => hint.Stored.SizeBytes);
}

/// <summary>Acknowledges that the target has synced a slice.</summary>
internal sealed record SliceStored : StreamMessage;

/// <summary>Reads and stores the slices of streams at one replica. Storing merges, so it can be repeated.</summary>
internal sealed class RangeStreamer(
    IProcessContext context,
    RingResharder resharder,
    VersionStore store,
    PaxosAcceptor acceptor,
    HintedHandoff handoff,
    Action<ProcessRef, object> replyAfterSync
)
{
    public void Handle(ProcessRef source, StreamMessage message)
    {
        StreamSlice slice = message.Slice;
        switch (message)
        {
            case SendSlice:
                AfterDisk(slice.Bytes, () => context.Send(slice.Stream.Target, Read(slice)));
                break;
            case SliceData data:
                // The sync pays for the listed rows.
                AfterDisk(Math.Max(0, slice.Bytes - Payload.Sum(data.Rows, row => row.SizeBytes)), () =>
                    Store(source, data)
                );
                break;
            default:
                resharder.OnStored(slice);
                break;
        }
    }

    private void AfterDisk(long bytes, Action then)
    {
        Node node = context.Address.Node;
        if (!node.Device.IsStalled)
        {
            context
                .CreateTimer("stream", then)
                .Set(
                    resharder.Storage?.Transfer(node, bytes)
                        ?? (node.Device.ReserveSync(bytes) - context.World.Loop.Now)
                );
        }
    }

    private SliceData Read(StreamSlice slice)
    {
        store.Purge(context.Now);
        if (slice.CarriesHints)
        {
            handoff.Flush();
        }

        return new SliceData(
            [.. slice.Keys.SelectMany(store.Find, (key, version) => new StoredVersion(key, version))],
            [.. slice.Keys.Select(acceptor.Find).OfType<PaxosState>()],
            slice.CarriesHints ? [.. handoff.All] : []
        )
        {
            Slice = slice,
        };
    }

    private void Store(ProcessRef source, SliceData data)
    {
        store.Purge(context.Now);
        Array.ForEach(data.Rows, store.Import);
        Array.ForEach(data.Paxos, acceptor.Merge);
        Array.ForEach(data.Hints, hint => handoff.AddHint(hint.Owner, hint.Stored));
        replyAfterSync(source, new SliceStored { Slice = data.Slice });
    }
}
