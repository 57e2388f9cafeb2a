using Simulation.Kernel.Time;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Tests.Products;

public sealed class SpeculationThresholdTests
{
    [Fact]
    public void Slow_reads_do_not_raise_the_wait_before_the_first_update()
    {
        var threshold = new SpeculationThreshold();

        threshold.OnReply(10.Milliseconds);
        threshold.OnRead(500.Milliseconds, SimTime.Zero);

        Assert.Equal(21.Milliseconds, threshold.WaitOf(roundTrip: 2.Milliseconds));
    }

    [Fact]
    public void One_read_in_a_hundred_is_slower_than_the_wait()
    {
        var threshold = new SpeculationThreshold();
        SimDuration[] latencies = [.. Enumerable.Range(0, 1_000).Select(read => (read * 7 % 1_000).Seconds)];

        foreach (SimDuration latency in latencies[1..])
        {
            threshold.OnRead(latency, SimTime.Zero);
        }

        threshold.OnRead(latencies[0], SimTime.Zero + 5.Seconds);

        Assert.InRange(latencies.Count(latency => latency > threshold.WaitOf(SimDuration.Zero)), 9, 10);
    }
}
