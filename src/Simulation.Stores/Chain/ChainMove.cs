using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;

namespace Simulation.Stores.Chain;

/// <summary>A step of resharding as an update in a chain's log.</summary>
internal sealed class ChainMove(MoveStep step) : StateFunction
{
    public MoveStep Step => step;

    /// <inheritdoc/>
    public override bool IsRead => false;

    public KvRequest ToRequest() =>
        CreateRequest(Applied.Nothing, client: -1, sequence: 0, key: "", Value.Nil);
}
