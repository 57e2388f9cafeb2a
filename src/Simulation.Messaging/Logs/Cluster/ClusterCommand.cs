using Simulation.Components;
using Simulation.Kernel.Networking;

namespace Simulation.Messaging.Logs.Cluster;

/// <summary>An entry in the controllers' metadata log.</summary>
internal closed record ClusterCommand : ISized
{
    private ClusterCommand() { }

    /// <inheritdoc/>
    public virtual long PayloadBytes => Payload.Mark;

    /// <summary>
    /// Registers a new incarnation of a broker and moves the leaderships of the previous one.
    /// </summary>
    internal sealed record Register(int Broker, int Incarnation) : ClusterCommand
    {
        /// <summary>Whether the previous incarnation flushed its logs before it stopped.</summary>
        public bool WasShutdownClean { get; init; }
    }

    /// <summary>Fences a broker that has requested a controlled shutdown.</summary>
    internal sealed record ShutDown(int Broker, int Incarnation) : ClusterCommand;

    /// <summary>Increases the topic's partition count.</summary>
    internal sealed record CreatePartitions(int Total) : ClusterCommand;

    /// <summary>Fences a broker whose session has expired.</summary>
    internal sealed record Fence(int Broker, int Incarnation) : ClusterCommand;

    /// <summary>Unfences a broker that is alive and has current metadata.</summary>
    internal sealed record Unfence(int Broker, int Incarnation) : ClusterCommand;

    /// <summary>A leader's request to change the in-sync replicas (ISR).</summary>
    /// <param name="Leader">The requesting leader.</param>
    /// <param name="LeaderEpoch">Its leader epoch.</param>
    /// <param name="Version">The partition state version that the request is based on.</param>
    /// <param name="InSync">The proposed ISR.</param>
    /// <param name="Incarnations">The incarnation in which each replica caught up. A restarted replica may have lost
    /// records.</param>
    internal sealed record AlterInSync(
        int Partition,
        int Leader,
        int LeaderEpoch,
        int Version,
        IReadOnlyList<int> InSync,
        IReadOnlyList<int> Incarnations
    ) : ClusterCommand
    {
        /// <inheritdoc/>
        public override long PayloadBytes => Payload.Mark + 2 * InSync.Count * Payload.Number;
    }

    /// <summary>Moves each partition to its preferred leader if that replica is in sync.</summary>
    internal sealed record PreferFirst : ClusterCommand;

    /// <summary>Moves each partition's leadership to its next in-sync replica.</summary>
    internal sealed record MoveLeaders : ClusterCommand;
}
