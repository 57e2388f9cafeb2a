using Simulation.Kernel.Metrics;

namespace Simulation.Platform.Clusters;

/// <summary>Builds the report table of a cluster's pod and controller activity.</summary>
internal static class ClusterReport
{
    /// <summary>Returns the table, or null if there were no reconciliations.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        KeyValuePair<string, ComponentNumbers>[] controllers =
        [
            .. numbers
                .By("controller", "reconciles")
                .Where(one => one.Value.Of("reconciles") > 0)
                .OrderBy(one => one.Key, StringComparer.Ordinal),
        ];
        long all = controllers.Sum(one => one.Value.Of("reconciles"));
        if (all == 0)
        {
            return null;
        }

        long violations = numbers.By("rule", "violations").Sum(one => one.Value.Of("violations"));
        long most = controllers.Max(one => one.Value.Of("reconciles"));
        return new ComponentTable("Clusters", "Each segment shows one controller's reconciliations.")
        {
            Bar =
            [
                .. controllers.Select(one =>
                {
                    long reconciles = one.Value.Of("reconciles");
                    return new TablePiece(one.Key, reconciles, all, IsMost: reconciles == most);
                }),
            ],
            Cells =
            [
                new("p99 pod pending time", new TableValue.Length(numbers.Length("pending-time", "p99"))),
                new("evictions", new TableValue.Count(numbers.Of("evictions"))),
                new("container restarts", new TableValue.Count(numbers.Of("restarts"))),
                new("violations", new TableValue.Count(violations), IsBad: violations > 0),
            ],
            PartsTitle = "Controllers",
            Parts =
            [
                .. controllers.Select(one =>
                    (IReadOnlyList<TableCell>)
                        [
                            new("controller", new TableValue.Name(one.Key)),
                            new("reconciles", new TableValue.Count(one.Value.Of("reconciles"))),
                            new("conflicts", new TableValue.Count(one.Value.Of("conflicts"))),
                        ]
                ),
            ],
        };
    }
}
