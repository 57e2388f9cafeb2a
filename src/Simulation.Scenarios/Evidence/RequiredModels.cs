using Simulation.Checkers;
using Simulation.Language.Format;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Evidence;

/// <summary>Decides whether the verdict on a model affects the exit code.</summary>
internal static class RequiredModels
{
    /// <summary>Returns whether a check or an expectation demands that a history satisfies a model.</summary>
    public static bool Requires(this ScenarioCell cell, ModelOutcome model) =>
        cell.Expectations.Any(one =>
            one is { IsWarning: false, Expectation: not Expectation.IsNotModel }
            && one.Expectation.NamedModels().Contains((model.Workload, model.Model))
        ) || (cell.Options.Check.Any(check => Requires(check, model)) && !ExpectsViolation(cell, model));

    /// <summary>Returns whether a violation of one of a check's models is a failure.</summary>
    public static bool RequiresAny(CheckOptions check) =>
        check.Severity is { } severity
            ? severity == Severity.Error
            : check.Models.Any(name => name != ConsistencyModels.AllOfThem);

    /// <summary>Few systems satisfy all models, so <c>all</c> is a question unless it has a severity.</summary>
    private static bool Requires(CheckOptions check, ModelOutcome model) =>
        check.History == model.Workload
        && check.Models.Any(name =>
            name == ConsistencyModels.AllOfThem
                ? check.Severity == Severity.Error
                : check.Severity != Severity.Warn && ConsistencyModels.Find(name)?.Name == model.Model
        );

    /// <summary>A history that must violate a model must also violate every stronger one.</summary>
    private static bool ExpectsViolation(ScenarioCell cell, ModelOutcome model) =>
        cell.Expectations.Any(one =>
            one.Expectation is Expectation.IsNotModel claim
            && claim.Workload == model.Workload
            && ConsistencyModels.Implies(
                ConsistencyModels.Find(model.Model)!,
                ConsistencyModels.Find(claim.Model)!
            )
        );
}
