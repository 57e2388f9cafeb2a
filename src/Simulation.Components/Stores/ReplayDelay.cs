using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Stores;

/// <summary>Draws the time for which a replica's applying thread is late, as on a busy machine.</summary>
/// <remarks>The figures are assumptions. results/validation/commit-order.md has the real range.</remarks>
internal sealed class ReplayDelay(ProcessRef replica)
{
    private const int LatePercent = 5;
    private const int DelayMaxMilliseconds = 25;

    private readonly RandomStream _random = replica.World.Random.Split(
        $"replay/{replica.Name}/{replica.Incarnation}"
    );
    private bool _isReported;

    /// <summary>The longest delay.</summary>
    public static SimDuration Max => DelayMaxMilliseconds.Milliseconds;

    /// <summary>The assumption as a sentence.</summary>
    public static string Description { get; } =
        $"A replica is assumed to apply {LatePercent}% of its batches up to {DelayMaxMilliseconds} ms late.";

    /// <summary>Returns the delay of a new batch, or null if the batch is applied at once.</summary>
    public SimDuration? Draw()
    {
        if (_random.NextBelow(100) >= LatePercent)
        {
            return null;
        }

        MechanismLog
            .In(replica.World)
            ?.Add(replica.GroupName, ModelAssumption.ReplayDelay, Explained.LaggingReplica, count: 0)
            ?.Describe(
                "a replica applied some writes only a moment after it had them, as on a busy machine",
                Max
            );
        return new SimDuration(1 + _random.NextBelow(Max.Nanoseconds));
    }

    /// <summary>Returns the time of a batch that is not late, or null if the product has no measured range.</summary>
    public SimDuration? DrawBetween((SimDuration Min, SimDuration Max)? range) =>
        range is var (min, max) ? min + new SimDuration(_random.NextBelow((max - min).Nanoseconds)) : null;

    /// <summary>Adds the assumption to the report, because the replica serves a read that depends on it.</summary>
    public void OnRead()
    {
        if (_isReported)
        {
            return;
        }

        _isReported = true;
        RunNotes
            .Of(replica.World)
            .Assume(
                ModelAssumption.ReplayDelay,
                $"{Description} The real rate depends on the machine's load. A run with only a few reads "
                    + "right after a write can miss this race, so use at least 200."
            );
    }
}
