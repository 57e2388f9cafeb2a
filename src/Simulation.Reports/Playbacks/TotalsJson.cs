using Simulation.Kernel.Metrics;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>Writes the results of a whole run: those of <c>report.table</c>, then those on correctness.</summary>
internal static class TotalsJson
{
    private const int TotalsMax = 16;

    public static IEnumerable<JsonMap> Of(RunResult run) =>
        run
            .Reshardings.Where(one => one.Moves.Count > 0)
            .Select(one => MovesOf(run, one))
            .Concat(run.Headlines)
            .Where(one => one is not { Value: null, Text: null })
            .Where(one => one.TableRow is not null || !CountsCalls(run, one))
            .OrderBy(one => one.TableRow?.Index ?? int.MaxValue)
            .ThenByDescending(one =>
                one is { IsAnomaly: true, Text: not null } || HeadlineRow.IsFailedCheck(one)
            )
            .Take(TotalsMax)
            .Select(one =>
                new JsonMap()
                    .With("label", one.TableRow?.Label ?? one.Label)
                    .With("text", new HeadlineRow([one]).Cells[0].Text)
                    .With("value", ValueOf(one))
                    .With("unit", CompactJson.NameOf(one.Unit))
                    .With("isChosen", one.TableRow is not null)
            );

    private static HeadlineOutcome MovesOf(RunResult run, ReshardingOutcome resharding)
    {
        string label = run.Reshardings.Count > 1 ? $"{resharding.Component}: moves done" : "moves done";
        return new(label, label, MetricUnit.Count)
        {
            Text = $"{resharding.Moves.Count(move => move.Shortfall is null)} of {resharding.Moves.Count}",
            IsAnomaly = true,
        };
    }

    /// <summary>A percentage of a script's calls would contradict the card, which counts its requests.</summary>
    private static bool CountsCalls(RunResult run, HeadlineOutcome total) =>
        total.Claim.Metric is "availability" or "served" or "error_rate"
        && run.Workloads.Any(one =>
            one.Requests.CountsRuns && one.Name == (total.Claim.Workload ?? one.Name)
        );

    /// <summary>Returns the number of a total, with a duration in milliseconds, or null if its text has none.</summary>
    private static double? ValueOf(HeadlineOutcome total) =>
        total is { Text: null, Value: { } value } and not { Value: 0, IsLowerBound: true }
        && double.IsFinite(value)
            ? value / (total.Unit == MetricUnit.Duration ? 1e6 : 1)
            : null;
}
