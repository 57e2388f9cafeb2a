using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Events;

/// <summary>
/// Tells the ground truth which event is the last of each stream in a replica's copy; outlives the replica's crashes.
/// </summary>
internal sealed class EventTruth(World world, GroundTruth truth, Node node)
{
    private EventLog? _shown;
    private long _accepted;

    /// <summary>The replica has started with an empty copy: it shows nothing until it has replayed its log.</summary>
    public void Begin(EventLog copy)
    {
        foreach ((string stream, int write) in _shown?.LastWrites ?? [])
        {
            truth.Apply(world.Loop.Now, node.Index, stream, Applied.Nothing, write, isAcceptance: false);
        }

        _shown = copy;
    }

    /// <summary>The copy has one more event.</summary>
    /// <param name="stream">Its stream.</param>
    /// <param name="write">Its command.</param>
    /// <param name="replaced">The command of the event before it in its stream.</param>
    /// <param name="position">Its place in the order of all events.</param>
    public void Show(string stream, int write, int replaced, long position)
    {
        if (replaced != write)
        {
            bool isFirst = position >= _accepted;
            truth.Apply(world.Loop.Now, node.Index, stream, write, replaced, isAcceptance: isFirst);
        }

        _accepted = Math.Max(_accepted, position + 1);
    }
}
