using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes the injected faults with their times and effects.</summary>
internal static class FaultBlocks
{
    private const int WrapWidth = 16;
    private const int EffectWidth = 22;

    /// <summary>Returns the table of faults. Designs in which a fault had the same effect share a row.</summary>
    public static Section Of(Report report)
    {
        IGrouping<Row, string>[] rows =
        [
            .. from run in report.Runs
            from fault in run.Faults
            orderby fault.Start
            group Design.TitleOf(run) by new Row(
                fault.Id,
                FaultText.FormatInterval(run, fault),
                FaultText.KindAndTarget(run, fault),
                EffectOf(fault)
            ),
        ];
        Cell DesignsOf(IEnumerable<string> titles) =>
            titles.Distinct(StringComparer.Ordinal).ToArray() is var designs
            && designs.Length < report.Designs.Count
                ? new Cell(string.Join(", ", designs))
                : new Cell("all", Tone.Quiet);
        return new Section(
            "Faults",
            [
                new ReportTable([
                    Column.Names("fault", rows, row => row.Key.Id),
                    Column.Text("time", rows, row => row.Key.When),
                    Column.Text("kind and target", rows, row => row.Key.What) with
                    {
                        WrapWidth = WrapWidth,
                    },
                    Column.Text("effect", rows, row => row.Key.Effect) with
                    {
                        WrapWidth = EffectWidth,
                    },
                    Column.Text("design", rows, DesignsOf).If(report.Designs.Count > 1) with
                    {
                        WrapWidth = WrapWidth,
                    },
                ]),
            ]
        );
    }

    private static Cell EffectOf(FaultOutcome fault) =>
        fault switch
        {
            { Status: FaultStatus.Applied, TouchedNothing: false } => new(fault.Effect),
            { IsUnused: true } => new("not started by the script", Tone.Quiet),
            { Status: FaultStatus.Applied } => new("applied, without effect", Tone.Doubtful),
            { Reason: "" } => new("no effect, so this fault tested nothing", Tone.Doubtful),
            _ => new($"{FaultText.StatusOf(fault)}: {fault.Reason}", Tone.Doubtful),
        };

    private sealed record Row(string Id, string When, string What, Cell Effect);
}
