using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Capacity;

/// <summary>A fault under which a capacity can be measured.</summary>
/// <param name="Id">The fault's id.</param>
/// <param name="Entries">Returns its entries of <c>faults:</c>.</param>
/// <param name="Length">Its usual duration, within which a failover is expected to finish.</param>
internal sealed record CapacityFault(string Id, Func<YamlMap[]> Entries, SimDuration Length)
{
    /// <summary>Returns the faults that a design declares, followed by those that a survey would try.</summary>
    /// <remarks>The survey's faults need a short run, which happens only if the enumeration reaches them.</remarks>
    public static IEnumerable<CapacityFault> AllOf(
        PlannedRun design,
        ILaboratory laboratory,
        ScenarioSource source,
        BatchRunner runner
    )
    {
        static YamlMap[] EntriesOf(ScenarioDocument scenario) =>
            [.. ((YamlList)scenario.Find("faults")!).Items.Cast<YamlMap>()];
        foreach (
            var (index, fault) in design
                .Scenario!.Faults.Index()
                .ExceptBy(design.Scenario.AutomationIds, one => one.Item.Id, StringComparer.Ordinal)
        )
        {
            yield return new(
                fault.Id,
                () => [EntriesOf(ScenarioDocument.Parse(design.Resolved))[index]],
                fault.Length ?? design.Scenario.Options.Duration
            );
        }

        SurveySettings settings = SurveySettings.Default;
        SurveyPlan survey = new(design, settings);
        ReplicaCensus census = survey.TakeCensus(laboratory, source, runner)
            ?? throw new CommandFailure(runner.Stop.Exit, $"{runner.Stop.Reason} before the fault was found");
        foreach (SingleFault fault in SingleFault.AllOf(survey.Cell, census, settings.AddedTime))
        {
            yield return new(
                fault.Id,
                () => EntriesOf(survey.ScenarioFor(fault, null)),
                survey.Schedule.Window
            );
        }
    }
}
