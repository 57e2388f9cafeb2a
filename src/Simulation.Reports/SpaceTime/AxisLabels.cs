using System.Globalization;
using Simulation.Kernel.Time;

namespace Simulation.Reports.SpaceTime;

/// <summary>A label on the time axis.</summary>
/// <param name="Place">The distance from the top edge.</param>
/// <param name="Text">The label's text.</param>
/// <param name="Style">The CSS class.</param>
internal readonly record struct AxisLabel(double Place, string Text, string Style);

/// <summary>Selects non-overlapping labels for the time axis.</summary>
internal static class AxisLabels
{
    private const double EventWidth = ColumnLayout.Left - 30;
    private const double LineHeight = 15;
    private const double TimestampSpacing = 58;

    /// <summary>
    /// Returns the labels from top to bottom. Requested labels take priority over skipped intervals, and
    /// those over timestamps.
    /// </summary>
    /// <param name="axis">The time axis.</param>
    /// <param name="wanted">The times and texts of the requested labels.</param>
    public static IReadOnlyList<AxisLabel> Of(TimeAxis axis, IEnumerable<(SimTime Time, string Text)> wanted)
    {
        List<AxisLabel> labels = [];
        foreach ((SimTime time, string text) in wanted)
        {
            Add(
                labels,
                new AxisLabel(axis.Place(time), ColumnLayout.Cut(text, EventWidth), "event"),
                LineHeight
            );
        }

        foreach (TimeCut cut in axis.Cuts)
        {
            Add(labels, new AxisLabel(cut.Place, "+ " + Figures.Length(cut.Length), "cut"), LineHeight);
        }

        foreach (SimTime instant in axis.Instants)
        {
            Add(labels, new AxisLabel(axis.Place(instant), FormatTime(instant), "time"), TimestampSpacing);
        }

        return [.. labels.OrderBy(label => label.Place)];
    }

    private static string FormatTime(SimTime time) =>
        time.TotalSeconds.ToString("0.0000", CultureInfo.InvariantCulture) + "s";

    private static void Add(List<AxisLabel> labels, AxisLabel label, double distance)
    {
        bool isFree = labels.TrueForAll(other =>
            Math.Abs(other.Place - label.Place) >= (other.Style == label.Style ? distance : LineHeight)
        );
        if (isFree)
        {
            labels.Add(label);
        }
    }
}
