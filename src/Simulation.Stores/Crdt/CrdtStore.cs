using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Crdt;

/// <summary>
/// A store of state-based CRDTs. Every replica serves requests and broadcasts changed states. Replicas
/// converge regardless of message order or duplication, and no counter or set update is lost. A
/// compare-and-set checks only the local value.
/// </summary>
/// <remarks>
/// Source: Shapiro, Preguica, Baquero, Zawirski, "Conflict-Free Replicated Data Types", SSS 2011; Almeida,
/// Shoker, Baquero, "Delta State Replicated Data Types", JPDC 2018, section 6.1 (anti-entropy). A request
/// that a client repeats at another replica is another update.
/// </remarks>
internal static class CrdtStore
{
    /// <summary>The event emitted when anti-entropy repairs differences between two replicas.</summary>
    public const string Repaired = "anti-entropy-repair";

    /// <summary>The names of the events that replicas emit.</summary>
    public static IReadOnlyList<string> Happenings { get; } = [Repaired];

    /// <summary>Deploys one replica per node.</summary>
    public static IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, CrdtOptions options)
    {
        var book = new CrdtUpdateIndex(deployment);
        CrdtTruth[] truths =
        [
            .. deployment.Nodes.Select(node => new CrdtTruth(
                options.Type,
                book,
                new ShownWrites(deployment, node),
                node
            )),
        ];
        return deployment.DeployReplicas(
            (place, peers) => new CrdtReplica(options, place, peers, truths[place])
        );
    }
}
