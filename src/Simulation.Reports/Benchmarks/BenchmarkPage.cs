using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;

namespace Simulation.Reports.Benchmarks;

/// <summary>Formats benchmark results for the terminal, with one row per benchmark.</summary>
internal static class BenchmarkPage
{
    /// <summary>Returns the lines of the report.</summary>
    /// <param name="now">The current results.</param>
    /// <param name="before">The baseline, or null.</param>
    public static IReadOnlyList<Line> Compose(BenchmarkRecord now, BenchmarkRecord? before)
    {
        Page page = new();
        page.Sentence(0, "simlab benchmarks", Tone.Heading);
        foreach (string conditions in now.DescribeConditions())
        {
            page.Sentence(0, conditions, Tone.Quiet);
        }

        foreach (BenchmarkTable other in BenchmarkTable.Of(now))
        {
            Write(page, other);
        }

        if (now.Figures.Count == 0)
        {
            return page.Lines;
        }

        page.Gap();
        Table table = new();
        table.Add("", "benchmark", true, now.Figures.Select(figure => new Span(figure.Name)));
        table.Add(
            "",
            "time per operation",
            false,
            now.Figures.Select(figure => new Span(Time(figure.Median)))
        );
        table.Add("", "range", false, now.Figures.Select(figure => new Span(Spread(figure))));
        table.Add(
            "",
            "allocated",
            false,
            now.Figures.Select(figure => new Span(Figures.Size(figure.AllocatedBytes)))
        );
        if (before is not null)
        {
            AddBaselineColumns(table, BenchmarkContrast.Of(now, before));
        }

        table.Write(page);
        page.Gap();
        WriteNotes(page, now, before);
        return page.Lines;
    }

    /// <summary>
    /// Formats a time in nanoseconds with a suitable unit, such as <c>3.4 ns</c> or <c>120 us</c>.
    /// </summary>
    public static string Time(double nanoseconds) =>
        nanoseconds < 100
            ? nanoseconds.ToString("0.0", CultureInfo.InvariantCulture) + " ns"
            : Figures.Length(new SimDuration((long)nanoseconds));

    /// <summary>Formats the range from the fastest launch to the slowest.</summary>
    public static string Spread(BenchmarkFigure figure) =>
        $"{Time(figure.Nanoseconds.Min())} .. {Time(figure.Nanoseconds.Max())}";

    private static void Write(Page page, BenchmarkTable other)
    {
        page.Gap();
        page.Sentence(0, other.Heading, Tone.Heading);
        page.Sentence(0, other.Note, Tone.Quiet);
        Table table = new();
        for (int column = 0; column < other.Columns.Count; column++)
        {
            int index = column;
            table.Add("", other.Columns[index], true, other.Rows.Select(row => new Span(row[index])));
        }

        table.Write(page);
    }

    private static void AddBaselineColumns(Table table, IReadOnlyList<BenchmarkContrast> contrasts)
    {
        table.Add(
            "",
            "baseline",
            false,
            contrasts.Select(one => Cell(one.Before is { } then ? Time(then.Median) : null))
        );
        table.Add("", "change", false, contrasts.Select(one => Cell(FormatChange(one))));
        table.Add(
            "",
            "p",
            false,
            contrasts.Select(one =>
                Cell(one.Contrast is { } contrast ? ComparisonText.Probability(contrast) : null)
            )
        );
        table.Add("", "result", true, contrasts.Select(ResultCell));
    }

    private static string? FormatChange(BenchmarkContrast one) =>
        one.Contrast is { } contrast ? ComparisonText.Change(contrast.Change) : null;

    private static Span Cell(string? text) => new(text ?? Figures.Nothing);

    private static Span ResultCell(BenchmarkContrast one) =>
        one.Contrast?.Told switch
        {
            null => new Span("new", Tone.Quiet),
            Comparisons.Told.Better => new Span("faster", Tone.Good),
            Comparisons.Told.Worse => new Span("slower", Tone.Bad),
            Comparisons.Told.Same => new Span("same", Tone.Quiet),
            _ => new Span("not significant", Tone.Doubtful),
        };

    private static void WriteNotes(Page page, BenchmarkRecord now, BenchmarkRecord? before)
    {
        page.Sentence(
            0,
            $"Each launch is a separate process, and contributes the fastest of its "
                + $"{now.Conditions.Rounds} rounds. The table shows the median launch.",
            Tone.Quiet
        );
        if (before is null)
        {
            return;
        }

        page.Sentence(
            0,
            BenchmarkContrast.Slowdown(now, before) is { } slowdown
                ? "The calibration benchmark took "
                    + slowdown.ToString("0.00", CultureInfo.InvariantCulture)
                    + " times as long as for the baseline, and changes are normalized by that. A "
                    + "change is significant if the rank test and the confidence interval agree."
                : $"Changes are not normalized, because one side lacks {BenchmarkRecord.Pulse}.",
            Tone.Quiet
        );
        if (now.Figures.Concat(before.Figures).Min(LaunchCount) < SignificantLaunchesMin)
        {
            page.Sentence(
                0,
                $"No change can be significant with fewer than {SignificantLaunchesMin} launches per side. "
                    + $"Increase --launches.",
                Tone.Doubtful
            );
        }
    }

    private const int SignificantLaunchesMin = 4;

    private static int LaunchCount(BenchmarkFigure figure) => figure.Nanoseconds.Count;
}
