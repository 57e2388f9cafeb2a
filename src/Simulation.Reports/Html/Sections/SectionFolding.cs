using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Folds the sections of an HTML report that neither cover its subject nor explain a failure.</summary>
internal static class SectionFolding
{
    /// <summary>The most members whose calls are obvious in the player.</summary>
    private const int SimpleMembersMax = 6;

    private const long NegligibleBytes = 1 << 20;

    /// <summary>Returns the blocks with the folded sections last.</summary>
    public static Block?[] Apply(IEnumerable<Block?> blocks, Report report) =>
        [
            .. blocks
                .Select(block =>
                    block is Section section && IsFolded(section, report)
                        ? section with
                        {
                            IsFolded = true,
                        }
                        : block
                )
                .OrderBy(block => block is Section { IsFolded: true }),
        ];

    /// <summary>Returns whether clients call a component directly, or an expectation uses one of its charts.</summary>
    public static bool IsSubject(RunResult run, string component) =>
        run.Workloads.Any(workload => workload.Target == component)
        || run.Series.Any(series =>
            series.Component == component
            && run.Headlines.Any(one => one.IsExpected && one.SeriesKey == series.Key)
        );

    private static bool IsFolded(Section section, Report report) =>
        section.Anchor switch
        {
            "key-metrics" or "timeline" or "latency" or "traces" or "trade-off" or "components" => true,
            "setup" or "requests" or "placement" or "reproduce" or "words" => true,
            "expectations" => Finding.Of(report).Count == 0,
            "guarantees" or "anomalies" or "space-time" => report.Exit == ExitCode.Held,
            "faults" => report.Runs.All(run =>
                run.Faults.All(fault => fault.Status != FaultStatus.NotApplied)
            ),
            "topology" => !report.Runs.Any(run => run.Topology?.Members.Count > SimpleMembersMax),
            "resharding" => report.Runs.SelectMany(run => run.Reshardings).All(IsNegligible),
            _ => false,
        };

    private static bool IsNegligible(ReshardingOutcome resharding) =>
        resharding is { FirstUnfinished: null, FailedRequests: 0 }
        && resharding.Moves.Sum(move => move.CopiedBytes) < NegligibleBytes;
}
