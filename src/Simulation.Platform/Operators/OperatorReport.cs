using Simulation.Components;
using Simulation.Kernel.Metrics;

namespace Simulation.Platform.Operators;

/// <summary>Builds the report table of an operator's writes and errors.</summary>
internal static class OperatorReport
{
    /// <summary>Returns the table, or null if there were no reconciliations.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        ComponentNumbers? controller = numbers.By("controller", "reconciles").FirstOrDefault().Value;
        if (controller is null || controller.Of("reconciles") == 0)
        {
            return null;
        }

        long writes = numbers.Of("writes");
        long acting = numbers.Of("acting", "highest");
        string[] differences =
        [
            .. numbers
                .By(EndState.Label, EndState.Differing)
                .Select(one => one.Key)
                .Order(StringComparer.Ordinal),
        ];
        return new ComponentTable("Operators", "The filled part of the bar shows writes without a conflict.")
        {
            Bar =
            [
                new TablePiece("", writes, Math.Max(1, writes + controller.Of("conflicts")), IsMost: true),
            ],
            Cells =
            [
                new("reconciles", new TableValue.Count(controller.Of("reconciles"))),
                new("writes", new TableValue.Count(writes)),
                new("p99 reconcile time", new TableValue.Length(numbers.Length("reconcile-time", "p99"))),
                BadIfNonZero("hot loops", numbers.Of("hot-loops")),
                new("peak active instances", new TableValue.Count(acting), IsBad: acting > 1),
                BadIfNonZero("volumes lost", numbers.Of("volumes-lost")),
            ],
            PartsTitle = differences.Length == 0 ? "" : "Differences from the run without faults",
            Parts =
            [
                .. differences.Select(one =>
                    new TableCell[] { new("object", new TableValue.Name(one), IsBad: true) }
                ),
            ],
        };
    }

    private static TableCell BadIfNonZero(string heading, long count) =>
        new(heading, new TableValue.Count(count), IsBad: count > 0);
}
