using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;

namespace Simulation.KnownAnswers.Replication;

/// <summary>
/// Models non-expanding quorums by delivering each request only to a random quorum of the replicas.
/// </summary>
/// <param name="random">The stream that picks the quorums.</param>
/// <param name="writeQuorum">The number of replicas that a write reaches.</param>
/// <param name="readQuorum">The number of replicas that a read reaches.</param>
internal sealed class FixedQuorumRule(Node[] replicas, RandomStream random, int writeQuorum, int readQuorum)
    : PacketRule
{
    private readonly Node[] _writeOrder = [.. replicas];
    private readonly Node[] _readOrder = [.. replicas];

    /// <summary>Picks new quorums for the next write and its reads.</summary>
    public void DrawQuorums()
    {
        Shuffle(_writeOrder);
        Shuffle(_readOrder);
    }

    /// <inheritdoc/>
    public override PacketFate Decide(in Packet packet)
    {
        int reached = packet.Source.Node.Name switch
        {
            "writer" => Array.IndexOf(_writeOrder, packet.Target.Node) - writeQuorum,
            "reader" => Array.IndexOf(_readOrder, packet.Target.Node) - readQuorum,
            _ => -1,
        };
        return reached < 0 ? PacketFate.Pass : PacketFate.Drop("out of reach");
    }

    private void Shuffle(Node[] nodes)
    {
        for (int last = nodes.Length - 1; last > 0; last--)
        {
            int other = random.NextBelow(last + 1);
            (nodes[last], nodes[other]) = (nodes[other], nodes[last]);
        }
    }
}
