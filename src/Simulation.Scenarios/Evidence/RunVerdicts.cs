using Simulation.Kernel.Time;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Evidence;

/// <summary>Submits every pass of a run to <see cref="ClaimJudge"/>.</summary>
internal static class RunVerdicts
{
    /// <summary>Returns a run whose expectations, models and observed models have their final verdicts.</summary>
    public static RunResult Decide(ScenarioCell cell, RunEvidence evidence, RunResult run) =>
        run with
        {
            Expectations = [.. run.Expectations.Select(one => Decide(cell, run, one))],
            Models = [.. run.Models.Select(one => Decide(cell, evidence, run, one))],
            Workloads = [.. run.Workloads.Select(one => WithEvidence(evidence, run, one))],
        };

    /// <summary>Returns whether one expectation asserts that most of the requests of another one fail.</summary>
    private static bool ExpectsOutage(ExpectationOutcome outage, ExpectationOutcome check)
    {
        long half = (check.Evidence.End - check.Evidence.Start).Nanoseconds / 2;
        SimDuration overlap =
            outage.Evidence.End.NotAfter(check.Evidence.End)
            - outage.Evidence.Start.NotBefore(check.Evidence.Start);
        return outage
                is {
                    Judgement: Judgement.Held,
                    Evidence.Latencies: null,
                    Claim: { Subjects: Subjects.Service, RequiresHarm: true, Divisor: null } claim
                }
            && overlap.Nanoseconds >= half
            && MayShareRequests(outage.Evidence, check.Evidence)
            && claim switch
            {
                { IsDuration: true } => claim is { Better: Better.Lower } && claim.Limit >= half,
                { Better: Better.Higher } => claim.Limit <= 0.5,
                _ => claim.Limit >= 0.5
                    && MetricCatalog.Find(claim.Metric ?? "")?.Nature!.Basis == Basis.Fractions,
            };
    }

    /// <summary>Returns false if two checks select different workloads, regions or operations.</summary>
    private static bool MayShareRequests(
        Simulation.Results.Running.Evidence one,
        Simulation.Results.Running.Evidence other
    ) =>
        one.Filters.All(filter =>
            filter.Key == MetricQuery.UnitKey
            || new MetricQuery(other.Filters, default).Matches(filter.Key, filter.Value)
        );

    private static ExpectationOutcome Decide(ScenarioCell cell, RunResult run, ExpectationOutcome check)
    {
        // A scenario that expects to be stopped asks only about the time until then.
        bool expectsStop = cell.Expectations.Any(one => one.Expectation is Expectation.RunStopped);
        Simulation.Results.Running.Evidence evidence = check.Evidence with
        {
            IsOutageExpected = run.Expectations.Any(other => ExpectsOutage(other, check)),
            WhyCutShort = expectsStop ? null : check.Evidence.WhyCutShort,
        };
        return ClaimJudge.Apply(check with { Evidence = evidence }, run);
    }

    private static ModelOutcome Decide(
        ScenarioCell cell,
        RunEvidence evidence,
        RunResult run,
        ModelOutcome model
    ) =>
        model with
        {
            Check = ClaimJudge.Apply(
                model.Check with
                {
                    Evidence = ExpectationEvidence.OfModel(evidence, model),
                },
                run,
                Claims.OfModels(model.Workload, [model.Model])
            ),
        };

    /// <summary>Adds what the metrics of the whole run rest on, which a stored result needs for later gates.</summary>
    private static WorkloadOutcome WithEvidence(RunEvidence evidence, RunResult run, WorkloadOutcome workload)
    {
        MetricQuery query = new(
            [("workload", workload.Name)],
            new(workload.Windows[0].Start, workload.Windows[0].End)
        );
        Claim observed = Claims.OfModels(workload.Name, [.. workload.ObservedModels.Names]);
        return workload with
        {
            ServiceEvidence = new MetricEvidence(evidence, query).OfService(),
            WhyReadsMissedFaults = new UnseenFaults(evidence, query).WhyAllAreUnseen(),
            ObservedModels = ClaimJudge.FindGap(observed, run.Gaps) is null
                ? workload.ObservedModels
                : ObservedModels.Unknown,
        };
    }
}
