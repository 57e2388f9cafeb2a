using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Names the designs that met all their expectations, in a comparison that did not pass as a whole.</summary>
internal static class PassingDesigns
{
    private const int NamesMax = 6;

    /// <summary>Returns the designs, or null if the overall verdict already says all or runs are missing.</summary>
    /// <remarks>A design passes under every seed. One without any required check has met nothing.</remarks>
    public static Design[]? Of(Report report)
    {
        if (
            report
            is not {
                Designs.Count: > 1,
                MissingRuns: 0,
                HasExpectations: true,
                Exit: ExitCode.Failed or ExitCode.Unknown
            }
        )
        {
            return null;
        }

        ILookup<string, Judgement> verdicts = (
            from one in report.Checks
            from check in one.Checks
            where !check.IsWarning
            select (Design: Design.Name(one.Run), check.Judgement)
        ).ToLookup(one => one.Design, one => one.Judgement, StringComparer.Ordinal);
        return
        [
            .. report.Designs.Where(design =>
                verdicts[design.Label].Distinct().SequenceEqual([Judgement.Held])
            ),
        ];
    }

    /// <summary>Returns the sentence that follows the verdict, or null.</summary>
    public static string? Describe(Report report) =>
        Of(report) switch
        {
            null => null,
            [] => "No design passed all expectations.",
            var some =>
                $"Only {Prose.List(some.Select(one => one.ShortName), NamesMax)} passed all expectations.",
        };
}
