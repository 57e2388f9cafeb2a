using Simulation.Kernel.Time;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Surveys;

/// <summary>A backlog in the period in which it should drain after a fault.</summary>
/// <param name="Backlog">The backlog in the whole run.</param>
/// <param name="Period">The recovery period.</param>
/// <param name="Workloads">The indexes of the workloads whose recovery includes the backlog.</param>
internal sealed record BacklogTimeline(
    BacklogOutcome Backlog,
    (SimDuration Start, SimDuration End) Period,
    IReadOnlyList<int> Workloads
)
{
    /// <summary>The number of undelivered messages that can be in flight by chance.</summary>
    public const int InFlightMax = 10;

    /// <summary>A backlog that grows at a constant rate doubles in the second half of a run.</summary>
    private const double GrowthMax = 1.5;

    /// <summary>Whether the backlog grows throughout its run, and so is no baseline.</summary>
    public bool IsGrowing =>
        Backlog.Levels.TakeLast(Backlog.Levels.Count / 10).DefaultIfEmpty().Min()
        > (GrowthMax * Backlog.Levels.Take(Backlog.Levels.Count / 2).DefaultIfEmpty().Max()) + InFlightMax;

    /// <summary>The time that the backlog took to drain, or null before it is compared with the baseline.</summary>
    public SurveyRecovery? Recovery { get; private init; }

    /// <summary>The level of each step of the period.</summary>
    public double[] Levels => [.. Steps.Select(step => step.Level)];

    /// <summary>The steps that end in the period, each with the time from the period's start to its end.</summary>
    private IEnumerable<(SimDuration Time, double Level)> Steps =>
        from step in Backlog.Levels.Index()
        let end = Backlog.Step * (step.Index + 1)
        where end > Period.Start && end <= Period.End
        select (end - Period.Start, step.Item);

    /// <summary>Returns whether a backlog is work to do. A store may collect writes for long on purpose.</summary>
    public static bool IsOfWork(BacklogOutcome backlog, ScenarioCell cell) =>
        ComponentGraph.Find(cell.Components, backlog.Component) is { Kind.HoldsData: false };

    /// <summary>
    /// Returns the workloads that feed a component: those that reach it or its sources, and of these the ones that
    /// write. A condition that no workload meets is ignored, so that every backlog counts.
    /// </summary>
    public static int[] WorkloadsOf(string component, ScenarioCell cell, RunResult run)
    {
        static int[] Prefer(int[] all, Predicate<int> condition) =>
            Array.FindAll(all, condition) is [_, ..] found ? found : all;

        string[] entries = [component, .. ComponentGraph.ReachableFrom(cell.Components, component)];
        int[] reaching = Prefer([.. Enumerable.Range(0, run.Workloads.Count)], index =>
            entries.Any(entry => WorkloadReach.Includes(cell, cell.Workloads[index], entry))
        );
        return Prefer(reaching, index => run.Workloads[index].History.Operations.Any(one => !one.OnlyReads));
    }

    /// <summary>Adds the time after which the backlog stays near its highest level in the baseline.</summary>
    public BacklogTimeline RelativeTo(IEnumerable<BacklogTimeline> baseline)
    {
        // The period of a repeated run can follow the end of the baseline.
        double usual = baseline
            .Where(one => one.Backlog.Name == Backlog.Name)
            .SelectMany(one => (Period.Start < one.Period.End ? one with { Period = Period } : one).Steps)
            .Select(step => step.Level)
            .DefaultIfEmpty()
            .Max();
        double tolerated = (2 * usual) + InFlightMax;
        return this with
        {
            Recovery = new(
                Steps.LastOrDefault(step => step.Level > tolerated).Time,
                IsComplete: Steps.LastOrDefault().Level <= tolerated
            ),
        };
    }
}
