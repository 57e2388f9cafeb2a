using System.Text.Json;
using Simulation.Reports.Json;
using Simulation.Results.Running;

namespace Simulation.Reports.Comparisons;

/// <summary>Reads stored results and groups their runs by design.</summary>
internal static class StoredDesigns
{
    /// <summary>Parses the runs of a <c>result.json</c>.</summary>
    /// <exception cref="FormatException">The text is not a result in a supported format.</exception>
    public static IReadOnlyList<MeasuredRun> Runs(string json)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(json);
            ReportJson.CheckFormat(document.RootElement);
            return [.. document.RootElement.GetProperty("runs").EnumerateArray().Select(MeasuredRun.Of)];
        }
        catch (Exception unreadable)
            when (unreadable is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new FormatException("it is not a valid result.json for this version of simlab", unreadable);
        }
    }

    /// <summary>Returns the designs of several reports. A duplicate label gets a run id appended.</summary>
    /// <param name="reports">The runs of each report.</param>
    public static List<ComparedDesign> Of(IEnumerable<IReadOnlyList<MeasuredRun>> reports)
    {
        List<ComparedDesign> designs = [];
        foreach (IReadOnlyList<MeasuredRun> runs in reports)
        {
            foreach (IGrouping<string, MeasuredRun> design in runs.GroupBy(run => Label(run.Cell)))
            {
                string label = design.Key.Length == 0 ? design.First().Scenario : design.Key;
                bool isTaken = designs.Exists(other => other.Label == label);
                designs.Add(
                    new ComparedDesign(isTaken ? $"{label} {design.First().Id}" : label, [.. design])
                );
            }
        }

        return designs;
    }

    /// <summary>Returns the distinct scenario names of the designs, joined with "and".</summary>
    public static string Title(IEnumerable<ComparedDesign> designs) =>
        string.Join(
            " and ",
            designs.SelectMany(design => design.Runs).Select(run => run.Scenario).Distinct()
        );

    private static string Label(IEnumerable<CellValue> cell) =>
        string.Join(' ', cell.Select(value => $"{value.Key}={value.Value}"));
}
