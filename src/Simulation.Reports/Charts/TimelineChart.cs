using System.Globalization;
using Simulation.Reports.Designs;

namespace Simulation.Reports.Charts;

/// <summary>Draws panels over a shared time axis, with one line per design and shaded faults.</summary>
internal sealed class TimelineChart(Report report, IReadOnlyList<string> labels)
{
    private const int Width = 960;
    private const int LeftMargin = 72;
    private const int RightMargin = 24;
    private const int PanelHeight = 190;
    private const int PanelGap = 62;

    private readonly SvgCanvas _canvas = new(Width);
    private readonly IReadOnlyList<ShadedWindow> _shadedWindows = ShadedWindow.Joined(
        ShadedWindow.Of(report),
        DurationSeconds(report) / (Width - LeftMargin - RightMargin)
    );
    private readonly double _durationSeconds = DurationSeconds(report);
    private readonly double _warmupSeconds = report.Runs[0].Warmup.TotalSeconds;

    /// <summary>Describes the points for the subtitle. Default: one point per second.</summary>
    public string? Sampling { get; init; }

    /// <summary>Returns the SVG, with the panels from top to bottom.</summary>
    public string Draw(string title, IReadOnlyList<Panel> panels)
    {
        _canvas.Text(LeftMargin, 34, title, "title");
        _canvas.Text(LeftMargin, 54, Subtitle(), "quiet");
        int top = 70 + Legend.Draw(_canvas, LeftMargin, 66, labels) + 38;
        for (int index = 0; index < panels.Count; index++)
        {
            DrawPanel(panels[index], top, isFirst: index == 0, isLast: index == panels.Count - 1);
            top += PanelHeight + PanelGap;
        }

        return _canvas.Finish(top - 10, title + " - " + report.Title, Describe(panels));
    }

    private static double DurationSeconds(Report report) =>
        Math.Max(report.Runs.Max(run => run.Duration.TotalSeconds), 1);

    private double X(double second) =>
        LeftMargin + (second / _durationSeconds * (Width - LeftMargin - RightMargin));

    private void DrawPanel(Panel panel, int top, bool isFirst, bool isLast)
    {
        int bottom = top + PanelHeight;
        ShadeWindows(top, isFirst);
        _canvas.Text(LeftMargin, top - (isFirst ? 24 : 12), panel.Title, "panel");
        foreach ((double value, string label) in panel.Scale.Ticks)
        {
            double y = bottom - (panel.Scale.Place(value) * PanelHeight);
            _canvas.Line(LeftMargin, y, Width - RightMargin, y, "grid");
            _canvas.Text(LeftMargin - 8, y + 4, label, "quiet end");
        }

        DrawTimeAxis(bottom, isLast);
        for (int index = 0; index < panel.Series.Count; index++)
        {
            _canvas.Path(Points(panel, panel.Series[index], bottom), Theme.Line(index), labels[index]);
        }

        foreach (
            (int index, IReadOnlyList<double?> target) in panel
                .Targets.Index()
                .Where(one => one.Item.Count > 0)
        )
        {
            _canvas.Path(
                Points(panel, target, bottom),
                Theme.Line(index) + " again",
                labels[index] + ", desired"
            );
        }
    }

    private void ShadeWindows(int top, bool isFirst)
    {
        foreach (ShadedWindow window in _shadedWindows)
        {
            double left = X(window.Start);
            double right = X(window.End);
            _canvas.Box(left, top, right - left, PanelHeight, "fault", window.Label);
            _canvas.Line(left, top, left, top + PanelHeight, "edge");
            _canvas.Line(right, top, right, top + PanelHeight, "edge");
            if (isFirst)
            {
                _canvas.Text((left + right) / 2, top - 6, window.Label, "alarm middle");
            }
        }

        if (_warmupSeconds > 0)
        {
            _canvas.Line(X(_warmupSeconds), top, X(_warmupSeconds), top + PanelHeight, "warmup");
            if (isFirst)
            {
                _canvas.Text(X(_warmupSeconds), top - 6, "warm-up ends", "quiet middle");
            }
        }
    }

    private void DrawTimeAxis(int bottom, bool isLast)
    {
        _canvas.Line(LeftMargin, bottom, Width - RightMargin, bottom, "axis");
        foreach ((double value, string label) in Scale.Linear(_durationSeconds, " s", 6).Ticks)
        {
            if (value <= _durationSeconds)
            {
                _canvas.Line(X(value), bottom, X(value), bottom + 4, "axis");
                _canvas.Text(X(value), bottom + 18, label, "quiet middle");
            }
        }

        if (isLast)
        {
            _canvas.Text(Width - RightMargin, bottom + 36, "simulated time", "quiet end");
        }
    }

    private List<(double X, double Y)?> Points(Panel panel, IReadOnlyList<double?> values, int bottom)
    {
        List<(double X, double Y)?> points = new(values.Count);
        for (int step = 0; step < values.Count && step * panel.StepSeconds < _durationSeconds; step++)
        {
            points.Add(
                values[step] is { } value
                    ? (
                        X(Math.Min((step + 0.5) * panel.StepSeconds, _durationSeconds)),
                        bottom - (panel.Scale.Place(value) * PanelHeight)
                    )
                    : null
            );
        }

        return points;
    }

    private string Subtitle()
    {
        string shadingNote = ShadedWindow.HasOthers(report) ? "; " + ShadedWindow.Apart : "";
        return $"{report.Scenario}, {Sampling ?? $"one point per second, seed {report.Seed}"}{shadingNote}";
    }

    private string Describe(IReadOnlyList<Panel> panels)
    {
        string windows = string.Concat(
            _shadedWindows
                .Where(window => window.Label.Length > 0)
                .Select(window =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $" Shaded from {window.Start:0.###} s to {window.End:0.###} s: {window.Label}."
                    )
                )
        );
        return $"{panels.Count} panels over "
            + $"{_durationSeconds.ToString("0.###", CultureInfo.InvariantCulture)} s of simulated"
            + $" time: {string.Join("; ", panels.Select(panel => panel.Title))}."
            + $" One line for each of: {string.Join(", ", labels)}.{windows}";
    }
}

/// <summary>One panel of a timeline.</summary>
/// <param name="Title">The metric and its unit.</param>
/// <param name="Scale">The vertical axis.</param>
/// <param name="Series">The value per step for each design, or null for a step without samples.</param>
internal sealed record Panel(string Title, Scale Scale, IReadOnlyList<IReadOnlyList<double?>> Series)
{
    /// <summary>The duration that each value covers.</summary>
    public double StepSeconds { get; init; } = 1;

    /// <summary>The target values of each design, drawn as dashed lines.</summary>
    public IReadOnlyList<IReadOnlyList<double?>> Targets { get; init; } = [];
}
