using Simulation.Checkers;
using Simulation.Language.Format;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Evidence;

/// <summary>Decides whether a model whose pass became unknown affects the exit code.</summary>
internal static class RequiredModels
{
    /// <summary>Returns whether a check or an expectation names a model without <c>severity: warn</c>.</summary>
    public static bool Requires(this ScenarioCell cell, ModelOutcome model) =>
        cell.Expectations.Any(one =>
            !one.IsWarning && one.Expectation.NamedModels().Contains((model.Workload, model.Model))
        )
        || cell.Options.Check.Any(check =>
            check.Severity != Severity.Warn
            && check.History == model.Workload
            && check.Models.Any(name =>
                name == ConsistencyModels.AllOfThem || ConsistencyModels.Find(name)?.Name == model.Model
            )
        );
}
