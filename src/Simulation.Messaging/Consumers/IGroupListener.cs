using Simulation.Messaging.Groups;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>Receives consumer group events on behalf of a member.</summary>
internal interface IGroupListener
{
    /// <summary>Called when a rebalance starts. The member must rejoin as soon as it can.</summary>
    void OnRebalance();

    /// <summary>Called with the member's new assignment.</summary>
    void OnAssigned(IReadOnlyList<int> partitions);

    /// <summary>Called when the coordinator has removed the member from the group.</summary>
    void OnExpelled();

    /// <summary>Called with the group's committed offsets. An offset is -1 if none was committed.</summary>
    void OnOffsets(IReadOnlyList<FetchPosition> offsets);

    /// <summary>Called with the result of an offset commit.</summary>
    void OnCommitted(long number, GroupError error);
}
