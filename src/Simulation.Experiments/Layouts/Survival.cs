using Simulation.Components.Workloads;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Layouts;

/// <summary>What the searches of all designs share.</summary>
/// <param name="Level">The level of the places whose loss a design must survive.</param>
/// <param name="Latency">The expression of the latency that the report shows.</param>
/// <param name="RunsMax">The most layouts to run for each design.</param>
internal sealed record SearchGoal(string Level, string Latency, int RunsMax);

/// <summary>Finds the smallest layout of each design that meets the expectations when any one place is lost.</summary>
/// <param name="level">The level of those places.</param>
internal sealed class Survival(
    ILaboratory laboratory,
    ScenarioSource source,
    BatchRunner runner,
    string level
)
{
    private const int WhyNotMax = 5;

    private readonly List<DesignLayouts> _searches = [];
    private readonly List<RuledOutLayout> _whyNot = [];

    /// <summary>The most layouts to run for each design.</summary>
    public int RunsMax { get; init; } = ChangeSearch.DefaultRunsMax;

    /// <summary>The best layout of each design that was searched, with the rate of each workload.</summary>
    public IEnumerable<BuiltDesign> Best =>
        _searches.SelectMany(
            search => BuiltSystems.Of([search.Best]),
            (search, built) =>
                built with
                {
                    Members = [.. built.Members.Select(one => WithRate(one, search.Design.Cell))],
                }
        );

    /// <summary>Returns the position of an expectation in its file, which all designs that have it share.</summary>
    public static (string? File, int Line, int Column) KeyOf(PlannedExpectation expectation) =>
        (expectation.File, expectation.Line, expectation.Column);

    /// <summary>Returns the results. After an interrupt or at the time limit, they are those found so far.</summary>
    /// <exception cref="CommandFailure">The scenario does not state what the search needs.</exception>
    public VariationReport Run(LoadedScenario scenario)
    {
        ScenarioDesign[] designs = ScenarioDesign.AllOf(scenario, source);
        foreach (ScenarioDesign design in designs)
        {
            if (FindRefusal(design.Cell) is { } refusal)
            {
                string subject = designs.Length > 1 ? $" for the design '{design.Name}'" : "";
                throw new CommandFailure(
                    ExitCode.WrongInput,
                    $"{source.Path}: --survive {level}{subject} needs {refusal}"
                );
            }
        }

        (string latency, string latencyLabel) = new Requirements(designs[0].Cell).Latency;
        string? stopReason = null;
        try
        {
            Search(designs, new(level, latency, RunsMax));
        }
        catch (OperationCanceledException) when (runner.Stop.IsStopped)
        {
            stopReason = runner.Stop.Reason;
        }

        IEnumerable<VariedDesign> notRun = designs
            .Skip(_searches.Count)
            .Select(one => new VariedDesign(one.Name, one.Seeds[0].Cell, one.Seeds[0].Seed));
        return new(scenario.Name, [.. _searches.Select(one => one.ToResult()), .. notRun], stopReason)
        {
            Survival = new(level, latencyLabel, _whyNot.Count > 0 ? _whyNot : ChooseWhyNot(explains: false))
            {
                Expectations = Describe(designs.SelectMany(one => one.Cell.Expectations)),
                AssumedOutageMax = designs.All(one => new Requirements(one.Cell).OutageLimits.Any())
                    ? null
                    : LossScenarios.OutageMin,
                LeftOut = Describe(designs.SelectMany(one => new Requirements(one.Cell).LeftOut)),
            },
        };
    }

    private static string[] Describe(IEnumerable<PlannedExpectation> expectations) =>
        [
            .. expectations
                .Where(one => !one.IsWarning)
                .Select(Requirements.Describe)
                .Distinct(StringComparer.Ordinal),
        ];

    private static TopologyMember WithRate(TopologyMember member, ScenarioCell cell)
    {
        WorkloadOptions? workload = cell.Workloads.FirstOrDefault(one =>
            one.Name == member.Name && !one.IsJob()
        );
        if (member.Role != MemberRole.Clients || workload is not { Rate: null })
        {
            return member;
        }

        string most = Figures.Approximate(SurveySchedule.RateOf(cell, workload), digits: 2);
        var rate = SetupFact.Text(FactTopic.Size, "rate", $"{most}/s", "a rate of up to ");
        return member with { Facts = [new(rate, FactSource.Written), .. member.Facts] };
    }

    /// <summary>
    /// Returns the smallest layout for each distinct reason. Designs without a layout have their own reasons.
    /// </summary>
    /// <param name="explains">Whether runs may still start, to find the component that a failure is due to.</param>
    private List<RuledOutLayout> ChooseWhyNot(bool explains)
    {
        var all =
            from design in _searches
            let answer = design.Answer
            from one in design.RuledOut
            // A failure with an unrelated setting says little about the layout.
            where one.Key.Setting is null || one.Key.Setting.Control == answer?.Setting?.Control
            where !one.Key.IsSized || !design.HasSizedAnswer
            orderby one.Key.Size
            select (
                Reason: (
                    one.Value.Kind,
                    one.Value.Cause,
                    one.Value.Expectation is { } expectation ? KeyOf(expectation) : default,
                    IsLarger: one.Key.Size > answer?.Size,
                    answer is null ? design : null
                ),
                Design: design,
                Proposal: one.Key,
                Rejection: one.Value
            );

        // A failure in a run teaches more than a refusal, so it is the last to be left out.
        var chosen = all.DistinctBy(one => one.Reason)
            .Index()
            .OrderBy(one => one.Item.Reason.Kind != DropKind.Failed)
            .Take(WhyNotMax)
            .OrderBy(one => one.Index)
            .Select(one => one.Item);
        List<RuledOutLayout> layouts = [];
        foreach ((_, DesignLayouts design, Proposal proposal, Rejection rejection) in chosen)
        {
            layouts.Add(
                explains && design.Answer is null
                    ? design.Explain(proposal, rejection)
                    : new(
                        design.Design.Name,
                        proposal.Description,
                        proposal.Candidate.Changes,
                        rejection.Text
                    )
            );
        }

        return layouts;
    }

    /// <summary>
    /// Waives each expectation that has ruled out a layout in one way, until one design passes without it. Returns
    /// whether any does.
    /// </summary>
    private bool FindWithoutEach(DropKind kind)
    {
        PlannedExpectation[] expectations =
        [
            .. _searches
                .SelectMany(one => one.RuledOut.Values)
                .Where(one => one.Kind == kind)
                .Select(one => one.Expectation)
                .OfType<PlannedExpectation>()
                .DistinctBy(KeyOf),
        ];
        bool isFound = false;
        foreach (PlannedExpectation expectation in expectations)
        {
            isFound |= _searches.Exists(design => design.FindWithout(expectation, kind));
        }

        return isFound;
    }

    private void Search(ScenarioDesign[] designs, SearchGoal goal)
    {
        foreach (ScenarioDesign design in designs)
        {
            DesignLayouts search = new(laboratory, runner, design, goal);
            _searches.Add(search);
            search.FindSmallest();
        }

        // The downtime costs more than the search, so a time limit should not spend itself on that first.
        _searches.ForEach(one => one.AddDowntime());

        // No expectations conflict if a layout meets all but one that it has no verdict on.
        bool canConflict = designs.Any(one => one.Cell.Expectations.Count > 1);
        if (canConflict && !_searches.Exists(one => one.HasSurvivor) && !FindWithoutEach(DropKind.Unknown))
        {
            FindWithoutEach(DropKind.Failed);
        }

        _whyNot.AddRange(ChooseWhyNot(explains: true));
    }

    /// <summary>Returns what a design lacks and how to add it, or null.</summary>
    private string? FindRefusal(ScenarioCell cell)
    {
        // Regions without a cloud may well be in the same one.
        KeyValuePair<string, RegionOptions>[] sites = cell.Stages!.Translated["topology"] is null
            ? []
            : Sites.Of(cell);
        bool namesPlaces = sites.Any(site => level != "cloud" || site.Value.Cloud.Length > 0);
        if (!namesPlaces || (new LayoutSpace(cell, level) is var space && !space.ShapesOf(space.Whole).Any()))
        {
            string example = level switch
            {
                "cloud" =>
                    "{a: {cloud: aws, nodes: 1}, b: {cloud: gcp, nodes: 1}, c: {cloud: azure, nodes: 1}}",
                "region" => "{a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}",
                _ => "{east: {zones: [a, b, c]}}",
            };
            return $"a topology that offers at least two {level}s. "
                + $"Add the sites on offer under 'topology.regions', as in {example}.";
        }

        return new Requirements(cell).LimitsFailure
            ? null
            : "an expectation that limits the effect of a failure. Add one without 'during: steady', as in "
                + "expect: [{that: lost_writes == 0}, {that: rto < 60s}]";
    }
}
