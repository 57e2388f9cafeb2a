using Simulation.Experiments.Availability;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Language.Problems;
using Simulation.Reports.Surveys;

namespace Simulation.Experiments.Overviews;

/// <summary>The survey of one design.</summary>
/// <param name="Target">The faults, or null if the design cannot be surveyed.</param>
/// <param name="Variant">The results, or null if there is no target.</param>
/// <param name="Problem">Why some result is missing, or null.</param>
internal sealed record DesignSurvey(SurveyTarget? Target, SurveyVariant? Variant, string? Problem = null);

/// <summary>Runs the rows of each design's survey that the table needs.</summary>
/// <param name="hasLosses">Whether the table shows the loss of each place.</param>
/// <param name="hasYear">Whether the table shows the downtime per year, which needs each row that has a rate.</param>
internal sealed class DesignSurveys(OverviewDesigns designs, bool hasLosses, bool hasYear)
{
    /// <summary>The survey of each design. The first use starts the runs.</summary>
    public IReadOnlyList<DesignSurvey> All => field ??= designs.Measure(Survey);

    /// <summary>Returns the surveys with their yearly figures, if the designs have rates.</summary>
    public IReadOnlyList<DesignSurvey> WithYears() => [.. designs.All.Zip(All, WithYear)];

    private DesignSurvey WithYear(OverviewDesign design, DesignSurvey survey)
    {
        if (
            survey is not { Target: { } target, Variant: { } variant }
            || design.Cell.Options.Availability is null
        )
        {
            return survey;
        }

        if (
            RateCheck.ProblemsOf([target]).FirstOrDefault(one => one.Severity == ProblemSeverity.Error) is
            { } error
        )
        {
            return survey with { Problem = $"{error.Message}; 'simlab survey' shows where" };
        }

        YearlySurveyor surveyor = new(new(designs.Runner, designs.Laboratory, design.Source), new([], []));
        return survey with
        {
            Variant = surveyor.AddTo(new(design.Label, [variant], [], null), [target]).Variants[0],
        };
    }

    private IEnumerable<DesignSurvey> Survey(ScenarioSource source, OverviewDesign[] file)
    {
        Surveyor surveyor = new(
            designs.Laboratory,
            source,
            new DerivedRuns(designs.Runner, designs.Laboratory, source)
        )
        {
            ChecksHistories = false,
        };
        DesignSurvey[] surveys = [.. file.Select(design => Plan(surveyor, design))];
        Queue<SurveyVariant> variants = new(
            surveyor
                .Run(source.Path, [.. surveys.Select(one => one.Target).OfType<SurveyTarget>()], [])
                .Variants
        );
        return
        [
            .. surveys.Select(one => one.Target is null ? one : one with { Variant = variants.Dequeue() }),
        ];
    }

    private DesignSurvey Plan(Surveyor surveyor, OverviewDesign design)
    {
        bool IsNeeded(SingleFault fault) =>
            (hasLosses && fault.IsPermanent)
            || (
                hasYear
                && design.Cell.Options.Availability is { } rates
                && RatedRows.EntryOf(fault, rates) is not null
            );
        try
        {
            SurveyTarget target = surveyor.TargetOf(new(design.Seeds[0], SurveySettings.Default));
            return target.Plan.IsSkeleton
                ? new(null, null, "only the dependencies of the components are known")
                : new(target with { Faults = [.. target.Faults.Where(IsNeeded)] }, null);
        }
        catch (CommandFailure failure)
        {
            return new(null, null, failure.Message);
        }
    }
}
