using Simulation.Language.Format;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Kinds;

/// <summary>
/// Makes verdicts unknown if they concern the values of a page, which are not read, or if an application lacks a
/// dependency. Such an application can both fail and pass where the real system would not.
/// </summary>
internal sealed class MissingEvidence(ScenarioCell cell)
{
    private const string StatusOnly =
        "Only the success of an endpoint is checked. Use 'read' and 'write' to check values.";

    private readonly (string Component, AssumptionOptions Assumption)[] _incomplete =
    [
        .. Assumptions.OfIncompleteApplications(cell),
    ];

    private string? Incompleteness =>
        _incomplete is [var (name, _), ..] ? $"A dependency of {name} is not simulated." : null;

    public RunResult ApplyTo(RunResult result) =>
        result with
        {
            Expectations =
            [
                .. _incomplete.Select(one => Report(one.Component, one.Assumption)),
                .. result.Expectations.Select(Check),
            ],
            Models = [.. result.Models.Select(Check)],
        };

    private ExpectationOutcome Report(string component, AssumptionOptions assumption) =>
        ApplicationVerdicts.HeldAt(cell, $"{component} has its dependencies", [component]) with
        {
            Judgement = Judgement.Unknown,
            Because = assumption.Reason,
        };

    private ExpectationOutcome Check(ExpectationOutcome outcome)
    {
        string? history = cell.ExpectationOf(outcome)?.Expectation switch
        {
            Expectation.IsModel claim => claim.Workload,
            Expectation.Satisfies claim => claim.Workload,
            _ => null,
        };
        return WhyUnknown(history) is { } reason && outcome.Judgement != Judgement.Unknown
            ? outcome with
            {
                Judgement = Judgement.Unknown,
                Because = reason,
            }
            : outcome;
    }

    private ModelOutcome Check(ModelOutcome outcome) =>
        WhyUnknown(outcome.Workload) is { } reason
            ? outcome with
            {
                Judgement = Judgement.Unknown,
                Anomaly = "",
                Because = reason,
                Operations = [],
            }
            : outcome;

    private string? WhyUnknown(string? history) =>
        cell.Workloads.Any(one => one.Name == history && WorkloadReach.RequestsPage(cell, one))
            ? StatusOnly
            : Incompleteness;
}
