using Simulation.Language.Slo;
using Simulation.Results.Running;
using Simulation.Results.Slo;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Evidence;

/// <summary>Doubts every claim that rests on the latencies of a run.</summary>
internal static class DistortedLatencies
{
    /// <summary>Returns a run with the doubt and the verdicts that follow. The reason is in full sentences.</summary>
    public static RunResult AddTo(RunResult run, ScenarioCell cell, string because)
    {
        IEnumerable<string> timed = cell
            .Options.Slo.Where(slo => GoodEvent.Parse(slo.Good, out _)!.Bound is not null)
            .Select(slo => slo.Name);
        SloOutcome[] slos = [.. run.Slos.IntersectBy(timed, slo => slo.Name, StringComparer.Ordinal)];
        MetricDoubt doubt = new(
            slos is [] ? ["latency"] : ["latency", "budget_used", "time_to_alert"],
            because,
            IsModelGap: false
        )
        {
            IsDistortion = true,
            Objectives =
            [
                .. slos.SelectMany(slo => slo.Alerts.Select(alert => alert.Name).Prepend(slo.Name)),
            ],
        };
        RunResult doubted = run with { MetricDoubts = [.. run.MetricDoubts, doubt] };
        return doubted with
        {
            Expectations = [.. run.Expectations.Select(one => ClaimJudge.Apply(one, doubted))],
        };
    }
}
