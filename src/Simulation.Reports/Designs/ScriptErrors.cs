namespace Simulation.Reports.Designs;

/// <summary>Describes the errors that a script did not catch.</summary>
internal static class ScriptErrors
{
    /// <summary>Returns a sentence for each design in which arrivals ended with an error, the worst first.</summary>
    public static IEnumerable<string> Of(Report report) =>
        from design in report.Designs
        let script = design.Runs[0].Script
        where script?.Errors > 0
        orderby script.Errors descending
        select (report.Designs.Count > 1 ? design.Title + ": " : "")
            + $"{Figures.Count(script.Errors)} of {Figures.Some(script.Arrivals, "arrival")} ended with an error, "
            + $"most often {script.CommonestError}.";
}
