namespace Simulation.Reports.Designs;

/// <summary>The first table of a report. It has the rows of <c>report.table</c>, or else the default rows.</summary>
internal sealed class ResultsView
{
    private readonly Report _report;
    private readonly MetricRow[] _rows;

    /// <summary>The rows that a table of many designs leaves out, because all their cells are equal.</summary>
    private readonly MetricRow[] _equalRows;

    private ResultsView(Report report, bool isBrief)
    {
        _report = report;
        IReadOnlyList<HeadlineRow> all = HeadlineRow.Of(report);
        IsChosen = all.Any(row => row.Metric.TableRow is not null);
        ServedRow[] served = IsChosen ? [] : [.. ServedRows.Of(report)];
        Shown = [.. IsChosen ? Chosen(all) : new DefaultRows(report, served).Select(isBrief)];
        _rows = [.. served.Select(one => one.Row), .. Shown.SelectMany(row => RowsOf(row, isBrief))];
        MetricRow[] equal = Array.FindAll(_rows, row =>
            !row.HasRange && row.Cells.All(one => one.Text == row.Cells[0].Text)
        );
        _equalRows =
            IsChosen || new MetricGrid(report.Designs, _rows).HasFewDesigns || equal.Length == _rows.Length
                ? []
                : equal;
    }

    /// <summary>The metrics of the first table.</summary>
    public IReadOnlyList<HeadlineRow> Shown { get; }

    /// <summary>The metrics of the first table, followed by all others.</summary>
    public IEnumerable<HeadlineRow> All => Shown.Union(HeadlineRow.Of(_report));

    /// <summary>Whether the scenario's <c>report.table</c> selects the metrics of the first table.</summary>
    public bool IsChosen { get; }

    /// <summary>The first table.</summary>
    public MetricGrid Grid => new(_report.Designs, [.. _rows.Except(_equalRows)]);

    /// <summary>A sentence with the rows that <see cref="Grid"/> leaves out, or null if there are none.</summary>
    public string? EqualValues =>
        _equalRows is []
            ? null
            : "In every design: "
                + string.Join("; ", _equalRows.Select(row => $"{row.Label} {row.Cells[0].Text}"))
                + ".";

    /// <summary>The measured metrics that are not in the first table.</summary>
    public MetricGrid Others =>
        new(_report.Designs, [.. All.Except(Shown).Where(row => row.IsMeasured).Select(ToRow)]);

    /// <summary>Names the shown seed, in lower case. Empty for one seed.</summary>
    public string Caption =>
        _report.Seeds.Count == 1 ? ""
        : Array.Exists(_rows, row => row.HasRange)
            ? $"seed {_report.Seed}, with the range of all seeds where they differ"
        : $"seed {_report.Seed}; the other seeds are similar";

    /// <summary>The explanation of the stars in the first table, or an empty string.</summary>
    public string Footnote => Array.Exists(_rows, row => row.HasStar) ? Guarantee.StarNote : "";

    /// <summary>The limits of the first table's values, or an empty string.</summary>
    public string Caveat =>
        Shown.Any(row => row.Metric is { Observed: not null, TableRow: not null })
            ? "Observed consistency describes these runs. A design may guarantee less."
            : Footnote;

    /// <summary>Returns the view, or null if its table would be empty.</summary>
    /// <param name="isBrief">Whether to apply the limits of the first screen.</param>
    public static ResultsView? Of(Report report, bool isBrief = false) =>
        new ResultsView(report, isBrief) is { _rows.Length: > 0 } view ? view : null;

    /// <summary>Returns the rows of <c>report.table</c>, and then the verdicts and wrong data that it omits.</summary>
    private static IEnumerable<HeadlineRow> Chosen(IEnumerable<HeadlineRow> all) =>
        from row in all
        where
            row.Metric is { TableRow: not null } or { IsVerdict: true }
            || (row.Metric.IsAnomaly && (row.IsProblem || row.Differs))
        orderby row.Metric.TableRow?.Index ?? int.MaxValue, row.Metric.IsVerdict descending
        select row;

    private static MetricRow ToRow(HeadlineRow row) =>
        new(row.Metric.TableRow?.Label ?? row.Metric.Label, row.Cells) { Ranges = row.Ranges };

    /// <summary>Replaces an observed consistency by the outcomes of the checked guarantees.</summary>
    private MetricRow[] RowsOf(HeadlineRow row, bool isBrief)
    {
        if (row.Metric is not { Observed: not null, TableRow: null, Claim.Workload: { } workload })
        {
            return [ToRow(row)];
        }

        // An expected violation has a separate row, which also names the anomaly.
        GuaranteeRows rows = new(_report, workload);
        return
            rows.HasOneModel
            && Shown.Any(one => one.Metric.Claim is { Model: not null } own && own.Workload == workload)
            ? []
            : [.. rows.Select(isBrief).Take(IsChosen && isBrief ? 1 : int.MaxValue)];
    }
}
