using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Charts;

/// <summary>An interval in which a fault was active in every run of a chart.</summary>
/// <param name="Label">The fault's description. Empty for its later activations.</param>
/// <param name="Start">The start in seconds.</param>
/// <param name="End">The end in seconds.</param>
internal sealed record ShadedWindow(string Label, double Start, double End)
{
    /// <summary>The note shown if faults differ between runs.</summary>
    public const string Apart = "only faults active in all runs at the same time are shaded";

    /// <summary>
    /// Returns the intervals in which a fault was active in all runs. Other faults are omitted, because the
    /// shading covers the lines of all designs and seeds.
    /// </summary>
    public static IReadOnlyList<ShadedWindow> Of(Report report) =>
        [
            .. report
                .Runs[0]
                .Faults.SelectMany(fault =>
                    CommonIntervals(report, fault.Id)
                        .Select(
                            (span, index) =>
                                new ShadedWindow(
                                    index == 0 ? LabelOf(report, fault) : "",
                                    span.Start,
                                    span.End
                                )
                        )
                ),
        ];

    /// <summary>Returns whether any run had fault activity that <see cref="Of"/> omits.</summary>
    public static bool HasOthers(Report report) =>
        report.Runs.Any(run =>
            run.Faults.Any(fault =>
                !ActiveIntervals(run, fault.Id).SequenceEqual(CommonIntervals(report, fault.Id))
            )
        );

    /// <summary>
    /// Merges activations of a fault that are fewer than the given number of seconds apart.
    /// </summary>
    public static IReadOnlyList<ShadedWindow> Joined(IReadOnlyList<ShadedWindow> windows, double seconds)
    {
        List<ShadedWindow> joined = [];
        foreach (ShadedWindow window in windows)
        {
            if (window.Label.Length == 0 && window.Start - joined[^1].End < seconds)
            {
                joined[^1] = joined[^1] with { End = window.End };
            }
            else
            {
                joined.Add(window);
            }
        }

        return joined;
    }

    /// <summary>Returns the fault's id, plus its kind and target if all runs agree on them.</summary>
    private static string LabelOf(Report report, FaultOutcome fault)
    {
        List<FaultOutcome> all =
        [
            .. report.Runs.SelectMany(run => run.Faults).Where(other => other.Id == fault.Id),
        ];
        if (all.Exists(other => other.Kind != fault.Kind))
        {
            return fault.Id;
        }

        bool isSame = all.TrueForAll(other =>
            other.Target == fault.Target && other.Direction == fault.Direction
        );
        return $"{fault.Id}: {(isSame ? FaultText.KindAndTarget(report.Runs[0], fault) : fault.Kind)}";
    }

    private static List<(double Start, double End)> CommonIntervals(Report report, string fault) =>
        report.Runs.Select(run => ActiveIntervals(run, fault)).Aggregate(Intersect);

    private static List<(double Start, double End)> ActiveIntervals(RunResult run, string id)
    {
        double end = run.Duration.TotalSeconds;
        return
        [
            .. run
                .Faults.Where(fault => fault.Id == id)
                .SelectMany(
                    fault => fault.Activations.Count > 0 ? fault.Activations : [(fault.Start, fault.End)],
                    (fault, span) => (span.Start, End: fault.IsOneOff ? span.Start : span.End)
                )
                .Select(span => (span.Start.TotalSeconds, Math.Min(span.End?.TotalSeconds ?? end, end)))
                .Where(span => span.Item1 < end),
        ];
    }

    /// <summary>Returns the intersection of two sorted lists of intervals.</summary>
    private static List<(double Start, double End)> Intersect(
        List<(double Start, double End)> first,
        List<(double Start, double End)> second
    )
    {
        List<(double, double)> common = [];
        int one = 0;
        int other = 0;
        while (one < first.Count && other < second.Count)
        {
            double start = Math.Max(first[one].Start, second[other].Start);
            double end = Math.Min(first[one].End, second[other].End);
            if (start < end || first[one] == second[other])
            {
                common.Add((start, end));
            }

            if (first[one].End < second[other].End)
            {
                one++;
            }
            else
            {
                other++;
            }
        }

        return common;
    }
}
