using System.Text.Json;
using Simulation.Reports.Json;
using Simulation.Results.Running;

namespace Simulation.Reports.Comparisons;

/// <summary>The verdict on an expectation in one run.</summary>
/// <param name="That">The expectation's text.</param>
/// <param name="Window">Its window, such as <c>during cut</c>. Empty for the whole run, and in older results.</param>
internal sealed record MeasuredExpectation(string That, string Window, Judgement Judgement, bool IsWarning)
{
    public static MeasuredExpectation Of(ExpectationOutcome outcome) =>
        new(outcome.That, outcome.Part, outcome.Judgement, outcome.IsWarning);

    /// <summary>Reads an element of <c>expectations</c> in a <c>result.json</c>.</summary>
    public static MeasuredExpectation Read(JsonElement stored) =>
        new(
            stored.GetProperty("that").GetString() ?? "",
            EvidenceJson.Find(stored, "window")?.GetString() ?? "",
            stored.GetProperty("judgement").GetString() switch
            {
                "held" => Judgement.Held,
                "failed" => Judgement.Failed,
                _ => Judgement.Unknown,
            },
            EvidenceJson.Find(stored, "severity")?.GetString() == "warn"
        );
}

/// <summary>The verdicts on an expectation in the runs of one design.</summary>
/// <param name="Design">The design's label.</param>
/// <param name="Text">The expectation's text, followed by its window.</param>
/// <param name="IsWarning">Whether it cannot fail a run.</param>
/// <param name="Runs">The number of runs that have the expectation.</param>
/// <param name="Failed">The number of runs in which it failed.</param>
/// <param name="Unknown">The number of runs in which it is unknown.</param>
internal sealed record ComparedExpectation(
    string Design,
    string Text,
    bool IsWarning,
    int Runs,
    int Failed,
    int Unknown
)
{
    /// <summary>The worst verdict of the runs.</summary>
    public Judgement Judgement =>
        Failed > 0 ? Judgement.Failed
        : Unknown > 0 ? Judgement.Unknown
        : Judgement.Held;

    /// <summary>Returns the expectations of a design, in file order.</summary>
    public static IEnumerable<ComparedExpectation> Of(ComparedDesign design) =>
        from run in design.Runs.Index()
        from one in run.Item.Expectations
        group (Run: run.Index, Verdict: one) by $"{one.That} {one.Window}".TrimEnd() into same
        let runs = same.ToLookup(one => one.Run, one => one.Verdict.Judgement)
        select new ComparedExpectation(
            design.Label,
            same.Key,
            same.All(one => one.Verdict.IsWarning),
            runs.Count,
            runs.Count(run => run.Contains(Judgement.Failed)),
            runs.Count(run => run.Contains(Judgement.Unknown) && !run.Contains(Judgement.Failed))
        );
}
