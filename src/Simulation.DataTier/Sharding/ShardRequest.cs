using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>A request that has reached the shard that owns its key.</summary>
/// <param name="Client">The recipient of the reply.</param>
/// <param name="Arrived">The arrival time, in simulation time.</param>
internal readonly record struct ShardRequest(ProcessRef Client, KvRequest Request, int Shard, SimTime Arrived)
{
    /// <summary>The record of the call to the shard's replica.</summary>
    public OpenWait Wait { get; init; }

    /// <summary>The epoch of the map with which the request went to the replica.</summary>
    public long MapEpoch { get; init; }
}

/// <summary>A client's session tokens for all shards.</summary>
/// <param name="Tokens">The token of each shard, or null if the client has none for it.</param>
internal sealed record ShardTokens(IReadOnlyList<SessionToken?> Tokens) : SessionToken
{
    /// <inheritdoc/>
    public override long SizeBytes => Payload.Sum(Tokens, Payload.Of);

    /// <summary>The newest map that has served the session. An older one may lead to a former owner.</summary>
    internal long MapEpoch { get; init; }

    /// <summary>Extracts one shard's token.</summary>
    public static SessionToken? ForShard(SessionToken? token, int shard) =>
        token is ShardTokens tokens && shard < tokens.Tokens.Count ? tokens.Tokens[shard] : null;

    /// <summary>Returns the tokens with one shard's token replaced.</summary>
    public static ShardTokens With(SessionToken? token, int shard, SessionToken seen, long mapEpoch = 0)
    {
        IReadOnlyList<SessionToken?> before = (token as ShardTokens)?.Tokens ?? [];
        var after = new SessionToken?[Math.Max(before.Count, shard + 1)];
        for (int index = 0; index < before.Count; index++)
        {
            after[index] = before[index];
        }

        after[shard] = seen;
        return new ShardTokens(after) { MapEpoch = mapEpoch };
    }

    internal override SessionToken Merge(SessionToken received) =>
        received is ShardTokens other
            ? new ShardTokens(MergeEach(Tokens, other.Tokens))
            {
                MapEpoch = Math.Max(MapEpoch, other.MapEpoch),
            }
            : received;
}
