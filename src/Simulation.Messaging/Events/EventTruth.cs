using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Events;

/// <summary>
/// Reports the last event of each stream on one replica to the ground truth. It survives replica crashes.
/// </summary>
internal sealed class EventTruth(World world, GroundTruth truth, Node node)
{
    private EventLog? _reportedLog;
    private long _acceptedCount;

    /// <summary>
    /// Clears the reported state when the replica starts with an empty copy, before it replays its log.
    /// </summary>
    public void Begin(EventLog copy)
    {
        foreach ((string stream, int write) in _reportedLog?.LastWrites ?? [])
        {
            truth.Apply(world.Loop.Now, node.Index, stream, Applied.Nothing, write, isAcceptance: false);
        }

        _reportedLog = copy;
    }

    /// <summary>Reports that the replica applied an event.</summary>
    /// <param name="stream">The event's stream.</param>
    /// <param name="write">The event's command.</param>
    /// <param name="replaced">The command of the previous event in the stream.</param>
    /// <param name="position">The event's global position.</param>
    public void RecordApplied(string stream, int write, int replaced, long position)
    {
        if (replaced != write)
        {
            bool isFirst = position >= _acceptedCount;
            truth.Apply(world.Loop.Now, node.Index, stream, write, replaced, isAcceptance: isFirst);
        }

        _acceptedCount = Math.Max(_acceptedCount, position + 1);
    }
}
