using CsCheck;
using Simulation.Kernel.Time;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Tests;

public sealed class HybridClockTests
{
    [Fact]
    public void Timestamp_exceeds_all_observed_timestamps_for_any_physical_clock() =>
        Gen.Select(Gen.Long[0, 50], Gen.Bool, Gen.Long[0, 50], Gen.Int[0, 3])
            .Array[1, 40]
            .Sample(steps =>
            {
                var clock = new HybridClock(node: 1);
                HybridStamp latest = default;

                foreach ((long now, bool isLocal, long time, int count) in steps)
                {
                    if (isLocal)
                    {
                        HybridStamp stamp = clock.Stamp(new SimTime(now));
                        Assert.True(stamp.CompareTo(latest) > 0);
                        latest = stamp;
                    }
                    else
                    {
                        var seen = new HybridStamp(time, count, 2);
                        clock.Observe(seen, new SimTime(now));
                        latest = seen.CompareTo(latest) > 0 ? seen : latest;
                    }
                }
            });

    [Fact]
    public void Timestamp_uses_physical_time_if_it_is_ahead()
    {
        var clock = new HybridClock(node: 1);
        clock.Observe(new HybridStamp(5, 7, 2), new SimTime(3));

        HybridStamp stamp = clock.Stamp(new SimTime(9));

        Assert.Equal(new HybridStamp(9, 0, 1), stamp);
    }
}
