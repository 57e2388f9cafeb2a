using Simulation.Kernel.Metrics;

namespace Simulation.Platform.Delivery;

/// <summary>Builds the report table of syncs and rollouts.</summary>
internal static class DeliveryReport
{
    /// <summary>Returns the table, or null if there was nothing to deliver.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        long done = numbers.Of("syncs") + numbers.Of("heals");
        long failures = numbers.Of("sync-failures");
        long attempts = done + failures + numbers.Of("sync-retries");
        long exposed = numbers.By("version", "exposed").Sum(one => one.Value.Of("exposed"));
        if (attempts + exposed + numbers.Of("drift", "highest") == 0)
        {
            return null;
        }

        return new ComponentTable("Delivery", "The filled part of the bar shows successful sync attempts.")
        {
            Bar = [new TablePiece("", done, Math.Max(1, attempts), IsMost: true)],
            Cells =
            [
                new("syncs", new TableValue.Count(numbers.Of("syncs"))),
                new("failed", new TableValue.Count(failures), IsBad: failures > 0),
                new("heals", new TableValue.Count(numbers.Of("heals"))),
                new("longest out of sync", new TableValue.Length(numbers.Length("out-of-sync-time", "max"))),
                new("promoted", new TableValue.Count(numbers.Of("promotions"))),
                new("aborted", new TableValue.Count(numbers.Of("aborts"))),
                new("requests exposed", new TableValue.Count(exposed)),
                new("longest rollback", new TableValue.Length(numbers.Length("rollback-time", "max"))),
            ],
        };
    }
}
