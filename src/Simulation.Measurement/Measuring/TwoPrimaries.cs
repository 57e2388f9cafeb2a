using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures how long any replica group had more than one leader or primary.</summary>
internal static class TwoPrimaries
{
    public static MetricDefinition Metric { get; } =
        MetricDefinition.BuiltIn(
            "time_with_two_primaries",
            ["time_with_two_leaders"],
            MetricUnit.Duration,
            "The total time in which two nodes of any replica group both had the primary or leader role. It includes "
                + "a deposed or paused leader that cannot commit, so it does not imply lost writes.",
            [AuditMeasurement.ComponentKey],
            new(Subjects.None, Better.Lower, Basis.Activity),
            Measure
        ) with
        {
            FindExample = (run, query) =>
                OverlapsIn(run, query).FirstOrDefault() is { } first
                    ? new FailureExample(
                        $"Node {run.Facts.Nodes[first.Node].Name} led {first.Title} while an earlier leader still "
                            + "had the role, which it keeps even if it is paused or takes no writes.",
                        first.Start
                    )
                    : null,
        };

    private static MetricReading Measure(RunEvidence run, MetricQuery query)
    {
        if (!TermsIn(run, query).Any())
        {
            return new MetricReading.Untold(
                "No matching component reported a leader or primary in this window."
            );
        }

        (SimDuration total, SimTime counted) = (SimDuration.Zero, query.Window.Start);
        foreach (LeaderTerm overlap in OverlapsIn(run, query))
        {
            if (overlap.End > counted)
            {
                total += overlap.End - (overlap.Start > counted ? overlap.Start : counted);
                counted = overlap.End;
            }
        }

        return new MetricReading.Length(total);
    }

    private static IEnumerable<LeaderTerm> TermsIn(RunEvidence run, MetricQuery query) =>
        LeaderTerm
            .Within(run.Facts.LeaderTerms, query.Window.Start, query.Window.End)
            .Where(term => query.Matches(AuditMeasurement.ComponentKey, term.Component));

    private static IEnumerable<LeaderTerm> OverlapsIn(RunEvidence run, MetricQuery query) =>
        LeaderTerm.Overlaps(TermsIn(run, query));
}
