using Simulation.Kernel.Metrics;

namespace Simulation.DataTier.Derived;

/// <summary>Builds the report table of a derived store's lag.</summary>
internal static class DerivedReport
{
    /// <summary>Returns the table, or null if no events were delivered.</summary>
    public static ComponentTable? CreateTable(ComponentNumbers numbers)
    {
        long deliveries = numbers.Of("deliveries");
        if (deliveries == 0)
        {
            return null;
        }

        return new ComponentTable(
            "Projections",
            "A projection is a copy that serves reads. Its lag is the time a write takes to reach it. "
                + "The solid part of the bar shows first deliveries, and the rest are redeliveries."
        )
        {
            Bar = [new TablePiece("", deliveries - numbers.Of("redeliveries"), deliveries, IsMost: true)],
            Cells =
            [
                new("changes delivered", new TableValue.Count(deliveries)),
                new("p50 lag", new TableValue.Length(numbers.Length("propagation", "p50"))),
                new("p99 lag", new TableValue.Length(numbers.Length("propagation", "p99"))),
                new("largest backlog", new TableValue.Count(numbers.Of("backlog", "highest"))),
                new("reads that waited", new TableValue.Count(numbers.Of("token-waits"))),
                new("rebuilt beside in", new TableValue.Length(numbers.Length("rebuild-time", "max"))),
            ],
        };
    }
}
