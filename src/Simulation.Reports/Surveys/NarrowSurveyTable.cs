using Simulation.Reports.Documents;

namespace Simulation.Reports.Surveys;

/// <summary>Describes the table of a survey for a terminal in which it does not fit.</summary>
internal static class NarrowSurveyTable
{
    /// <summary>Returns a table of errors and latency, and a second one for the rows with lasting damage.</summary>
    public static IReadOnlyList<Block?> Of(SurveyVariant variant, IReadOnlyList<SurveyRow> rows)
    {
        Column[] service =
        [
            .. SurveyGrid.Columns(variant, rows).Where(column => !SurveyGrid.IsLasting(column)),
        ];
        SurveyRow[] damaging = [.. rows.Where(SurveyGrid.HasLastingDamage)];
        return
        [
            new ReportTable(service) { IfTooWide = variant.IsSkeleton ? null : Condensed(service, rows) },
            new ReportTable([
                .. SurveyGrid
                    .Columns(variant, damaging)
                    .Where((column, index) => index == 0 || SurveyGrid.IsLasting(column)),
            ]),
        ];
    }

    /// <summary>Wraps the headings of the workloads, and lists the assumptions below the table.</summary>
    private static Block?[] Condensed(Column[] columns, IReadOnlyList<SurveyRow> rows)
    {
        Column[] measures =
        [
            .. columns.Where(column => column is { Group.Length: > 0, Heading.Length: > 0 }),
        ];
        IEnumerable<Column> workloads =
            from first in measures.Index()
            where first.Item.Heading == SurveyGrid.Errors
            select Merge([
                first.Item,
                .. measures.Skip(first.Index + 1).TakeWhile(one => one.Heading != SurveyGrid.Errors),
            ]);
        IEnumerable<string> assumptions =
            from row in rows
            group row.Fault by string.Join(
                ", ",
                row.Cells.SelectMany(cell => cell.Assumptions).Distinct()
            ) into faults
            where faults.Key.Length > 0
            select $"Depends on {faults.Key}: {string.Join(", ", faults)}";
        return
        [
            new ReportTable([.. columns.Where(column => column.Group.Length == 0), .. workloads]),
            BulletList.Of(assumptions, Tone.Doubtful),
        ];
    }

    /// <summary>Joins the columns of one workload, so that its name can span them on two lines.</summary>
    private static Column Merge(Column[] own)
    {
        string Join(Func<Column, string> text) =>
            string.Join("  ", own.Select(column => text(column).PadLeft(WidthOf(column))));
        string names = Join(column => column.Heading);
        string workload = own[0].Group;
        string[] heading = workload.Length > names.Length ? workload.Split(' ', 2) : [workload];
        return new Column(
            string.Join('\n', [.. heading, names]),
            [
                .. own[0]
                    .Cells.Select((cell, row) => cell with { Text = Join(column => column.Cells[row].Text) }),
            ]
        );
    }

    private static int WidthOf(Column column) =>
        column.Cells.Select(cell => cell.Text.Length).Append(column.Heading.Length).Max();
}
