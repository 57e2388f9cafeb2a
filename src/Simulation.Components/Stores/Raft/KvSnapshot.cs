using Simulation.Kernel.Networking;

namespace Simulation.Components.Stores.Raft;

/// <summary>An immutable snapshot of a <see cref="KvStateMachine"/>.</summary>
/// <param name="Registers">Every key, in order of first write.</param>
/// <param name="Sessions">Every client's last command, in the order in which the clients first appeared.</param>
internal sealed record KvSnapshot(ReadOnlyMemory<Register> Registers, ReadOnlyMemory<ClientSession> Sessions)
    : ISized
{
    /// <summary>The change log.</summary>
    public ChangeLogImage Changes { get; init; }

    internal ShardFences Fences { get; init; } = ShardFences.None;

    /// <inheritdoc/>
    public long PayloadBytes
    {
        get
        {
            long size = 0;
            foreach (ClientSession session in Sessions.Span)
            {
                size += Payload.Mark + Payload.Beyond(session.Result);
            }

            foreach (Change change in Changes.Unindexed)
            {
                size += Payload.Mark + Payload.Beyond(change.Before) + Payload.Beyond(change.Value);
            }

            foreach (Register register in Registers.Span)
            {
                size += Payload.Mark + Payload.Of(register.Key, register.Value);
            }

            return size;
        }
    }
}
