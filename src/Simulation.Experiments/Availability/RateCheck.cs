using Simulation.Experiments.Surveys;
using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Availability;

/// <summary>Finds the mistakes in <c>availability.failures</c> that show only once the faults are listed.</summary>
internal static class RateCheck
{
    /// <summary>Returns the problems. A row that only some designs have is not one.</summary>
    public static IReadOnlyList<Problem> ProblemsOf(IEnumerable<SurveyTarget> targets)
    {
        (ScenarioCell Cell, RatedFailures Rated)[] designs =
        [
            .. from target in targets
            where target is { Census: not null, Plan.Cell.Options.Availability: not null }
            select (target.Plan.Cell, new RatedFailures(target.Plan, target.Census!, new([], []), [])),
        ];
        HashSet<string> matched =
        [
            .. from design in designs
            from entry in design.Cell.Options.Availability!.Failures
            where !design.Rated.Unmatched.ContainsKey(entry.Key)
            select entry.Key,
        ];
        ProblemList problems = new();
        foreach ((ScenarioCell cell, RatedFailures rated) in designs)
        {
            foreach ((string name, FailureRateOptions entry) in cell.Options.Availability!.Failures)
            {
                if (matched.Add(name))
                {
                    problems.Add(
                        new(
                            SpanOf(cell, name),
                            ProblemCode.DoesNotFit,
                            entry.Rate.PerYear > 0 ? ProblemSeverity.Error : ProblemSeverity.Warning,
                            $"the survey has no row '{name}'",
                            rated.Unmatched[name]
                        )
                    );
                }
            }

            CheckRestarts(cell, [.. rated.Failures.Where(one => one.IsPlanned)], problems);
        }

        return problems.Sorted();
    }

    private static void CheckRestarts(ScenarioCell cell, RatedFailure[] restarts, ProblemList problems)
    {
        static double SecondsOf(RatedFailure one) => one.PerYear * one.Repair.TotalSeconds;

        double seconds = restarts.Sum(SecondsOf);
        if (seconds >= YearlyRate.YearSeconds)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                SpanOf(cell, restarts.MaxBy(SecondsOf)!.Entry),
                $"planned restarts never overlap, so those of {restarts.Length} nodes would take "
                    + $"{YearlyText.Number(seconds / YearlyRate.YearSeconds * 100)}% of the year",
                "lower 'rate' or 'repair'"
            );
        }
    }

    private static SourceSpan SpanOf(ScenarioCell cell, string entry) =>
        ((cell.Written?["availability"] as YamlMap)?["failures"] as YamlMap)?.EntryOf(entry)?.Key.Span
        ?? SourceSpan.Outside(cell.File);
}
