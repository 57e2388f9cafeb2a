using System.Globalization;
using Simulation.Results.Running;

namespace Simulation.Reports.Capacity;

/// <summary>Formats the numbers and sentences of a capacity report.</summary>
internal static class CapacityText
{
    /// <summary>The load is uneven if a replica has less than this fraction of the bottleneck's utilization.</summary>
    private const double UnevenRatio = 0.75;
    private const double UnevenShardRatio = 0.85;

    /// <summary>Formats a rate with three significant digits.</summary>
    public static string Rate(double perSecond) => Significant(perSecond) + "/s";

    /// <summary>Formats a fraction as a percentage. Only zero is shown as 0%.</summary>
    public static string Percent(double fraction) =>
        (fraction * 100).ToString(
            fraction is > 0 and < 0.001 ? "0.###"
                : fraction < 0.1 ? "0.#"
                : "0",
            CultureInfo.InvariantCulture
        ) + "%";

    /// <summary>Returns the name that the instances of a resource share, such as <c>store workers</c>.</summary>
    public static string GroupOf(ResourceLoad resource) =>
        resource.Component is { } component ? $"{component} {resource.Kind}" : resource.Kind;

    /// <summary>
    /// Returns a short name for a resource. It includes the location if no component owns the resource.
    /// </summary>
    public static string NameOf(ResourceLoad resource) =>
        resource.Component is null ? $"{resource.Location} {resource.Kind}" : GroupOf(resource);

    /// <summary>Returns the capacity as a short phrase, such as <c>at most 35/s</c>.</summary>
    public static string Answer(DesignCapacity design) => Answer(design.Verdict, design.Sustained?.Rate ?? 0);

    /// <inheritdoc cref="Answer(DesignCapacity)"/>
    public static string Answer(CapacityVerdict verdict, double rate) =>
        verdict switch
        {
            CapacityVerdict.Found => Rate(rate),
            CapacityVerdict.AtMost => "at most " + Rate(rate),
            CapacityVerdict.AtLeast => "at least " + Rate(rate),
            CapacityVerdict.None => "no load",
            _ => "unknown",
        };

    /// <summary>Returns the sentence that states a design's capacity.</summary>
    public static string Headline(DesignCapacity design) =>
        design.Verdict switch
        {
            CapacityVerdict.Unknown => "The capacity is unknown.",
            CapacityVerdict.None => $"No load is sustained, not even {Rate(design.Limit!.Rate)}.",
            _ =>
                $"Sustains {Answer(design)}, which is {Multiple(design, design.Sustained!)} the scenario's load.",
        };

    /// <summary>Returns the sentences that explain a design's capacity.</summary>
    public static IEnumerable<string> Explanation(DesignCapacity design)
    {
        if (design.Bottleneck is { } bottleneck)
        {
            yield return $"Bottleneck: {bottleneck.Name}{(bottleneck.Resource is { } one ? Details(one) : "")}.";
        }

        if (design.Limit is { } limit)
        {
            yield return $"At {Rate(limit.Rate)}, {limit.Violation}.";
        }

        if (design.ExtrapolatedRate is { } extrapolated)
        {
            yield return $"Extrapolated, not simulated: the CPU allows at most {Rate(extrapolated)}.";
        }

        if (design.Recovery is { } recovery)
        {
            yield return recovery.Description;
        }

        if (design.Reason is { } reason)
        {
            yield return reason;
        }
    }

    /// <summary>
    /// Returns the criterion and the caveats of the designs. A caveat of only some designs names them.
    /// </summary>
    public static IEnumerable<string> Notes(CapacityReport report)
    {
        List<DesignCapacity> measured = [.. report.Designs.Where(design => design.Points.Count > 0)];
        IEnumerable<string> notes =
            from design in measured
            from note in design.Notes.Prepend($"A sustained load has {design.Criterion}.")
            group design.Label by note into labels
            select labels.Count() == measured.Count
                ? labels.Key
                : $"{string.Join(", ", labels)}: {labels.Key}";
        return report.Tied.Count == 0
            ? notes
            : notes.Prepend(
                $"A tie means that the results differ by less than "
                    + $"the search's accuracy of {Percent(CapacityReport.Resolution - 1)}."
            );
    }

