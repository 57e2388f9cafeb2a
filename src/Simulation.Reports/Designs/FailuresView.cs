using Simulation.Reports.Documents;

namespace Simulation.Reports.Designs;

/// <summary>Builds the table of failed requests by component and reason.</summary>
internal static class FailuresView
{
    /// <summary>Describes the table, in lower case.</summary>
    public const string Caption = "by component and reason";

    /// <summary>Returns the table with the most common reason first, or null if no request failed.</summary>
    /// <param name="rowsMax">The maximum number of rows. The last one sums up the remaining reasons.</param>
    public static MetricGrid? Of(Report report, int rowsMax)
    {
        bool hasSeveral = ClientView.Workloads(report).Count > 1;
        List<(string Label, long[] Counts)> rows =
        [
            .. (
                from design in report.Designs.Index()
                from workload in design.Item.Runs.SelectMany(run => run.Workloads)
                from failure in workload.Failures
                group (
                    design.Index,
                    failure.Count
                ) by $"{(hasSeveral ? workload.Name + " -> " : "")}{failure.Component}: {failure.Reason}"
            )
                .Select(same => (Label: same.Key, Counts: SumByDesign(report, same)))
                .OrderByDescending(row => row.Counts.Sum()),
        ];
        if (rows.Count > rowsMax)
        {
            List<(string Label, long[] Counts)> rest = rows[(rowsMax - 1)..];
            long[] sums = [.. report.Designs.Select((_, index) => rest.Sum(row => row.Counts[index]))];
            rows = [.. rows[..(rowsMax - 1)], ($"{rest.Count} other reasons", sums)];
        }

        return rows.Count == 0
            ? null
            : new MetricGrid(
                report.Designs,
                [
                    .. rows.Select(row => new MetricRow(
                        row.Label,
                        [.. row.Counts.Select(count => new Cell(Figures.Count(count)))]
                    )),
                ]
            );
    }

    private static long[] SumByDesign(Report report, IEnumerable<(int Index, int Count)> failures)
    {
        long[] sums = new long[report.Designs.Count];
        foreach ((int design, int count) in failures)
        {
            sums[design] += count;
        }

        return sums;
    }
}
