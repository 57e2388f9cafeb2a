using Simulation.Services.Routing;

namespace Simulation.Services.Tests.Routing;

public sealed class HealthTrackerTests
{
    [Fact]
    public void Health_changes_only_after_consecutive_failures_or_successes()
    {
        var ledger = new HealthTracker(unhealthyAfter: 3, healthyAfter: 2);
        bool[] checks = [false, false, true, false, false, false, true, false, true, true];

        bool[] changes = [.. checks.Select(ledger.RecordCheck)];

        Assert.Equal([5, 9], changes.Index().Where(one => one.Item).Select(one => one.Index));
        Assert.True(ledger.IsHealthy);
    }

    [Fact]
    public void Success_ratio_covers_the_last_ten_checks()
    {
        var ledger = new HealthTracker(unhealthyAfter: 100, healthyAfter: 1);
        (int, int) initial = ledger.RecentSuccesses;

        for (int check = 0; check < 25; check++)
        {
            ledger.RecordCheck(check < 18);
        }

        Assert.Equal((1, 1), initial);
        Assert.Equal((3, 10), ledger.RecentSuccesses);
    }
}
