using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Stores.Protocols;

namespace Simulation.Stores.Causal;

/// <summary>Defines <c>protocol: lazy-replication</c>.</summary>
internal sealed class LazyReplicationProtocol : ProtocolDefinition<CausalOptions>
{
    public override string Name => "lazy-replication";

    public override string Summary =>
        "Every replica accepts writes. A write becomes visible after its causal dependencies.";

    public override IReadOnlyList<string> Events => CausalStore.Happenings;

    public override IReadOnlyList<string> Sections => ["causal"];

    public override string Consistency => "causal";

    public override IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, CausalOptions settings) =>
        CausalStore.DeployCausal(deployment, settings);
}

/// <summary>Defines <c>protocol: bayou</c>.</summary>
internal sealed class BayouProtocol : ProtocolDefinition<CausalOptions>
{
    public override string Name => "bayou";

    internal override string Gloss => " with session guarantees";

    public override string Summary =>
        "Every replica accepts writes. Session tokens provide the selected session guarantees.";

    public override IReadOnlyList<string> Events => CausalStore.Happenings;

    public override IReadOnlyList<string> Sections => ["causal", "causal.guarantees"];

    public override string Consistency => "session";

    public override IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, CausalOptions settings) =>
        CausalStore.DeploySessions(deployment, settings);
}