    /// <summary>Returns a workload's name, followed by its endpoint if that has another name.</summary>
    public static string LabelOf(WorkloadLoad workload) =>
        workload.Endpoint is { } endpoint && endpoint != workload.Name
            ? $"{workload.Name} ({endpoint})"
            : workload.Name;

    /// <summary>Returns a workload's part of the offered load, in requests per second.</summary>
    public static double RateOf(LoadPoint point, WorkloadLoad workload) =>
        point.Rate * workload.Arrivals / point.Requests;

    /// <summary>Rounds a positive number to three significant digits.</summary>
    public static double Round(double value) =>
        double.Parse(value.ToString("E2", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    /// <summary>Formats a load as a multiple of the scenario's load, such as <c>2.5x</c>.</summary>
    public static string Multiple(DesignCapacity design, LoadPoint point) =>
        Significant(point.Rate / design.WrittenRate) + "x";

    /// <summary>Explains that another shard is much less busy than a bottleneck, or returns null.</summary>
    public static string? DescribeSkew(ResourceLoad? resource) =>
        resource?.LeastShardUtilization is { } least && least < UnevenShardRatio * resource.Utilization
            ? $"The shards are uneven, from {Percent(least)} to {Percent(resource.Utilization)} busy"
                + (
                    resource.HotKey is var (key, share)
                        ? $", because the hot key {key} gets {Percent(share)} of the requests. "
                            + "A key cannot be split over shards."
                        : ". Unless a key is hot, 'partition: {by: modulo}' or more 'virtual-nodes' balance them."
                )
            : null;

    private static string Significant(double value) =>
        Round(value).ToString("#,0.######", CultureInfo.InvariantCulture);

    private static string Details(ResourceLoad resource)
    {
        string where =
            resource.Component is not null ? $" on {resource.Location}"
            : resource.Tenants.Count > 0 ? $" ({string.Join(", ", resource.Tenants)})"
            : "";
        string size = resource.Size is 0 or 1 ? "" : $" with a limit of {Significant(resource.Size)}";
        string state =
            resource.Size == 0
                ? $". On average, {Significant(resource.Queue.Mean)} requests wait"
                : $", {Percent(resource.Utilization)} busy{size}";
        if (resource.Setting == "cpu.route")
        {
            return $"{where}{state}. More shards do not help. To raise the capacity, change 'cpu.route' or 'cores' "
                + "in the scenario";
        }

        bool isCpu = resource.Setting == "cpu";
        string? skew = DescribeSkew(resource);
        bool hasHotKey = skew is not null && resource.HotKey is not null;
        string remedy =
            hasHotKey ? $"{skew} To raise the capacity,"
            : skew is not null ? $"{skew} Otherwise,"
            : resource is { LeastShardUtilization: null, LeastPeerUtilization: { } least }
            && least < UnevenRatio * resource.Utilization
                ? $"The load is uneven: the least busy replica is {Percent(least)} busy. "
                    + $"To raise the capacity,{Spreading(isCpu, resource)}"
            : "To raise the capacity,";
        string others =
            !isCpu ? ""
            : hasHotKey ? " or 'cores'"
            : ", 'cores' or the number of shards";
        return $"{where}{state}. {remedy} change '{resource.Setting}'{others} in the scenario";
    }

    /// <summary>Offers the settings that spread a load over replicas, except those that cannot help.</summary>
    private static string Spreading(bool isStoreCpu, ResourceLoad resource) =>
        (isStoreCpu, resource.DoClientsRoam) switch
        {
            (true, _) when resource.DoClientsOnlyWrite => "",
            (true, false) => " spread it with 'reads' or 'roam', or",
            (true, true) => " spread it with 'reads', or",
            (false, false) => " spread it with 'roam', or",
            _ => "",
        };
}
