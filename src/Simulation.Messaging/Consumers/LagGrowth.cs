using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Consumers;

/// <summary>Records for the report the partitions that receive more than their running owners process.</summary>
internal sealed class LagGrowth(World world, string component, int partitions)
{
    /// <summary>The growth in messages below which a lag may be a batch, or chance.</summary>
    private const int GrowthMin = 100;

    private static readonly SimDuration DurationMin = 2.Seconds;

    /// <summary>The longest wait for a first message that still counts towards a rise.</summary>
    private static readonly SimDuration IdleMax = 500.Milliseconds;

    private readonly Rise[] _rises = new Rise[partitions];

    /// <summary>The position of each partition's consumer, and the time at which it last moved.</summary>
    private readonly (long Position, SimTime Time)[] _progress = new (long, SimTime)[partitions];

    /// <summary>The largest lag of any partition so far. A rise of less than half of it explains little.</summary>
    private long _lagMax;

    /// <summary>Follows the lag of a partition. A rise starts at a new low or with a new owner.</summary>
    /// <param name="owner">The member that owns the partition, or null.</param>
    /// <param name="end">The partition's high watermark.</param>
    public void Record(int partition, ProcessRef? owner, long end, long lag)
    {
        ref Rise rise = ref _rises[partition];
        SimTime now = world.Loop.Now;
        _lagMax = Math.Max(_lagMax, lag);
        if (end - lag == _progress[partition].Position && lag > 0)
        {
            return;
        }

        // A consumer that stood still was not slow. It may have crashed, or waited for a rebalance.
        bool hasStalled = now - _progress[partition].Time >= DurationMin;
        _progress[partition] = (end - lag, now);
        if (hasStalled || owner is not { IsUp: true } || owner != rise.Owner || lag <= rise.Lag)
        {
            rise = new(owner, now, end, lag, IsIdle: lag == 0);
            return;
        }

        if (rise.IsIdle)
        {
            // A stalled broker releases many messages at once. The consumer was not slow while it waited for them.
            rise = rise with { Since = now - rise.Since > IdleMax ? now : rise.Since, IsIdle = false };
        }

        (long received, long growth) = (end - rise.End, lag - rise.Lag);
        if (
            growth >= Math.Max(GrowthMin, _lagMax / 2)
            && growth <= received
            && now - rise.Since >= DurationMin
        )
        {
            double seconds = (now - rise.Since).TotalSeconds;
            MechanismLog
                .In(world)
                ?.Add(component, "slow-consumer", Symptoms.Metrics, growth, count: 0)
                ?.Text =
                    $"partition {partition} received {Math.Round(received / seconds)} messages a second, "
                    + $"and its consumer processed {Math.Round((received - growth) / seconds)}";
        }
    }

    /// <summary>The state of a partition when its lag was last at its lowest.</summary>
    /// <param name="IsIdle">Whether there was no lag, and no message has arrived since.</param>
    private readonly record struct Rise(ProcessRef? Owner, SimTime Since, long End, long Lag, bool IsIdle);
}
