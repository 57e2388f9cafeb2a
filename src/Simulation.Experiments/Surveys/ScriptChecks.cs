using Simulation.Language.Yaml;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Surveys;

/// <summary>Lets a survey treat the checks of a script like the consistency models of the workloads.</summary>
internal static class ScriptChecks
{
    /// <summary>Returns the written lower limits of checks for the whole run. Other checks must always hold.</summary>
    public static IEnumerable<YamlNode> LimitsIn(ScenarioCell cell) =>
        from planned in cell.Expectations
        where
            planned
                is {
                    File: null,
                    During: null,
                    After: null,
                    Expectation: Expectation.Compare
                    {
                        Operator: Comparison.Greater or Comparison.GreaterOrEqual
                    } limit
                }
            && Includes(cell, Claims.Of(limit))
        select ScenarioDocument.ParseValue(
            $"{{that: {ScenarioDocument.Quote(planned.Text)}, severity: {(planned.IsWarning ? "warn" : "error")}}}"
        );

    /// <summary>Returns whether an expectation is the limit of a check that the workloads' results include.</summary>
    public static bool Includes(ScenarioCell cell, Claim claim) =>
        cell.Workloads.Count > 0 && cell.ScriptChecks.Any(check => check.Metric == claim.Metric);

    /// <summary>
    /// Returns the verdicts of the checks that a workload reaches. A check that no workload's function reaches, such as
    /// one in <c>verify</c>, belongs to all workloads.
    /// </summary>
    public static IEnumerable<ModelOutcome> VerdictsOf(RunResult run, ScenarioCell cell, string workload) =>
        from outcome in run.Expectations
        join check in cell.ScriptChecks on outcome.Claim.Metric equals check.Metric
        let owners = cell
            .Workloads.Where(one => check.ReachedFrom.Contains(one.Run, StringComparer.Ordinal))
            .ToList()
        where owners.Count == 0 || owners.Exists(one => one.Name == workload)
        select new ModelOutcome(workload, check.Metric, outcome.Judgement, "", outcome.Because, [])
        {
            IsWarning = outcome.IsWarning,
        };
}
